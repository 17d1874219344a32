package cajuntest

import (
	"context"
	"time"

	"github.com/cajun-go/cajun"
)

// Client returns a node that makes calls but hosts no actors. It is created on first use and closed with the cluster. It has no number, so
// only Faults affects it. Use it in tests that kill or pause the nodes with actors.
//
// The client has the options of Start, with its stores, except for hosted actors, services such as gateways, and addresses. If only Add has
// set stores or the cluster name, the client has those of the first such node.
func (c *Cluster) Client() *cajun.Node {
	c.t.Helper()
	c.making <- struct{}{}
	defer func() { <-c.making }()
	c.mu.Lock()
	client := c.client
	c.mu.Unlock()
	if client != nil {
		return client
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	g := newGate()
	clock := newMachineClock(&c.advanced)
	if now := c.now(); now != 0 { // cajun.Now reads this clock
		clock.step.Store(now - int64(clock.At(time.Now()).Wall))
	}
	node, err := cajun.Start(ctx, c.base("client", g, clock), cajun.Options(c.options...), c.asClient(clock), c.finish(g))
	if err != nil {
		c.t.Fatalf("cajuntest: client: %v", err)
	}
	c.mu.Lock()
	c.client = node
	c.mu.Unlock()
	c.awaitMember(ctx, node)
	return node
}
