package placement

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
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
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const testKind = "bank.v1.Account"

// cluster contains several managers in one process, inside a synctest bubble.
type cluster struct {
	t      *testing.T
	meta   *memmeta.Store
	state  *memstate.Store
	space  metadata.Space
	shards int
	nodes  []*node

	mu      sync.Mutex
	serving map[state.Shard][]*node
	// restored is set if the test has changed the metadata store like a restore of a backup.
	restored bool
	// blind makes AgendaShards fail at nodes that are added later.
	blind bool
}

// node is a manager with its dependencies. It implements Host, and checks that no other node serves its shards.
type node struct {
	lines   lineCounter // of the manager's log
	c       *cluster
	name    string
	store   *faultyMeta
	fences  *faultyState
	session *member.Session
	view    *member.View
	table   *Table
	manager *Manager

	mu      sync.Mutex
	epochs  map[state.Shard]uint64 // served, drained or not
	drained map[state.Shard]bool
	calls   []string
	// onDrain is called by Drain, unless it is nil.
	onDrain func(ctx context.Context, s state.Shard)
	crashed bool
}

// lineCounter counts the lines of a log.
type lineCounter struct{ atomic.Int64 }

func (l *lineCounter) Write(p []byte) (int, error) {
	l.Add(1)
	return len(p), nil
}

// run runs a test in a bubble, with a cluster of the given number of nodes and shards.
func run(t *testing.T, nodes, shards int, test func(t *testing.T, c *cluster)) {
	t.Helper()
	bubble.Test(t, func(t *testing.T) {
		space, err := metadata.NewSpace("test")
		if err != nil {
			t.Fatal(err)
		}
		c := &cluster{t: t, meta: memmeta.New(), state: memstate.New(), space: space, shards: shards,
			serving: make(map[state.Shard][]*node)}
		defer c.meta.Close()
		if _, err := Register(t.Context(), c.meta, space, nil, []KindSpec{{Names: []string{testKind}, Shards: shards}}); err != nil {
			t.Fatal(err)
		}
		defer func() {
			for _, n := range c.nodes {
				n.stop()
			}
		}()
		for range nodes {
			c.add()
		}
		c.advance(10 * time.Second)
		test(t, c)
	})
}

// add starts a node, and returns when all nodes know it.
func (c *cluster) add() *node { return c.addWith(func(*member.Config) {}) }

func (c *cluster) addWith(change func(*member.Config)) *node {
	c.t.Helper()
	n := &node{
		c:       c,
		name:    fmt.Sprintf("n%d", len(c.nodes)),
		store:   &faultyMeta{Store: c.meta},
		fences:  &faultyState{blind: c.blind},
		epochs:  make(map[state.Shard]uint64),
		drained: make(map[state.Shard]bool),
	}
	must := func(err error) {
		c.t.Helper()
		if err != nil {
			c.t.Fatal(err)
		}
	}
	ctx := c.t.Context()
	cfg := member.Config{Store: n.store, Space: c.space, Member: member.Member{
		Name: n.name, Address: n.name, Kinds: map[string][]string{testKind: nil},
	}}
	change(&cfg)
	var err error
	n.session, err = member.Join(ctx, cfg)
	must(err)
	n.view, err = member.NewView(ctx, n.store, c.space, nil)
	must(err)
	n.table, err = NewTable(ctx, n.store, c.space, nil)
	must(err)
	var kinds []HostedKind
	if cfg.Member.Kinds != nil {
		kinds = []HostedKind{{Identity: testKind, Shards: c.shards}}
	}
	n.manager, err = Start(ctx, Config{Store: n.store, Space: c.space, State: n.fences.wrap(c.state), Session: n.session,
		View: n.view, Table: n.table, Kinds: kinds, Host: n, Logger: slog.New(slog.NewTextHandler(&n.lines, nil))})
	must(err)
	c.nodes = append(c.nodes, n)
	synctest.Wait()
	return n
}

// stop ends a node without handing over its shards.
func (n *node) stop() {
	n.manager.Close()
	n.mu.Lock()
	if len(n.epochs) > 0 {
		n.c.t.Errorf("%s: shards were not dropped: %v", n.name, n.epochs)
	}
	n.mu.Unlock()
	n.table.Close()
	n.view.Close()
	n.session.Abandon()
}

// crash ends a node like kill -9. Its member key stays until it expires.
func (n *node) crash() {
	n.mu.Lock()
	n.crashed = true
	n.mu.Unlock()
	n.session.Abandon()
	synctest.Wait()
}

// advance lets the cluster run for the time d.
func (c *cluster) advance(d time.Duration) {
	timer := time.NewTimer(d)
	<-timer.C
	synctest.Wait()
}

func shard(n int) state.Shard { return state.Shard{Kind: testKind, Number: uint32(n)} }

func (n *node) claim(s state.Shard) (Record, error) {
	ctx, cancel := context.WithTimeout(n.c.t.Context(), time.Minute)
	defer cancel()
	return n.manager.Claim(ctx, s)
}

// mustClaim claims a shard, and fails the test if the node does not get it.
func (n *node) mustClaim(s state.Shard) Record {
	n.c.t.Helper()
	rec, err := n.claim(s)
	if err != nil || rec.Owner != n.session.ID() || n.serves(s) != rec.Epoch {
		n.c.t.Fatalf("%s: Claim(%s) = %+v, %v; it serves epoch %d", n.name, s, rec, err, n.serves(s))
	}
	return rec
}

// claimAll claims each shard from its preferred node.
func (c *cluster) claimAll() {
	c.t.Helper()
	var work sync.WaitGroup
	for i := range c.shards {
		s := shard(i)
		preferred, ok := c.nodes[0].manager.Preferred(s.Kind, s.Number)
		n := c.bySession(preferred)
		if !ok || n == nil {
			c.t.Fatalf("no node is preferred for %s", s)
		}
		work.Go(func() {
			if _, err := n.claim(s); err != nil {
				c.t.Errorf("%s: Claim(%s): %v", n.name, s, err)
			}
		})
	}
	work.Wait()
	synctest.Wait()
}

func (c *cluster) bySession(session string) *node {
	i := slices.IndexFunc(c.nodes, func(n *node) bool { return n.session.ID() == session })
	if i < 0 {
		return nil
	}
	return c.nodes[i]
}

// record reads a record from the store.
func (c *cluster) record(s state.Shard) (Record, bool) {
	c.t.Helper()
	e, found, err := c.meta.Get(c.t.Context(), c.space.Shard(s.Kind, s.Number))
	if err != nil {
		c.t.Fatal(err)
	}
	if !found {
		return Record{}, false
	}
	rec, err := Decode(e)
	if err != nil {
		c.t.Fatal(err)
	}
	return rec, true
}

// put replaces a record, like the leader.
func (c *cluster) put(s state.Shard, r Record) {
	c.t.Helper()
	value, err := r.Encode()
	if err != nil {
		c.t.Fatal(err)
	}
	txn := metadata.Txn{Then: []metadata.Op{metadata.Put(c.space.Shard(s.Kind, s.Number), value, 0)}}
	if r.Modified != 0 {
		txn.If = []metadata.Cond{metadata.ModifiedAt(c.space.Shard(s.Kind, s.Number), r.Modified)}
	}
	if _, err := c.meta.Commit(c.t.Context(), txn); err != nil {
		c.t.Fatal(err)
	}
}

// move requests the move of a shard, like the leader.
func (c *cluster) move(s state.Shard, to *node) {
	c.t.Helper()
	rec, found := c.record(s)
	if !found || rec.Phase != Open {
		c.t.Fatalf("%s cannot be moved: %+v", s, rec)
	}
	moving := rec.Moving(to.session.ID())
	moving.Modified = rec.Modified
	c.put(s, moving)
}

// check fails the test unless only n serves the shard, with the record's epoch and a valid fence.
func (c *cluster) check(s state.Shard, n *node) {
	c.t.Helper()
	rec, _ := c.record(s)
	if rec.Owner != n.session.ID() || rec.Phase != Open || n.serves(s) != rec.Epoch {
		c.t.Errorf("%s: the record is %+v, and %s (%s) serves epoch %d", s, rec, n.name, n.session.ID(), n.serves(s))
	}
	if err := n.load(s, rec.Epoch); err != nil {
		c.t.Errorf("%s: %s cannot load: %v", s, n.name, err)
	}
	for _, other := range c.nodes {
		if other != n && !other.dead() && other.serves(s) != 0 {
			c.t.Errorf("%s: %s serves it too", s, other.name)
		}
	}
}

// load reads with the node's fence, which fails if the stored fence differs.
func (n *node) load(s state.Shard, epoch uint64) error {
	_, err := n.c.state.Load(context.Background(), state.Actor{Shard: s, Key: "k"}, state.Fence{Epoch: epoch, Session: n.session.ID()})
	return err
}

// loads returns the number of shards that each live node serves.
func (c *cluster) loads() map[string]int {
	loads := make(map[string]int)
	for _, n := range c.nodes {
		if !n.dead() {
			n.mu.Lock()
			loads[n.name] = len(n.epochs)
			n.mu.Unlock()
		}
	}
	return loads
}

func (n *node) dead() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.crashed
}

func (n *node) serves(s state.Shard) uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.epochs[s]
}

func (n *node) log(s state.Shard, format string, args ...any) {
	n.calls = append(n.calls, fmt.Sprintf("%d ", s.Number)+fmt.Sprintf(format, args...))
}

// took returns the calls of the host since the last call of took.
func (n *node) took() []string {
	synctest.Wait()
	n.mu.Lock()
	defer n.mu.Unlock()
	calls := n.calls
	n.calls = nil
	return calls
}

func (n *node) Serve(s state.Shard, epoch uint64, _ bool) {
	n.mu.Lock()
	was, served := n.epochs[s]
	if served && (was != epoch || !n.drained[s]) {
		n.c.t.Errorf("%s: Serve(%s, %d) while it serves %d", n.name, s, epoch, was)
	}
	n.epochs[s] = epoch
	delete(n.drained, s)
	n.log(s, "serve %d", epoch&ownerMask)
	n.mu.Unlock()

	c := n.c
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, other := range c.serving[s] {
		if !c.restored && other != n && !other.dead() && other.session.Check() == nil && n.session.Check() == nil {
			c.t.Errorf("%s: %s serves it at epoch %d while %s does", s, n.name, epoch, other.name)
		}
	}
	if !slices.Contains(c.serving[s], n) {
		c.serving[s] = append(c.serving[s], n)
	}
}

func (n *node) Drain(ctx context.Context, s state.Shard, epoch uint64) {
	n.mu.Lock()
	if n.epochs[s] != epoch || n.drained[s] {
		n.c.t.Errorf("%s: Drain(%s, %d) while it serves %d", n.name, s, epoch, n.epochs[s])
	}
	n.log(s, "drain %d", epoch&ownerMask)
	onDrain := n.onDrain
	n.mu.Unlock()
	if onDrain != nil {
		onDrain(ctx, s)
	}
	n.mu.Lock()
	n.drained[s] = true
	n.mu.Unlock()
	n.leave(s)
}

func (n *node) Drop(s state.Shard, epoch uint64) {
	n.mu.Lock()
	if n.epochs[s] != epoch {
		n.c.t.Errorf("%s: Drop(%s, %d) while it serves %d", n.name, s, epoch, n.epochs[s])
	}
	delete(n.epochs, s)
	delete(n.drained, s)
	n.log(s, "drop %d", epoch&ownerMask)
	n.mu.Unlock()
	n.leave(s)
}

func (n *node) leave(s state.Shard) {
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	n.c.serving[s] = slices.DeleteFunc(n.c.serving[s], func(o *node) bool { return o == n })
}

var errNoAnswer = errors.New("test: no answer")

// faultyMeta is the metadata store as one node sees it.
type faultyMeta struct {
	metadata.Store
	mu           sync.Mutex
	commits      int
	failRenewals bool // lease renewals fail
	// onCommit replaces Commit for transactions that write shard records, unless it is nil.
	onCommit func(ctx context.Context, t metadata.Txn, commit func(context.Context, metadata.Txn) (metadata.Result, error)) (metadata.Result, error)
}

func (f *faultyMeta) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	f.mu.Lock()
	space, _ := metadata.NewSpace("test")
	_, _, isShard := space.ParseShard(t.Then[0].Key)
	hook := f.onCommit
	if isShard {
		f.commits++
	}
	f.mu.Unlock()
	if hook != nil && isShard {
		return hook(ctx, t, f.Store.Commit)
	}
	return f.Store.Commit(ctx, t)
}

func (f *faultyMeta) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	f.mu.Lock()
	fail := f.failRenewals
	f.mu.Unlock()
	if fail {
		return errNoAnswer
	}
	return f.Store.KeepAlive(ctx, id)
}

func (f *faultyMeta) setFailRenewals(fail bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.failRenewals = fail
}

func (f *faultyMeta) hook(h func(context.Context, metadata.Txn, func(context.Context, metadata.Txn) (metadata.Result, error)) (metadata.Result, error)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.onCommit = h
}

// faultyState is the state store as one node sees it.
type faultyState struct {
	mu    sync.Mutex
	calls int
	// down makes Seal fail, and delay makes it slow.
	down  bool
	delay time.Duration
	// blind makes AgendaShards fail, and listed counts its calls.
	blind  bool
	listed int
}

func (f *faultyState) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Seal: f.seal, AgendaShards: f.agendaShards})
}

func (f *faultyState) seal(ctx context.Context, seals []state.Seal, next statetest.SealFunc) []error {
	f.mu.Lock()
	f.calls++
	down := f.down
	f.mu.Unlock()
	<-time.After(f.delay)
	if down {
		return slices.Repeat([]error{errNoAnswer}, len(seals))
	}
	return next(ctx, seals)
}

func (f *faultyState) setDown(down bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.down = down
}

// sum returns the sum of all loads.
func sum(loads map[string]int) int {
	n := 0
	for v := range maps.Values(loads) {
		n += v
	}
	return n
}
