package engine_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
)

// TestRepeatsGetStoredReply drops the first two responses to an EXACTLY_ONCE call. Each retry must get a response
// with the same bytes, without another run of the handler.
func TestRepeatsGetStoredReply(t *testing.T) {
	t.Parallel()
	for _, script := range []string{"", "fail"} {
		t.Run("script "+script, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				wire := newTap()
				w := startProbes(t, 2, cajun.WithTransport(wire))
				w.on("fail", func(context.Context, *cajun.Self) error { return errRehearsed })
				pid := w.counterOn(0, 1, "a")
				var answers [][]byte
				wire.watch(func(_ string, f link.Frame) bool {
					if f.Response == nil {
						return true
					}
					answers = append(answers, append([]byte(f.Response.Message), f.Response.Payload...))
					return len(answers) == 3 // the third response arrives
				})
				labels := map[string]int64{}
				for i := range int64(20) {
					labels[fmt.Sprint("label", i)] = i
				}
				r, err := pid.AddOnce(t.Context(), &probev1.AddRequest{Amount: 1, Labels: labels, Script: script})
				wire.watch(nil)
				if len(answers) != 3 || !bytes.Equal(answers[0], answers[1]) || !bytes.Equal(answers[1], answers[2]) || len(answers[0]) == 0 {
					t.Errorf("want three equal responses, got %q", answers)
				}
				if n := w.runsOf(key(pid)); n != 1 {
					t.Errorf("the handler ran %d times, want 1", n)
				}
				if script == "fail" {
					wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
					wantSum(t, pid, 0, 0)
				} else {
					if err != nil || r.GetSum() != 1 || len(r.GetByLabel()) != 20 {
						t.Errorf("the call returned %v, %v, want the reply of the only run", r, err)
					}
					wantSum(t, pid, 1, 1)
				}
			})
		})
	}
}

// TestRepeatAfterPassivation lets an actor leave memory between an EXACTLY_ONCE call and its retry. The handler must
// not run again.
func TestRepeatAfterPassivation(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		w := startProbes(t, 2, cajun.WithTransport(wire))
		w.on("leave", func(_ context.Context, self *cajun.Self) error { self.Passivate(); return nil })
		stateful := w.counterOn(0, 1, "a")
		stateless := w.echoOn(0, 1, "b")
		for name, run := range map[string]func(context.Context) error{
			"stateful": func(ctx context.Context) error {
				_, err := stateful.AddOnce(ctx, &probev1.AddRequest{Script: "leave"})
				return err
			},
			"stateless": func(ctx context.Context) error {
				_, err := stateless.EchoOnce(ctx, &probev1.EchoRequest{Text: "leave"})
				return err
			},
		} {
			before := len(w.calls())
			swallowed := 0
			wire.watch(func(_ string, f link.Frame) bool {
				if f.Response == nil || swallowed > 2 || len(w.calls()) == before {
					return true
				}
				swallowed++
				return false
			})
			if err := run(t.Context()); err != nil {
				t.Errorf("the call of the %s actor failed: %v", name, err)
			}
			once := 0
			for _, c := range w.calls() {
				if c.Level == guarantee.ExactlyOnce && c.Kind == map[string]string{"stateful": probev1cajun.CounterKind, "stateless": probev1cajun.EchoKind}[name] {
					once++
				}
			}
			if once != 1 {
				t.Errorf("%s: the handler ran %d times, want 1", name, once)
			}
		}
		wire.watch(nil)
	})
}

// TestRepeatOfRunningCall checks a retry that arrives while the handler still runs. The retry waits for this run, and
// the handler does not run again.
func TestRepeatOfRunningCall(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		pid := w.echoOn(0, owner, "a")
		for level, call := range map[string]func(context.Context, *probev1.EchoRequest) (*probev1.EchoReply, error){
			"at least once": pid.EchoSure,
			"exactly once":  pid.EchoOnce,
			"by key": func(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
				return pid.Echo(cajun.WithIdempotencyKey(ctx, "key"), r)
			},
		} {
			w.on("slow", func(context.Context, *cajun.Self) error { time.Sleep(20 * time.Second); return nil })
			before := w.runsOf(key(pid))
			if _, err := call(t.Context(), &probev1.EchoRequest{Text: "slow"}); err != nil {
				t.Errorf("%s: the call failed: %v", level, err)
			}
			synctest.Wait()
			if n := w.runsOf(key(pid)) - before; n != 1 {
				t.Errorf("%s: the handler ran %d times, want 1", level, n)
			}
		}
	})
}

// TestSharedIdempotencyKey makes two calls with the same idempotency key at the same time. The second call must
// succeed although the first caller gives up.
func TestSharedIdempotencyKey(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		w.on("patient", func(ctx context.Context, _ *cajun.Self) error {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-time.After(5 * time.Second):
				return nil
			}
		})
		here := w.counterOn(0, owner, "a")
		there := probev1cajun.NewCounterPid(w.Node(2), key(here))
		req := &probev1.AddRequest{Amount: 1, Script: "patient"}
		ctx, cancel := context.WithCancel(t.Context())
		first := async(func() (*probev1.AddReply, error) { return here.Add(cajun.WithIdempotencyKey(ctx, "shared"), req) })
		synctest.Wait()
		second := async(func() (*probev1.AddReply, error) {
			return there.Add(cajun.WithIdempotencyKey(t.Context(), "shared"), req)
		})
		time.Sleep(2 * time.Second) // the node sends the call several times
		cancel()
		if r := <-first; connect.CodeOf(r.err) != connect.CodeCanceled {
			t.Error(r.err)
		}
		if r := <-second; r.err != nil {
			t.Errorf("the second call failed: %v", r.err)
		}
		wantSum(t, here, 1, 1)
	})
}

// TestIdempotencyKeyIsPerMethod uses one idempotency key for two methods of an actor. Both calls must take effect.
func TestIdempotencyKeyIsPerMethod(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		w.on("slow", func(context.Context, *cajun.Self) error { time.Sleep(3 * time.Second); return nil })
		pid := w.counterOn(0, owner, "a")
		other := async(func() (*probev1.AddReply, error) {
			return pid.Add(cajun.WithIdempotencyKey(t.Context(), "k"), &probev1.AddRequest{Amount: 1, Script: "slow"})
		})
		synctest.Wait()
		r, err := pid.AddSure(cajun.WithIdempotencyKey(t.Context(), "k"), &probev1.AddRequest{Amount: 10, Script: "slow"})
		if err != nil || r.GetSum() != 11 {
			t.Errorf("the second call returned %v, %v, want 11", r, err)
		}
		if r := <-other; r.err != nil || r.value.GetSum() != 1 {
			t.Errorf("the first call returned %v, %v, want 1", r.value, r.err)
		}
		wantSum(t, pid, 11, 2)
	})
}

// TestIdempotent repeats a call with an idempotency key on all nodes, while nodes are killed and drained. Each repeat
// gets the first reply. A repeat with other arguments is refused.
func TestIdempotent(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 3)
		pid := w.counterOn(0, 1, "a")
		labels := map[string]int64{}
		for i := range int64(50) {
			labels[fmt.Sprint("label", i)] = i
		}
		call := func(from int, amount int64) (*probev1.AddReply, error) {
			// The handler changes its own copy of the request.
			return probev1cajun.NewCounterPid(w.Node(from), key(pid)).Add(cajun.WithIdempotencyKey(testContext(t), "order 1"),
				&probev1.AddRequest{Amount: amount, Labels: labels, Script: "scribble"})
		}
		for round := range 5 {
			for from := range 3 {
				if r, err := call(from, 1); err != nil || r.GetSum() != 1 || r.GetRuns() != 1 {
					t.Fatalf("round %d: the repeat on node %d returned %v, %v", round, from, r, err)
				}
				_, err := call(from, 2)
				wantRefusal(t, err, connect.CodeInvalidArgument, "order 1", "another request", "new key")
			}
			if round == 1 {
				time.Sleep(10 * time.Second) // the actor leaves memory
			}
			if round == 2 {
				w.Crash(1)
			}
			if round == 3 {
				if err := w.Node(w.Owner(pid)).Drain(testContext(t)); err != nil {
					t.Fatal(err)
				}
				for i := range 3 {
					select {
					case <-w.Node(i).Done():
						w.Restart(i)
					default:
					}
				}
			}
		}
		pid = probev1cajun.NewCounterPid(w.Node(0), key(pid))
		wantSum(t, pid, 1, 1)

		ctx := cajun.WithIdempotencyKey(testContext(t), "bound")
		if _, err := pid.Add(ctx, &probev1.AddRequest{}); err != nil {
			t.Fatal(err)
		}
		if _, err := pid.Add(ctx, &probev1.AddRequest{}); err != nil {
			t.Fatal(err)
		}
		_, err := pid.AddSure(ctx, &probev1.AddRequest{})
		wantRefusal(t, err, connect.CodeInvalidArgument, "was used for", "one context per call")
		_, err = probev1cajun.NewCounterPid(w.Node(0), "another").Add(ctx, &probev1.AddRequest{})
		wantRefusal(t, err, connect.CodeInvalidArgument, "was used for")
	})
}

// TestLateFrameOfAbandonedCall delivers a request after its caller has given up and made another call. The late
// request must not run.
func TestLateFrameOfAbandonedCall(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		w := startProbes(t, 3, cajun.WithTransport(wire))
		pid := w.counterOn(0, 1, "a")
		var stale *link.Request
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Request == nil || f.Request.Method != "AddOnce" {
				return true
			}
			if stale == nil {
				copied := *f.Request
				if copied.Task != nil {
					copied.Task = new(*copied.Task) // the sender reuses its own
				}
				copied.Payload = bytes.Clone(f.Request.Payload)
				stale = &copied
			}
			return false
		})
		_, err := pid.AddOnce(t.Context(), &probev1.AddRequest{Amount: 100})
		wantOutcome(t, err, guarantee.MaybeExecuted)
		var refusal *link.Response
		wire.watch(nil)
		if _, err := pid.AddOnce(t.Context(), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Response != nil {
				copied := *f.Response
				refusal = &copied
			}
			return true
		})
		// The frame arrives from node 2, because the receiver would drop a repeated frame of node 0.
		stale.CallID.Session = w.Node(0).ID()
		stale.ID = 1000
		wire.inject(w.Node(1).ID(), w.Node(2).ID(), link.Frame{Request: stale})
		synctest.Wait()
		if refusal == nil || refusal.Outcome != guarantee.NotExecuted || !strings.Contains(refusal.Message, "is deleted") {
			t.Errorf("the late request got the response %+v, want a refusal", refusal)
		}
		wire.watch(nil)
		wantSum(t, pid, 1, 1)
	})
}

// TestLimitOfUnfinishedCalls makes one more EXACTLY_ONCE call than an actor accepts unfinished ones from a caller.
// The last call waits at the caller's node.
func TestLimitOfUnfinishedCalls(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		w := startProbes(t, 2, cajun.WithTransport(wire))
		pid := w.echoOn(0, 1, "a")
		other := w.echoOn(0, 1, "b")
		sent := map[uint64]bool{}
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Request == nil || f.Request.Key != key(pid) {
				return true
			}
			sent[f.Request.CallID.Sequence] = true
			return false
		})
		ctx, cancel := context.WithCancel(t.Context())
		var calls []<-chan answer[*probev1.EchoReply]
		for range guarantee.MaxOutstanding {
			calls = append(calls, async(func() (*probev1.EchoReply, error) { return pid.EchoOnce(ctx, &probev1.EchoRequest{}) }))
		}
		synctest.Wait()
		late := async(func() (*probev1.EchoReply, error) { return pid.EchoOnce(t.Context(), &probev1.EchoRequest{}) })
		short, cancelShort := context.WithTimeout(t.Context(), time.Second)
		defer cancelShort()
		_, err := pid.EchoOnce(short, &probev1.EchoRequest{})
		wantRefusal(t, err, connect.CodeDeadlineExceeded, "too many calls")
		synctest.Wait()
		if len(sent) != guarantee.MaxOutstanding {
			t.Errorf("%d calls were sent, want %d", len(sent), guarantee.MaxOutstanding)
		}
		if _, err := other.EchoOnce(t.Context(), &probev1.EchoRequest{}); err != nil {
			t.Errorf("the limit of one actor must not delay a call of another actor: %v", err)
		}
		wire.watch(nil)
		cancel()
		for _, c := range calls {
			<-c
		}
		if r := <-late; r.err != nil {
			t.Errorf("the waiting call failed: %v", r.err)
		}
	})
}

// TestExactlyOnceDuringFailures makes EXACTLY_ONCE calls while nodes are killed, drained and restarted, and while the
// link loses and repeats frames. Each call must take effect once.
func TestExactlyOnceDuringFailures(t *testing.T) {
	t.Parallel()
	for seed := range seed.Range(t, 3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 4)
				w.Faults(link.Faults{Seed: seed, Loss: 0.05, Duplicate: 0.1, Reorder: 0.1, Delay: 3 * time.Millisecond})
				const callers, actors = 4, 5 // a mailbox has room for all callers
				var acknowledged [actors]atomic.Int64
				stop := make(chan struct{})
				done := make(chan error, callers)
				for i := range callers {
					go func() {
						for n := 0; ; n++ {
							select {
							case <-stop:
								done <- nil
								return
							case <-time.After(40 * time.Millisecond):
							}
							a := (i + n) % actors
							ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
							_, err := probev1cajun.NewCounterPid(w.Node(0), fmt.Sprint("a", a)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
							cancel()
							if err != nil {
								done <- err
								return
							}
							acknowledged[a].Add(1)
						}
					}()
				}
				for i := range 6 {
					time.Sleep(700 * time.Millisecond)
					victim := 1 + i%3
					if i%2 == 0 {
						w.Kill(victim)
					} else if err := w.Node(victim).Drain(testContext(t)); err != nil {
						t.Error(err)
						w.Node(victim).Close()
					}
					time.Sleep(300 * time.Millisecond)
					w.Restart(victim)
				}
				close(stop)
				for range callers {
					if err := <-done; err != nil {
						t.Errorf("a call failed: %v", err)
					}
				}
				w.Faults(link.Faults{})
				total := int64(0)
				for a := range actors {
					want := acknowledged[a].Load()
					total += want
					wantSum(t, probev1cajun.NewCounterPid(w.Node(0), fmt.Sprint("a", a)), want, want)
				}
				if total < 50 {
					t.Errorf("only %d calls were made, want at least 50", total)
				}
			})
		})
	}
}

// TestOutcomesCoverAllAttempts drops the reply to one attempt, and lets the next attempt be refused. The outcome must
// be MaybeExecuted, because the first attempt may have run.
func TestOutcomesCoverAllAttempts(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		w := startProbes(t, 2, cajun.WithTransport(wire))
		pid := w.echoOn(0, 1, "a")
		lost := 0
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Response != nil && lost == 0 {
				lost++
				return false
			}
			return true
		})
		g := w.hold("hold")
		first := async(func() (*probev1.EchoReply, error) { return pid.EchoSure(t.Context(), &probev1.EchoRequest{}) })
		synctest.Wait()
		// The mailbox is full when the retry arrives.
		var calls []<-chan answer[*probev1.EchoReply]
		for range 5 {
			calls = append(calls, async(func() (*probev1.EchoReply, error) { return pid.Echo(t.Context(), &probev1.EchoRequest{Text: "hold"}) }))
			synctest.Wait()
		}
		r := <-first
		wantOutcome(t, r.err, guarantee.MaybeExecuted, "mailbox")
		g.release()
		for _, c := range calls {
			if r := <-c; r.err != nil {
				t.Error(r.err)
			}
		}
		// An AT_MOST_ONCE call is not retried if it may have run.
		sent := 0
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Request != nil && f.Request.Method != "" {
				sent++
			}
			return f.Request == nil
		})
		_, err := pid.EchoQuick(t.Context(), &probev1.EchoRequest{})
		wantOutcome(t, err, guarantee.MaybeExecuted)
		if sent != 1 {
			t.Errorf("an AT_MOST_ONCE call was sent %d times, want 1", sent)
		}
		// The method EchoSure declares three attempts.
		sent = 0
		_, err = pid.EchoSure(t.Context(), &probev1.EchoRequest{})
		wantOutcome(t, err, guarantee.MaybeExecuted)
		if sent != 3 {
			t.Errorf("the call was sent %d times, want the 3 attempts of its method", sent)
		}
		wire.watch(nil)
	})
}
