package engine_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestReadOfRefusedChange makes a handler read a change whose commit fails before the handler returns. Its transaction must
// not answer with this change.
func TestReadOfRefusedChange(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const commit = 100 * time.Millisecond
		store := new(fullStore)
		w := startProbes(t, 1, cajun.WithState(slowStore(store.wrap(memstate.New()), commit)))
		ctx := testContext(t)
		shop := w.counterOn(0, 0, "shop")
		reader := w.counterOn(0, 0, "reader")
		var seen []int64
		w.on("hold", func(context.Context, *cajun.Self) error { <-time.After(2 * commit); return nil })
		w.on("look", func(ctx context.Context, self *cajun.Self) error {
			r, err := counterFrom(self, key(shop)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{Script: "hold"})
			seen = append(seen, r.GetSum())
			return err
		})
		store.full.Store(true)
		change := async(func() (*probev1.AddReply, error) { return shop.Add(ctx, &probev1.AddRequest{Amount: 7}) })
		synctest.Wait() // the change is on its way to the store
		if _, err := reader.Get(ctx, &probev1.GetRequest{Script: "look"}); err != nil {
			t.Error(err)
		}
		if got := receive(t, "the result of the change", change); got.err == nil {
			t.Error("the change was stored, although the store is full")
		}
		if len(seen) < 2 || seen[0] != 7 || seen[len(seen)-1] != 0 {
			t.Errorf("the runs of the reader have seen %v, want 7 and then 0", seen)
		}
	})
}

// TestMessageOfRefusedTransaction makes a called actor send a message in a transaction that the store refuses. The message must
// not leave.
func TestMessageOfRefusedTransaction(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(fullStore)
		w := startProbes(t, 1, cajun.WithState(slowStore(store.wrap(memstate.New()), 100*time.Millisecond)))
		ctx := testContext(t)
		shop := w.counterOn(0, 0, "shop")
		payer := w.counterOn(0, 0, "payer")
		witness := w.counterOn(0, 0, "witness")
		w.on("sell", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(witness)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		w.chain("pay", step{shop, &probev1.AddRequest{Amount: 1, Script: "sell"}})
		store.full.Store(true)
		if _, err := payer.Add(ctx, &probev1.AddRequest{Amount: -1, Script: "pay"}); err == nil {
			t.Error("the payment was stored, although the store is full")
		}
		store.full.Store(false)
		<-time.After(time.Minute)
		if n := w.runsOf(key(witness)); n != 0 {
			t.Errorf("the message was handled %d times, and its transaction was not stored", n)
		}
	})
}

// TestMessageOfRepeatedTurn makes a turn run again, because another actor has changed what it has read. The receiver of its
// message has only room for a limited number of replies, and must not wait for a message that was never stored.
func TestMessageOfRepeatedTurn(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, cajun.WithState(memstate.New()))
		ctx := testContext(t)
		shop := w.counterOn(0, 0, "shop")
		sender := w.counterOn(0, 0, "sender")
		receiver := w.counterOn(0, 0, "receiver")
		runs := 0
		w.on("note", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(receiver)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		w.on("look and note", func(ctx context.Context, self *cajun.Self) error {
			runs++
			if _, err := counterFrom(self, key(shop)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), new(probev1.GetRequest)); err != nil {
				return err
			}
			if runs == 1 {
				if _, err := shop.Add(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
					t.Error(err)
				}
			}
			return w.play(ctx, self, "note")
		})
		scripts := append([]string{"look and note"}, slices.Repeat([]string{"note"}, guarantee.MaxOutstanding)...)
		for _, script := range scripts {
			if _, err := sender.Add(ctx, &probev1.AddRequest{Amount: 1, Script: script}); err != nil {
				t.Fatal(err)
			}
		}
		if runs != 2 {
			t.Errorf("the turn ran %d times, want 2", runs)
		}
		<-time.After(time.Minute)
		w.sumOf(t, receiver, int64(len(scripts)))
	})
}

// TestMessageOfForgottenActor refuses a turn of an actor while another transaction has locked it. The actor leaves memory
// with the changes of this transaction. Later messages must not wait for the message that belongs to them.
func TestMessageOfForgottenActor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const commit = 100 * time.Millisecond
		store := new(fullStore)
		w := startProbes(t, 1, cajun.WithState(slowStore(store.wrap(memstate.New()), commit)))
		ctx := testContext(t)
		shop := w.counterOn(0, 0, "shop")
		payer := w.counterOn(0, 0, "payer")
		witness := w.counterOn(0, 0, "witness")
		w.on("sell", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(witness)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, key(shop)).Add(ctx, &probev1.AddRequest{Amount: 1, Script: "sell"})
			<-time.After(2 * commit)
			store.full.Store(false)
			return err
		})
		store.full.Store(true)
		refused := async(func() (*probev1.AddReply, error) { return shop.Add(ctx, &probev1.AddRequest{Amount: 100}) })
		synctest.Wait() // the change is on its way to the store
		if _, err := payer.Add(ctx, &probev1.AddRequest{Amount: -1, Script: "pay"}); err == nil {
			t.Error("the payment was stored, although it depends on a refused change")
		}
		if got := receive(t, "the result of the change", refused); got.err == nil {
			t.Error("the change was stored, although the store is full")
		}
		for range guarantee.MaxOutstanding {
			if _, err := shop.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "sell"}); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(time.Minute)
		w.sumOf(t, witness, guarantee.MaxOutstanding)
	})
}
