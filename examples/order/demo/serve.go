package main

import (
	"context"
	"fmt"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/internal/process"
)

const (
	// grace is the time for a node to hand over its actors.
	grace = 10 * time.Second
	// leaseTTL is how long the cluster waits for a silent node.
	leaseTTL = 2 * time.Second
)

// serve runs a node of the shop until standard input ends.
func serve(ctx context.Context, s settings) error {
	ctx = process.UntilStdinEnds(ctx)
	node, err := s.startNode(ctx, hostShop(shop{url: s.services}))
	if err != nil {
		return err
	}
	if err := scheduleReport(ctx, node); err != nil {
		return err
	}
	fmt.Println(process.ReadyLine, s.name)
	return node.Run(ctx, grace)
}

// hostShop returns the options of a node that hosts all actors of the shop, and runs their processes.
func hostShop(s shop) cajun.Option {
	return cajun.Options(shopv1cajun.HostOrder(newOrder, s), shopv1cajun.HostSales(newSales, s))
}

// startNode starts a node of the shop's cluster.
func (s settings) startNode(ctx context.Context, opts ...cajun.Option) (*cajun.Node, error) {
	return cajun.Start(ctx,
		s.store.Option(),
		cajun.WithCluster(s.cluster),
		cajun.WithName(s.name),
		cajun.WithLeaseTTL(leaseTTL),
		cajun.WithLogger(s.logger()),
		cajun.Options(opts...),
	)
}
