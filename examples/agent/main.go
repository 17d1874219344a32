// The agent example lets a model book a hotel and pay a friend, with the methods of actors as its tools.
//
// The first answer to each stored call is lost, so the model sees a timeout and repeats itself. Each request goes to another of three
// nodes. An audit at the end finds each effect once, and only effects that were approved. Read actors.go first, then startNode.
//
//	go run ./examples/agent
//
// The model is a script, and all changes are approved. With these variables, it is a real model behind a chat completions interface, and
// you approve on the terminal:
//
//	MODEL_URL=https://api.example.com/v1 MODEL_KEY=… MODEL_NAME=… go run ./examples/agent
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	travelv1 "github.com/cajun-go/cajun/examples/gen/travel/v1"
	"github.com/cajun-go/cajun/examples/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

const (
	user, openingCents = "alice", 50_000
	task               = "I am alice. Book two nights from 2027-05-01 in the hotel lighthouse. Then pay bob 15 euros for a taxi, " +
		"and once more for the taxi back. Repeat a call after a timeout."
)

func main() {
	asJSON := flag.Bool("json", false, "print only the result, as one JSON object")
	approvesAll := flag.Bool("yes", false, "approve all changes of a real model without a question")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	a := &agent{model: scripted, out: os.Stdout}
	if address := os.Getenv("MODEL_URL"); address != "" {
		a.model = chatModel(address, os.Getenv("MODEL_KEY"), os.Getenv("MODEL_NAME"))
		if !*approvesAll {
			a.person = bufio.NewScanner(os.Stdin)
		}
	}
	if *asJSON {
		if a.out = io.Discard; a.person != nil {
			a.out = os.Stderr
		}
	}
	r, err := run(ctx, a)
	if err == nil {
		err = r.print(os.Stdout, *asJSON)
	}
	if stop(); err != nil {
		fmt.Fprintln(os.Stderr, "agent:", err)
		os.Exit(1)
	}
}

// startNode starts a node with tools. Only clients with the token are the user, who may use the own account and all hotels.
func startNode(ctx context.Context, stores cajun.Option, name, token string) (*cajun.Node, error) {
	login := func(_ context.Context, r gateway.Request) (principal string, err error) {
		switch {
		case subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+token)) != 1:
			return "", connect.NewError(connect.CodeUnauthenticated, "the token is missing or wrong")
		case r.Kind == travelv1cajun.AccountKind && r.Key != user, r.Kind == travelv1cajun.HotelKind && r.Method == gateway.ReadState:
			return "", errors.New("that belongs to others")
		}
		return user, nil
	}
	return cajun.Start(ctx, stores, hosts(), cajun.WithName(name), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		gateway.With("127.0.0.1:0", gateway.WithAuthorize(login), mcp.Serve()))
}

// run lets the agent do its task in a new cluster, and audits the result.
func run(ctx context.Context, a *agent) (*report, error) {
	stores := cajun.Options(cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()))
	net := &network{token: rand.Text()}
	var node *cajun.Node
	for i := range 3 {
		var err error
		if node, err = startNode(ctx, stores, fmt.Sprint("node-", i), net.token); err != nil {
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
