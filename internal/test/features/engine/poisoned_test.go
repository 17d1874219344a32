package engine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestFailingMessagesBecomeDeadLetters checks messages whose handler always fails, panics or times out. Each becomes
// a dead letter after the attempts that its method declares, with pauses between the attempts.
func TestFailingMessagesBecomeDeadLetters(t *testing.T) {
	const declared = 3 // attempts of NoteSure
	for name, poison := range map[string]func(context.Context, *cajun.Self) error{
		"refused":    func(context.Context, *cajun.Self) error { return errors.New(strings.Repeat("no ", 100_000)) },
		"panic":      func(context.Context, *cajun.Self) error { panic("rehearsed") },
		"overstayed": func(ctx context.Context, _ *cajun.Self) error { <-ctx.Done(); return ctx.Err() },
	} {
		for way, send := range sentBy {
			t.Run(name+" from "+way, func(t *testing.T) {
				fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
					sender := w.counterOn(0, 1, "sender")
					target := w.counterOn(0, owner, "target")
					w.on("poison", func(ctx context.Context, self *cajun.Self) error {
						if w.runsOf(key(target)) > 10*declared { // without pauses, fake time would not move on
							t.Error("the handler runs again and again without pauses")
							return nil
						}
						return poison(ctx, self)
					})
					send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "poison"})
					<-time.After(10 * time.Minute)
					others := 0
					if way == "itself" {
						others = 1 // the turn that sends the message
					}
					if n, runs := len(w.deadLetters(t)), w.runsOf(key(target))-others; n != 1 || runs != declared {
						t.Errorf("there are %d dead letters and %d runs of the handler, want 1 and 3", n, runs)
					}
				})
			})
		}
	}
}

// TestPausesBetweenFailedActivations checks that the runtime pauses between attempts to activate an actor that has a
// message.
func TestPausesBetweenFailedActivations(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		target := w.counterOn(0, owner, "target")
		<-time.After(time.Minute) // the actor leaves memory
		tries := 0
		w.hook = func(context.Context, *cajun.Self) error {
			tries++
			if tries > 30 {
				t.Error("the actor is activated again and again without pauses")
				return nil
			}
			return errRehearsed
		}
		if err := target.NoteSure(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		if tries < 3 {
			t.Errorf("the runtime tried to activate the actor %d times, want at least 3", tries)
		}
	})
}

// TestLargestMessage checks that the largest message that can be stored can also become a dead letter.
func TestLargestMessage(t *testing.T) {
	for _, way := range []string{"handler", "outside"} {
		t.Run(way, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				sender := w.counterOn(0, 1, "sender")
				target := w.counterOn(0, owner, "target")
				w.on("poison", func(context.Context, *cajun.Self) error {
					if w.runsOf(key(target)) > 30 {
						t.Error("the handler runs again and again without pauses")
						return nil
					}
					return errors.New(strings.Repeat("no ", 100_000))
				})
				r := &probev1.AddRequest{Amount: 1, Script: "poison", Padding: make([]byte, 120<<10)}
				w.on("send", func(ctx context.Context, self *cajun.Self) error {
					return counterFrom(self, key(target)).NoteSure(ctx, r)
				})
				for ; ; r.Padding = r.Padding[:len(r.Padding)-512] {
					var err error
					if way == "handler" {
						_, err = sender.Add(ctx, &probev1.AddRequest{Script: "send"})
					} else {
						err = target.NoteSure(ctx, r)
					}
					if err == nil {
						break
					}
				}
				t.Logf("the largest accepted message has %d bytes of padding", len(r.Padding))
				<-time.After(10 * time.Minute)
				if n := len(w.deadLetters(t)); n != 1 {
					t.Errorf("there are %d dead letters, want 1", n)
				}
				w.wantAnswers(t, sender)
				w.wantAnswers(t, target)
			})
		})
	}
}

// TestDeadLettersOfATimer checks a timer whose calls always fail. Its dead letters take no places in the inbox.
func TestDeadLettersOfATimer(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, 0, "b")
		w.on("poison", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			return errRehearsed
		})
		if err := cajun.Schedule(testContext(t), a.NoteSure, &probev1.AddRequest{Amount: 1, Script: "poison"}, cajun.Timer{Name: "t", Every: time.Second}); err != nil {
			t.Fatal(err)
		}
		<-time.After((cajun.MaxInbox + 100) * 2 * time.Second)
		if n := len(w.deadLetters(t)); n <= cajun.MaxInbox {
			t.Errorf("there are %d dead letters, and the inbox has %d places", n, cajun.MaxInbox)
		}
		if n := w.runsOf(key(b)); n < cajun.MaxInbox+99 {
			t.Errorf("the timer has called %d times, want more", n)
		}
		if err := a.NoteSure(testContext(t), &probev1.AddRequest{}); err != nil {
			t.Errorf("a further message gets the error %v", err)
		}
	})
}

// TestFailedMessageHandlerUndoesCalls checks that a failed run of a message's handler also undoes the calls of the
// handler. After Resend, the message takes effect once.
func TestFailedMessageHandlerUndoesCalls(t *testing.T) {
	for _, end := range []string{"error", "panic", "goexit"} {
		for way, send := range sentBy {
			t.Run(end+" from "+way, func(t *testing.T) {
				fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
					sender := w.counterOn(0, 1, "sender")
					target := w.counterOn(0, owner, "target")
					b := w.counterOn(0, 0, "b")
					var mended atomic.Bool
					w.on("calls and fails", func(ctx context.Context, self *cajun.Self) error {
						if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
							return err
						}
						switch {
						case mended.Load():
							return nil
						case end == "error":
							return errRehearsed
						}
						badEnds[end]()
						return nil
					})
					send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "calls and fails"})
					<-time.After(5 * time.Minute)
					w.hasSoon(t, b, 0)
					letters := w.deadLetters(t)
					if len(letters) != 1 {
						t.Fatalf("there are %d dead letters, want 1", len(letters))
					}
					mended.Store(true)
					if err := w.Node(0).Resend(testContext(t), letters[0]); err != nil {
						t.Fatal(err)
					}
					<-time.After(time.Minute)
					w.hasSoon(t, target, 1)
					w.hasSoon(t, b, 1)
				})
			})
		}
	}
}

// TestHangingReceiversBlockNoOthers checks that messages arrive while the handlers of 1,000 other messages hang.
func TestHangingReceiversBlockNoOthers(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		ctx := testContext(t)
		w.hold("wait")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, "t"+self.Key()).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "wait"})
		})
		for i := range 1000 {
			if _, err := counterFrom(w.Node(0), fmt.Sprint(i)).Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(time.Minute)
		w.sending("well", 1)
		began := time.Now()
		if _, err := counterFrom(w.Node(0), "sender").Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		w.sumOf(t, counterFrom(w.Node(0), "well"), 1)
		if took := time.Since(began); took > 5*time.Second {
			t.Errorf("a message took %v although its receiver does not hang, want at most 5s", took)
		}
	})
}
