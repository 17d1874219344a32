package journal_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strconv"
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

func prepare(t *testing.T, a *journal.Actor, content string, changes ...journal.Change) journal.Prepared {
	t.Helper()
	p, err := a.Prepare(journal.Delta{State: []byte(content), Changes: changes})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// with returns a turn that also writes the commits of other actors.
func with(n uint64, content string, commits ...state.Commit) journal.Delta {
	t := turn(n, content)
	t.With = commits
	return t
}

// wantStates compares the stored states of actors a, b, c and so on.
func (b *fixture) wantStates(want ...string) {
	b.t.Helper()
	for i, w := range want {
		key := string(rune('a' + i))
		if got := string(b.load(key, mine).State()); got != w {
			b.t.Errorf("stored of %s is %q, want %q", key, got, w)
		}
	}
}

// TestStoredTogether injects every fault into the write of two actors, and into the writes that find out its outcome.
// Both actors must have the new state in the end, also after late writes were applied.
func TestStoredTogether(t *testing.T) {
	t.Parallel()
	fates := []statetest.Fate{statetest.Deliver, statetest.Lose, statetest.Hide, statetest.Late}
	for _, first := range fates {
		for _, second := range fates {
			for _, third := range fates {
				t.Run(fmt.Sprint(first, second, third), func(t *testing.T) {
					bubble.Test(t, func(t *testing.T) {
						b := newFixture(t)
						root := b.load("a", mine)
						other := b.load("b", mine)
						reader := b.load("c", mine)
						for n := uint64(1); n <= 3; n++ {
							content := fmt.Sprint("state ", n)
							p := prepare(t, other, content)
							b.store.SetPlan(statetest.CommitScript(first, second, third))
							if err := root.Commit(t.Context(), with(n, content, p.Commit, reader.Check())); err != nil {
								t.Fatal(err)
							}
							if !other.End(p.ID) {
								t.Fatal("the other actor did not recognize its commit")
							}
							b.store.SetPlan(nil)
							b.store.Flush()
							b.wantStates(content, content, "")
						}
					})
				})
			}
		}
	}
}

// TestResolve ends the root of a transaction before it knows the outcome of its write. The other actor must find out
// which of its commits was stored, and continue.
func TestResolve(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		fate   statetest.Fate
		listed int // which of three commits the root writes
		stored bool
	}{
		"lost":                   {statetest.Lose, 2, false},
		"late":                   {statetest.Late, 2, false},
		"stored unnoticed":       {statetest.Hide, 2, true},
		"an earlier one, stored": {statetest.Hide, 1, true},
		"an earlier one, late":   {statetest.Late, 1, false},
		"an undone one, stored":  {statetest.Hide, 0, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				b := newFixture(t)
				root := b.load("a", mine)
				other := b.load("b", mine)
				ps := []journal.Prepared{prepare(t, other, "undone")}
				if got, ok := other.Restore(nil); !ok || len(got) != 0 {
					t.Fatalf("restored is %q, %v", got, ok)
				}
				ps = append(ps, prepare(t, other, "one"), prepare(t, other, "two"))
				fates := []statetest.Fate{c.fate}
				b.store.SetPlan(func(statetest.Write) statetest.Fate { // the root cannot find out the outcome
					fate := fates[0]
					fates = []statetest.Fate{statetest.Lose}
					return fate
				})
				dying, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				err := root.Commit(dying, with(1, "new", ps[c.listed].Commit))
				if e := new(journal.Error); !errors.As(err, &e) || e.Outcome != guarantee.MaybeExecuted {
					t.Fatalf("the root ends with %v", err)
				}
				b.store.SetPlan(statetest.CommitScript(statetest.Lose, statetest.Hide))
				id, err := other.Resolve(t.Context(), ps[0].ID, ps[1].ID, ps[2].ID)
				if err != nil || (id != nil) != c.stored || (c.stored && !slices.Equal(id, ps[c.listed].ID)) {
					t.Fatalf("Resolve = %x, %v", id, err)
				}
				want := [2]string{}
				if c.stored {
					want = [2]string{"new", []string{"undone", "one", "two"}[c.listed]}
				}
				b.store.SetPlan(nil)
				b.store.Flush()
				b.wantStates(want[:]...)
				if ok := other.End(id); ok != (c.listed > 0) {
					t.Fatalf("End = %v", ok)
				} else if !ok {
					other = b.load("b", mine)
				}
				if got := string(other.State()); got != want[1] {
					t.Errorf("in memory is %q, want %q", got, want[1])
				}
				if err := other.Commit(t.Context(), turn(1, "next")); err != nil {
					t.Error(err)
				}
				b.wantStates(want[0], "next")
			})
		})
	}
}

// TestResolveAfterLoad loads an actor while its commit is in doubt. The load may show a commit that a failover can still undo, so only
// the answer to a write ends the doubt.
func TestResolveAfterLoad(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		p := prepare(t, b.load("b", mine), "one")
		if err := b.load("a", mine).Commit(t.Context(), with(1, "new", p.Commit)); err != nil {
			t.Fatal(err)
		}
		other := b.load("b", mine)

		b.store.SetPlan(func(statetest.Write) statetest.Fate { return statetest.Hide })
		limited, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		id, err := other.Resolve(limited, p.ID)
		if e, ok := errors.AsType[*journal.Error](err); id != nil || !ok || e.Outcome != guarantee.MaybeExecuted {
			t.Errorf("without an answer, Resolve = %x, %v", id, err)
		}

		b.store.SetPlan(statetest.CommitScript(statetest.Lose, statetest.Hide))
		id, err = other.Resolve(t.Context(), p.ID)
		if err != nil || !slices.Equal(id, p.ID) {
			t.Errorf("Resolve = %x, %v", id, err)
		}
		b.wantStates("new", "one")
	})
}

// TestRefusedTogether checks that a turn is not stored if an actor in Delta.With has changed or moved. The error must
// distinguish that from the loss of the actor's own shard.
func TestRefusedTogether(t *testing.T) {
	t.Parallel()
	away := state.Shard{Kind: "test.v1.Other", Number: 1}
	for name, c := range map[string]struct {
		change   func(b *fixture)
		fenced   bool
		outdated bool
	}{
		"a checked actor has changed": {func(b *fixture) {
			if err := b.load("c", mine).Commit(b.t.Context(), turn(1, "x")); err != nil {
				b.t.Error(err)
			}
		}, false, true},
		"another actor has moved": {func(b *fixture) {
			if err := errors.Join(b.store.Store().Seal(b.t.Context(), []state.Seal{{Shard: away, Fence: yours}})...); err != nil {
				b.t.Error(err)
			}
		}, false, true},
		"the actor has moved": {func(b *fixture) { b.seal(yours) }, true, false},
		"the actor has changed": {func(b *fixture) {
			if err := b.load("a", mine).Commit(b.t.Context(), turn(1, "x")); err != nil {
				b.t.Error(err)
			}
		}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t)
			if err := errors.Join(b.store.Store().Seal(t.Context(), []state.Seal{{Shard: away, Fence: mine}})...); err != nil {
				t.Fatal(err)
			}
			root := b.load("a", mine)
			reader := b.load("c", mine)
			other, err := b.Load(t.Context(), state.Actor{Shard: away, Key: "b"}, mine, nil)
			if err != nil {
				t.Fatal(err)
			}
			p := prepare(t, other, "new")
			c.change(b)
			err = root.Commit(t.Context(), with(1, "new", reader.Check(), p.Commit))
			e := new(journal.Error)
			if !errors.As(err, &e) || e.Outcome != guarantee.NotCommitted || e.Fenced != c.fenced || e.Outdated != c.outdated {
				t.Errorf("got %+v, want fenced %v and outdated %v", e, c.fenced, c.outdated)
			}
			if snap, err := b.real.Load(t.Context(), p.Commit.Actor, mine); err == nil && snap.Version != 0 {
				t.Error("the other actor was written all the same")
			}
		})
	}
}

// TestActorOncePerGroup queues pairs of turns, in which each turn checks the actor that the other one writes, among
// turns of other actors. The store must refuse one turn of each pair, and no other turn.
func TestActorOncePerGroup(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		commits := &groups{gate: make(chan struct{})}
		store := commits.wrap(memstate.New())
		if err := errors.Join(store.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: mine}})...); err != nil {
			t.Fatal(err)
		}
		j := journal.New(store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
		defer j.Close()
		const n = 40
		actors := make([]*journal.Actor, 3*n)
		results := make([]error, 3*n)
		for i := range actors {
			var err error
			if actors[i], err = j.Load(t.Context(), state.Actor{Shard: shard, Key: fmt.Sprint("a", i)}, mine, nil); err != nil {
				t.Fatal(err)
			}
		}
		turns := make([]journal.Delta, len(actors))
		for i := range turns { // before any commit changes a version
			turns[i] = turn(1, "x")
			if i < 2*n {
				turns[i].With = []state.Commit{actors[i^1].Check()}
			}
		}
		var wg sync.WaitGroup
		for i := range actors {
			wg.Go(func() { results[i] = actors[i].Commit(t.Context(), turns[i]) })
		}
		synctest.Wait()
		close(commits.gate)
		wg.Wait()
		for i := 0; i < 2*n; i += 2 {
			if (results[i] == nil) == (results[i+1] == nil) {
				t.Errorf("of a pair, one turn is to be stored: %v, %v", results[i], results[i+1])
			}
		}
		if err := errors.Join(results[2*n:]...); err != nil {
			t.Errorf("another turn failed too: %v", err)
		}
		for _, keys := range commits.seen {
			slices.Sort(keys)
			if len(slices.Compact(slices.Clone(keys))) != len(keys) {
				t.Errorf("an actor is twice in the group %v", keys)
			}
		}
		if len(commits.seen) > 2*n { // one for each refusal, and a few others
			t.Errorf("%d transactions for %d turns", len(commits.seen), len(actors))
		}
	})
}

// TestRestore returns to each prepared state, including the actor's items.
func TestRestore(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	a := b.load("a", mine)
	stored := turn(1, "stored")
	stored.Changes = []journal.Change{
		journal.PutTimer("t", &statev1.StoredTask{DueNanos: 5}),
		journal.PutOutbox(1, &statev1.StoredTask{}),
	}
	if err := a.Commit(t.Context(), stored); err != nil {
		t.Fatal(err)
	}
	steps := [][]journal.Change{
		{journal.PutTimer("t", &statev1.StoredTask{DueNanos: 7}), journal.PutOutbox(2, &statev1.StoredTask{})},
		{journal.RemoveTimer("t"), journal.RemoveOutbox(1)},
		{journal.PutTimer("u", &statev1.StoredTask{DueNanos: 9}), journal.PutInbox(3, &statev1.StoredTask{})},
	}
	type view struct {
		state, timer string
		due          int64
		journal.Counts
	}
	see := func(a *journal.Actor, state []byte) view {
		name, _, due := a.Timer(1)
		return view{string(state), name, due, a.Counts()}
	}
	views := []view{see(a, a.State())}
	ids := [][]byte{nil}
	for i, changes := range steps {
		p := prepare(t, a, fmt.Sprint("step ", i), changes...)
		views, ids = append(views, see(a, fmt.Append(nil, "step ", i))), append(ids, p.ID)
	}
	for n := len(steps); n >= 0; n-- {
		state, ok := a.Restore(ids[n])
		if got := see(a, state); !ok || got != views[n] {
			t.Errorf("restored to %d is %+v, %v, want %+v", n, got, ok, views[n])
		}
		if n < len(steps) {
			if _, ok := a.Restore(ids[n+1]); ok {
				t.Errorf("step %d is undone, and restored all the same", n)
			}
		}
	}
	// After that, another owner must find the commit that is prepared and stored next.
	prepare(t, a, "undone", steps[2]...)
	a.Restore(nil)
	p := prepare(t, a, "new", steps[0]...)
	if err := b.load("b", mine).Commit(t.Context(), with(1, "x", p.Commit)); err != nil {
		t.Fatal(err)
	}
	if !a.End(p.ID) {
		t.Error("the commit is not known")
	}
	fresh := b.load("a", mine)
	if got, want := see(a, a.State()), see(fresh, fresh.State()); got != want || got.state != "new" {
		t.Errorf("in memory is %+v, and stored %+v", got, want)
	}
}

// TestLimitsTogether checks that a transaction that is too large is refused before it is sent.
func TestLimitsTogether(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	root := b.load("a", mine)
	var checks []state.Commit
	for i := range b.store.Store().Limits().Commits - 1 {
		checks = append(checks, b.load(fmt.Sprint("b", i), mine).Check())
	}
	large := prepare(t, b.load("c", mine), strings.Repeat("x", 700<<10)).Commit
	for name, c := range map[string]struct {
		turn journal.Delta
		fits bool
	}{
		"as many actors":  {with(1, "x", checks...), true},
		"one actor more":  {with(1, "x", append(checks, large)...), false},
		"bytes":           {with(1, strings.Repeat("x", 100<<10), large), true},
		"too many bytes":  {with(1, strings.Repeat("x", 300<<10), large), false},
		"alone it is all": {with(1, strings.Repeat("x", 300<<10)), true},
	} {
		if err := root.CheckSize(c.turn.Write()); (err == nil) != c.fits || (err != nil && !errors.Is(err, state.ErrTooLarge)) {
			t.Errorf("%s: %v", name, err)
		}
	}
	a := b.load("d", mine)
	p := prepare(t, a, "fits")
	if _, err := a.Prepare(journal.Delta{State: make([]byte, journal.MaxTurn)}); !errors.Is(err, state.ErrTooLarge) {
		t.Errorf("a prepared turn that is too large: %v", err)
	}
	if got, ok := a.Restore(p.ID); !ok || string(got) != "fits" {
		t.Errorf("after it: %q, %v", got, ok)
	}
}

// TestRandomTransfers moves money between actors with random faults. Each transfer is stored completely or not at all,
// and the caller learns its outcome.
func TestRandomTransfers(t *testing.T) {
	t.Parallel()
	const actors, each = 4, 100
	for seed := range seed.Range(t, 30) {
		bubble.Test(t, func(t *testing.T) {
			b := newFixture(t)
			r := rand.New(rand.NewPCG(seed, 1))
			as := make([]*journal.Actor, actors)
			balances := make([]int, actors)
			key := func(i int) string { return fmt.Sprint("a", i) }
			for i := range as {
				as[i], balances[i] = b.load(key(i), mine), each
			}
			b.store.SetPlan(statetest.Random(seed, 0.5))
			for n := uint64(1); n <= 60; n++ {
				order := r.Perm(actors)
				from := order[0]
				to := order[1]
				seen := order[2]
				amount := r.IntN(9)
				p := prepare(t, as[to], strconv.Itoa(balances[to]+amount))
				err := as[from].Commit(t.Context(), with(n, strconv.Itoa(balances[from]-amount), p.Commit, as[seen].Check()))
				e := new(journal.Error)
				switch {
				case err == nil:
					balances[from], balances[to] = balances[from]-amount, balances[to]+amount
					if !as[to].End(p.ID) {
						t.Fatal("the receiver did not recognize its commit")
					}
				case !errors.As(err, &e) || e.Outcome != guarantee.NotCommitted || e.Fenced || e.Outdated:
					t.Fatalf("seed %d, transfer %d: %v", seed, n, err)
				default:
					as[from] = b.load(key(from), mine) // the activation drops its memory
					as[to].End(nil)
				}
				for i := range as {
					if got := string(b.load(key(i), mine).State()); got != "" && got != strconv.Itoa(balances[i]) {
						t.Fatalf("seed %d, transfer %d (%v): actor %d has %s, want %d", seed, n, err, i, got, balances[i])
					}
				}
			}
		})
	}
}
