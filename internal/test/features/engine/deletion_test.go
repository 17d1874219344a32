package engine_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	framework "github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// deletions is a cluster whose handlers know the script "delete", and whose store the test can read.
type deletions struct {
	*probes
	store state.Store
}

// withDeletions runs a test in fake time, with an actor on the caller's node (owner 0) and on another node (owner 1).
func withDeletions(t *testing.T, f func(t *testing.T, w deletions, owner int)) {
	t.Parallel()
	for owner, name := range ownersOf(t) {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := memstate.New()
				w := deletions{startProbes(t, 3, cajun.WithState(store)), store}
				w.on("delete", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
				f(t, w, owner)
			})
		})
	}
}

// traces returns everything that the store has about a key: the names of rows, index entries and agendas. It searches
// the contents, too.
func (w deletions) traces(t testing.TB, key string) (found []string) {
	t.Helper()
	for _, kind := range []string{probev1cajun.CounterKind, probev1cajun.EchoKind} {
		for n := range uint32(64) {
			id := state.Shard{Kind: kind, Number: n}
			actors, err := w.store.Scan(t.Context(), id, "", 1000)
			if err != nil {
				t.Fatal(err)
			}
			for _, a := range actors {
				if a.Key == key || strings.Contains(string(a.Record), key) {
					found = append(found, "record of "+a.Key)
				}
				for _, row := range a.Rows {
					if a.Key == key || strings.Contains(row.Name+string(row.Value), key) {
						found = append(found, fmt.Sprintf("row %q of %s", row.Name, a.Key))
					}
				}
			}
			agendas, err := w.store.Agenda(t.Context(), id, "", 1000)
			if err != nil {
				t.Fatal(err)
			}
			for _, e := range agendas {
				if e.Key == key {
					found = append(found, "agenda of "+key)
				}
			}
		}
		list, err := w.store.Find(t.Context(), state.Range{Kind: kind, Index: "*", Limit: 1000})
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range list {
			if e.Actor.Key == key {
				found = append(found, "index entry of "+key)
			}
		}
	}
	return found
}

// count returns how many of the texts begin with the prefix.
func count(texts []string, prefix string) (n int) {
	for _, text := range texts {
		if strings.HasPrefix(text, prefix) {
			n++
		}
	}
	return n
}

// TestDelete deletes an actor with a state and a timer. The next call gets a new actor.
func TestDelete(t *testing.T) {
	withDeletions(t, func(t *testing.T, w deletions, owner int) {
		w.followCounters()
		ctx := t.Context()
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 2, "b")
		w.on("delete, send", func(ctx context.Context, self *cajun.Self) error {
			if err := counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			if err := self.Delete(ctx); err != nil {
				return err
			}
			for _, to := range []string{key(b), self.Key()} {
				if err := counterFrom(self, to).NoteOnce(ctx, &probev1.AddRequest{Amount: 10}); err != nil {
					return err
				}
			}
			if cajun.Schedule(ctx, counterFrom(self, self.Key()).Note, &probev1.AddRequest{Amount: 100},
				cajun.Timer{Name: "late", After: time.Minute}) == nil {
				t.Error("a deleted actor has taken a timer")
			}
			return nil
		})
		for _, call := range []func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){a.Add, a.AddSure, a.AddOnce} {
			if _, err := call(ctx, &probev1.AddRequest{Amount: 5}); err != nil {
				t.Fatal(err)
			}
			if err := cajun.Schedule(ctx, a.Note, &probev1.AddRequest{Amount: 100},
				cajun.Timer{Name: "t", After: time.Minute, Every: time.Minute}); err != nil {
				t.Fatal(err)
			}
			w.forgetHooks()
			r, err := call(ctx, &probev1.AddRequest{Amount: 1, Script: "delete, send"})
			if err != nil || r.GetSum() != 6 {
				t.Fatalf("the reply is %v, %v; want the sum before the deletion", r, err)
			}
			w.sumOf(t, a, 10) // only the message that the actor has sent to itself
			if hooks := w.hooksOf(key(a)); hooks != "-+" {
				t.Errorf("the hooks of the actor ran in the order %q, want a new instance", hooks)
			}
			<-time.After(10 * time.Minute)
			w.sumOf(t, a, 10)
			if _, err := call(ctx, &probev1.AddRequest{Script: "delete"}); err != nil {
				t.Fatal(err)
			}
			if found := w.traces(t, key(a)); count(found, "index") > 0 || count(found, "row \"t/") > 0 {
				t.Errorf("the store still has %q", found)
			}
		}
		w.sumOf(t, b, 33)
	})
}

// TestDeleteIsUndone deletes an actor in a handler and in a transaction that fail.
func TestDeleteIsUndone(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withDeletions(t, func(t *testing.T, w deletions, owner int) {
		ctx := t.Context()
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 2, "b")
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 5}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, a.Note, &probev1.AddRequest{Amount: 100}, cajun.Timer{Name: "t", After: time.Hour}); err != nil {
			t.Fatal(err)
		}
		w.on("delete, then no", func(ctx context.Context, self *cajun.Self) error {
			if err := self.Delete(ctx); err != nil {
				return err
			}
			return errRehearsed
		})
		w.on("delete a, call it, then no", func(ctx context.Context, self *cajun.Self) error {
			pid := counterFrom(self, key(a))
			if _, err := pid.AddOnce(ctx, &probev1.AddRequest{Script: "delete"}); err != nil {
				return err
			}
			if r, err := pid.AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil || r.GetSum() != 1 {
				t.Errorf("after the deletion in the same transaction the sum is %v, %v", r, err)
			}
			return errRehearsed
		})
		w.on("delete a, call it", func(ctx context.Context, self *cajun.Self) error {
			if err := w.acts["delete a, call it, then no"](ctx, self); err != errRehearsed {
				return err
			}
			return nil
		})
		_, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "delete, then no"})
		wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
		w.sumOf(t, a, 5)
		_, err = b.AddOnce(ctx, &probev1.AddRequest{Script: "delete a, call it, then no"})
		wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
		w.sumOf(t, a, 5)
		<-time.After(2 * time.Hour)
		w.sumOf(t, a, 105) // the timer was not deleted
		if _, err = b.AddOnce(ctx, &probev1.AddRequest{Script: "delete a, call it"}); err != nil {
			t.Fatal(err)
		}
		w.sumOf(t, a, 1)
	})
}

// TestDeleteInBatch deletes an actor while other calls wait for it. They share a commit with the deletion.
func TestDeleteInBatch(t *testing.T) {
	withDeletions(t, func(t *testing.T, w deletions, owner int) {
		a := w.counterOn(0, owner, "a")
		gate := w.hold("hold")
		first := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 5, Script: "hold"})
		})
		receive(t, "the first call", gate.entered)
		deleted := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "delete"})
		})
		<-time.After(100 * time.Millisecond)
		last := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 2})
		})
		<-time.After(100 * time.Millisecond)
		gate.release()
		for i, c := range []<-chan answer[*probev1.AddReply]{first, deleted, last} {
			if r := receive(t, "a reply", c); r.err != nil || r.value.GetSum() != []int64{5, 6, 2}[i] {
				t.Errorf("call %d: %v, %v", i, r.value, r.err)
			}
		}
		w.sumOf(t, a, 2)
		w.Kill(owner)
		if owner == 0 {
			w.Restart(0)
			a = probev1cajun.NewCounterPid(w.Node(0), key(a))
		}
		w.sumOf(t, a, 2)
	})
}

// TestDeleteOutsideOfHandler calls Delete with contexts that do not belong to a handler of the actor.
func TestDeleteOutsideOfHandler(t *testing.T) {
	w := startProbes(t, 1)
	a := w.counterOn(0, 0, "a")
	w.on("other context", func(_ context.Context, self *cajun.Self) error { return self.Delete(t.Context()) })
	_, err := a.Add(testContext(t), &probev1.AddRequest{Script: "other context"})
	wantOutcome(t, err, guarantee.Answered, "call Delete in a handler of the same actor")
	w.on("read", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
	_, err = a.Get(testContext(t), &probev1.GetRequest{Script: "read"})
	wantOutcome(t, err, guarantee.Answered, "NO_SIDE_EFFECTS")
}

// overDays runs a test with two nodes that lasts for up to a day of fake time. The race detector would need minutes for
// it. Without it, the test always runs.
func overDays(t *testing.T, f func(t *testing.T, w deletions), opts ...cajun.Option) {
	if bubble.RaceDetector {
		t.Skip("this test lasts for a day of fake time: it runs without -race")
	}
	harness.FakeTime(t, func(t *testing.T) {
		store := memstate.New()
		opts = append(opts, cajun.WithState(store), cajun.WithLeaseTTL(time.Hour))
		w := deletions{startProbes(t, 2, opts...), store}
		w.on("delete", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
		f(t, w)
	})
}

// tombstoneTime is longer than the store keeps the tombstone of an actor.
const tombstoneTime = journal.Retention + 3*time.Hour

// TestDaysUntilTombstoneIsRemoved deletes an actor that was called in every way, and calls one that never had a state. Both
// disappear from the store. The next calls work as before.
func TestDaysUntilTombstoneIsRemoved(t *testing.T) {
	overDays(t, func(t *testing.T, w deletions) {
		ctx := t.Context()
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 0, "b")
		e := w.echoOn(0, 0, "e")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(a)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		for range 2 {
			for _, err := range []error{
				errorOf(a.AddOnce(ctx, &probev1.AddRequest{Amount: 1})),
				errorOf(a.AddOnce(cajun.WithIdempotencyKey(ctx, "k"), &probev1.AddRequest{Amount: 1})),
				a.NoteOnce(ctx, &probev1.AddRequest{Amount: 1}),
				errorOf(b.Add(ctx, &probev1.AddRequest{Script: "send"})),
				errorOf(e.EchoOnce(ctx, &probev1.EchoRequest{})),
			} {
				if err != nil {
					t.Fatal(err)
				}
			}
			w.sumOf(t, a, 4)
			if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "delete"}); err != nil {
				t.Fatal(err)
			}
			w.Advance(journal.Retention - time.Hour)
			if found := w.traces(t, key(a)); len(found) == 0 {
				t.Error("the actor was removed too early")
			}
			w.Advance(4 * time.Hour)
			for _, key := range []string{key(a), key(e)} {
				if found := w.traces(t, key); len(found) != 0 {
					t.Errorf("the store still has %q", found)
				}
			}
		}
		w.sumOf(t, a, 0)
	})
}

func errorOf[T any](_ T, err error) error { return err }

// TestDaysOfUnconfirmedMessage loses the answers to a message, so that its sender sends it again after days. The deleted
// actor must still know the message then.
func TestDaysOfUnconfirmedMessage(t *testing.T) {
	link := newTap()
	overDays(t, func(t *testing.T, w deletions) {
		a := w.counterOn(1, 1, "a")
		b := w.counterOn(0, 0, "b")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(a)).NoteOnce(ctx, &probev1.AddRequest{Amount: 7})
		})
		lost := true
		link.watch(func(_ string, f framework.Frame) bool { return !lost || f.Response == nil })
		if _, err := b.Add(t.Context(), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		w.sumOf(t, a, 7)
		if _, err := a.AddOnce(t.Context(), &probev1.AddRequest{Script: "delete"}); err != nil {
			t.Fatal(err)
		}
		w.skip(tombstoneTime)
		if found := w.traces(t, key(a)); len(found) == 0 {
			t.Error("the actor was removed, although its sender still has the message")
		}
		link.watch(func(string, framework.Frame) bool { return true })
		w.skip(time.Hour)
		w.sumOf(t, a, 0)
		w.skip(tombstoneTime)
		if found := w.traces(t, key(a)); len(found) != 0 {
			t.Errorf("the store still has %q", found)
		}
	}, cajun.WithTransport(link))
}

// TestDaysOldTransactionIsNotStored reads an actor in a transaction that lasts for days. Meanwhile the actor is removed,
// and gets the same version again with another state.
func TestDaysOldTransactionIsNotStored(t *testing.T) {
	thorough.Only(t, "a handler that runs for 13 hours costs seconds")
	overDays(t, func(t *testing.T, w deletions) {
		ctx, cancel := context.WithTimeout(t.Context(), 10*tombstoneTime)
		defer cancel()
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 0, "b")
		if _, err := a.Add(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		read := make(chan struct{})
		runs := 0
		w.on("read, wait, copy", func(ctx context.Context, self *cajun.Self) error {
			r, err := counterFrom(self, key(a)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{})
			if err != nil {
				return err
			}
			runs++
			if runs == 1 {
				close(read)
				<-time.After(guarantee.MaxCallTime + time.Hour)
			}
			return counterFrom(self, self.Key()).NoteOnce(ctx, &probev1.AddRequest{Amount: r.GetSum()})
		})
		done := async(func() (*probev1.AddReply, error) { return b.Add(ctx, &probev1.AddRequest{Script: "read, wait, copy"}) })
		receive(t, "the read", read)
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "delete"}); err != nil {
			t.Fatal(err)
		}
		w.skip(tombstoneTime)
		if found := w.traces(t, key(a)); len(found) != 0 {
			t.Fatalf("the store still has %q", found)
		}
		if _, err := a.Add(ctx, &probev1.AddRequest{Amount: 100}); err != nil {
			t.Fatal(err)
		}
		if r := <-done; r.err != nil {
			t.Fatal(r.err)
		}
		w.sumOf(t, b, 100)
	})
}

// TestDaysOfRepeatsAfterDeletion loses the replies to an EXACTLY_ONCE call that deletes the actor. The call is repeated for
// many hours. It must not run again, and its caller gets the first reply.
func TestDaysOfRepeatsAfterDeletion(t *testing.T) {
	thorough.Only(t, "a call that is repeated for 14 hours costs seconds")
	link := newTap()
	overDays(t, func(t *testing.T, w deletions) {
		a := w.counterOn(0, 1, "a")
		lost := atomic.Bool{}
		link.watch(func(_ string, f framework.Frame) bool { return !lost.Load() || f.Response == nil })
		for _, end := range []time.Duration{time.Hour, guarantee.MaxCallTime + time.Hour} {
			if _, err := a.Add(t.Context(), &probev1.AddRequest{Amount: 5}); err != nil {
				t.Fatal(err)
			}
			w.forget(key(a))
			lost.Store(true)
			began := time.Now()
			done := async(func() (*probev1.AddReply, error) {
				ctx, cancel := context.WithTimeout(t.Context(), 100*tombstoneTime)
				defer cancel()
				return a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "delete"})
			})
			<-time.After(end)
			lost.Store(false)
			r := <-done
			if took := time.Since(began); end > guarantee.MaxCallTime {
				wantOutcome(t, r.err, guarantee.MaybeExecuted)
				if took > end {
					t.Errorf("the call has ended after %v", took)
				}
			} else if r.err != nil || r.value.GetSum() != 6 {
				t.Errorf("the reply is %v, %v", r.value, r.err)
			}
			if n := w.runsOf(key(a)); n != 1 {
				t.Errorf("the handler ran %d times", n)
			}
		}
	}, cajun.WithTransport(link))
}

// TestLateMessageOfFormerMember delivers a message that a node has sent before it left the cluster. The receiver may
// have handled the message before it was removed, so it must not run.
func TestLateMessageOfFormerMember(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		w := startProbes(t, 3, cajun.WithTransport(wire))
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 0, "b")
		var late *framework.Request
		wire.watch(func(_ string, f framework.Frame) bool {
			if f.Request == nil || f.Request.Method != "NoteOnce" {
				return true
			}
			copied := *f.Request
			if copied.Task != nil {
				copied.Task = new(*copied.Task) // the sender reuses its own
			}
			copied.Payload = bytes.Clone(f.Request.Payload)
			copied.ID = 1000
			late = &copied
			return false
		})
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(a)).NoteOnce(ctx, &probev1.AddRequest{Amount: 7})
		})
		if _, err := b.Add(t.Context(), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Second)
		for sum, from := range []string{"former", w.Node(2).ID()} {
			again := *late
			wire.inject(w.Node(1).ID(), from, framework.Frame{Request: &again})
			<-time.After(time.Second)
			if r, err := a.Get(t.Context(), &probev1.GetRequest{}); err != nil || r.GetSum() != int64(7*sum) {
				t.Errorf("after a message from the node %s, the sum is %v, %v", from, r, err)
			}
		}
	})
}

// TestDeleteByOperator deletes an actor through the API for operators, while a call runs and another one waits.
func TestDeleteByOperator(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withDeletions(t, func(t *testing.T, w deletions, owner int) {
		ctx := t.Context()
		a := w.counterOn(0, owner, "a")
		if err := cajun.Schedule(ctx, a.Note, &probev1.AddRequest{Amount: 100}, cajun.Timer{Name: "t", After: time.Minute}); err != nil {
			t.Fatal(err)
		}
		gate := w.hold("hold")
		first := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(ctx, &probev1.AddRequest{Amount: 5, Script: "hold"})
		})
		receive(t, "the first call", gate.entered)
		deleted := async(func() (*adminv1.DeleteActorResponse, error) {
			return extend.Engine(w.Node(0)).Admin().DeleteActor(ctx, &adminv1.DeleteActorRequest{Kind: probev1cajun.CounterKind, Key: key(a)})
		})
		<-time.After(100 * time.Millisecond)
		last := async(func() (*probev1.AddReply, error) { return a.AddOnce(ctx, &probev1.AddRequest{Amount: 2}) })
		<-time.After(100 * time.Millisecond)
		gate.release()
		if r := receive(t, "the deletion", deleted); r.err != nil {
			t.Fatal(r.err)
		}
		for i, c := range []<-chan answer[*probev1.AddReply]{first, last} {
			if r := receive(t, "a reply", c); r.err != nil || r.value.GetSum() != []int64{5, 2}[i] {
				t.Errorf("call %d: %v, %v", i, r.value, r.err)
			}
		}
		<-time.After(time.Hour)
		w.sumOf(t, a, 2)
		if found := w.traces(t, key(a)); count(found, "row \"t/") > 0 {
			t.Errorf("the store still has %q", found)
		}
	})
}
