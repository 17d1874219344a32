package demo

import (
	"context"
	"fmt"
	"os"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

const (
	// etcdAddress is the address of the etcd that -serve starts. Later nodes can join there.
	etcdAddress = "127.0.0.1:2379"
	// readyLine begins the line that a node prints when it is ready.
	readyLine = "node is up:"
)

// serve runs one node until it is interrupted.
func serve(ctx context.Context, s settings, start StartNode) error {
	ownsEtcd := s.Store == harness.Store{}
	stop, err := s.Store.Open(ctx, etcdAddress)
	if err != nil {
		return err
	}
	defer stop()
	if s.child {
		ctx = harness.UntilStdinEnds(ctx)
	}
	if s.Name == "" {
		s.Name = fmt.Sprintf("greeter-%d", os.Getpid())
	}
	node, err := start(ctx, cajun.Options(s.clusterOptions(), cajun.WithListen(s.listen), s.ConsoleOption()), s.Name)
	if err != nil && s.child && ctx.Err() != nil {
		return nil // the parent has given up, because another node did not start
	}
	if err != nil {
		return err
	}
	fmt.Println(readyLine, s.Name)
	if !s.child {
		fmt.Println("Start another node:  go run ./examples/greeter -serve", s.joinFlags())
		fmt.Println("Send greetings:      go run ./examples/greeter -nodes 0", s.joinFlags())
		if s.gateway != "" {
			fmt.Printf("Greet by hand:       curl -H 'Content-Type: application/json' -d '{\"name\": \"Ann\"}' "+
				"http://%s/actors/bob/greeter.v1.Greeter/Greet\n", s.gateway)
		}
		if s.Console != "" {
			fmt.Printf("See the cluster:     http://%s, or: go run ./cmd/cajun status -a %s\n", s.Console, s.Console)
		}
		fmt.Println("Stop with Ctrl-C. The node first hands off its actors.")
		if ownsEtcd {
			fmt.Println("This process also runs the cluster's etcd. Stop it last, after all other nodes.")
		}
	}
	return node.Run(ctx, harness.Grace)
}
