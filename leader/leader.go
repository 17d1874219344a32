// Package leader implements the work that only one node of a cluster does at a time. The leader moves shards when members
// join, leave, drain or become unreachable, and when the calls of homes are uneven for minutes. It also raises the cluster version.
//
// The cluster also works without a leader, because any node may claim a shard that has no owner. The leader only keeps
// the shards evenly distributed. Each of its moves is conditional on its own election. So a leader that was replaced
// without noticing it can do no harm.
package leader

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/onekey"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
)

// Config contains the parameters of Start. All fields except Traffic and Logger are required. Store, Session, View and
// Table must outlive the Leader.
type Config struct {
	Store   metadata.Store
	Space   metadata.Space
	Session *member.Session
	View    *member.View
	Table   *placement.Table
	// Traffic asks a member for the calls of its shards since the last question. It returns nil if there is no answer before ctx
	// ends. If Traffic is nil, the leader balances only the numbers of shards.
	Traffic func(ctx context.Context, m *member.Member) *adminv1.TakeTrafficReply
	// Stalled gets the background work that fails. It may be nil.
	Stalled *stall.Board
	// If Logger is nil, nothing is logged.
	Logger *slog.Logger
}

// Leader takes part in the election for one node. While the node is elected, it also does the leader's work. Its
// methods are safe for concurrent use.
type Leader struct {
	cfg Config
	me  string
	// client is true if this node is a client only. Such a node observes the election, but never becomes the leader.
	client bool

	mu       sync.Mutex // held while election is replaced
	election atomic.Pointer[election]

	stop context.CancelFunc
	work sync.WaitGroup
}

// Start takes part in the election until Close is called. ctx limits only Start itself.
func Start(ctx context.Context, cfg Config) *Leader {
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.DiscardHandler))
	l := &Leader{cfg: cfg, me: cfg.Session.ID(), client: cfg.Session.Member().ClientOnly}
	l.election.Store(&election{changed: make(chan struct{})})
	ctx, l.stop = context.WithCancel(context.WithoutCancel(ctx))
	l.work.Go(func() { metadata.Follow(ctx, l.cfg.Store, l.cfg.Space.Leader(), l.follower(), l.cfg.Logger) })
	l.work.Go(func() { l.run(ctx) })
	return l
}

// Close stops the leader's work and waits until it has stopped. If this node is the leader, it also resigns, so that
// another node is elected immediately. If ctx ends first, Close returns an error, and the election ends with the session.
func (l *Leader) Close(ctx context.Context) error {
	l.stop()
	l.work.Wait()
	e := l.election.Load()
	if e.session != l.me || e.term == 0 {
		return nil
	}
	res, err := l.cfg.Store.Commit(ctx, metadata.Txn{
		If:   []metadata.Cond{l.guard(e.term)},
		Then: []metadata.Op{metadata.Delete(l.cfg.Space.Leader())},
	})
	if errors.Is(err, metadata.ErrClosed) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("leader: cannot resign; the election ends with the session: %w", err)
	}
	l.observe(election{revision: res.Revision})
	return nil
}

// Leader returns the session of the leader, as far as this node knows. ok is false while there is no leader.
func (l *Leader) Leader() (session string, ok bool) {
	e := l.election.Load()
	return e.session, e.term != 0
}

// Changed returns a channel that is closed when the leader changes or is lost. Call it before Leader, or a change
// between the two calls is missed.
func (l *Leader) Changed() <-chan struct{} { return l.election.Load().changed }

// role is the work of a node during one term of one leader.
type role struct {
	kind roleKind
	term int64
}

type roleKind uint8

const (
	idle      roleKind = iota
	leading            // this node leads
	candidate          // there is no leader, and this node may become it
)

// role returns the role that this node must have now.
func (l *Leader) role(e *election, phase member.Phase) role {
	switch {
	case phase != member.Active || l.client:
		return role{}
	case e.term == 0:
		return role{kind: candidate}
	case e.session == l.me:
		return role{kind: leading, term: e.term}
	}
	return role{}
}

// run changes the role of the node as required until ctx ends.
func (l *Leader) run(ctx context.Context) {
	var current role
	end := func() {}
	defer func() { end() }()
	for {
		e := l.election.Load()
		state, changed := l.cfg.Session.State()
		if next := l.role(e, state.Phase); next != current {
			end()
			current, end = next, l.startRole(ctx, next)
		}
		select {
		case <-ctx.Done():
			return
		case <-l.cfg.Session.Done():
			return
		case <-e.changed:
		case <-changed:
		}
	}
}

// startRole starts the work of a role. The function end stops that work and waits until it has stopped.
func (l *Leader) startRole(ctx context.Context, r role) (end func()) {
	ctx, cancel := context.WithCancel(ctx)
	var work sync.WaitGroup
	switch r.kind {
	case leading:
		l.cfg.Logger.Info("this node is the leader", "term", r.term)
		traffic := make(chan reports)
		work.Go(func() { l.keepBalance(ctx, r, traffic) })
		work.Go(func() { l.raiseVersion(ctx) })
		if l.cfg.Traffic != nil {
			work.Go(func() { l.collectTraffic(ctx, traffic) })
		}
	case candidate:
		work.Go(func() { l.campaign(ctx) })
	}
	return func() {
		cancel()
		work.Wait()
		if r.kind == leading {
			l.cfg.Logger.Info("this node is no longer the leader", "term", r.term)
		}
	}
}

// Delays of an election. The oldest node tries to become the leader immediately, and each further node rankPause later. By
// then there usually is a leader. So an election costs one or two transactions, no matter how many nodes there are.
const (
	rankPause = 25 * time.Millisecond
	maxRanks  = 20
	// storeTimeout limits one request to the store.
	storeTimeout = 5 * time.Second
)

// campaignBackoff gives the delays between attempts to become the leader. They grow only while the store fails.
var campaignBackoff = sleep.Backoff{First: 250 * time.Millisecond, Longest: time.Second, Jitter: sleep.AboveStep}

// campaign tries to become the leader until ctx ends. That happens as soon as any node is elected.
func (l *Leader) campaign(ctx context.Context) {
	pause := l.startDelay()
	failures := 0
	for {
		if !sleep.For(ctx, pause) {
			return
		}
		if err := l.tryElection(ctx); err == nil {
			failures = 0
		} else if ctx.Err() == nil {
			failures++
			l.cfg.Logger.Warn("could not take part in the election", "error", err)
		}
		pause = campaignBackoff.Pause(failures + 1)
	}
}

// startDelay returns how long this node waits before its first attempt, so that older nodes come first. Draining nodes
// come last, because they will leave soon.
func (l *Leader) startDelay() time.Duration {
	self := l.cfg.Session.Member()
	before := 0
	for m := range l.cfg.View.Snapshot().All() {
		if m.Session == l.me || m.ClientOnly {
			continue
		}
		if (self.Draining && !m.Draining) || (self.Draining == m.Draining && member.Older(*m, self) < 0) {
			before++
		}
	}
	if before >= maxRanks {
		return maxRanks*rankPause + rand.N(maxRanks*rankPause)
	}
	return time.Duration(before) * rankPause
}

// tryElection tries once to become the leader.
func (l *Leader) tryElection(ctx context.Context) error {
	if err := l.cfg.Session.Check(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	key := l.cfg.Space.Leader()
	res, err := l.cfg.Store.Commit(ctx, metadata.Txn{
		If:   []metadata.Cond{metadata.Absent(key), l.cfg.Session.Present()},
		Then: []metadata.Op{metadata.Put(key, []byte(l.me), l.cfg.Session.Lease())},
	})
	if err != nil {
		return err // the follower observes whether the transaction was applied
	}
	if res.Applied {
		l.observe(election{session: l.me, term: res.Revision, revision: res.Revision})
	}
	return nil
}

// guard returns a condition that holds as long as the given term lasts.
func (l *Leader) guard(term int64) metadata.Cond {
	return metadata.CreatedAt(l.cfg.Space.Leader(), term)
}

// election contains the leader at a revision of the store.
type election struct {
	session string
	// term is the revision of the election. It is 0 if there is no leader.
	term int64
	// revision is the revision of the store at which this was known.
	revision int64
	changed  chan struct{}
}

// observe stores a new election result, unless a later one is already known. If e.term is 0, there is no leader.
func (l *Leader) observe(e election) {
	l.mu.Lock()
	defer l.mu.Unlock()
	old := l.election.Load()
	if e.revision <= old.revision {
		return
	}
	e.changed = old.changed
	same := e.term == old.term
	if !same {
		e.changed = make(chan struct{})
	}
	l.election.Store(&e)
	if !same {
		close(old.changed)
	}
}

// follower returns the receiver of the election results in the store.
func (l *Leader) follower() onekey.Follower {
	return onekey.Follower{Key: l.cfg.Space.Leader(), Observe: func(e metadata.Entry, revision int64) {
		l.observe(election{session: string(e.Value), term: e.Created, revision: revision})
	}}
}
