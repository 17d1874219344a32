package journal_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// use gives the fixture a journal with another store.
func (b *fixture) use(store state.Store) {
	b.Close()
	b.Journal = journal.New(store, b.sessions, wallClock{}, slog.New(slog.DiscardHandler))
}

// withoutPruning returns a store that is no state.Pruner, so that actors sweep their keys.
func withoutPruning(s state.Store) state.Store {
	return statetest.Wrap(s, statetest.Hooks{WithoutPruning: true})
}

// withKeys runs a test in fake time with an actor that has answered n keyed calls with this state. Its store does not prune.
func withKeys(t *testing.T, n int, content string, f func(t *testing.T, b *fixture, a *journal.Actor)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		b.use(withoutPruning(b.store.Store()))
		a := b.load("a", mine)
		b.addKeys(a, "k", n, content)
		f(t, b, b.load("a", mine))
	})
}

// keyed returns a turn that answers the call with a key. The reply is the key.
func keyed(key, content string) journal.Delta {
	return journal.Delta{State: []byte(content), Call: guarantee.CallID{Key: key}, Method: "M", Reply: &statev1.Reply{Payload: []byte(key)}}
}

// addKeys answers n new calls. Their keys are the prefix and a number.
func (b *fixture) addKeys(a *journal.Actor, prefix string, n int, content string) {
	b.t.Helper()
	for i := range n {
		key := fmt.Sprint(prefix, i)
		b.wantKey(a, key, guarantee.New)
		for !a.Add(keyed(key, content)) {
			b.flush(a)
		}
	}
	b.flush(a)
}

func (b *fixture) flush(a *journal.Actor) {
	b.t.Helper()
	if err := a.Flush(b.t.Context()); err != nil {
		b.t.Fatal(err)
	}
}

// readKeys reads a key, and those of the following calls.
func (b *fixture) readKeys(a *journal.Actor, key string, following ...string) error {
	b.t.Helper()
	var calls []journal.KeyedCall
	for _, key := range following {
		calls = append(calls, journal.KeyedCall{Method: "M", Key: key})
	}
	q := a.KeyQuery(journal.KeyedCall{Method: "M", Key: key}, calls)
	page, err := a.ReadRows(b.t.Context(), q)
	if err != nil {
		b.t.Fatal(err)
	}
	return a.LearnKeys(q, page)
}

func verdictOf(a *journal.Actor, key string) guarantee.Verdict {
	_, v := a.Look(guarantee.CallID{Key: key}, "M", 0)
	return v
}

// wantKey checks the verdict about a key, after one read at most.
func (b *fixture) wantKey(a *journal.Actor, key string, want guarantee.Verdict) {
	b.t.Helper()
	r, v := a.Look(guarantee.CallID{Key: key}, "M", 0)
	if v == journal.Unread {
		if err := b.readKeys(a, key); err != nil {
			b.t.Fatal(err)
		}
		r, v = a.Look(guarantee.CallID{Key: key}, "M", 0)
	}
	if v != want || (v == guarantee.Known && !strings.HasPrefix(string(r.GetPayload()), key)) {
		b.t.Fatalf("the verdict about %s is %v with the reply %.20q, want %v", key, v, r.GetPayload(), want)
	}
}

// step returns the turn of the next step of a sweep.
func (b *fixture) step(a *journal.Actor) journal.Delta {
	b.t.Helper()
	var page state.RowPage
	if q, mustRead := a.SweepQuery(); mustRead {
		var err error
		if page, err = a.ReadRows(b.t.Context(), q); err != nil {
			b.t.Fatal(err)
		}
	}
	return journal.Delta{State: a.State(), Sweep: a.NextSweep(page), Unused: true, UseReserve: true}
}

// sweep makes all steps that are due. It loads the actor for each of them, as after a crash.
func (b *fixture) sweep() *journal.Actor {
	b.t.Helper()
	for {
		a := b.load("a", mine)
		a.Lifetime()
		if !isSweepDue(a) {
			return a
		}
		b.commit(a, b.step(a))
	}
}

func isSweepDue(a *journal.Actor) bool {
	at, _ := a.SweepDue()
	return at != 0 && at <= time.Now().UnixNano()
}

// storedKeys returns the number of keys in the store.
func (b *fixture) storedKeys() (n int) {
	b.t.Helper()
	s, err := b.real.Load(b.t.Context(), state.Actor{Shard: shard, Key: "a"}, mine)
	if err != nil {
		b.t.Fatal(err)
	}
	for _, row := range s.Rows {
		if strings.HasPrefix(row.Name, "k/") {
			n++
		}
	}
	return n
}

func TestFewKeysNeedNoRead(t *testing.T) {
	withKeys(t, journal.FirstRows-1, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		b.wantKey(a, "k7", guarantee.Known)
		b.addKeys(a, "more", 500, "x")
		if b.RowReads() != 0 || a.HasUnreadKeys() || a.Remembered() != journal.FirstRows+499 {
			t.Errorf("%d reads, %d keys in memory", b.RowReads(), a.Remembered())
		}
	})
}

func TestKeysHaveNoLimit(t *testing.T) {
	const n = 16<<10 + 100
	withKeys(t, n, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		if !a.HasUnreadKeys() || a.Remembered() != journal.FirstRows {
			t.Errorf("the load has brought %d keys", a.Remembered())
		}
		for i := 0; i < n; i += 5 {
			b.wantKey(a, fmt.Sprint("k", i), guarantee.Known)
			b.wantKey(a, fmt.Sprint("other", i), guarantee.New)
		}
		if a.Remembered() > 1100 {
			t.Errorf("%d keys are in memory", a.Remembered())
		}
	})
}

// TestUnstoredKeysStayInMemory fills the memory while keys are on their way, staged and prepared. A read would not find them.
func TestUnstoredKeysStayInMemory(t *testing.T) {
	withKeys(t, 3000, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		a.Stage(keyed("flushed", "x"))
		if _, err := journal.BeginFlush([]*journal.Actor{a}); err != nil {
			t.Fatal(err)
		}
		a.Stage(keyed("staged", "x"))
		b.wantKey(a, "prepared", guarantee.New)
		if _, err := a.Prepare(keyed("prepared", "x")); err != nil {
			t.Fatal(err)
		}
		for i := range 3000 {
			b.wantKey(a, fmt.Sprint("k", i), guarantee.Known)
			b.wantKey(a, "new", guarantee.New)
		}
		for _, key := range []string{"flushed", "staged", "prepared"} {
			b.wantKey(a, key, guarantee.Known)
		}
		a.End(nil)
		b.wantKey(a, "prepared", guarantee.New)
	})
}

// TestKeyThatWasAbsent stores a key that a read has not found, and then drops it from memory.
func TestKeyThatWasAbsent(t *testing.T) {
	withKeys(t, 200, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		if err := b.readKeys(a, "a", "b", "c", "d"); err != nil {
			t.Fatal(err)
		}
		for _, key := range []string{"a", "b", "c"} {
			turn := keyed(key, "x")
			turn.Reply.Payload = append(turn.Reply.Payload, make([]byte, 400<<10)...)
			b.commit(a, turn)
		}
		if v := verdictOf(a, "d"); v != guarantee.New || a.Remembered() != 1 {
			t.Errorf("a key that was read ahead is %v, with %d keys in memory", v, a.Remembered())
		}
		b.wantKey(a, "a", guarantee.Known)

		// Large replies end the page before the last keys.
		a = b.load("a", mine)
		verdictOf(a, "k99")
		if err := b.readKeys(a, "k99", "a", "b", "c", "bb", "d"); err != nil {
			t.Fatal(err)
		}
		if verdictOf(a, "bb") != guarantee.New || verdictOf(a, "k99") != journal.Unread || verdictOf(a, "d") != journal.Unread {
			t.Error("the verdicts after an incomplete page are wrong")
		}
	})
}

func TestCorruptKey(t *testing.T) {
	withKeys(t, 200, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		c := a.Check()
		stored, err := b.real.Load(t.Context(), c.Actor, mine)
		c.Check = false
		c.Record = stored.Record
		c.Put = []state.Row{{Name: "k/M\x00z", Value: []byte{0xff}}}
		if err := errors.Join(err, b.real.Commit(t.Context(), []state.Commit{c})); err != nil {
			t.Fatal(err)
		}
		if err := b.readKeys(a, "k99", "z"); !errors.Is(err, journal.ErrCorrupt) || verdictOf(a, "z") != journal.Unread || verdictOf(a, "k99") != guarantee.Known {
			t.Errorf("the read returns %v, and the verdicts are %v and %v", err, verdictOf(a, "z"), verdictOf(a, "k99"))
		}
	})
}

func TestSweepDeletesOnlyExpiredKeys(t *testing.T) {
	for _, n := range []int{50, 1500} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			withKeys(t, n, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
				if due := b.due("a"); !journal.IsUpkeep(due) || time.Until(time.UnixMilli(due.Due)).Round(time.Minute) != 26*time.Hour {
					t.Fatalf("the agenda is %v", due)
				}
				time.Sleep(2*time.Hour + time.Minute)
				b.addKeys(a, "k1-", n, "x")
				time.Sleep(journal.KeyRetention - time.Second)
				a = b.sweep()
				if b.storedKeys() != n {
					t.Fatalf("%d keys are left, want %d", b.storedKeys(), n)
				}
				b.wantKey(a, "k1-9", guarantee.Known)
				b.wantKey(a, "k9", guarantee.New)
				time.Sleep(time.Until(time.UnixMilli(b.due("a").Due)))
				if a = b.sweep(); b.storedKeys() != 0 || b.due("a") != (state.Agenda{}) || !a.IsSmall() {
					t.Errorf("%d keys are left, with the agenda %v", b.storedKeys(), b.due("a"))
				}
			})
		})
	}
}

// TestExpiredKeyIsUsedAgain uses keys again around the step that deletes their old rows.
func TestExpiredKeyIsUsedAgain(t *testing.T) {
	for _, n := range []int{20, 200} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			withKeys(t, n, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
				time.Sleep(27 * time.Hour)
				b.wantKey(a, "k0", guarantee.New)
				p, err := a.Prepare(keyed("k0", "x"))
				if err := errors.Join(err, b.real.Commit(t.Context(), []state.Commit{p.Commit})); err != nil || !a.End(p.ID) {
					t.Fatal(err)
				}
				b.commit(a, turn(1, "x"))
				a.Stage(keyed("k19", "x"))
				a.Stage(keyed("k11", "x"))
				before, err := journal.BeginFlush([]*journal.Actor{a})
				a.Stage(b.step(a))
				a.Stage(keyed("k10", "x"))
				a.Stage(keyed("k9", "x"))
				if err := errors.Join(err, before.Write([]context.Context{t.Context()})); err != nil {
					t.Fatal(err)
				}
				b.flush(a)
				a = b.sweep()
				for _, key := range []string{"k0", "k9", "k10", "k11", "k19"} {
					b.wantKey(a, key, guarantee.Known)
				}
				if b.storedKeys() != 5 {
					t.Errorf("%d keys are left", b.storedKeys())
				}
			})
		})
	}
}

// TestSweepSeesUnstoredKeys sweeps while the only valid key is not stored yet.
func TestSweepSeesUnstoredKeys(t *testing.T) {
	withKeys(t, 200, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		time.Sleep(27 * time.Hour)
		a.Stage(keyed("a", "x"))
		for isSweepDue(a) {
			b.commit(a, b.step(a))
		}
		b.wantKey(a, "a", guarantee.Known)
		if b.storedKeys() != 1 || b.due("a").Due == 0 {
			t.Errorf("%d keys are left, with the agenda %v", b.storedKeys(), b.due("a"))
		}
	})
}

// TestSweepBesideTimers checks that the agenda lists a sweep, and still shows the other work.
func TestSweepBesideTimers(t *testing.T) {
	withKeys(t, 0, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		paused := &statev1.StoredTask{Message: &statev1.Message{Method: "M"}, IsPaused: true}
		b.commit(a, journal.Delta{State: []byte("x"), Changes: []journal.Change{journal.PutTimer("t", paused)}})
		if _, err := a.Prepare(keyed("undone", "x")); err != nil || !a.End(nil) {
			t.Fatal(err)
		}
		if at, _ := a.SweepDue(); at != 0 {
			t.Error("a key that was undone has left a plan")
		}
		b.addKeys(a, "k", 1, "x")
		due := b.due("a")
		if _, needsWake := a.SweepDue(); !needsWake || journal.IsUpkeep(due) || !journal.MayHaveTrouble(due) || time.Until(time.UnixMilli(due.Due)) > 27*time.Hour {
			t.Errorf("the agenda is %v", due)
		}
	})
}

// TestKeysOfOlderRelease stores the record as v0.3.0 does: without the plan, and without an agenda.
func TestKeysOfOlderRelease(t *testing.T) {
	withKeys(t, 1000, "x", func(t *testing.T, b *fixture, a *journal.Actor) {
		c := a.Check()
		c.Check, c.Record, c.Agenda = false, []byte("\x12\x01x"), new(state.Agenda)
		if err := b.real.Commit(t.Context(), []state.Commit{c}); err != nil {
			t.Fatal(err)
		}
		stored, err := b.real.Load(t.Context(), c.Actor, mine)
		if current, _, _ := b.IsCurrent(state.Stored{Snapshot: stored}, nil); current || err != nil {
			t.Errorf("a pass over the actors would skip this one: %v", err)
		}
		a = b.load("a", mine)
		b.wantKey(a, "k999", guarantee.Known)
		b.commit(a, b.step(a))
		if !journal.IsUpkeep(b.due("a")) {
			t.Errorf("after a crash, nothing would continue the sweep: %v", b.due("a"))
		}
		b.sweep()
		if b.storedKeys() != 1000 {
			t.Errorf("%d keys are left", b.storedKeys())
		}
		time.Sleep(time.Until(time.UnixMilli(b.due("a").Due)))
		b.sweep()
		if b.storedKeys() != 0 {
			t.Errorf("%d keys are left", b.storedKeys())
		}
	})
}

// TestRemoveWithManyKeys checks that the keys of an actor without a state leave first, and that this does not make it stay longer.
func TestRemoveWithManyKeys(t *testing.T) {
	withKeys(t, 500, "", func(t *testing.T, b *fixture, a *journal.Actor) {
		time.Sleep(journal.Retention + time.Hour + time.Minute)
		if a.Lifetime() != journal.Lives {
			t.Fatal("one commit would delete all keys")
		}
		if a = b.sweep(); b.storedKeys() != 0 || !b.remove(a) {
			t.Errorf("the actor stays, with %d keys", b.storedKeys())
		}
	})
}

// TestLostStepBeginsRetention loses a step of an actor without a state. It may still arrive, so versions must not start again.
func TestLostStepBeginsRetention(t *testing.T) {
	withKeys(t, 500, "", func(t *testing.T, b *fixture, a *journal.Actor) {
		time.Sleep(27 * time.Hour)
		b.store.SetPlan(statetest.CommitScript(statetest.Late))
		if err := a.Commit(t.Context(), b.step(a)); err == nil {
			t.Error("the step was written again")
		}
		if a = b.sweep(); b.storedKeys() != 0 || a.Lifetime() != journal.Lives {
			t.Errorf("%d keys are left, and the lifetime is %d", b.storedKeys(), a.Lifetime())
		}
	})
}
