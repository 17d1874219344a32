package group_test

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/group"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// clock is a journal.Clock that uses the local wall clock.
type clock struct{}

func (clock) Now() int64                       { return time.Now().UnixNano() }
func (clock) Elapsed() int64                   { return time.Now().UnixNano() }
func (clock) Since(stored int64) time.Duration { return time.Since(time.Unix(0, stored)) }

// sessions is a journal.Sessions without ended sessions.
type sessions struct{}

func (sessions) Generation() uint64 { return 0 }
func (sessions) Over(string) bool   { return false }

var fence = state.Fence{Epoch: 1, Session: "me"}

// write is a commit that has arrived at the store.
type write struct {
	// keys has the sorted keys of the actors, with a question mark after those that are only checked. Commits that arrive at
	// the same time are one call of the store.
	keys    string
	decided chan func() error
	apply   func() error
}

// gate lets the commits of a store wait for the test.
type gate chan *write

func (g gate) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	w := &write{decided: make(chan func() error, 1), apply: func() error { return next(ctx, commits) }}
	var keys []string
	for _, c := range commits {
		if c.Check {
			c.Actor.Key += "?"
		}
		keys = append(keys, c.Actor.Key)
	}
	slices.Sort(keys)
	w.keys = strings.Join(keys, "")
	g <- w
	return (<-w.decided)()
}

// deliver lets the store decide.
func (w *write) deliver() { w.decided <- w.apply }

// lose returns no result, and applies nothing.
func (w *write) lose() { w.decided <- func() error { return errors.New("no answer") } }

// gatedJournal is a journal whose commits wait for the test.
type gatedJournal struct {
	t       *testing.T
	journal *journal.Journal
	store   state.Store
	arrived gate
	flushes sync.WaitGroup
}

// withGatedJournal runs a test with fake time.
func withGatedJournal(t *testing.T, test func(w *gatedJournal)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		w := &gatedJournal{t: t, arrived: make(gate, 1000)}
		w.store = statetest.Wrap(memstate.New(), statetest.Hooks{Commit: w.arrived.commit})
		w.journal = journal.New(w.store, sessions{}, clock{}, slog.New(slog.DiscardHandler))
		defer w.store.Close()
		defer w.journal.Close()
		for n := range uint32(2) {
			w.seal(n, fence)
		}
		test(w)
		w.flushes.Wait()
	})
}

func (w *gatedJournal) seal(shard uint32, f state.Fence) {
	w.t.Helper()
	if err := errors.Join(w.store.Seal(w.t.Context(), []state.Seal{{Shard: state.Shard{Kind: "k", Number: shard}, Fence: f}})...); err != nil {
		w.t.Fatal(err)
	}
}

// next returns the next commit that arrives at the store, which must have these keys.
func (w *gatedJournal) next(keys string) *write {
	w.t.Helper()
	select {
	case c := <-w.arrived:
		if c.keys != keys {
			w.t.Errorf("the store gets a commit of %q, want %q", c.keys, keys)
		}
		return c
	case <-time.After(time.Minute):
		w.t.Fatalf("the store gets no commit of %q", keys)
		return nil
	}
}

// idle checks that no further commit arrives.
func (w *gatedJournal) idle() {
	w.t.Helper()
	time.Sleep(time.Second)
	synctest.Wait()
	if len(w.arrived) > 0 {
		w.t.Errorf("the store gets an early commit of %q", (<-w.arrived).keys)
	}
}

// actor implements group.Owner.
type actor struct {
	*group.Participant
	gated  *gatedJournal
	ctx    context.Context
	cancel context.CancelFunc
	key    string
	shard  uint32
}

// actor loads an actor. Its shard is 1 if the key is a capital letter, and otherwise 0.
func (w *gatedJournal) actor(key string) *actor {
	w.t.Helper()
	a := &actor{gated: w, key: key}
	if key < "a" { // so that tests can give it another owner
		a.shard = 1
	}
	a.ctx, a.cancel = context.WithCancel(w.t.Context())
	a.Participant = group.New(w.load(key, a.shard), a)
	a.GuardJournal()
	return a
}

func (w *gatedJournal) load(key string, shard uint32) journal.Writer {
	w.t.Helper()
	j, err := (&journal.Shard{Journal: w.journal, ID: state.Shard{Kind: "k", Number: shard}, Fence: fence}).Open(w.t.Context(), key)
	if err != nil {
		w.t.Fatal(err)
	}
	return j
}

// Close begins the commit, as the worker of an actor does.
func (a *actor) Close() {
	if store := a.Participant.Close(); store != nil {
		go store()
	}
}

func (a *actor) BeginFlush()              { a.gated.flushes.Add(1) }
func (a *actor) EndFlush()                { a.gated.flushes.Done() }
func (a *actor) Context() context.Context { return a.ctx }
func (a *actor) LocksOthers() bool        { return false }
func (a *actor) IsShared() bool           { return false }
func (a *actor) FlushStarted()            {}
func (a *actor) Failed(error)             {}
func (a *actor) LostWriteBehind(error)    {}

// sees returns the part of an actor that a transaction has read.
func (a *actor) sees() group.Called {
	a.Lock()
	defer a.Unlock()
	return group.Called{Participant: a.Participant, Position: a.Journal.Position()}
}

// becomes returns the part of an actor whose state a transaction has changed.
func (a *actor) becomes(content string) group.Called {
	a.gated.t.Helper()
	p := a.sees()
	a.Lock()
	defer a.Unlock()
	prepared, err := a.Journal.Prepare(change(content))
	if err != nil {
		a.gated.t.Fatal(err)
	}
	p.Commit, p.Staged = prepared.ID, func() {}
	return p
}

// stage stages a transaction, which sets the state of its root. The result gets the error of the commit.
func (a *actor) stage(content string, called ...group.Called) (result chan error) {
	a.gated.t.Helper()
	result = make(chan error, 1)
	if err := a.Stage(change(content), called, nil, func(err error) { result <- err }, nil); err != nil {
		a.gated.t.Fatalf("the staging of %s failed: %v", a.key, err)
	}
	return result
}

// wantStored checks states in the store, such as "a=1".
func (w *gatedJournal) wantStored(want ...string) {
	w.t.Helper()
	for _, s := range want {
		shard := uint32(0)
		if s < "a" {
			shard = 1
		}
		if got := s[:2] + string(w.load(s[:1], shard).State()); got != s {
			w.t.Errorf("the store has %q, want %q", got, s)
		}
	}
}

// wantResult checks the result of a transaction: stored, refused because of another actor, or refused because of its root.
func (w *gatedJournal) wantResult(result chan error, want string) {
	w.t.Helper()
	got := "stored"
	if err := <-result; err != nil {
		got = "refused"
		if refused := new(journal.Error); errors.As(err, &refused) && refused.Outdated {
			got = "outdated"
		}
	}
	if got != want {
		w.t.Errorf("the transaction is %s, want %s", got, want)
	}
}

// change returns the write of a handler that leaves this state.
func change(content string) journal.Write {
	w := journal.Write{Cause: journal.ByHandler}
	w.SetState([]byte(content))
	return w
}
