// Command greeter runs one node of the cluster in deploy/kubernetes. Replace the actor in greeter.go by your own ones.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:])
	stop()
	switch {
	case errors.Is(err, flag.ErrHelp):
	case err != nil:
		fmt.Fprintln(os.Stderr, "greeter:", err)
		os.Exit(1)
	}
}

// run runs a node until ctx ends. Then it hands the node's actors over to other nodes.
func run(ctx context.Context, args []string) error {
	s, err := parse(args)
	if err != nil {
		return err
	}
	secrets := newSecrets(s.tls)
	etcd, err := secrets.etcd()
	if err != nil {
		return err
	}
	stores := cajunetcd.With(clientv3.Config{Endpoints: s.endpoints(), TLS: etcd})
	if url := os.Getenv("DATABASE_URL"); url != "" {
		stores = cajunpg.With(url)
	}
	// Start waits for the store. An early exit would be worse, because Kubernetes waits longer before each restart.
	starting, cancel := context.WithTimeout(ctx, s.start)
	defer cancel()
	node, err := cajun.Start(starting,
		stores,
		cajun.WithCluster(s.cluster),
		cajun.WithName(s.name),
		cajun.WithListen(s.listen),
		cajun.WithAdvertise(s.reachedAt(s.listen)),
		cajun.WithTLS(secrets.link()),
		gateway.With(s.gateway, gateway.WithAdvertise(s.reachedAt(s.gateway)), gateway.WithTLS(secrets.server()),
			gateway.WithAuthorize(clientAuthorizer(os.Getenv("API_TOKEN")))),
		console.With(s.console, console.WithTLS(secrets.server()),
			console.WithAuthorize(authorizer(os.Getenv("CONSOLE_PASSWORD"), os.Getenv("METRICS_TOKEN")))),
		hostGreeter(s.name),
	)
	if err != nil {
		return err
	}
	return node.Run(ctx, s.grace)
}
