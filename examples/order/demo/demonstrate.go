// Package demo demonstrates the shop: it simulates customers and other companies, kills nodes, and audits the orders.
package demo

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

// Run runs the program, and returns its exit code. start starts a node of the shop, and api returns its HTTP API.
func Run(args []string, start func(ctx context.Context, cluster cajun.Option, servicesURL string) (*cajun.Node, error),
	api func(*cajun.Node) http.Handler,
) int {
	s, err := parse(args, os.Stdout)
	return harness.Main("order", err, func(ctx context.Context) error {
		if s.Name == "" {
			return demonstrate(ctx, s, api)
		}
		return s.Serve(ctx, func(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
			if s.Previous {
				cluster = cajun.Options(cluster, cajun.WithProcessVersion(shopv1cajun.OrderPid.Fulfil, 1))
			}
			return start(ctx, cluster, s.services)
		})
	})
}

// demonstrate runs the example: the shop, its customers, the kills, the deployment, and the audit.
func demonstrate(ctx context.Context, s settings, api func(*cajun.Node) http.Handler) error {
	began := time.Now()
	harness.Say("Starting %d nodes of cluster %s; -seed %d …", s.Nodes, s.Cluster, s.seed)
	m := NewMarket(s.seed)
	services, stopServices, err := serve(m.foreign)
	if err != nil {
		return err
	}
	defer stopServices()
	stopStore, err := s.Store.Open(ctx, "")
	if err != nil {
		return err
	}
	defer stopStore()
	nodes, err := s.StartNodes(ctx, "-services", services, "-"+harness.PreviousFlag)
	defer harness.Stop(nodes)
	if err != nil {
		return err
	}
	m.Node, err = s.StartClient(ctx, "market")
	if err != nil {
		return err
	}
	defer m.Node.Close()
	shop, stopShop, err := serve(api(m.Node))
	if err != nil {
		return err
	}
	defer stopShop()
	m.URL = shop

	harness.Say("Selling things, while a node is killed every %v …", s.KillEvery)
	r, err := m.Open(ctx, nodes, func() error {
		defer harness.ShowProgress(m.progress)()
		victims := rand.New(rand.NewPCG(s.seed, 0))
		return s.KillInRounds(ctx, func(round int) (err error) {
			if s.IsMiddle(round) {
				m.Deployment, err = nodes.Deploy(ctx)
			}
			return errors.Join(err, m.Kill(nodes[victims.IntN(len(nodes))].Kill))
		})
	})
	if err != nil {
		return err
	}
	r.Elapsed = time.Since(began).Milliseconds()
	err = r.SetVerdict()
	err = errors.Join(r.print(os.Stdout, s.JSON), err)
	if s.Console != "" {
		harness.Say("The cluster runs until Ctrl-C. See http://%s, or: go run ./cmd/cajun show Order/17 -a %s", s.Console, s.Console)
		harness.Say("The HTTP API answers, too: curl %s/orders/17", shop)
		<-ctx.Done()
	}
	return err
}

// serve serves HTTP on a free port.
func serve(h http.Handler) (url string, stop func(), err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	server := &http.Server{Handler: h}
	done := make(chan struct{})
	go func() { defer close(done); _ = server.Serve(listener) }()
	return "http://" + listener.Addr().String(), func() { server.Close(); <-done }, nil
}
