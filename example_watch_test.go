package cajun_test

import (
	"context"
	"encoding/json"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

// A live query yields an account's statement, and a new one after each deposit.
func ExampleWatch() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")

	for statement, err := range cajun.Watch(ctx, alice.Statement, &bankv1.StatementRequest{}) {
		check(err)
		cents := statement.GetAccount().GetCents()
		fmt.Println("alice has", cents)
		if cents >= 200 {
			break // this ends the watch
		}
		must(alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 100})) // any caller on any node could do this
	}
	// Output:
	// alice has 0
	// alice has 100
	// alice has 200
}

// A program without the generated code runs a live query by name, and prints each reply as JSON.
func ExampleDynamicMethod_Watch() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()

	method, _ := must(node.Kind(ctx, "bank.v1.Account")).Method("Statement")
	replies := 0
	for reply, err := range method.Watch(ctx, node, "alice", method.NewRequest(false)) {
		check(err)
		fmt.Println(string(must(json.Marshal(json.RawMessage(must(protojson.Marshal(reply))))))) // without spaces
		replies++
		if replies == 2 {
			break
		}
		must(bankv1cajun.NewAccountPid(node, "alice").Deposit(ctx, &bankv1.DepositRequest{Cents: 100}))
	}
	// Output:
	// {"account":{}}
	// {"account":{"cents":"100"}}
}
