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
	"context"
	"crypto/subtle"
	"errors"
	"log/slog"
	"os"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/agent/demo"
	"github.com/cajun-go/cajun/examples/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/mcp"
)

func main() { os.Exit(demo.Run(os.Args[1:], startNode)) }

// startNode starts a node with tools. Only clients with the token are the user, who may use the own account and all hotels.
func startNode(ctx context.Context, stores cajun.Option, name, user, token string) (*cajun.Node, error) {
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
