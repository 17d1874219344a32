package leader

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/detector"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
)

const testKind = "bank.v1.Account"

// cluster is a set of nodes in one synctest bubble.
type cluster struct {
	t     *testing.T
	meta  *memmeta.Store
	space metadata.Space
	net   *network
	nodes []*node
	// homeKinds are kinds with homes, which the nodes host if they are added later. calls tells which calls these nodes report.
	homeKinds []string
	calls     calls
}

// node contains all parts of a process below the runtime.
type node struct {
	store   *faultyStore
	session *member.Session
	view    *member.View
	table   *placement.Table
	manager *placement.Manager
	leader  *Leader
	// detector removes dead members.
	detector *detector.Detector
	host     *host
	stopped  bool
}

// run runs a test in a synctest bubble, on a cluster with the given numbers of nodes and shards.
func run(t *testing.T, nodes, shards int, test func(t *testing.T, c *cluster)) {
	t.Helper()
	bubble.Test(t, func(t *testing.T) {
		space, err := metadata.NewSpace("test")
		if err != nil {
			t.Fatal(err)
		}
		c := &cluster{t: t, meta: memmeta.New(), space: space, net: newNetwork()}
		defer c.meta.Close()
		if shards > 0 {
			spec := placement.KindSpec{Names: []string{testKind}, Shards: shards}
			if _, err := placement.Register(t.Context(), c.meta, space, nil, []placement.KindSpec{spec}); err != nil {
				t.Fatal(err)
			}
		}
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
	must := func(err error) {
		c.t.Helper()
		if err != nil {
			c.t.Fatal(err)
		}
	}
	ctx := c.t.Context()
	n := &node{store: &faultyStore{Store: c.meta}, host: &host{}}
	self := member.Member{Name: fmt.Sprint("n", len(c.nodes)), Address: fmt.Sprint("n", len(c.nodes))}
	var kinds []placement.HostedKind
	if info, ok := c.kind(); ok {
		self.Kinds = map[string][]string{testKind: nil}
		kinds = []placement.HostedKind{{Identity: testKind, Shards: info}}
	}
	for _, kind := range c.homeKinds {
		self.Kinds[kind] = nil
	}
	if edit != nil {
		edit(&self)
	}
	for _, kind := range c.homeKinds {
		if self.Hosts(kind) {
			kinds = append(kinds, placement.HostedKind{Identity: kind, Shards: homeShards})
		}
	}
	if self.ClientOnly {
		self.Kinds = nil
		kinds = nil
	}
	var err error
	n.session, err = member.Join(ctx, member.Config{Store: n.store, Space: c.space, Member: self})
	must(err)
	n.view, err = member.NewView(ctx, n.store, c.space, nil)
	must(err)
	n.table, err = placement.NewTable(ctx, n.store, c.space, nil)
	must(err)
	n.manager, err = placement.Start(ctx, placement.Config{Store: n.store, Space: c.space, Session: n.session,
		View: n.view, Table: n.table, Kinds: kinds, Host: n.host})
	must(err)
	n.leader = Start(ctx, Config{Store: n.store, Space: c.space, Session: n.session,
		View: n.view, Table: n.table, Traffic: c.calls.reporter(n.table)})
	n.detector = detector.Start(ctx, detector.Config{Store: n.store, Space: c.space, Session: n.session,
		View: n.view, Prober: prober{c.net, n.session.ID()}})
	c.net.attach(n)
	c.nodes = append(c.nodes, n)
	synctest.Wait()
	return n
}

// kind returns the number of shards of testKind. ok is false if the kind is not registered.
func (c *cluster) kind() (shards int, ok bool) {
	_, ok, err := c.meta.Get(c.t.Context(), c.space.Kind(testKind))
	if err != nil || !ok {
		return 0, false
	}
	table, err := placement.NewTable(c.t.Context(), c.meta, c.space, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	defer table.Close()
	info, ok := table.Kind(testKind)
	return info.Shards, ok
}

// stop ends a node like a crash.
func (n *node) stop() {
	if n.stopped {
		return
	}
	n.stopped = true
	n.store.cut()
	n.session.Abandon()
	n.leader.stop()
	n.leader.work.Wait()
	n.detector.Close()
	n.manager.Close()
	n.table.Close()
	n.view.Close()
}

// kill ends a node like kill -9: the process stops, its streams end, and its address refuses connections.
func (c *cluster) kill(n *node) {
	n.stop()
	c.net.set(n, refusing)
	c.net.closeStreams(n)
}

// leaders returns the nodes that would act as the leader now.
func (c *cluster) leaders() []*node {
	var found []*node
	for _, n := range c.nodes {
		if session, ok := n.leader.Leader(); ok && !n.stopped && session == n.session.ID() && n.session.Check() == nil {
			found = append(found, n)
		}
	}
	return found
}

// leader returns the only leader.
func (c *cluster) leader() *node {
	c.t.Helper()
	found := c.leaders()
	if len(found) != 1 {
		c.t.Fatalf("%d leaders", len(found))
	}
	return found[0]
}

// during lets fake time pass, and checks all the time that there is at most one leader.
func (c *cluster) during(d time.Duration) {
	c.t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); pass(5 * time.Millisecond) {
		if n := len(c.leaders()); n > 1 {
			c.t.Fatalf("%d leaders at once", n)
		}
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

var errCut = errors.New("test: the store cannot be reached")

// faultyStore is a node's connection to the store. A test can interrupt it.
type faultyStore struct {
	metadata.Store

	mu     sync.Mutex
	healed chan struct{} // not nil while the connection is interrupted
	// elections counts the attempts to be elected.
	elections int
	leaderKey string
}

func (f *faultyStore) cut() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.healed == nil {
		f.healed = make(chan struct{})
	}
}

func (f *faultyStore) heal() {
	f.mu.Lock()
	defer f.mu.Unlock()
	close(f.healed)
	f.healed = nil
}

// wait waits while the connection is interrupted.
func (f *faultyStore) wait(ctx context.Context) error {
	f.mu.Lock()
	healed := f.healed
	f.mu.Unlock()
	if healed == nil {
		return nil
	}
	select {
	case <-healed:
		return nil
	case <-ctx.Done():
		return errors.Join(errCut, ctx.Err())
	}
}

func (f *faultyStore) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	if err := f.wait(ctx); err != nil {
		return metadata.Entry{}, false, err
	}
	return f.Store.Get(ctx, key)
}

func (f *faultyStore) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	if err := f.wait(ctx); err != nil {
		return metadata.Snapshot{}, err
	}
	return f.Store.List(ctx, prefix)
}

func (f *faultyStore) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if err := f.wait(ctx); err != nil {
		return metadata.Result{}, err
	}
	for _, op := range t.Then {
		if op.Key == f.leaderKey {
			f.mu.Lock()
			f.elections++
			f.mu.Unlock()
		}
	}
	return f.Store.Commit(ctx, t)
}

func (f *faultyStore) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	if err := f.wait(ctx); err != nil {
		return err
	}
	return f.Store.KeepAlive(ctx, id)
}

func (f *faultyStore) Revoke(ctx context.Context, id metadata.LeaseID) error {
	if err := f.wait(ctx); err != nil {
		return err
	}
	// A real store also takes some time. The delay lets views see a removal before it is complete.
	if !sleep.For(ctx, 5*time.Millisecond) {
		return ctx.Err()
	}
	return f.Store.Revoke(ctx, id)
}

// Watch holds back events while the connection is interrupted.
func (f *faultyStore) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	in := f.Store.Watch(ctx, prefix, after)
	out := make(chan metadata.Batch)
	go func() {
		defer close(out)
		for b := range in {
			if f.wait(ctx) != nil {
				continue
			}
			select {
			case out <- b:
			case <-ctx.Done():
			}
		}
	}()
	return out
}

// condition is how a process responds to connections.
type condition int

const (
	answering condition = iota
	refusing
)

// network contains the conditions of all nodes and the streams between them.
type network struct {
	mu         sync.Mutex
	nodes      map[string]*node
	conditions map[string]condition
	streams    map[[2]string]bool
}

func newNetwork() *network {
	return &network{
		nodes:      make(map[string]*node),
		conditions: make(map[string]condition),
		streams:    make(map[[2]string]bool),
	}
}

func (w *network) attach(n *node) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.nodes[n.session.ID()] = n
}

func (w *network) set(n *node, c condition) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.conditions[n.session.ID()] = c
}

// closeStreams closes all streams of a node. The nodes at their other ends notice it.
func (w *network) closeStreams(n *node) {
	w.mu.Lock()
	var others []*node
	for pair := range w.streams {
		for i, session := range pair {
			if session == n.session.ID() {
				others = append(others, w.nodes[pair[1-i]])
				delete(w.streams, pair)
			}
		}
	}
	w.mu.Unlock()
	for _, other := range others {
		other.detector.Suspect(n.session.ID())
	}
}

// prober is one node's detector.Prober.
type prober struct {
	w  *network
	me string
}

func (p prober) Connected(session string) bool {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	return p.w.streams[[2]string{p.me, session}] || p.w.streams[[2]string{session, p.me}]
}

func (p prober) Probe(ctx context.Context, m member.Member) error {
	p.w.mu.Lock()
	pair := [2]string{p.me, m.Session}
	c := p.w.conditions[m.Session]
	p.w.mu.Unlock()
	if c == refusing {
		return fmt.Errorf("dialing %s: %w", m.Address, detector.ErrRefused)
	}
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	p.w.streams[pair] = true
	return nil
}

// host is a placement.Host without actors.
type host struct {
	mu    sync.Mutex
	stall chan struct{} // if it is not nil, Drain waits until it is closed

	isBusy atomic.Bool // see AwaitGap
}

func (h *host) Serve(state.Shard, uint64, bool) {}
func (h *host) Drop(state.Shard, uint64)        {}

func (h *host) Drain(ctx context.Context, _ state.Shard, _ uint64) {
	h.mu.Lock()
	stall := h.stall
	h.mu.Unlock()
	if stall != nil {
		select {
		case <-stall:
		case <-ctx.Done():
		}
	}
}
