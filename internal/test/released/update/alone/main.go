// Alone is the program of the test of folders in the parent folder. The test compiles it with this version of Cajun, and with the newest
// release. It counts in an actor until it is killed, and prints each count when it is stored.
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	"github.com/cajun-go/cajun/internal/test/released/update/renamer/till"
)

func main() {
	ctx := context.Background()
	k := till.New(false)
	node, err := cajun.Start(ctx, cajunlocal.With(os.Args[1]), k.Host(), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err == nil {
		fmt.Println("ready")
	}
	for err == nil {
		var sum *till.Number
		if sum, err = k.Add.Call(ctx, cajun.NewPid(node, k.Kind, "count"), &till.Number{Value: 1}); err == nil {
			fmt.Println(sum.GetValue())
		}
	}
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
