//go:build slow && unix

package failpoint

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// These protections can be removed from a node, to check that the audit notices violations.
const (
	noReplies    = "replies"    // replies to calls of sessions are not stored
	noKeys       = "keys"       // replies to calls with an idempotency key are not stored
	noOutbox     = "outbox"     // messages to other actors are not stored
	noInbox      = "inbox"      // messages from outside are acknowledged, but not stored
	noAtomicity  = "atomicity"  // the actors of a transaction are stored one by one
	noChecks     = "checks"     // versions of actors that a transaction has only read are not checked
	noRelying    = "relying"    // calls do not list the changes of their transaction on which they rely
	noDecision   = "decision"   // decisions tell actors that nothing of the transaction was stored
	noAdvance    = "advance"    // the commit of a timer's call does not store the next due time
	noAgenda     = "agenda"     // the agenda is empty for new owners
	noFence      = "fence"      // commits are accepted from nodes that no longer own the shard
	noWaiting    = "waiting"    // replies do not wait for their commits
	noWatermark  = "watermark"  // each call acknowledges the replies of all earlier calls of its caller
	noRecognised = "recognised" // repeated frames are not recognized
)

// without wraps a state store so that it lacks a protection.
func without(protection string, store state.Store) state.Store {
	prefix := map[string]string{noReplies: "c/", noKeys: "k/", noOutbox: "o/", noInbox: "i/"}[protection]
	switch {
	case prefix != "":
		return (&rowless{prefix}).wrap(store)
	case protection == noAtomicity:
		return oneByOne{}.wrap(store)
	case protection == noChecks:
		return checkless{}.wrap(store)
	case protection == noAdvance:
		return (&stuckTimers{set: make(map[timerName]bool)}).wrap(store)
	case protection == noAgenda:
		return forgetful{}.wrap(store)
	case protection == noFence:
		return fenceless{store}.wrap(store)
	case protection == noWaiting:
		return new(hasty).wrap(store)
	}
	return store
}

// rowless does not store rows whose names have the prefix, nor the replies that a record has in their place.
type rowless struct {
	prefix string
}

func (s *rowless) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *rowless) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	kept := slices.Clone(commits)
	for i := range kept {
		kept[i].Put = slices.DeleteFunc(slices.Clone(kept[i].Put), func(r state.Row) bool { return strings.HasPrefix(r.Name, s.prefix) })
		if record := new(statev1.ActorRecord); s.prefix == "c/" && proto.Unmarshal(kept[i].Record, record) == nil && len(record.GetCallers()) > 0 {
			record.Callers = nil
			kept[i].Record, _ = proto.Marshal(record) // it was just decoded
		}
	}
	return next(ctx, kept)
}

// oneByOne stores each actor in its own commit.
type oneByOne struct{}

func (s oneByOne) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s oneByOne) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for i := range commits {
		if err := next(ctx, commits[i:i+1]); err != nil {
			return err
		}
	}
	return nil
}

// checkless removes the commits that only check a version.
type checkless struct{}

func (s checkless) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s checkless) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	return next(ctx, slices.DeleteFunc(slices.Clone(commits), func(c state.Commit) bool { return c.Check }))
}

// stuckTimers stores new timers, but neither advances nor removes them.
type stuckTimers struct {
	mu  sync.Mutex
	set map[timerName]bool
}

func (s *stuckTimers) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Commit: s.commit})
}

type timerName struct {
	actor state.Actor
	row   string
}

func (s *stuckTimers) load(ctx context.Context, actor state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, actor, fence)
	for _, r := range snapshot.Rows {
		s.isFirst(timerName{actor, r.Name})
	}
	return snapshot, err
}

func (s *stuckTimers) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	kept := slices.Clone(commits)
	for i := range kept {
		c := &kept[i]
		c.Put = slices.DeleteFunc(slices.Clone(c.Put), func(r state.Row) bool {
			return strings.HasPrefix(r.Name, "t/") && !s.isFirst(timerName{c.Actor, r.Name})
		})
		c.Delete = slices.DeleteFunc(slices.Clone(c.Delete), func(name string) bool { return strings.HasPrefix(name, "t/") })
	}
	return next(ctx, kept)
}

func (s *stuckTimers) isFirst(n timerName) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	first := !s.set[n]
	s.set[n] = true
	return first
}

// forgetful returns an empty agenda.
type forgetful struct{}

func (s forgetful) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Agenda: s.agenda})
}

func (forgetful) agenda(context.Context, state.Shard, string, int, statetest.AgendaFunc) ([]state.Entry, error) {
	return nil, nil
}

// fenceless retries a refused commit with the present fence and version until it is stored. It ignores the end of
// ctx, as if the commit had been sent before the node noticed the loss of its lease.
type fenceless struct{ inner state.Store }

func (s fenceless) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s fenceless) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	ctx, commits = context.WithoutCancel(ctx), slices.Clone(commits)
	for {
		err := next(ctx, commits)
		var fenced *state.FencedError
		var conflict *state.ConflictError
		switch {
		case errors.As(err, &fenced):
			for i := range commits {
				if commits[i].Actor.Shard == fenced.Shard {
					commits[i].Fence = fenced.Current
				}
			}
		case errors.As(err, &conflict):
			for i := range commits {
				if c := &commits[i]; c.Actor == conflict.Actor {
					now, err := s.inner.Load(ctx, c.Actor, c.Fence)
					if err != nil {
						return err
					}
					c.Version = now.Version
				}
			}
		default:
			return err
		}
	}
}

// hasty acknowledges commits before they are stored.
type hasty struct {
	mu      sync.Mutex
	pending sync.WaitGroup
	last    chan struct{}
}

func (s *hasty) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit, Before: s.awaitCommits, Close: s.close})
}

func (s *hasty) commit(_ context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	kept := slices.Clone(commits)
	s.mu.Lock()
	before := s.last
	done := make(chan struct{})
	s.last = done
	s.mu.Unlock()
	s.pending.Go(func() {
		defer close(done)
		if before != nil {
			<-before
		}
		_ = next(context.Background(), kept)
	})
	return nil
}

// awaitCommits lets each read wait for the commits of this node, because the node must read its own writes.
func (s *hasty) awaitCommits(_ context.Context, call statetest.Call) error {
	s.mu.Lock()
	last := s.last
	s.mu.Unlock()
	isWrite := call.Method == statetest.Commit || call.Method == statetest.Seal
	if last != nil && !isWrite {
		<-last
	}
	return nil
}

func (s *hasty) close(next func() error) error {
	s.pending.Wait()
	return next()
}

// withoutOnLink wraps a transport so that it lacks a protection.
func withoutOnLink(protection string, t link.Transport) link.Transport {
	switch protection {
	case noWatermark, noRecognised, noRelying, noDecision:
		return weakened{t, protection}
	}
	return t
}

type weakened struct {
	link.Transport
	protection string
}

// Open implements link.Transport.
func (t weakened) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	var err error
	switch t.protection {
	case noWatermark:
		cfg.Receiver = impatient{cfg.Receiver}
		return t.Transport.Open(ctx, cfg)
	case noRelying:
		cfg.Receiver = unrelated{cfg.Receiver}
		return t.Transport.Open(ctx, cfg)
	case noDecision:
		cfg.Receiver = pessimist{cfg.Receiver}
		return t.Transport.Open(ctx, cfg)
	}
	r := &renumbering{Receiver: cfg.Receiver, last: make(map[string]uint64), first: make(map[frameID]uint64)}
	cfg.Receiver = r
	if r.Endpoint, err = t.Transport.Open(ctx, cfg); err != nil {
		return nil, err
	}
	return r, nil
}

// impatient treats every call as an acknowledgement of the replies to all earlier calls of its caller.
type impatient struct{ link.Receiver }

// Receive implements link.Receiver.
func (i impatient) Receive(from string, f link.Frame) {
	if r := f.Request; r != nil && r.Watermark != 0 {
		c := *r
		c.Watermark = r.CallID.Sequence
		f.Request = &c
	}
	i.Receiver.Receive(from, f)
}

// unrelated removes the versions of actors from the calls of transactions.
type unrelated struct{ link.Receiver }

// Receive implements link.Receiver.
func (u unrelated) Receive(from string, f link.Frame) {
	if r := f.Request; r != nil && taskOf(r) == link.TaskJoin {
		if call, payload, err := transaction.DecodeCall(r.Payload); err == nil {
			c := *r
			call.Relies = nil
			call.Delta = nil
			c.Payload, _ = transaction.EncodeCall(call, payload)
			f.Request = &c
		}
	}
	u.Receiver.Receive(from, f)
}

// pessimist removes the stored commits from decisions.
type pessimist struct{ link.Receiver }

// Receive implements link.Receiver.
func (p pessimist) Receive(from string, f link.Frame) {
	if r := f.Request; r != nil && isDecision(f) {
		m := new(linkv1.Decision)
		c := *r
		if err := proto.Unmarshal(r.Payload, m); err == nil {
			m.Stored = nil
			c.Payload, _ = proto.Marshal(m)
			f.Request = &c
		}
	}
	p.Receiver.Receive(from, f)
}

// renumbering gives a new number to each request that arrives, so that repeated requests look like new ones.
type renumbering struct {
	link.Receiver
	link.Endpoint
	mu    sync.Mutex
	last  map[string]uint64
	first map[frameID]uint64
}

// Receive implements link.Receiver.
func (n *renumbering) Receive(from string, f link.Frame) {
	if f.Request != nil {
		c := *f.Request
		if c.Task != nil {
			c.Task = new(*c.Task) // the sender reuses its own
		}
		n.mu.Lock()
		n.last[from]++
		c.ID = n.last[from]
		n.first[frameID{from, c.ID}] = f.Request.ID
		n.mu.Unlock()
		f.Request = &c
	}
	n.Receiver.Receive(from, f)
}

// Send implements link.Endpoint.
func (n *renumbering) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	if f.Response != nil {
		c := *f.Response
		n.mu.Lock()
		c.ID = n.first[frameID{to.Session, c.ID}]
		n.mu.Unlock()
		f.Response = &c
	}
	return n.Endpoint.Send(ctx, to, f)
}
