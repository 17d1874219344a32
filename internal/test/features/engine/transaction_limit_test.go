package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/placement"
)

// wantAnswers checks that an actor still answers calls after 30 minutes.
func (w *probes) wantAnswers(t *testing.T, pid probev1cajun.CounterPid) {
	t.Helper()
	w.Advance(30 * time.Minute)
	<-time.After(time.Minute)
	if _, err := pid.Add(testContext(t), &probev1.AddRequest{}); err != nil {
		t.Errorf("%s does not answer: %v; its handler ran %d times", pid, err, w.runsOf(key(pid)))
	}
}

// nearlyFull returns labels that leave little room in a commit.
func nearlyFull() map[string]int64 { return map[string]int64{strings.Repeat("x", 740<<10): 1} }

// later is like receive, but waits for up to 20 minutes.
func later[T any](t testing.TB, what string, c <-chan T) T {
	t.Helper()
	patience := time.NewTimer(20 * time.Minute)
	defer patience.Stop()
	select {
	case v := <-c:
		return v
	case <-patience.C:
		t.Fatalf("timeout after 20 minutes while waiting for: %s", what)
		panic("unreachable")
	}
}

// TestFailedCallUndoesTransaction checks that a handler that returns the error of a call is undone with all its
// calls, whatever the reason of the error is.
func TestFailedCallUndoesTransaction(t *testing.T) {
	forbidding := cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if r, ok := req.(*probev1.AddRequest); ok && r.GetScript() == "forbidden" {
				return nil, connect.NewError(connect.CodePermissionDenied, "not allowed")
			}
			return next(ctx, call, req)
		}
	})
	for name, steps := range map[string][]*probev1.AddRequest{
		"too many calls of one actor": slices.Repeat([]*probev1.AddRequest{{Amount: 1}}, 65),
		"too large a request":         {{Amount: 1, Padding: make([]byte, 5<<20)}},
		"the callee panics":           {{Amount: 1, Script: "boom"}},
		"the reply is too large":      {{Amount: 1, Script: "huge"}},
		"an interceptor refuses":      {{Amount: 1, Script: "forbidden"}},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				a := w.counterOn(0, owner, "a")
				b := w.counterOn(0, 1, "b")
				w.on("boom", func(context.Context, *cajun.Self) error { panic("rehearsed") })
				var chain []step
				for _, r := range steps {
					chain = append(chain, step{b, r})
				}
				w.chain("chain", chain...)
				_, err := a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "chain"})
				wantOutcome(t, err, guarantee.Answered)
				w.wantAnswers(t, a)
				w.sumOf(t, b, 0)
			}, forbidding)
		})
	}
}

// TestNilReplyOfStatelessActor checks a transaction that calls an actor without state whose reply is nil. The call
// fails, and the caller's actor answers again.
func TestNilReplyOfStatelessActor(t *testing.T) {
	mute := cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			reply, err := next(ctx, call, req)
			if r, ok := req.(*probev1.EchoRequest); ok && r.GetText() == "mute" {
				return nil, nil
			}
			return reply, err
		}
	})
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		e := w.echoOn(0, 1, "e")
		w.on("chain", func(ctx context.Context, self *cajun.Self) error {
			_, err := probev1cajun.NewEchoPid(self, key(e)).EchoOnce(ctx, &probev1.EchoRequest{Text: "mute"})
			return err
		})
		_, err := a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "chain"})
		wantOutcome(t, err, guarantee.Answered)
		w.wantAnswers(t, a)
	}, mute)
}

// TestTransactionWithTooLargeState checks that a transaction fails if the state of the calling or of the called actor
// is too large for a commit.
func TestTransactionWithTooLargeState(t *testing.T) {
	for _, who := range []string{"callee", "caller"} {
		t.Run(who, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				a := w.counterOn(0, owner, "a")
				b := w.counterOn(0, 1, "b")
				script := "grow"
				if who == "callee" {
					script = "chain"
					w.chain("chain", step{b, &probev1.AddRequest{Amount: 1, Script: "grow"}})
				} else {
					w.chain("grow", step{b, &probev1.AddRequest{Amount: 1}})
				}
				_, err := a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: script})
				want := guarantee.NotCommitted
				if who == "callee" {
					want = guarantee.Answered
				}
				wantOutcome(t, err, want, "too large")
				w.sumOf(t, b, 0)
				w.wantAnswers(t, a)
			})
		})
	}
}

// sameShard returns n other keys in the shard of a key.
func sameShard(of string, n int) (keys []string) {
	for i := 0; len(keys) < n; i++ {
		if k := fmt.Sprint("s", i); placement.ShardOf(k, 64) == placement.ShardOf(of, 64) {
			keys = append(keys, k)
		}
	}
	return keys
}

// TestLongTransactionDelaysNoOthers checks that other actors of a shard can send and call while a turn of this shard
// waits. The waiting turn can still call the same receiver afterwards.
func TestLongTransactionDelaysNoOthers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1, "b")
		c := w.counterOn(0, 0, "c")
		gate := w.hold("wait")
		w.chain("long", step{c, &probev1.AddRequest{Amount: 1, Script: "wait"}}, step{b, &probev1.AddRequest{Amount: 1000}})
		w.chain("short", step{b, &probev1.AddRequest{Amount: 1}})
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			for range 60 {
				if err := counterFrom(self, key(b)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
					return err
				}
			}
			return nil
		})
		call := async(func() (*probev1.AddReply, error) { return a.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "long"}) })
		receive(t, "the handler of c runs", gate.entered)
		for _, k := range sameShard(key(a), 3) {
			other := counterFrom(w.Node(0), k)
			if _, err := other.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
				t.Fatal(err)
			}
			for range 60 {
				if _, err := other.Add(ctx, &probev1.AddRequest{Script: "short"}); err != nil {
					t.Fatal(err)
				}
			}
		}
		w.sumOf(t, b, 360)
		gate.release()
		receive(t, "the long call returns", call)
		w.sumOf(t, a, 1)
		w.sumOf(t, b, 1360)
		w.wantAnswers(t, a)
	})
}

// TestTurnTooLargeForCommit checks a request that does not fit into a commit together with the state. The call is
// refused, and its handler does not run again.
func TestTurnTooLargeForCommit(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1, "b")
		w.chain("chain", step{b, &probev1.AddRequest{Amount: 1}})
		if _, err := a.Add(testContext(t), &probev1.AddRequest{Labels: nearlyFull()}); err != nil {
			t.Fatal(err)
		}
		_, err := a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "chain", Padding: make([]byte, 300<<10)})
		wantOutcome(t, err, guarantee.NotCommitted, "too large")
		if n := w.runsOf(key(a)); n != 2 {
			t.Errorf("the handler ran %d times, want 2", n)
		}
		w.sumOf(t, b, 0)
	})
}

// TestTransactionOfManyActors checks that a transaction is stored or refused at once if it has about as many actors as the store
// takes. The second round also changes the rows that the first one has written.
func TestTransactionOfManyActors(t *testing.T) {
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		for n := 57; n <= 62; n++ { // the store takes 60
			w.on("many", func(ctx context.Context, self *cajun.Self) error {
				for i := range n {
					if _, err := probev1cajun.NewCounterPid(self, fmt.Sprint("called ", i)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
						return err
					}
				}
				return nil
			})
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			_, err := probev1cajun.NewCounterPid(w.Node(0), "root").AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "many"})
			cancel()
			if (n < 60 && err != nil) || (n >= 60 && connect.CodeOf(err) != connect.CodeResourceExhausted) {
				t.Errorf("%d actors besides the root: %v", n, err)
			}
		}
	})
}

// TestRefusalOfManyActors checks that the refusal has the limit of the manual, and advice that also fits a read.
func TestRefusalOfManyActors(t *testing.T) {
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		var refusal error
		read := 0
		w.on("many", func(ctx context.Context, self *cajun.Self) error {
			for read = 0; read < 70; read++ {
				if _, refusal = counterFrom(self, fmt.Sprint("read ", read)).AddOnce(ctx, new(probev1.AddRequest)); refusal != nil {
					break
				}
			}
			return refusal
		})
		_, err := probev1cajun.NewCounterPid(w.Node(0), "root").AddOnce(testContext(t), &probev1.AddRequest{Script: "many"})
		if read != 59 || !errors.Is(refusal, cajun.ErrTooLarge) {
			t.Fatalf("after %d actors besides the first one: %v", read, refusal)
		}
		wantOutcome(t, err, guarantee.Answered, "61 actors; at most 60 are allowed", "first actor counts", "only read", "query")
	})
}

// TestTransactionOfManyRows checks that a transaction is refused at once if only the messages of its root make it too large.
func TestTransactionOfManyRows(t *testing.T) {
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		refused := 0
		for n := 50; n < 60; n++ { // rows of called actors, and the store takes 120 with those of the root
			w.on("many", func(ctx context.Context, self *cajun.Self) error {
				for i := range 62 {
					if err := probev1cajun.NewCounterPid(self, fmt.Sprint("receiver ", i)).NoteOnce(ctx, &probev1.AddRequest{}); err != nil {
						return err
					}
				}
				for i := range n {
					if _, err := probev1cajun.NewCounterPid(self, fmt.Sprint(n, " ", i)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
						return err
					}
				}
				return nil
			})
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			_, err := probev1cajun.NewCounterPid(w.Node(0), fmt.Sprint("root ", n)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "many"})
			cancel()
			if err != nil && connect.CodeOf(err) != connect.CodeResourceExhausted {
				t.Errorf("%d actors: %v", n, err)
			}
			if err != nil {
				refused++
			}
		}
		if refused == 0 || refused == 10 {
			t.Errorf("%d of 10 transactions were refused", refused)
		}
	})
}
