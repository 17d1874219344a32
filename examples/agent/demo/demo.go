// Package demo demonstrates the tools: it runs a model on a network that loses answers, and audits the effects.
package demo

import (
	"bufio"
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"

	"github.com/cajun-go/cajun"
	travelv1 "github.com/cajun-go/cajun/examples/gen/travel/v1"
	"github.com/cajun-go/cajun/examples/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

const (
	user, openingCents = "alice", 50_000
	task               = "I am alice. Book two nights from 2027-05-01 in the hotel lighthouse. Then pay bob 15 euros for a taxi, " +
		"and once more for the taxi back. Repeat a call after a timeout."
)

// StartNode starts a node with tools. Only clients with the token are the user.
type StartNode func(ctx context.Context, stores cajun.Option, name, user, token string) (*cajun.Node, error)

// Run runs the program, and returns its exit code.
func Run(args []string, start StartNode) int {
	asJSON := flag.Bool("json", false, "print only the result, as one JSON object")
	approvesAll := flag.Bool("yes", false, "approve all changes of a real model without a question")
	_ = flag.CommandLine.Parse(args) // it ends the program after an error
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	a := &Agent{Model: Scripted, Out: os.Stdout}
	if address := os.Getenv("MODEL_URL"); address != "" {
		a.Model = ChatModel(address, os.Getenv("MODEL_KEY"), os.Getenv("MODEL_NAME"))
		if !*approvesAll {
			a.Person = bufio.NewScanner(os.Stdin)
		}
	}
	if *asJSON {
		a.Out = io.Discard
		if a.Person != nil {
			a.Out = os.Stderr
		}
	}
	r, err := a.Audit(ctx, start)
	if err == nil {
		err = r.print(os.Stdout, *asJSON)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "agent:", err)
		return 1
	}
	return 0
}

// Audit lets the agent do its task in a new cluster, and audits the result.
func (a *Agent) Audit(ctx context.Context, start StartNode) (*Report, error) {
	stores := cajun.Options(cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()))
	net := &network{token: rand.Text()}
	var node *cajun.Node
	for i := range 3 {
		var err error
		node, err = start(ctx, stores, fmt.Sprint("node-", i), user, net.token)
		if err != nil {
			return nil, err
		}
		defer node.Close()
		self, _ := node.Member(node.ID())
		net.gateways = append(net.gateways, self.Gateway)
	}
	if _, err := travelv1cajun.NewAccountPid(node, user).Deposit(ctx, &travelv1.DepositRequest{Cents: openingCents}); err != nil {
		return nil, err
	}
	if err := a.work(ctx, net); err != nil {
		return nil, err
	}
	return auditRun(ctx, node, a)
}
