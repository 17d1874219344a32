package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// slowly makes handlers with the script "slow" take 30 ms, so that later messages have to wait.
func (w *probes) slowly() {
	w.on("slow", func(ctx context.Context, _ *cajun.Self) error {
		select {
		case <-time.After(30 * time.Millisecond):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// readers lists the ways to read the sum of a counter, one for each kind of call.
var readers = map[string]func(ctx context.Context, from cajun.Caller, key string) (sum int64, err error){
	"AT_MOST_ONCE": func(ctx context.Context, from cajun.Caller, key string) (int64, error) {
		r, err := counterFrom(from, key).Add(ctx, &probev1.AddRequest{})
		return r.GetSum(), err
	},
	"EXACTLY_ONCE": func(ctx context.Context, from cajun.Caller, key string) (int64, error) {
		r, err := counterFrom(from, key).AddOnce(ctx, &probev1.AddRequest{})
		return r.GetSum(), err
	},
	"read": func(ctx context.Context, from cajun.Caller, key string) (int64, error) {
		r, err := counterFrom(from, key).Get(ctx, &probev1.GetRequest{})
		return r.GetSum(), err
	},
	"transport": func(ctx context.Context, from cajun.Caller, key string) (int64, error) {
		var r probev1.AddReply
		method := probev1.File_probe_v1_probe_proto.Services().ByName("Counter").Methods().ByName("Get")
		err := connect.NewClient(cajun.NewTransport(from, key)).CallUnary(ctx, connect.Spec{Procedure: "/probe.v1.Counter/Get", Schema: method}, &probev1.GetRequest{}, &r)
		return r.GetSum(), err
	},
	"stream": func(ctx context.Context, from cajun.Caller, key string) (sum int64, err error) {
		events, err := counterFrom(from, key).Watch(ctx, &probev1.GetRequest{})
		if err != nil {
			return 0, err
		}
		for event, err := range events {
			return event.GetSum(), err
		}
		return 0, errors.New("the stream is empty")
	},
}

// TestProgramOrderOfActors checks an actor that sends messages in one turn and calls their receiver in a later turn.
// The messages must be handled before the call, also if the owner of either actor changes in between.
func TestProgramOrderOfActors(t *testing.T) {
	t.Parallel()
	for name, look := range readers {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 3)
				w.slowly()
				client := w.Client()
				auction := counterFrom(client, "auction")
				account := counterFrom(client, "account")
				w.on("refund", func(ctx context.Context, self *cajun.Self) error {
					for range 3 {
						if err := counterFrom(self, "account").NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "slow"}); err != nil {
							return err
						}
					}
					return nil
				})
				var want int64
				w.on("look", func(ctx context.Context, self *cajun.Self) error {
					got, err := look(ctx, self, "account")
					if err == nil && got != want {
						t.Errorf("the call found the sum %d, but messages for the sum %d were sent before", got, want)
					}
					return err
				})
				for round, between := range []func(){
					func() {},
					func() { w.replace(w.Owner(auction), false) },
					func() { w.replace(w.Owner(account), false) },
					func() { w.replace(w.Owner(auction), true) },
					func() { w.replace(w.Owner(account), true) },
					func() {},
				} {
					want += 3
					for _, script := range []string{"refund", "look", "look"} {
						if _, err := auction.AddOnce(testContext(t), &probev1.AddRequest{Script: script}); err != nil {
							t.Fatalf("round %d: the call failed: %v", round, err)
						}
						if script == "refund" {
							between()
						}
					}
				}
				w.sumOf(t, account, want)
			})
		})
	}
}

// replace drains or kills a node, and starts it again.
func (w *probes) replace(i int, orderly bool) {
	w.Helper()
	if !orderly {
		w.Kill(i)
	} else if err := w.Node(i).Drain(testContext(w.TB)); err != nil {
		w.Fatal(err)
	}
	w.Restart(i)
}

// TestProgramOrderOfCallers checks that a call runs after the one-way calls that the same code has made before, also
// if the receiver's owner is killed.
func TestProgramOrderOfCallers(t *testing.T) {
	t.Parallel()
	for name, look := range readers {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
				w.slowly()
				ctx := testContext(t)
				pid := w.counterOn(0, owner, "target")
				var want int64
				for round := range 4 {
					var all sync.WaitGroup
					for range 3 { // the calls are stored together, and handled one after the other
						want++
						all.Go(func() {
							if err := pid.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "slow"}); err != nil {
								t.Error(err)
							}
						})
					}
					all.Wait()
					if round == 2 && owner != 0 {
						w.Kill(owner)
					}
					if got, err := look(ctx, w.Node(0), key(pid)); err != nil || got != want {
						t.Errorf("round %d: the sum is %d, want %d: %v", round, got, want, err)
					}
				}
			})
		})
	}
}

// TestProgramOrderOfDynamicCalls checks the same for calls without generated code.
func TestProgramOrderOfDynamicCalls(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		w.slowly()
		ctx := testContext(t)
		pid := w.counterOn(0, owner, "target")
		call := func(method string, req proto.Message) *probev1.AddReply {
			t.Helper()
			kind, err := extend.Engine(w.Node(0)).Kind(ctx, probev1cajun.CounterKind)
			if err != nil {
				t.Fatal(err)
			}
			m, _ := kind.Method(method)
			r, err := m.Call(ctx, extend.Engine(w.Node(0)), key(pid), req)
			if err != nil {
				t.Fatal(err)
			}
			reply := new(probev1.AddReply)
			if b, err := proto.Marshal(r.Message); err != nil || proto.Unmarshal(b, reply) != nil {
				t.Fatal(err)
			}
			return reply
		}
		for range 5 {
			call("NoteSure", &probev1.AddRequest{Amount: 1, Script: "slow"})
		}
		if got := call("Get", &probev1.GetRequest{}).GetSum(); got != 5 {
			t.Errorf("the sum is %d, want 5", got)
		}
	})
}

// TestCallsPassFailingMessages checks that a call waits only for the first attempt of an earlier message, and not for
// its retries.
func TestCallsPassFailingMessages(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 2, "a")
		b := w.counterOn(0, owner, "b")
		w.on("fail", func(context.Context, *cajun.Self) error { return errRehearsed })
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			for range 3 {
				if err := counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Script: "fail"}); err != nil {
					return err
				}
			}
			return nil
		})
		w.chain("call", step{b, &probev1.AddRequest{Amount: 1}})
		for from, send := range map[string]func() error{
			"handler": func() error { _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "send"}); return err },
			"outside": func() error { return b.NoteOnce(ctx, &probev1.AddRequest{Script: "fail"}) },
		} {
			if err := send(); err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			for range 5 {
				if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "call"}); err != nil {
					t.Fatal(err)
				}
			}
			if took := time.Since(began); took > 500*time.Millisecond {
				t.Errorf("%s: five calls took %v, want at most 500ms", from, took)
			}
		}
		w.sumOf(t, b, 10)
	})
}

// TestErrorOfCallBehindBlockedMessage checks a call whose target cannot be reached. Its error must mention the
// earlier message, and the reason why this message cannot be delivered.
func TestErrorOfCallBehindBlockedMessage(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 3)
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 2, "b")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		})
		var inner error
		w.on("call", func(ctx context.Context, self *cajun.Self) error {
			ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
			defer cancel()
			_, inner = counterFrom(self, key(b)).Add(ctx, &probev1.AddRequest{Amount: 1})
			return nil
		})
		w.Partition(1, 2)
		for _, script := range []string{"send", "call"} {
			if _, err := a.Add(ctx, &probev1.AddRequest{Script: script}); err != nil {
				t.Fatal(err)
			}
		}
		wantOutcome(t, inner, guarantee.NotExecuted, "earlier message", "latest attempt has failed: node")
		if !errors.Is(inner, context.DeadlineExceeded) {
			t.Errorf("the error does not match context.DeadlineExceeded: %v", inner)
		}
		w.Heal()
		began := time.Now()
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: "call"}); err != nil || inner != nil {
			t.Error(err, inner)
		}
		if took := time.Since(began); took > 2*time.Second {
			t.Errorf("the call took %v after the connection worked again, want at most 2s", took)
		}
		w.sumOf(t, b, 2)
	})
}

// TestMessageHandlerCallsSender checks an actor that waits for its message while the handler of the message calls the
// actor back. There must be no deadlock.
func TestMessageHandlerCallsSender(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		for level, call := range map[string]func(probev1cajun.CounterPid, context.Context, *probev1.AddRequest) (*probev1.AddReply, error){
			"once": probev1cajun.CounterPid.AddOnce, "sure": probev1cajun.CounterPid.AddSure, "most": probev1cajun.CounterPid.Add,
		} {
			a := w.counterOn(0, 1+owner, level+"-a")
			b := w.counterOn(0, 1, level+"-b")
			w.on("send", func(ctx context.Context, self *cajun.Self) error {
				return counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "back"})
			})
			w.on("back", func(ctx context.Context, self *cajun.Self) error {
				<-time.After(5 * time.Millisecond) // until the next turn of the sender has begun
				_, err := counterFrom(self, key(a)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
				return err
			})
			w.chain("call", step{b, &probev1.AddRequest{Amount: 10}})
			if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			_, err := call(a, ctx, &probev1.AddRequest{Amount: 100, Script: "call"})
			if took := time.Since(began); took > time.Second {
				t.Errorf("%s: the call took %v, want at most 1s", level, took)
			}
			if err != nil {
				t.Errorf("%s: the call failed: %v", level, err)
			}
			w.sumOf(t, a, 101)
			w.sumOf(t, b, 11)
		}
	})
}

// TestActorsSendAndCallEachOther checks two actors that first send messages to each other and then call each other.
// No call may wait long.
func TestActorsSendAndCallEachOther(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		w.slowly()
		ctx := testContext(t)
		pids := []probev1cajun.CounterPid{w.counterOn(0, 1, "a"), w.counterOn(0, 1+owner, "b")}
		for i, other := range []int{1, 0} {
			w.on(fmt.Sprint("send", i), func(ctx context.Context, self *cajun.Self) error {
				for range 3 {
					if err := counterFrom(self, key(pids[other])).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "slow"}); err != nil {
						return err
					}
				}
				return nil
			})
			w.chain(fmt.Sprint("call", i), step{pids[other], &probev1.AddRequest{Amount: 10}})
		}
		for range 3 {
			for _, script := range []string{"send", "call"} {
				for i, pid := range pids {
					began := time.Now()
					if _, err := pid.AddOnce(ctx, &probev1.AddRequest{Script: fmt.Sprint(script, i)}); err != nil {
						t.Error(err)
					}
					if took := time.Since(began); took > 2*time.Second {
						t.Errorf("script %s%d took %v, want at most 2s", script, i, took)
					}
				}
			}
		}
		w.sumOf(t, pids[0], 39)
		w.sumOf(t, pids[1], 39)
	})
}

// TestCallBehindManyMessages sends more messages than a receiver accepts unfinished ones from a shard, and then calls
// the receiver. The messages must be finished although the sender waits in its turn.
func TestCallBehindManyMessages(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		b := w.counterOn(0, owner, "b")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			for range cajun.MaxSends {
				if err := counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
					return err
				}
			}
			return nil
		})
		var sum int64
		w.on("look", func(ctx context.Context, self *cajun.Self) error {
			r, err := counterFrom(self, key(b)).Get(ctx, &probev1.GetRequest{})
			sum = r.GetSum()
			return err
		})
		began := time.Now()
		for _, script := range []string{"send", "send", "send", "look"} {
			if _, err := w.counterOn(0, 2, "a").Add(ctx, &probev1.AddRequest{Script: script}); err != nil {
				t.Fatal(err)
			}
		}
		if took := time.Since(began); sum != 3*cajun.MaxSends || took > 10*time.Second {
			t.Errorf("the sum is %d after %v, want %d within 10s", sum, took, 3*cajun.MaxSends)
		}
	})
}

// TestMessageHandlerWithSlowCall checks a message whose handler calls an actor that does not reply in time. The
// message is retried, and takes effect once.
func TestMessageHandlerWithSlowCall(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		b := w.counterOn(0, owner, "b")
		c := w.counterOn(0, 2, "c")
		w.on("call", func(ctx context.Context, self *cajun.Self) error {
			ctx, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
			defer cancel()
			_, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "wait"})
			return err
		})
		gate := w.hold("wait")
		if err := b.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "call"}); err != nil {
			t.Fatal(err)
		}
		receive(t, "the handler of c runs", gate.entered)
		<-time.After(200 * time.Millisecond)
		w.hasSoon(t, b, 0)
		gate.release()
		w.sumOf(t, c, 1)
		<-time.After(time.Minute)
		w.sumOf(t, b, 1)
		w.sumOf(t, c, 1)
	})
}

// TestMessageHandlersCallEachOther checks two messages whose handlers call each other's actor. Each call waits for
// the message that the other handler works on. The messages must still take effect once.
func TestMessageHandlersCallEachOther(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		pids := []probev1cajun.CounterPid{w.counterOn(0, 1, "a"), w.counterOn(0, 1+owner, "b")}
		c := w.counterOn(0, 0, "c")
		for i, other := range []int{1, 0} {
			w.on(fmt.Sprint("send", i), func(ctx context.Context, self *cajun.Self) error {
				return counterFrom(self, key(pids[other])).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: fmt.Sprint("call", other)})
			})
			w.on(fmt.Sprint("call", i), func(ctx context.Context, self *cajun.Self) error {
				if _, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
					return err
				}
				<-time.After(50 * time.Millisecond) // until the other handler has begun
				// The handler ignores the error of a deadlock.
				_, _ = counterFrom(self, key(pids[other])).AddOnce(ctx, &probev1.AddRequest{})
				return nil
			})
		}
		for i, pid := range pids {
			if _, err := pid.AddOnce(ctx, &probev1.AddRequest{Script: fmt.Sprint("send", i)}); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(5 * time.Minute)
		w.sumOf(t, pids[0], 1)
		w.sumOf(t, pids[1], 1)
		w.sumOf(t, c, 2)
	})
}
