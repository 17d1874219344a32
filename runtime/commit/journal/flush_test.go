package journal_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// store flushes the turns of actors, and returns the error of each actor.
func store(t *testing.T, actors ...*journal.Actor) []error {
	t.Helper()
	l, err := journal.BeginFlush(actors)
	if err == nil {
		err = l.Write(slices.Repeat([]context.Context{t.Context()}, len(actors)))
	}
	errs := make([]error, len(actors))
	for i, a := range actors {
		errs[i] = a.Failure(err)
		if err == nil {
			l.Complete(i)
		}
	}
	return errs
}

// TestLaunchTogether injects every fault into commits of two actors that take turns at once, and into the writes that find
// out their outcome.
func TestLaunchTogether(t *testing.T) {
	t.Parallel()
	fates := []statetest.Fate{statetest.Deliver, statetest.Lose, statetest.Hide, statetest.Late}
	for _, first := range fates {
		for _, second := range fates {
			for _, third := range fates {
				t.Run(fmt.Sprint(first, second, third), func(t *testing.T) {
					bubble.Test(t, func(t *testing.T) {
						f := newFixture(t)
						a := f.load("a", mine)
						b := f.load("b", mine)
						for n := uint64(1); n <= 3; n++ {
							content := fmt.Sprint("state ", n)
							a.Add(turn(n, content))
							b.Add(journal.Delta{State: []byte(content)})
							f.store.SetPlan(statetest.CommitScript(first, second, third))
							if err := errors.Join(store(t, a, b)...); err != nil {
								t.Fatal(err)
							}
							f.store.SetPlan(nil)
							f.store.Flush()
							f.wantStates(content, content)
						}
					})
				})
			}
		}
	}
}

// TestFlushWithoutPrepared flushes the turns of an actor while a transaction has prepared others. The commit must not
// contain anything of these. Afterwards they are adopted, or undone.
func TestFlushWithoutPrepared(t *testing.T) {
	t.Parallel()
	for _, adopts := range []bool{false, true} {
		t.Run(fmt.Sprint("adopts ", adopts), func(t *testing.T) {
			f := newFixture(t)
			a := f.load("a", mine)
			a.Add(journal.Delta{State: []byte("own"), Changes: []journal.Change{journal.PutTimer("own", new(statev1.StoredTask))}})
			before := a.Position()
			p := prepare(t, a, "kept", journal.PutTimer("kept", new(statev1.StoredTask)), journal.RemoveTimer("own"))
			prepare(t, a, "undone", journal.PutTimer("undone", new(statev1.StoredTask)),
				journal.PutOutbox(1, new(statev1.StoredTask)))
			if a.Position() != before {
				t.Error("a prepared turn counts as a turn of the actor")
			}
			timers := func(j *journal.Actor) (names []string) {
				for name := range j.Timers {
					names = append(names, name)
				}
				return names
			}
			want := func(content string, names ...string) {
				t.Helper()
				stored := f.load("a", mine)
				if got := timers(stored); string(stored.State()) != content || !slices.Equal(got, names) {
					t.Errorf("the store has %q with the timers %q, want %q with %q", stored.State(), got, content, names)
				}
			}
			if err := store(t, a)[0]; err != nil {
				t.Fatal(err)
			}
			want("own", "own")
			if agenda, err := f.real.Agenda(t.Context(), shard, "", 1); err != nil || (len(agenda) > 0 && agenda[0].Agenda.Due == journal.AtOnce) {
				t.Errorf("the agenda %v has the message of the transaction (error %v)", agenda, err)
			}
			if got := timers(a); !slices.Equal(got, []string{"kept", "undone"}) {
				t.Errorf("the transaction has the timers %q after the commit", got)
			}
			if !adopts {
				a.End(nil)
				if got := timers(a); a.Waiting() > 0 || !slices.Equal(got, []string{"own"}) {
					t.Errorf("the actor has the timers %q after the transaction was undone", got)
				}
				return
			}
			if _, ok := a.Restore(p.ID); !ok {
				t.Fatal("the prepared turn is gone")
			}
			a.Adopt()
			if a.Position() == before {
				t.Error("an adopted turn does not count as a turn of the actor")
			}
			if err := store(t, a)[0]; err != nil {
				t.Fatal(err)
			}
			want("kept", "kept")
		})
	}
}

// TestActorOncePerLaunch checks commits in which an actor would appear twice.
func TestActorOncePerLaunch(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		turn   func(f *fixture, b, other *journal.Actor) journal.Delta
		stored bool
	}{
		"read before its own turn": {func(_ *fixture, b, _ *journal.Actor) journal.Delta {
			return journal.Delta{Reads: []state.Commit{b.Check()}}
		}, true},
		"read by another node": {func(_ *fixture, b, _ *journal.Actor) journal.Delta {
			return journal.Delta{With: []state.Commit{b.Check()}}
		}, false},
		"changed by another node": {func(f *fixture, b, _ *journal.Actor) journal.Delta {
			return journal.Delta{With: []state.Commit{prepare(f.t, b, "new").Commit}}
		}, false},
		"read and changed by other nodes": {func(f *fixture, _, other *journal.Actor) journal.Delta {
			return journal.Delta{With: []state.Commit{prepare(f.t, other, "new").Commit}, Reads: []state.Commit{other.Check()}}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			a := f.load("a", mine)
			b := f.load("b", mine)
			other := f.load("c", mine)
			a.Add(c.turn(f, b, other))
			b.Add(journal.Delta{State: []byte("new")})
			for _, err := range store(t, a, b) {
				refused := new(journal.Error)
				if (c.stored && err != nil) || (!c.stored && (!errors.As(err, &refused) || !refused.Outdated)) {
					t.Errorf("the error is %v", err)
				}
			}
		})
	}
}

// TestUnstorableTurnOfAnotherActor checks that only the actor whose turns fit into no commit gets this error. The turns of
// the others run again.
func TestUnstorableTurnOfAnotherActor(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	a := f.load("a", mine)
	b := f.load("b", mine)
	a.Add(journal.Delta{State: []byte("new")})
	b.Add(journal.Delta{State: make([]byte, journal.MaxTurn+1)})
	errs := store(t, a, b)
	innocent := new(journal.Error)
	guilty := new(journal.Error)
	if !errors.As(errs[0], &innocent) || !innocent.Outdated || !errors.As(errs[1], &guilty) || guilty.Outdated {
		t.Errorf("the errors are %v", errs)
	}
}

// TestLostWriteKeepsItsVersion checks that the repeat of a lost write does not change the first one. With the next
// version, a late first write could take effect.
func TestLostWriteKeepsItsVersion(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var sent [][]state.Commit // a store that applies a commit after its timeout keeps it, too
	b.use(statetest.Wrap(b.real, statetest.Hooks{Commit: func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
		sent = append(sent, commits)
		if len(sent) == 1 {
			return context.DeadlineExceeded
		}
		return next(ctx, commits)
	}}))
	if err := b.load("a", mine).Commit(t.Context(), turn(1, "new")); err != nil {
		t.Fatal(err)
	}
	if first, last := sent[0][0], sent[len(sent)-1][0]; first.Version != 0 || last.Version != 1 {
		t.Errorf("the first write has version %d and the last one %d, want 0 and 1", first.Version, last.Version)
	}
}

// TestCheckedTurnFits checks that a turn which CheckSize accepts can be stored, also with the largest key and indexes.
func TestCheckedTurnFits(t *testing.T) {
	t.Parallel()
	index := func(_ string, encoded []byte) (entries []state.IndexEntry) {
		for i := 0; i < journal.MaxIndexEntries && len(encoded) > 0; i++ {
			entries = append(entries, state.IndexEntry{Index: fmt.Sprintf("%0*d", state.MaxIndexBytes, i),
				Value: fmt.Sprintf("%0*d", state.MaxValueBytes, len(encoded))})
		}
		return entries
	}
	b := newFixture(t)
	a, err := b.Load(t.Context(), state.Actor{Shard: shard, Key: strings.Repeat("k", state.MaxKeyBytes)}, mine, index)
	if err != nil {
		t.Fatal(err)
	}
	size := journal.MaxTurn - 100_000
	for ; a.CheckSize(journal.Delta{State: make([]byte, size)}.Write()) == nil; size += 1000 {
		if err := a.Commit(t.Context(), journal.Delta{State: make([]byte, size)}); err != nil {
			t.Fatalf("a state of %d bytes was accepted, but: %v", size, err)
		}
	}
	if size < journal.MaxTurn-50_000 {
		t.Errorf("a state of %d bytes was refused", size)
	}
}
