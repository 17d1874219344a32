package detector

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// soon limits the time in which a dead member is removed. It is much shorter than the TTL.
const soon = 500 * time.Millisecond

// cluster is a set of nodes in one synctest bubble, with a network between them.
type cluster struct {
	t     *testing.T
	meta  *countingStore
	space metadata.Space
	nodes []*node

	mu      sync.Mutex
	streams map[[2]string]bool // from the node that opened the stream to the other one
	probes  map[[2]string]int
	// faults contains the results of attempts of one node to dial another one. Without an entry, they succeed.
	faults map[[2]string]fault
}

// fault is the result of an attempt.
type fault int

const (
	healthy fault = iota
	refuses
	replaced
	silent // no answer
	badTLS
	resets
)

var errTLS = errors.New("test: x509: certificate signed by unknown authority")

type node struct {
	c        *cluster
	session  *member.Session
	view     *member.View
	detector *Detector
	stopped  bool
}

// countingStore is a store that counts the writes of reports.
type countingStore struct {
	metadata.Store
	space  metadata.Space
	writes atomic.Int64
}

func (s *countingStore) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	for _, op := range t.Then {
		if _, ok := s.space.ParseReport(op.Key); ok {
			s.writes.Add(1)
		}
	}
	return s.Store.Commit(ctx, t)
}

func run(t *testing.T, nodes int, test func(t *testing.T, c *cluster)) {
	t.Helper()
	bubble.Test(t, func(t *testing.T) {
		space, err := metadata.NewSpace("test")
		if err != nil {
			t.Fatal(err)
		}
		c := &cluster{t: t, meta: &countingStore{Store: memmeta.New(), space: space}, space: space,
			streams: make(map[[2]string]bool), probes: make(map[[2]string]int), faults: make(map[[2]string]fault)}
		defer c.meta.Close()
		defer func() {
			for _, n := range c.nodes {
				n.stop()
			}
		}()
		for range nodes {
			c.add(nil)
		}
		pass(3 * time.Second)
		test(t, c)
	})
}

func (c *cluster) add(edit func(*member.Member)) *node {
	c.t.Helper()
	name := fmt.Sprint("n", len(c.nodes))
	self := member.Member{Name: name, Address: name}
	if edit != nil {
		edit(&self)
	}
	n := &node{c: c}
	var err error
	if n.session, err = member.Join(c.t.Context(), member.Config{Store: c.meta, Space: c.space, Member: self}); err != nil {
		c.t.Fatal(err)
	}
	if n.view, err = member.NewView(c.t.Context(), c.meta, c.space, nil); err != nil {
		c.t.Fatal(err)
	}
	n.detector = Start(c.t.Context(), Config{Store: c.meta, Space: c.space, Session: n.session, View: n.view, Prober: prober{n}})
	c.nodes = append(c.nodes, n)
	synctest.Wait()
	return n
}

func (n *node) stop() {
	if !n.stopped {
		n.stopped = true
		n.session.Abandon()
		n.detector.Close()
		n.view.Close()
	}
}

// kill ends a node like kill -9: the process stops, its address refuses connections, and its streams end.
func (c *cluster) kill(n *node) {
	n.stop()
	c.fail(refuses, c.others(n), n)
	c.closeStreams(n)
}

func (c *cluster) others(n *node) []*node {
	return slices.DeleteFunc(slices.Clone(c.nodes), func(other *node) bool { return other == n })
}

// fail sets the result of attempts to dial the nodes to from the nodes from. Existing streams stay open.
func (c *cluster) fail(f fault, from []*node, to ...*node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, a := range from {
		for _, b := range to {
			if a != b {
				c.faults[[2]string{a.session.ID(), b.session.ID()}] = f
			}
		}
	}
}

// split interrupts the network between two groups of nodes.
func (c *cluster) split(a, b []*node) {
	c.fail(silent, a, b...)
	c.fail(silent, b, a...)
	for _, n := range a {
		for _, other := range b {
			c.cut(n, other)
		}
	}
}

// closeStreams closes all streams of a node.
func (c *cluster) closeStreams(n *node) {
	for _, other := range c.others(n) {
		c.cut(n, other)
	}
}

// cut closes the streams between two nodes. Both nodes notice it.
func (c *cluster) cut(a, b *node) {
	c.mu.Lock()
	x := [2]string{a.session.ID(), b.session.ID()}
	y := [2]string{b.session.ID(), a.session.ID()}
	had := c.streams[x] || c.streams[y]
	delete(c.streams, x)
	delete(c.streams, y)
	c.mu.Unlock()
	if had {
		a.detector.Suspect(b.session.ID())
		b.detector.Suspect(a.session.ID())
	}
}

func (c *cluster) isMember(n *node) bool {
	c.t.Helper()
	_, found, err := c.meta.Get(c.t.Context(), n.session.Key())
	if err != nil {
		c.t.Fatal(err)
	}
	return found
}

// wantMembers fails the test unless all nodes except the dead ones are members.
func (c *cluster) wantMembers(dead ...*node) {
	c.t.Helper()
	for i, n := range c.nodes {
		if c.isMember(n) == slices.Contains(dead, n) {
			c.t.Errorf("node %d: member is %v", i, c.isMember(n))
		}
	}
}

// unreachable returns the indexes of the nodes that all live nodes consider unreachable.
func (c *cluster) unreachable() []int {
	c.t.Helper()
	found := []int{}
	for i, n := range c.nodes {
		votes := 0
		voters := 0
		for _, by := range c.nodes {
			if by.stopped {
				continue
			}
			voters++
			if m, _ := by.view.Get(n.session.ID()); m.Unreachable != "" {
				votes++
			}
		}
		if votes == voters {
			found = append(found, i)
		} else if votes > 0 {
			c.t.Errorf("%d of %d nodes take node %d for unreachable", votes, voters, i)
		}
	}
	return found
}

func (c *cluster) wantUnreachable(want ...int) {
	c.t.Helper()
	if got := c.unreachable(); !slices.Equal(got, want) {
		c.t.Errorf("after %v: unreachable are %v, want %v", time.Now().Format("05.000"), got, want)
	}
}

// within waits until a condition holds, and returns how long that took.
func (c *cluster) within(limit time.Duration, what string, holds func() bool) time.Duration {
	c.t.Helper()
	begin := time.Now()
	for !holds() {
		if time.Since(begin) > limit {
			c.t.Fatalf("not within %v: %s", limit, what)
		}
		pass(time.Millisecond)
	}
	return time.Since(begin)
}

// pass lets fake time pass.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// prober is one node's Prober.
type prober struct{ n *node }

func (p prober) Connected(session string) bool {
	c := p.n.c
	me := p.n.session.ID()
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.streams[[2]string{me, session}] || c.streams[[2]string{session, me}]
}

func (p prober) Probe(ctx context.Context, m member.Member) error {
	c := p.n.c
	pair := [2]string{p.n.session.ID(), m.Session}
	c.mu.Lock()
	c.probes[pair]++
	f := c.faults[pair]
	if f == healthy {
		c.streams[pair] = true
	}
	c.mu.Unlock()
	switch f {
	case refuses:
		return fmt.Errorf("dialing %s: %w", m.Address, ErrRefused)
	case replaced:
		return fmt.Errorf("dialing %s: %w", m.Address, ErrReplaced)
	case silent:
		<-ctx.Done()
		return ctx.Err()
	case badTLS:
		return errTLS
	case resets:
		return errors.New("test: connection reset by peer")
	}
	return nil
}
