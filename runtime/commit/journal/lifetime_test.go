package journal_test

import (
	"fmt"
	"testing"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// due returns the agenda of an actor.
func (b *fixture) due(key string) state.Agenda {
	b.t.Helper()
	page, err := b.real.Agenda(b.t.Context(), shard, "", 100)
	if err != nil {
		b.t.Fatal(err)
	}
	for _, e := range page {
		if e.Key == key {
			return e.Agenda
		}
	}
	return state.Agenda{}
}

// remove removes an actor whose lifetime must have ended, and returns whether that has succeeded.
func (b *fixture) remove(a *journal.Actor) bool {
	b.t.Helper()
	if got := a.Lifetime(); got != journal.Removable {
		b.t.Fatalf("the lifetime is %d, want Removable", got)
	}
	removed, err := a.Remove(b.t.Context())
	if err != nil {
		b.t.Fatal(err)
	}
	return removed
}

// TestLifetimeWithoutState checks when an actor without a state is removed: after its calls cannot be repeated, and
// only if it has no messages, timers and dead letters.
func TestLifetimeWithoutState(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		a := b.load("a", mine)
		if a.Lifetime() != journal.Lives || b.due("a") != (state.Agenda{}) {
			t.Error("an actor that was never stored has a lifetime")
		}
		b.commit(a, turn(1, "x"))
		time.Sleep(100 * journal.Retention)
		if a.Lifetime() != journal.Lives || b.due("a") != (state.Agenda{}) {
			t.Error("an actor with a state ends")
		}
		task := &statev1.StoredTask{Message: &statev1.Message{Method: "M"}, DueNanos: 1}
		b.commit(a, journal.Delta{Deletes: true, Changes: []journal.Change{journal.PutTimer("t", task), journal.PutInbox(1, task)}})
		time.Sleep(100 * journal.Retention)
		if a.Lifetime() != journal.Lives || journal.IsUpkeep(b.due("a")) {
			t.Error("an actor with a timer and a message ends")
		}
		b.commit(a, journal.Delta{Clear: true, Changes: []journal.Change{journal.RemoveInbox(1)}})
		time.Sleep(30 * time.Minute)
		keyed := turn(2, "")
		keyed.Call = guarantee.CallID{Key: "k"}
		b.commit(a, keyed)
		last := time.Now()
		for _, a := range []*journal.Actor{a, b.load("a", mine)} {
			if due := time.UnixMilli(b.due("a").Due); !journal.IsUpkeep(b.due("a")) || due.Sub(last) < journal.Retention ||
				due.Sub(last) > journal.Retention+2*time.Hour {
				t.Errorf("the actor is due %v after its last call", due.Sub(last))
			}
			if a.Lifetime() != journal.Lives {
				t.Error("the actor ends too early")
			}
		}
		time.Sleep(journal.Retention - time.Minute)
		if a.Lifetime() != journal.Lives {
			t.Error("the actor ends too early")
		}
		time.Sleep(2 * time.Hour)
		if !b.remove(a) {
			t.Error("the actor was not removed")
		}
		if s, err := b.real.Load(t.Context(), state.Actor{Shard: shard, Key: "a"}, mine); err != nil || s.Version != 0 || len(s.Rows) > 0 ||
			b.due("a") != (state.Agenda{}) {
			t.Errorf("the store still has %+v, %v", s, err)
		}
		b.commit(a, turn(3, "new"))
		if got := string(b.load("a", mine).State()); got != "new" {
			t.Errorf("the next actor has the state %q", got)
		}
	})
}

// TestRemoveWithFaults loses, hides and delays the writes of a removal. A delayed write must never change the next
// actor, whose versions start again.
func TestRemoveWithFaults(t *testing.T) {
	t.Parallel()
	bad := []statetest.Fate{statetest.Deliver, statetest.Lose, statetest.Hide, statetest.Late}
	for _, first := range bad {
		for _, second := range bad {
			t.Run(fmt.Sprint(first, second), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					b := newFixture(t)
					a := b.load("a", mine)
					b.commit(a, turn(1, "x"))
					b.commit(a, journal.Delta{Deletes: true})
					for removed := false; !removed; {
						time.Sleep(journal.Retention + 2*time.Hour)
						b.store.Flush()
						b.store.SetPlan(statetest.CommitScript(first, second))
						removed = b.remove(a)
						first = statetest.Deliver
						second = statetest.Deliver
						b.store.SetPlan(nil)
						if !removed && a.Lifetime() != journal.Lives {
							t.Error("the actor can be removed again, although the first removal may still arrive")
						}
					}
					for n := range uint64(8) {
						b.commit(a, turn(n+2, "new"))
						b.store.Flush()
						if got := string(b.load("a", mine).State()); got != "new" {
							t.Fatalf("after %d turns, the state is %q", n+1, got)
						}
					}
				})
			})
		}
	}
}

// TestLifetimeWithTTL checks that each use extends the lifetime, although few uses are stored.
func TestLifetimeWithTTL(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		const ttl = 16 * time.Hour
		b := newFixture(t)
		a := b.load("a", mine)
		b.commit(a, turn(1, "x"))
		a = b.load("a", mine)
		a.ExpireAfter(ttl)
		if a.IsIndexed() {
			t.Error("the next commit would not store the time of use")
		}
		b.commit(a, journal.Delta{State: a.State(), Unused: true})
		stored := 0
		for range 100 {
			time.Sleep(10 * time.Minute)
			if a.MustStoreUse(journal.Write{Cause: journal.ByRead}) {
				b.commit(a, journal.Delta{State: a.State()})
				stored++
			}
		}
		last := time.Now()
		if stored < 10 || stored > 20 {
			t.Errorf("%d uses were stored, want one per hour", stored)
		}
		for time.Since(last) < ttl {
			if a.Lifetime() != journal.Lives {
				t.Fatalf("the actor has expired after %v", time.Since(last))
			}
			time.Sleep(10 * time.Minute)
			b.commit(a, journal.Delta{State: a.State(), Unused: true})
		}
		time.Sleep(2 * time.Hour)
		if due := time.UnixMilli(b.due("a").Due); a.Lifetime() != journal.Expired || !journal.IsUpkeep(b.due("a")) || due.After(time.Now()) {
			t.Errorf("the actor has not expired: %v, due %v after the last use", a.Lifetime(), due.Sub(last))
		}
	})
}
