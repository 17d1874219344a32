package journal_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

var (
	shard = state.Shard{Kind: "test.v1.Kind", Number: 7}
	mine  = state.Fence{Epoch: 3, Session: "me"}
	yours = state.Fence{Epoch: 4, Session: "you"}
)

// wallClock is a journal.Clock that uses the local wall clock.
type wallClock struct{}

func (wallClock) Now() int64                       { return time.Now().UnixNano() }
func (wallClock) Elapsed() int64                   { return time.Now().UnixNano() }
func (wallClock) Since(stored int64) time.Duration { return time.Since(time.Unix(0, stored)) }

// fixture is a journal with a store that injects faults.
type fixture struct {
	*journal.Journal
	store    *statetest.Unreliable
	real     state.Store // the store that store wraps
	sessions *fakeSessions
	t        *testing.T
}

func newFixture(t *testing.T) *fixture {
	real := memstate.New()
	store := statetest.NewUnreliable(real, nil)
	sessions := new(fakeSessions)
	b := &fixture{journal.New(store.Store(), sessions, wallClock{}, slog.New(slog.DiscardHandler)), store, real, sessions, t}
	t.Cleanup(func() {
		b.Close()
		real.Close()
		if !b.SharesNothing() {
			t.Error("an actor has changed the extras that all actors share")
		}
	})
	b.seal(mine)
	return b
}

func (b *fixture) seal(f state.Fence) {
	b.t.Helper()
	if err := errors.Join(b.store.Store().Seal(context.Background(), []state.Seal{{Shard: shard, Fence: f}})...); err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) load(key string, f state.Fence) *journal.Actor {
	b.t.Helper()
	a, err := b.Load(context.Background(), state.Actor{Shard: shard, Key: key}, f, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	return a
}

// turn returns a turn that answers call n of a session.
func turn(n uint64, content string) journal.Delta {
	return journal.Delta{State: []byte(content), Call: guarantee.CallID{Session: "s", Sequence: n}, Method: "M",
		Reply: &statev1.Reply{Sequence: n, Payload: []byte("reply to " + content)}}
}

// TestFindStored injects every fault into a write, and into the writes that find out its outcome. Then it compares the
// result of Commit with the contents of the store, also after late writes were applied.
func TestFindStored(t *testing.T) {
	t.Parallel()
	bad := []statetest.Fate{statetest.Lose, statetest.Hide, statetest.Late}
	var scripts [][]statetest.Fate
	for _, first := range bad {
		scripts = append(scripts, []statetest.Fate{first})
		for _, second := range bad {
			scripts = append(scripts, []statetest.Fate{first, second}, []statetest.Fate{first, statetest.Deliver, second})
			for _, third := range bad {
				scripts = append(scripts, []statetest.Fate{first, second, third}, []statetest.Fate{first, second, statetest.Deliver, third})
			}
		}
	}
	for _, script := range scripts {
		t.Run(fmt.Sprint(script), func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				b := newFixture(t)
				a := b.load("a", mine)
				for n := uint64(1); n <= 4; n++ {
					b.store.SetPlan(statetest.CommitScript(script...))
					if err := a.Commit(t.Context(), turn(n, fmt.Sprint("state ", n))); err != nil {
						t.Fatalf("turn %d: %v", n, err)
					}
					b.store.SetPlan(nil)
					b.store.Flush()
					fresh := b.load("a", mine)
					if got, want := string(fresh.State()), fmt.Sprint("state ", n); got != want || string(a.State()) != want {
						t.Fatalf("the store has %q and memory %q, want %q", got, a.State(), want)
					}
					for _, known := range []*journal.Actor{a, fresh} {
						r, verdict := known.Look(guarantee.CallID{Session: "s", Sequence: n}, "M", 1)
						if verdict != guarantee.Known || string(r.GetPayload()) != fmt.Sprint("reply to state ", n) {
							t.Fatalf("call %d: %v, %q", n, verdict, r.GetPayload())
						}
						if _, verdict := known.Look(guarantee.CallID{Session: "s", Sequence: n + 1}, "M", 1); verdict != guarantee.New {
							t.Fatalf("the next call is %v", verdict)
						}
					}
				}
			})
		})
	}
}

// TestRandomFates commits turns with random faults. A turn that Commit has reported as stored must be stored, and any
// other turn must never appear.
func TestRandomFates(t *testing.T) {
	t.Parallel()
	for seed := range seed.Range(t, 30) {
		bubble.Test(t, func(t *testing.T) {
			b := newFixture(t)
			a := b.load("a", mine)
			b.store.SetPlan(statetest.Random(seed, 0.5))
			want := ""
			for n := uint64(1); n <= 40; n++ {
				content := fmt.Sprint(want, n, ",")
				err := a.Commit(t.Context(), turn(n, content))
				e := new(journal.Error)
				switch {
				case err == nil:
					want = content
				case !errors.As(err, &e) || e.Outcome != guarantee.NotCommitted || e.Fenced:
					t.Fatalf("seed %d, turn %d: %v", seed, n, err)
				default:
					a = b.load("a", mine) // the activation drops its memory
				}
				if string(b.load("a", mine).State()) != want {
					t.Fatalf("seed %d, turn %d (%v): the store has %q, want %q", seed, n, err, b.load("a", mine).State(), want)
				}
			}
			b.store.SetPlan(nil)
			b.store.Flush()
			if got := string(b.load("a", mine).State()); got != want {
				t.Errorf("seed %d: in the end %q, want %q", seed, got, want)
			}
		})
	}
}

// TestFenced lets another owner take the shard before a commit, or at different times while the outcome of a commit is
// being determined.
func TestFenced(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		fates []statetest.Fate
		want  guarantee.Outcome
	}{
		"before":                 {nil, guarantee.NotCommitted},
		"applied unnoticed":      {[]statetest.Fate{statetest.Hide}, guarantee.MaybeExecuted},
		"lost":                   {[]statetest.Fate{statetest.Lose}, guarantee.MaybeExecuted},
		"late":                   {[]statetest.Fate{statetest.Late}, guarantee.MaybeExecuted},
		"lost while finding out": {[]statetest.Fate{statetest.Late, statetest.Lose}, guarantee.MaybeExecuted},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				b := newFixture(t)
				a := b.load("a", mine)
				writes := 0
				script := statetest.CommitScript(c.fates...)
				b.store.SetPlan(func(w statetest.Write) statetest.Fate {
					if w.Commits == nil {
						return statetest.Deliver
					}
					if writes == len(c.fates) { // another owner takes the shard just before this write
						if err := errors.Join(b.real.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: yours}})...); err != nil {
							t.Error(err)
						}
					}
					writes++
					return script(w)
				})
				err := a.Commit(t.Context(), turn(1, "new"))
				e := new(journal.Error)
				if !errors.As(err, &e) || !e.Fenced || e.Outcome != c.want {
					t.Fatalf("%v, want %v and fenced", err, c.want)
				}
				if c.want == guarantee.NotCommitted {
					if got := b.load("a", yours).State(); len(got) != 0 {
						t.Errorf("the store has %q", got)
					}
				}
				before := string(b.load("a", yours).State())
				b.store.Flush()
				if got := string(b.load("a", yours).State()); got != before {
					t.Errorf("a delayed write took effect: %q", got)
				}
			})
		})
	}
}

// TestUnknownOutcome checks that Commit returns MaybeExecuted if the activation ends before the outcome of a commit is
// known.
func TestUnknownOutcome(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		a := b.load("a", mine)
		b.store.SetPlan(func(statetest.Write) statetest.Fate { return statetest.Lose })
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		err := a.Commit(ctx, turn(1, "new"))
		e := new(journal.Error)
		if !errors.As(err, &e) || e.Outcome != guarantee.MaybeExecuted || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v", err)
		}
	})
}

// groups records the transactions that a store gets, and delays them until gate is closed.
type groups struct {
	gate chan struct{}

	mu   sync.Mutex
	seen [][]string
	// poison is an actor whose commits the store refuses.
	poison string
	err    error
}

func (g *groups) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: g.commit})
}

func (g *groups) commit(ctx context.Context, cs []state.Commit, next statetest.CommitFunc) error {
	if g.gate != nil {
		select {
		case <-g.gate:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	var keys []string
	for _, c := range cs {
		keys = append(keys, c.Actor.Key)
	}
	g.mu.Lock()
	g.seen = append(g.seen, keys)
	g.mu.Unlock()
	if g.err != nil && slices.Contains(keys, g.poison) {
		return g.err
	}
	cs = slices.Clone(cs)
	for i := range cs {
		cs[i].Statements = nil // the store in memory runs none
	}
	return next(ctx, cs)
}

// TestGroups queues many commits while the first ones are being written. They must share few transactions, and a
// refused commit must not affect the others.
func TestGroups(t *testing.T) {
	t.Parallel()
	poisoned := state.Actor{Shard: shard, Key: "a13"}
	for name, err := range map[string]error{
		"all is well": nil,
		"conflict":    &state.ConflictError{Actor: poisoned},
		"too large":   fmt.Errorf("%w: for a test", state.ErrTooLarge),
		"invalid":     fmt.Errorf("%w: for a test", state.ErrInvalid),
		"statement":   &state.StatementError{Actor: poisoned, Err: errors.New("for a test")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				commits := &groups{gate: make(chan struct{}), poison: poisoned.Key, err: err}
				store := commits.wrap(memstate.New())
				if err := errors.Join(store.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: mine}})...); err != nil {
					t.Fatal(err)
				}
				j := journal.New(store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
				defer j.Close()
				const n = 40
				results := make([]error, n)
				var wg sync.WaitGroup
				for i := range n {
					a, err := j.Load(t.Context(), state.Actor{Shard: shard, Key: fmt.Sprint("a", i)}, mine, nil)
					if err != nil {
						t.Fatal(err)
					}
					next := turn(1, "x")
					if name == "statement" && i%10 == 3 {
						next.Statements = []state.Statement{{SQL: "select 1"}}
					}
					wg.Go(func() { results[i] = a.Commit(t.Context(), next) })
				}
				synctest.Wait()
				close(commits.gate)
				wg.Wait()
				for i, got := range results {
					e := new(journal.Error)
					switch refused := err != nil && i == 13; {
					case !refused && got != nil:
						t.Errorf("commit %d failed too: %v", i, got)
					case refused && (!errors.As(got, &e) || e.Outcome != guarantee.NotCommitted):
						t.Errorf("the refused commit: %v", got)
					}
				}
				if len(commits.seen) > 20 {
					t.Errorf("%d transactions for %d commits: %v", len(commits.seen), n, commits.seen)
				}
			})
		})
	}
}

// TestManyConflicts lets the store refuse each commit of a group. Its work must not grow with the square of their number.
func TestManyConflicts(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		commits := &groups{gate: make(chan struct{})}
		store := memstate.New()
		if err := errors.Join(store.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: mine}})...); err != nil {
			t.Fatal(err)
		}
		j := journal.New(commits.wrap(store), new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
		defer j.Close()
		const n = 60
		var wg sync.WaitGroup
		for i := range n {
			id := state.Actor{Shard: shard, Key: fmt.Sprint("a", i)}
			a, err := j.Load(t.Context(), id, mine, nil)
			if err = errors.Join(err, store.Commit(t.Context(), []state.Commit{{Actor: id, Fence: mine, Record: []byte("x")}})); err != nil {
				t.Fatal(err)
			}
			wg.Go(func() {
				if a.Commit(t.Context(), turn(1, "y")) == nil {
					t.Errorf("commit %d has replaced another one", i)
				}
			})
			synctest.Wait()
		}
		close(commits.gate)
		wg.Wait()
		if sent := len(slices.Concat(commits.seen...)); sent > 8*n {
			t.Errorf("the store got %d commits for %d", sent, n)
		}
	})
}

// TestOtherShardsOfAGroup lets another owner take one of two shards. The commits of the other shard must succeed.
func TestOtherShardsOfAGroup(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		commits := &groups{gate: make(chan struct{})}
		store := commits.wrap(memstate.New())
		other := state.Shard{Kind: shard.Kind, Number: 8}
		for _, s := range []state.Seal{{Shard: shard, Fence: mine}, {Shard: other, Fence: mine}} {
			if err := errors.Join(store.Seal(t.Context(), []state.Seal{s})...); err != nil {
				t.Fatal(err)
			}
		}
		j := journal.New(store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
		defer j.Close()
		const n = 20
		results := make([]error, n)
		var wg sync.WaitGroup
		for i := range n {
			s := []state.Shard{shard, other}[i%2]
			a, err := j.Load(t.Context(), state.Actor{Shard: s, Key: fmt.Sprint("a", i)}, mine, nil)
			if err != nil {
				t.Fatal(err)
			}
			wg.Go(func() { results[i] = a.Commit(t.Context(), turn(1, "x")) })
		}
		synctest.Wait()
		if err := errors.Join(store.Seal(t.Context(), []state.Seal{{Shard: other, Fence: yours}})...); err != nil {
			t.Fatal(err)
		}
		close(commits.gate)
		wg.Wait()
		for i, err := range results {
			e := new(journal.Error)
			if lost := errors.As(err, &e) && e.Fenced && e.Outcome == guarantee.NotCommitted; lost != (i%2 == 1) {
				t.Errorf("commit %d: %v", i, err)
			}
		}
	})
}

func TestTooLarge(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	a := b.load("a", mine)
	err := a.Commit(t.Context(), turn(1, strings.Repeat("x", journal.MaxTurn)))
	e := new(journal.Error)
	if !errors.As(err, &e) || e.Outcome != guarantee.NotCommitted || !errors.Is(err, state.ErrTooLarge) {
		t.Errorf("got %v", err)
	}
	if got := b.load("a", mine).State(); len(got) != 0 {
		t.Error("it was stored all the same")
	}
}

// TestFull checks that only stored data and a time without refusals show that a full store has room again.
func TestFull(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		commits := &groups{poison: "refused", err: state.ErrFull}
		store := commits.wrap(b.real)
		j := journal.New(store, b.sessions, wallClock{}, slog.New(slog.DiscardHandler))
		defer j.Close()
		for i, c := range []struct {
			key   string
			wait  time.Duration
			wants bool
		}{{"refused", 0, true}, {"checked", time.Hour, true}, {"a", 0, false}, {"refused", 0, true}, {"b", 0, true}, {"c", time.Minute, false}} {
			_ = j.Transact([]state.Commit{{Actor: state.Actor{Shard: shard, Key: c.key}, Fence: mine, Check: c.key == "checked"}})
			<-time.After(c.wait)
			if err := j.Full(); errors.Is(err, state.ErrFull) != c.wants {
				t.Errorf("after commit %d, Full = %v", i, err)
			}
		}
	})
}

func TestClosed(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	a := b.load("a", mine)
	b.Close()
	err := a.Commit(t.Context(), turn(1, "x"))
	e := new(journal.Error)
	if !errors.As(err, &e) || e.Outcome != guarantee.NotCommitted || !errors.Is(err, journal.ErrClosed) {
		t.Errorf("got %v", err)
	}
}
