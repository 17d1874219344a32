package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/internal/process"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// grace is the time for a node to hand over its actors.
const grace = 10 * time.Second

// serveEtcd runs etcd until standard input ends.
func serveEtcd(ctx context.Context, s settings) error {
	server, err := embedetcd.Start(ctx, filepath.Join(s.dir, "etcd"), embedetcd.WithClientAddress(s.listen),
		embedetcd.WithLogger(s.logger()))
	if err != nil {
		return err
	}
	fmt.Println(process.ReadyLine, server.Config().Endpoints[0])
	<-process.UntilStdinEnds(ctx).Done()
	return server.Close()
}

// serveNode runs a node that hosts the bank, until standard input ends.
func serveNode(ctx context.Context, s settings) error {
	ctx = process.UntilStdinEnds(ctx)
	node, err := s.startNode(ctx, hostBank())
	if err != nil {
		return err
	}
	fmt.Println(process.ReadyLine, s.name)
	return node.Run(ctx, grace)
}

// startNode starts a node of the bank's cluster.
func (s settings) startNode(ctx context.Context, opts ...cajun.Option) (*cajun.Node, error) {
	return cajun.Start(ctx,
		s.store.Option(),
		cajun.WithCluster(s.cluster),
		cajun.WithName(s.name),
		cajun.WithLeaseTTL(s.leaseTTL),
		cajun.WithLogger(s.logger()),
		cajun.Options(opts...),
	)
}
