package main

import (
	"bufio"
	"context"
	"fmt"
	"os"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// ask calls offices from a node without actors, and prints each result. Its code does not know that they have homes.
func ask(ctx context.Context, opts cajun.Option) error {
	node, err := cajun.Start(ctx, opts, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()
	fmt.Println("ready")
	kind := &cajun.Kind{Name: "office.v1.Office", Delivery: guarantee.ExactlyOnce}
	add := cajun.NewMethod[*wrapperspb.Int64Value, *wrapperspb.Int64Value](kind, "Add", cajun.MethodOptions{})
	for keys := bufio.NewScanner(os.Stdin); keys.Scan(); {
		sum, err := add.Call(ctx, cajun.NewPid(node, kind, keys.Text()), wrapperspb.Int64(1))
		fmt.Println(sum.GetValue(), err)
	}
	return nil
}
