// Starter is a small node for the tests of older releases in the parent folder. It compiles with each release since v0.2.0.
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	"connectrpc.com/connect/v2"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/guarantee"
)

func main() {
	name := flag.String("name", "", "name of the node")
	etcd := flag.String("etcd", "", "URL of etcd")
	client := flag.Bool("client", false, "host no actors")
	write := flag.String("write", "", "call the shelf with this key, and print the code of the result")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *client, *write, cajunetcd.With(clientv3.Config{Endpoints: []string{*etcd}}), cajun.WithName(*name),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn})))); err != nil {
		fmt.Fprintln(os.Stderr, *name, err)
		os.Exit(1)
	}
}

// run hosts the kind probe.v1.Shelf without its collections, until SIGTERM.
func run(ctx context.Context, isClient bool, key string, opts ...cajun.Option) error {
	type text = wrapperspb.StringValue
	kind := &cajun.Kind{Name: "probe.v1.Shelf", Shards: 8, Delivery: guarantee.ExactlyOnce}
	write := cajun.NewMethod[*text, *text](kind, "Write", cajun.MethodOptions{})
	role := cajun.HostWithState(kind, func(_ *cajun.Self, note *text) (*text, error) { return note, nil },
		cajun.Handle(write, func(note *text, _ context.Context, r *text) (*text, error) {
			note.Value += "o"
			return r, nil
		}))
	if isClient {
		role = cajun.WithClientOnly()
	}
	node, err := cajun.Start(ctx, append(opts, role)...)
	if err != nil {
		return err
	}
	result := "ok"
	if key != "" {
		if _, err := write.Call(ctx, cajun.NewPid(node, kind, key), new(text)); err != nil {
			result = connect.CodeOf(err).String()
		}
	}
	fmt.Println("ready", result)
	return node.Run(ctx, time.Minute)
}
