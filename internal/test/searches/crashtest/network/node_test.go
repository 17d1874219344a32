//go:build slow && linux

package network

import (
	"context"
	"fmt"
	"log/slog"
	"os"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// nodePort is the port of nodes. The kernel does not use it for outgoing connections.
const nodePort = 7000

// nodeSettings contains the configuration of a node or of the client.
type nodeSettings struct {
	Name, Address string
	Etcd          []string
}

// options returns normal options without any settings for the tests.
func (s nodeSettings) options() cajun.Option {
	return cajun.Options(
		cajunetcd.With(clientv3.Config{Endpoints: s.Etcd}), cajun.WithName(s.Name),
		cajun.WithListen(fmt.Sprintf("%s:%d", s.Address, nodePort)), cajun.WithInsecureListen(),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))),
	)
}

// nodeMain runs a node. After the loss of its session, it starts a new node, like a supervisor.
func nodeMain() int {
	out := &process.Speaker{}
	var s nodeSettings
	if err := process.Settings(&s); err != nil {
		out.Say("failed %v", err)
		return 1
	}
	host := greeterv1cajun.HostGreeter(func(_ *cajun.Self, state *greeterv1.GreeterState) (*greeter, error) {
		return &greeter{node: s.Name, state: state}, nil
	})
	gone := make(chan struct{})
	go func() {
		answer(out, func(string) string { return "" })
		close(gone)
	}()
	for {
		node, err := cajun.Start(context.Background(), s.options(), host)
		if err != nil {
			out.Say("restart %v", err)
			select {
			case <-gone:
				return 0
			default:
				continue // Start has waited for its stores
			}
		}
		out.Say("ready %s", node.ID())
		select {
		case <-gone:
			node.Close()
			return 0
		case <-node.Done():
			out.Say("restart %v", node.Err())
		}
	}
}

// greeter counts its greetings.
type greeter struct {
	greeterv1cajun.UnimplementedGreeter
	node  string
	state *greeterv1.GreeterState
}

// Greet counts one greeting.
func (g *greeter) Greet(context.Context, *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	g.state.ExactlyOnce++
	return &greeterv1.GreetResponse{Node: g.node}, nil
}

// Tally returns the number of greetings.
func (g *greeter) Tally(context.Context, *greeterv1.TallyRequest) (*greeterv1.TallyResponse, error) {
	return &greeterv1.TallyResponse{ExactlyOnce: g.state.GetExactlyOnce()}, nil
}
