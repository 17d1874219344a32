package engine_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// sumOf polls a counter until it has the wanted sum, because one-way calls take a while.
func (w *probes) sumOf(t testing.TB, pid probev1cajun.CounterPid, sum int64) {
	t.Helper()
	eventually(t, fmt.Sprintf("the sum of %v is %d", pid, sum), func() bool {
		r, err := pid.Get(testContext(t), &probev1.GetRequest{})
		return err == nil && r.GetSum() == sum
	})
}

func counterFrom(c cajun.Caller, key string) probev1cajun.CounterPid {
	return probev1cajun.NewCounterPid(c, key)
}

// TestMessagesOfHandlers checks that stored messages of a handler arrive once and in order, on any node and from
// actors with and without state.
func TestMessagesOfHandlers(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		target := w.counterOn(0, 2, "target")
		for i, sender := range []string{"counter", "echo"} {
			w.on("send", func(ctx context.Context, self *cajun.Self) error {
				for k := range 5 {
					pid := counterFrom(self, key(target))
					if err := pid.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Labels: map[string]int64{fmt.Sprint(i, k): 1}}); err != nil {
						return err
					}
					if err := pid.NoteSure(ctx, &probev1.AddRequest{Amount: 1, Labels: map[string]int64{fmt.Sprint(i, k): 1}}); err != nil {
						return err
					}
				}
				return nil
			})
			var err error
			if sender == "counter" {
				_, err = w.counterOn(0, owner, "sender").Add(ctx, &probev1.AddRequest{Script: "send"})
			} else {
				_, err = w.echoOn(0, owner, "sender").Echo(ctx, &probev1.EchoRequest{Text: "send"})
			}
			if err != nil {
				t.Fatal(err)
			}
			w.sumOf(t, target, int64(10*(i+1)))
		}
		var order []string
		for _, c := range w.calls() {
			if c.Key == key(target) && strings.HasPrefix(c.Method, "Note") {
				order = append(order, c.Method)
			}
		}
		want := slices.Repeat([]string{"NoteOnce", "NoteSure"}, 10)
		if !slices.Equal(order, want) {
			t.Errorf("the messages arrived in the wrong order: %v", order)
		}
	})
}

// TestMessagesOfFailedTurns checks that a message is not sent if the turn that sends it fails.
func TestMessagesOfFailedTurns(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		target := w.counterOn(0, 0, "target")
		sender := w.counterOn(0, owner, "sender")
		fail := true
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			if err := counterFrom(self, key(target)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			if fail {
				return errRehearsed
			}
			return nil
		})
		for range 3 {
			_, err := sender.Add(ctx, &probev1.AddRequest{Script: "send"})
			wantOutcome(t, err, guarantee.Answered)
		}
		fail = false
		if _, err := sender.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		w.sumOf(t, target, 1)
		<-time.After(5 * time.Second)
		w.sumOf(t, target, 1)
	})
}

// TestMessagesFromOutside checks that a one-way call returns nil after it is stored. It takes effect even if its
// owner is killed before that.
func TestMessagesFromOutside(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		pid := w.counterOn(0, 1+owner, "target")
		gate := w.hold("wait")
		for k := range 5 {
			r := &probev1.AddRequest{Amount: 1}
			if k == 4 {
				r.Script = "wait"
			}
			if err := pid.NoteOnce(ctx, r); err != nil {
				t.Fatal(err)
			}
		}
		receive(t, "the handler of the last message runs", gate.entered)
		w.Kill(1 + owner)
		gate.release()
		w.sumOf(t, pid, 5)
	})
}

// TestMessagesOutliveTheirSender kills the node of a sender before its messages are delivered. The next owner of the
// sender must deliver them, without a call that loads the sender.
func TestMessagesOutliveTheirSender(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		target := w.counterOn(0, owner, "target")
		sender := w.counterOn(0, 2, "sender")
		gate := w.hold("wait")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			for range 5 {
				if err := counterFrom(self, key(target)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "wait"}); err != nil {
					return err
				}
			}
			return nil
		})
		if _, err := sender.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		receive(t, "the handler of the first message runs", gate.entered)
		w.Kill(2)
		gate.release()
		w.sumOf(t, target, 5)
		<-time.After(30 * time.Second)
		w.sumOf(t, target, 5)
	})
}

// TestTimers checks that a periodic timer calls its actor once for each due time, also after its node was killed.
func TestTimers(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		pid := w.counterOn(0, 1+owner, "target")
		if err := cajun.Schedule(ctx, pid.Note, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "tick", After: time.Second, Every: 10 * time.Second}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, pid.NoteOnce, &probev1.AddRequest{Amount: 100}, cajun.Timer{Name: "once", After: 15 * time.Second}); err != nil {
			t.Fatal(err)
		}
		<-time.After(500 * time.Millisecond)
		w.sumOf(t, pid, 0)
		<-time.After(time.Second)
		w.sumOf(t, pid, 1)
		<-time.After(10 * time.Second)
		w.sumOf(t, pid, 2)
		w.Kill(1 + owner)
		<-time.After(20 * time.Second)
		w.sumOf(t, pid, 104)
		if err := cajun.Unschedule(ctx, pid, "tick"); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		w.sumOf(t, pid, 104)
		ids := map[string]bool{}
		for _, c := range w.calls() {
			if c.Key == key(pid) && strings.HasPrefix(c.Method, "Note") {
				if ids[c.ID] {
					t.Errorf("two calls of timers have the same ID %s", c.ID)
				}
				ids[c.ID] = true
			}
		}
	})
}

// TestMessageOfInlineTurn checks a message of a fast actor whose caller runs the handler. The message must be stored
// before the call returns.
func TestMessageOfInlineTurn(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		pid := w.echoOn(0, 0, "a")
		target := w.counterOn(0, 0, "target")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(target)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		echo := func(text string) string {
			t.Helper()
			r, err := pid.Echo(context.Background(), &probev1.EchoRequest{Text: text})
			if err != nil {
				t.Fatal(err)
			}
			return r.GetText()
		}
		for range 200 {
			echo("quick")
		}
		if got := echo("send"); got != "send" {
			t.Errorf("the reply is %q, want send", got)
		}
		w.sumOf(t, target, 1)
	})
}
