package engine_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// deadLetters lists the dead letters of the counters.
func (w *probes) deadLetters(t testing.TB) (list []cajun.DeadLetter) {
	t.Helper()
	for l, err := range w.Node(0).DeadLetters(testContext(t), probev1cajun.CounterKind) {
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, l)
	}
	return list
}

// sentBy lists the ways to send a message that may become a dead letter.
var sentBy = map[string]func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest){
	"handler": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(target)).NoteSure(ctx, r)
		})
		if _, err := sender.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
	},
	"outside": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		if err := target.NoteSure(testContext(t), r); err != nil {
			t.Fatal(err)
		}
	},
	"itself": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, self.Key()).NoteSure(ctx, r)
		})
		if _, err := target.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
	},
	"timer": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		if err := cajun.Schedule(testContext(t), target.NoteSure, r, cajun.Timer{Name: "t", After: time.Millisecond}); err != nil {
			t.Fatal(err)
		}
	},
}

// TestDeadLetters checks a message whose handler fails as often as its method allows. The message becomes a dead
// letter with the reason, and does not block later messages. It survives the death of its node, and can be sent
// again.
func TestDeadLetters(t *testing.T) {
	for name, send := range sentBy {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				sender := w.counterOn(0, 1+owner, "sender")
				target := w.counterOn(0, 2-owner, "target")
				refuse := true
				w.on("poison", func(context.Context, *cajun.Self) error {
					if refuse {
						return errRehearsed
					}
					return nil
				})
				send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "poison"})
				send(t, w, sender, target, &probev1.AddRequest{Amount: 10})
				w.sumOf(t, target, 10)
				eventually(t, "the message becomes a dead letter", func() bool {
					return len(w.deadLetters(t)) == 1 || name == "timer"
				})
				if name == "timer" { // a timer with the same name has replaced the first one
					return
				}
				l := w.deadLetters(t)[0]
				if !strings.Contains(l.Reason, errRehearsed.Error()) || l.Attempts != 3 || l.ToKey != key(target) || l.Method != "NoteSure" || l.MaybeExecuted {
					t.Errorf("the dead letter has wrong data: %+v", l)
				}
				w.Kill(1 + owner)
				w.Kill(2 - owner)
				eventually(t, "the dead letter survives its node", func() bool { return len(w.deadLetters(t)) == 1 })
				refuse = false
				if err := w.Node(0).Resend(ctx, l); err != nil {
					t.Fatal(err)
				}
				w.sumOf(t, target, 11)
				if left := w.deadLetters(t); len(left) != 0 {
					t.Errorf("dead letters are left after Resend: %+v", left)
				}
				if err := w.Node(0).Resend(ctx, l); err != nil {
					t.Fatal(err)
				}
				<-time.After(time.Minute)
				w.sumOf(t, target, 11)
			})
		})
	}
}

// TestDiscardDeadLetter checks that a discarded dead letter is deleted.
func TestDiscardDeadLetter(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		target := w.counterOn(0, owner, "target")
		w.on("poison", func(context.Context, *cajun.Self) error { return errRehearsed })
		if err := target.NoteSure(ctx, &probev1.AddRequest{Script: "poison"}); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the message becomes a dead letter", func() bool { return len(w.deadLetters(t)) == 1 })
		if err := w.Node(1).Discard(ctx, w.deadLetters(t)[0]); err != nil {
			t.Fatal(err)
		}
		if left := w.deadLetters(t); len(left) != 0 {
			t.Errorf("dead letters are left after Discard: %+v", left)
		}
	})
}

// TestFailedTimerCallBecomesDeadLetter checks that a failed call of a periodic timer becomes a dead letter, and that
// the timer continues.
func TestFailedTimerCallBecomesDeadLetter(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		target := w.counterOn(0, owner, "target")
		refuse := true
		w.on("poison", func(context.Context, *cajun.Self) error {
			if refuse {
				return errRehearsed
			}
			return nil
		})
		if err := cajun.Schedule(testContext(t), target.NoteSure, &probev1.AddRequest{Amount: 1, Script: "poison"}, cajun.Timer{Name: "t", Every: time.Minute}); err != nil {
			t.Fatal(err)
		}
		<-time.After(30 * time.Second)
		refuse = false
		if n := len(w.deadLetters(t)); n != 1 {
			t.Fatalf("%d dead letters after a failed call of the timer, want 1", n)
		}
		<-time.After(time.Minute)
		w.sumOf(t, target, 1)
	})
}

// TestEndlessMessageLoopBecomesDeadLetter checks that two actors cannot send a message back and forth forever. After
// 100 steps the message becomes a dead letter.
func TestEndlessMessageLoopBecomesDeadLetter(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 0, "b")
		w.on("loop", func(ctx context.Context, self *cajun.Self) error {
			to := key(a)
			if self.Key() == to {
				to = key(b)
			}
			return counterFrom(self, to).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "loop"})
		})
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "loop"}); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the message becomes a dead letter", func() bool { return len(w.deadLetters(t)) == 1 })
		if l := w.deadLetters(t)[0]; !strings.Contains(l.Reason, "circle") {
			t.Errorf("the dead letter has the wrong reason: %+v", l)
		}
		w.sumOf(t, a, 50)
		w.sumOf(t, b, 50)
	})
}
