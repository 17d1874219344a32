package engine_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/placement"
)

// outage makes handlers with the script "database" fail until end is called.
type outage struct {
	mu   sync.Mutex
	away bool
	runs []time.Time
}

func (w *probes) outage() *outage {
	o := &outage{away: true}
	w.on("database", func(context.Context, *cajun.Self) error {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.runs = append(o.runs, w.now())
		if o.away {
			return errRehearsed
		}
		return nil
	})
	return o
}

func (o *outage) end() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.away = false
}

func (o *outage) times() []time.Time {
	o.mu.Lock()
	defer o.mu.Unlock()
	return append([]time.Time(nil), o.runs...)
}

// exactly sends a durable message with the default retry options.
func exactly(ctx context.Context, to probev1cajun.CounterPid, r *probev1.AddRequest) error {
	return to.Note(cajun.WithLevel(ctx, guarantee.ExactlyOnce), r)
}

// storedBy lists the ways to send a durable message with the default retry options.
var storedBy = map[string]func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest){
	"handler": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return exactly(ctx, counterFrom(self, key(target)), r)
		})
		if _, err := sender.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
	},
	"outside": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		if err := exactly(testContext(t), target, r); err != nil {
			t.Fatal(err)
		}
	},
	"timer": func(t *testing.T, w *probes, sender, target probev1cajun.CounterPid, r *probev1.AddRequest) {
		if err := cajun.Schedule(testContext(t), target.Note, r, cajun.Timer{Name: fmt.Sprint(r.GetAmount()), After: time.Second}); err != nil {
			t.Fatal(err)
		}
	},
}

// TestRetriesDuringLongOutage checks a message whose handler fails for two hours while nodes are killed. A later
// message waits for it, and another timer does not. The message is handled once, within two minutes after the outage.
func TestRetriesDuringLongOutage(t *testing.T) {
	for way, send := range storedBy {
		t.Run(way, func(t *testing.T) {
			fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
				sender := w.counterOn(0, 1+owner, "sender")
				target := w.counterOn(0, 2-owner, "target")
				o := w.outage()
				send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "database"})
				send(t, w, sender, target, &probev1.AddRequest{Amount: 10})
				<-time.After(2 * time.Minute)
				w.hasSum(t, target, map[string]int64{"timer": 10}[way])
				l := w.deadLetters(t)
				if way == "timer" {
					if len(l) != 0 {
						t.Errorf("a retried timer is listed as a dead letter: %+v", l)
					}
				} else if len(l) != 1 || l[0].NextAttempt.IsZero() || l[0].Attempts == 0 || l[0].Reason != errRehearsed.Error() {
					t.Errorf("the retried message is not listed as it should be: %+v", l)
				}
				w.Advance(time.Hour)
				w.Kill(1 + owner)
				w.Kill(2 - owner)
				w.Advance(time.Hour)
				if n := len(o.times()); n < 2*30 || n > 2*120 {
					t.Errorf("the handler ran %d times in 2 hours, want 60 to 240", n)
				}
				o.end()
				<-time.After(2*time.Minute + time.Second)
				w.hasSum(t, target, 11)
				if l := w.deadLetters(t); len(l) != 0 {
					t.Errorf("dead letters are left after the outage: %+v", l)
				}
				w.Advance(10 * time.Minute)
				w.hasSum(t, target, 11)
			})
		})
	}
}

// TestMessagesWaitForActivation checks that messages and timers wait while their actor cannot be activated.
func TestMessagesWaitForActivation(t *testing.T) {
	for name, err := range map[string]error{"error": errRehearsed, "deadline": context.DeadlineExceeded} {
		for way, send := range storedBy {
			t.Run(name+" "+way, func(t *testing.T) {
				fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
					sender := w.counterOn(0, 0, "sender")
					target := w.counterOn(0, owner, "target")
					var mu sync.Mutex
					away := true
					mu.Lock()
					w.hook = func(_ context.Context, self *cajun.Self) error {
						mu.Lock()
						defer mu.Unlock()
						if away && self.Key() == key(target) {
							return err
						}
						return nil
					}
					mu.Unlock()
					w.Advance(2 * time.Minute) // both actors are no longer in memory
					send(t, w, sender, target, &probev1.AddRequest{Amount: 1})
					w.Advance(time.Hour)
					mu.Lock()
					away = false
					mu.Unlock()
					<-time.After(2*time.Minute + time.Second)
					w.hasSum(t, target, 1)
					if l := w.deadLetters(t); len(l) != 0 {
						t.Errorf("the message has become a dead letter: %+v", l)
					}
				})
			})
		}
	}
}

// TestRetriesEndAfterADay checks that a message whose handler always fails is retried for a day. Then it is a dead
// letter that can be sent again.
func TestRetriesEndAfterADay(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	for way, send := range storedBy {
		t.Run(way, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 1)
				sender := counterFrom(w.Node(0), "sender")
				target := counterFrom(w.Node(0), "target")
				o := w.outage()
				send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "database"})
				w.Advance(cajun.RetryPeriod - time.Minute)
				for _, l := range w.deadLetters(t) {
					if l.NextAttempt.IsZero() || way == "timer" {
						t.Errorf("the message is no longer retried after less than a day: %+v", l)
					}
				}
				w.Advance(2 * time.Minute)
				l := w.deadLetters(t)
				if len(l) != 1 || !l[0].NextAttempt.IsZero() {
					t.Fatalf("want one dead letter without a next attempt, got %+v", l)
				}
				runs := o.times()
				if took := runs[len(runs)-1].Sub(runs[0]); took < cajun.RetryPeriod-time.Second {
					t.Errorf("the last run came %v after the first, want about a day", took)
				}
				o.end()
				w.Advance(time.Hour)
				if len(o.times()) != len(runs) {
					t.Error("the dead letter is still retried")
				}
				if err := w.Node(0).Resend(testContext(t), l[0]); err != nil {
					t.Fatal(err)
				}
				<-time.After(time.Second)
				w.hasSum(t, target, 1)
			})
		})
	}
}

// TestRetryOptionsOfOneWayMethods checks that the pauses between runs of the handler follow the retry options of the
// method.
func TestRetryOptionsOfOneWayMethods(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		for way, send := range map[string]func(context.Context, probev1cajun.CounterPid, *probev1.AddRequest) error{
			"outside": func(ctx context.Context, p probev1cajun.CounterPid, r *probev1.AddRequest) error {
				return p.NoteSlow(cajun.WithLevel(ctx, guarantee.AtLeastOnce), r)
			},
			"handler": func(ctx context.Context, p probev1cajun.CounterPid, r *probev1.AddRequest) error {
				w.on("send", func(ctx context.Context, self *cajun.Self) error {
					return counterFrom(self, key(p)).NoteSlow(cajun.WithLevel(ctx, guarantee.AtLeastOnce), r)
				})
				_, err := counterFrom(w.Node(0), "sender").Add(ctx, &probev1.AddRequest{Script: "send"})
				return err
			},
			"timer": func(ctx context.Context, p probev1cajun.CounterPid, r *probev1.AddRequest) error {
				return cajun.Schedule(ctx, p.NoteSlow, r, cajun.Timer{Name: "t"})
			},
		} {
			o := w.outage()
			if err := send(testContext(t), w.counterOn(0, owner, way), &probev1.AddRequest{Script: "database"}); err != nil {
				t.Fatal(err)
			}
			w.Advance(2 * time.Hour)
			runs := o.times()
			longest := time.Duration(0)
			for i := range runs[1:] {
				pause := runs[i+1].Sub(runs[i])
				longest = max(longest, pause)
				if most := min(200*time.Second, 10*time.Second<<min(i, 10)); pause > most+time.Second {
					t.Errorf("%s: pause %d is %v, want at most %v", way, i+1, pause, most)
				}
			}
			if longest < 150*time.Second {
				t.Errorf("%s: the longest of %d pauses is %v, want at least 150s", way, len(runs)-1, longest)
			}
			o.end()
			w.Advance(4 * time.Minute)
		}
	})
}

// TestManyFailingMessages fills an actor with messages whose handlers fail. Their retries must have pauses, another
// message must get through, and all must be handled soon after the outage.
func TestManyFailingMessages(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	for way, many := range map[string]int{"handler": rounds(40, 200), "outside": rounds(100, 300)} {
		t.Run(way, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 2)
				target := w.counterOn(0, 1, "target")
				o := w.outage()
				bad := &probev1.AddRequest{Amount: 1, Script: "database"}
				w.on("send", func(ctx context.Context, self *cajun.Self) error {
					if way == "outside" { // the target stores such a message like one from outside, where a node is one sender
						return cajun.SendAll(ctx, probev1cajun.CounterPid.Note, bad, cajun.Keys{key(target)})
					}
					return exactly(ctx, counterFrom(self, key(target)), bad)
				})
				senders := w.sameShard(many + 1)
				for i := range many { // each message has its own sender, so no message waits for another one
					if _, err := counterFrom(w.Node(0), senders[i]).Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
						t.Fatal(err)
					}
				}
				<-time.After(5 * time.Minute)
				if n := len(w.deadLetters(t)); n != many {
					t.Fatalf("%d of %d messages are listed as dead letters", n, many)
				}
				before := len(o.times())
				<-time.After(4 * time.Minute)
				const most = 10
				if n := len(o.times()) - before; n < 2*many || n > most*many {
					t.Errorf("%d runs of the handler in four minutes, want 2 to %d for each message", n, most)
				}
				storedBy[way](t, w, counterFrom(w.Node(0), senders[many]), target, &probev1.AddRequest{Amount: 10000})
				<-time.After(time.Second)
				w.hasSum(t, target, 10000)
				o.end()
				<-time.After(2*time.Minute + 5*time.Second)
				w.hasSum(t, target, 10000+int64(many))
				if n := len(w.deadLetters(t)); n != 0 {
					t.Errorf("%d dead letters are left", n)
				}
			})
		})
	}
}

// sameShard returns the keys of n counters in the same shard.
func (w *probes) sameShard(n int) (keys []string) {
	for i := 0; len(keys) < n; i++ {
		if k := fmt.Sprint("sender-", i); placement.ShardOf(k, 64) == 7 {
			keys = append(keys, k)
		}
	}
	return keys
}

// hasSum checks the present sum of a counter.
func (w *probes) hasSum(t *testing.T, pid probev1cajun.CounterPid, sum int64) {
	t.Helper()
	r, err := pid.Get(testContext(t), &probev1.GetRequest{})
	if err != nil || r.GetSum() != sum {
		t.Errorf("the sum of %v is %d, want %d: %v", pid, r.GetSum(), sum, err)
	}
}

// TestResendAndDiscardDuringRetries checks that a message that is still retried can be resent at once or discarded,
// also while an attempt runs.
func TestResendAndDiscardDuringRetries(t *testing.T) {
	for _, way := range []string{"handler", "outside"} {
		for _, busy := range []bool{false, true} {
			for _, what := range []string{"resend", "discard"} {
				t.Run(fmt.Sprintf("%s of a message from %s, during an attempt %v", what, way, busy), func(t *testing.T) {
					fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
						sender := w.counterOn(0, 0, "sender")
						target := w.counterOn(0, owner, "target")
						o := w.outage()
						storedBy[way](t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "database"})
						w.Advance(20 * time.Minute)
						l := w.deadLetters(t)
						if len(l) != 1 {
							t.Fatalf("want one dead letter, got %+v", l)
						}
						var gate *turnstile
						if busy {
							gate = w.hold("database")
							entered(t, gate)
						} else {
							o.end()
						}
						action := w.Node(0).Resend
						want := int64(1)
						if what == "discard" {
							action = w.Node(0).Discard
							want = 0
							if busy {
								want = 1 // the running attempt still takes effect
							}
						}
						done := async(func() (any, error) { return nil, action(testContext(t), l[0]) })
						<-time.After(time.Second)
						if busy {
							gate.release()
						}
						if err := (<-done).err; err != nil {
							t.Fatal(err)
						}
						<-time.After(5 * time.Second)
						w.hasSum(t, target, want)
						w.Advance(10 * time.Minute)
						w.hasSum(t, target, want)
						if l := w.deadLetters(t); len(l) != 0 {
							t.Errorf("dead letters are left: %+v", l)
						}
						storedBy[way](t, w, sender, target, &probev1.AddRequest{Amount: 10})
						<-time.After(time.Second)
						w.hasSum(t, target, want+10)
					})
				})
			}
		}
	}
}

// entered waits for the next attempt, which must begin within five minutes.
func entered(t *testing.T, gate *turnstile) {
	t.Helper()
	select {
	case <-gate.entered:
	case <-time.After(5 * time.Minute):
		t.Fatal("the message is not retried")
	}
}

// TestMessageIsRetriedAfterFailedCall checks a message whose handler makes a call that fails. The call is undone, and
// the handler runs again later. In the end, both take effect once.
func TestMessageIsRetriedAfterFailedCall(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	for way, send := range storedBy {
		t.Run(way, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				sender := w.counterOn(0, 0, "sender")
				target := w.counterOn(0, owner, "target")
				b := w.counterOn(0, 1, "b")
				o := w.outage()
				w.on("call", func(ctx context.Context, self *cajun.Self) error {
					_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "database"})
					return err
				})
				send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: "call"})
				<-time.After(time.Hour)
				w.hasSum(t, b, 0)
				o.end()
				<-time.After(2*time.Minute + time.Second)
				w.hasSum(t, target, 1)
				w.hasSum(t, b, 1)
				if l := w.deadLetters(t); len(l) != 0 {
					t.Errorf("dead letters are left: %+v", l)
				}
			})
		})
	}
}

// TestOrderAfterBusyReceiver checks two messages in order. The handler of the first one fails twice, and the receiver
// is busy for minutes in between. The busy time does not count as a failure, so the second message must still wait.
func TestOrderAfterBusyReceiver(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 1+owner, "b")
		c := w.counterOn(0, 0, "c")
		var mu sync.Mutex
		var runs []string
		failed := make(chan struct{})
		w.on("first", func(context.Context, *cajun.Self) error {
			mu.Lock()
			defer mu.Unlock()
			runs = append(runs, "first")
			switch len(runs) {
			case 1:
				close(failed)
				return errRehearsed
			case 2:
				return errRehearsed
			}
			return nil
		})
		w.on("second", func(context.Context, *cajun.Self) error {
			mu.Lock()
			defer mu.Unlock()
			runs = append(runs, "second")
			return nil
		})
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			for _, script := range []string{"first", "second"} {
				if err := counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script}); err != nil {
					return err
				}
			}
			return nil
		})
		w.chain("call", step{c, &probev1.AddRequest{Script: "wait"}})
		gate := w.hold("wait")
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		receive(t, "the first failure", failed)
		call := async(func() (*probev1.AddReply, error) { return b.AddOnce(ctx, &probev1.AddRequest{Script: "call"}) })
		receive(t, "the handler of c runs", gate.entered)
		<-time.After(3 * time.Minute)
		gate.release()
		receive(t, "the call", call)
		<-time.After(time.Minute)
		mu.Lock()
		defer mu.Unlock()
		if want := []string{"first", "first", "first", "second"}; !slices.Equal(runs, want) {
			t.Errorf("the handlers have run in the order %q, want %q", runs, want)
		}
	})
}
