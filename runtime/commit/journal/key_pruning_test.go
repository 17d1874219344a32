package journal_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state/statetest"
)

// prune makes a pass, if one is due, and checks how many keys stay.
func (b *fixture) prune(p *journal.KeyPruning, want int) {
	b.t.Helper()
	for more := true; more; {
		var err error
		if more, err = (&journal.Shard{Journal: b.Journal, ID: shard, Fence: mine}).PruneKeys(b.t.Context(), p); err != nil {
			b.t.Fatal(err)
		}
	}
	if n := b.storedKeys(); n != want {
		b.t.Fatalf("the store has %d keys, want %d", n, want)
	}
}

func (b *fixture) wantAgendas(want int) {
	b.t.Helper()
	if list, err := b.real.Agenda(b.t.Context(), shard, "", 10); err != nil || len(list) != want {
		b.t.Fatalf("the agendas are %v, %v, want %d", list, err, want)
	}
}

// TestPruningBesideActor deletes the keys of an actor that stays in memory, and uses one of them again.
func TestPruningBesideActor(t *testing.T) {
	for _, n := range []int{3, 2500} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			withKeys(t, 0, "", func(t *testing.T, b *fixture, _ *journal.Actor) {
				b.use(b.real)
				a := b.load("a", mine)
				p := new(journal.KeyPruning)
				b.prune(p, 0)
				b.addKeys(a, "k", n, "s")
				b.wantAgendas(0)
				time.Sleep(journal.KeyRetention)
				b.prune(new(journal.KeyPruning), n)
				b.wantKey(a, "k0", guarantee.Known)
				time.Sleep(2 * time.Hour)
				b.addKeys(a, "k", 1, "s")
				b.prune(p, 1)
				b.addKeys(a, "later", 1, "s")
				for _, a := range []*journal.Actor{a, b.load("a", mine)} {
					b.wantKey(a, "k0", guarantee.Known)
					b.wantKey(a, "k1", guarantee.New)
					if isSweepDue(a) {
						t.Error("the actor sweeps, too")
					}
				}
			})
		})
	}
}

// TestKeysChangeTheirStore has keys with a plan in a store that prunes, and then keys without one in a store that does not.
func TestKeysChangeTheirStore(t *testing.T) {
	withKeys(t, 3, "s", func(t *testing.T, b *fixture, _ *journal.Actor) {
		b.use(b.real)
		time.Sleep(20 * time.Hour)
		b.addKeys(b.load("a", mine), "later", 1, "s")
		time.Sleep(7 * time.Hour)
		b.sweep()
		b.wantAgendas(0)
		b.use(withoutPruning(b.real))
		b.wantKey(b.sweep(), "later0", guarantee.Known)
		b.wantAgendas(1)
		time.Sleep(20 * time.Hour)
		b.sweep()
		if b.storedKeys() != 0 {
			t.Error("the key stays")
		}
	})
}

func TestTombstoneDoesNotWaitForPruning(t *testing.T) {
	withKeys(t, 0, "", func(t *testing.T, b *fixture, _ *journal.Actor) {
		b.use(b.real)
		b.addKeys(b.load("a", mine), "k", 500, "")
		time.Sleep(journal.KeyRetention)
		if b.sweep().Lifetime() != journal.Lives || b.storedKeys() != 500 {
			t.Error("the keys end early")
		}
		time.Sleep(2 * time.Hour)
		if b.sweep().Lifetime() != journal.Removable {
			t.Error("the actor stays")
		}
	})
}

func TestPruningWaitsForExpiry(t *testing.T) {
	withKeys(t, 1, "s", func(t *testing.T, b *fixture, _ *journal.Actor) {
		calls := 0
		store := statetest.Wrap(b.real, statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
			if call.Method == statetest.Prune {
				calls++
			}
			return nil
		}})
		p := new(journal.KeyPruning)
		b.use(store)
		time.Sleep(10 * time.Hour)
		for hour := 10; hour < 50; hour++ {
			b.prune(p, 1-hour/26)
			time.Sleep(time.Hour)
		}
		if calls != 3 {
			t.Errorf("%d passes, want the first one, one that deletes, and one that finds nothing", calls)
		}
	})
}
