package engine_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// sending makes the script "send" send n messages to an actor.
func (w *probes) sending(target string, n int) {
	w.on("send", func(ctx context.Context, self *cajun.Self) error {
		for range n {
			if err := counterFrom(self, target).NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
		}
		return nil
	})
}

// TestLostRemoval checks that a delivered message is removed from the store, also if the first commits that remove it
// fail. Otherwise it would block later messages of the same shard.
func TestLostRemoval(t *testing.T) {
	losing(t, func(t *testing.T, w *probes, lose func(string)) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 0, "b")
		other := counterFrom(w.Node(0), sameShard(key(a), 1)[0])
		w.sending(key(b), 1)
		lose("o/")
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(10 * time.Minute)
		w.sending(key(b), 64)
		if _, err := other.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		w.sumOf(t, b, 65)
	})
}

// TestLostResend checks that a resent dead letter does not block later messages if the first commits of Resend fail.
func TestLostResend(t *testing.T) {
	losing(t, func(t *testing.T, w *probes, lose func(string)) {
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 0, "b")
		refuse := true
		w.on("poison", func(context.Context, *cajun.Self) error {
			if refuse {
				return errRehearsed
			}
			return nil
		})
		sentBy["handler"](t, w, a, b, &probev1.AddRequest{Amount: 1, Script: "poison"})
		eventually(t, "the message becomes a dead letter", func() bool { return len(w.deadLetters(t)) == 1 })
		letter := w.deadLetters(t)[0]
		refuse = false
		lose("d/")
		// Resend may return an error, because the result of its commit is unknown.
		_ = w.Node(0).Resend(testContext(t), letter)
		w.sumOf(t, b, 1)
		w.sending(key(b), 64)
		for range 2 {
			if _, err := a.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
				t.Fatal(err)
			}
		}
		w.sumOf(t, b, 129)
	})
}

// TestHandledMessageIsNoDeadLetter lets a receiver handle a message, but drops the reply. Then the receiver cannot be
// activated. The next owner of the sender must not make a dead letter of the message.
func TestHandledMessageIsNoDeadLetter(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		w := startProbes(t, 3, cajun.WithTransport(tap))
		sender := w.counterOn(0, 2, "sender")
		target := w.counterOn(0, 1, "target")
		one := w.Node(1).ID()
		handled := make(chan struct{}, 1)
		w.on("note", func(context.Context, *cajun.Self) error { handled <- struct{}{}; return nil })
		tap.watch(func(from string, f link.Frame) bool { return from != one || f.Response == nil })
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(target)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "note"})
		})
		if _, err := sender.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		receive(t, "the message is handled", handled)
		<-time.After(15 * time.Second)
		w.hook = func(_ context.Context, self *cajun.Self) error {
			if self.Key() == key(target) {
				return errRehearsed
			}
			return nil
		}
		w.Kill(1)
		w.Kill(2)
		tap.watch(nil)
		<-time.After(5 * time.Minute)
		if letters := w.deadLetters(t); len(letters) > 0 {
			t.Errorf("the handled message has become a dead letter: %+v", letters)
		}
		w.hook = nil
		w.sumOf(t, target, 1)
	})
}

// loses returns a plan that loses the next n writes that remove rows with this prefix.
func loses(prefix string, n int) statetest.Plan {
	return func(w statetest.Write) statetest.Fate {
		removes := func(row string) bool { return strings.HasPrefix(row, prefix) }
		for _, c := range w.Commits {
			if n > 0 && slices.ContainsFunc(c.Delete, removes) {
				n--
				return statetest.Lose
			}
		}
		return statetest.Deliver
	}
}

// losing runs a test on two nodes. The function lose makes the store lose the next five writes that remove rows with
// a prefix. After five attempts the runtime stops retrying a commit.
func losing(t *testing.T, f func(t *testing.T, w *probes, lose func(prefix string))) {
	harness.FakeTime(t, func(t *testing.T) {
		store := statetest.NewUnreliable(memstate.New(), nil)
		w := startProbes(t, 2, cajun.WithState(store.Store()))
		f(t, w, func(prefix string) { store.SetPlan(loses(prefix, 5)) })
	})
}
