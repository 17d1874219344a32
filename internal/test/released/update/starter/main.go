// Starter is a small node for the tests of versions in the parent folder. It also compiles with an outdated release.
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

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
)

func main() {
	name := flag.String("name", "", "name of the node")
	etcd := flag.String("etcd", "", "URL of etcd")
	postgres := flag.String("postgres", "", "connection string of PostgreSQL, instead of -etcd")
	client := flag.Bool("client", false, "host no actors")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	stores := cajunetcd.With(clientv3.Config{Endpoints: []string{*etcd}})
	if *postgres != "" {
		stores = cajunpg.With(*postgres)
	}
	if err := run(ctx, *client, stores, cajun.WithName(*name),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn})))); err != nil {
		fmt.Fprintln(os.Stderr, *name, err)
		os.Exit(1)
	}
}

// run runs the node until SIGTERM.
func run(ctx context.Context, isClient bool, opts ...cajun.Option) error {
	role := cajun.Host(&cajun.Kind{Name: "update.v1.Idle", Shards: 8}, func(self *cajun.Self) (*cajun.Self, error) { return self, nil })
	if isClient {
		role = cajun.WithClientOnly()
	}
	node, err := cajun.Start(ctx, append(opts, role)...)
	if err != nil {
		return err
	}
	fmt.Println("ready")
	return node.Run(ctx, time.Minute)
}
