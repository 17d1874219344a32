package engine_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// The script "hang" ignores its context for the time hangs. Its callers have the timeout patience.
const (
	hangs    = 500 * time.Millisecond
	patience = 50 * time.Millisecond
)

// inline runs a test with fake time on one node, whose callers run the handler of Echo themselves.
func inline(t *testing.T, f func(t *testing.T, w *probes, a probev1cajun.EchoPid), opts ...cajun.Option) {
	neutral.Except(t, neutral.Outbound) // an interceptor passes on a context with a deadline
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, opts...)
		w.on("hang", func(context.Context, *cajun.Self) error { <-time.After(hangs); return nil })
		a := probev1cajun.NewEchoPid(w.Node(0), "a")
		prove(t, a)
		f(t, w, a)
	})
}

// prove makes so many fast calls that callers run the handler of Echo themselves.
func prove(t *testing.T, a probev1cajun.EchoPid) {
	t.Helper()
	for range 100 {
		if _, err := a.Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
			t.Fatal(err)
		}
	}
}

// cancelledAfter returns a context that ends after this time, but has no deadline. So its caller may run the handler.
func cancelledAfter(t testing.TB, limit time.Duration) (context.Context, func()) {
	ctx, cancel := context.WithCancel(t.Context())
	timer := time.AfterFunc(limit, cancel)
	return ctx, func() { timer.Stop(); cancel() }
}

// timed makes a call that is cancelled after the given time, and returns the time that it took.
func timed(t testing.TB, a probev1cajun.EchoPid, limit time.Duration, text string) (time.Duration, error) {
	t.Helper()
	ctx, cancel := cancelledAfter(t, limit)
	defer cancel()
	began := time.Now()
	_, err := a.Echo(ctx, &probev1.EchoRequest{Text: text})
	return time.Since(began), err
}

// TestCallReturnsAtItsDeadline checks a fast handler that suddenly hangs and ignores its context, with each way to set a deadline.
func TestCallReturnsAtItsDeadline(t *testing.T) {
	kind := &cajun.Kind{Name: "probe.v1.Prices", Shards: 1}
	for name, c := range map[string]struct {
		ofContext, ofMethod, ofNode time.Duration
	}{
		"context": {ofContext: patience, ofNode: cajun.DefaultCallTimeout},
		"method":  {ofMethod: patience, ofNode: cajun.DefaultCallTimeout},
		"node":    {ofNode: patience},
	} {
		m := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Echo", cajun.MethodOptions{Timeout: c.ofMethod})
		host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
			cajun.Handle(m, func(_ *cajun.Self, _ context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
				if r.GetText() == "hang" {
					<-time.After(hangs)
				}
				return &probev1.EchoReply{}, nil
			}))
		t.Run(name, func(t *testing.T) {
			inline(t, func(t *testing.T, w *probes, _ probev1cajun.EchoPid) {
				pid := cajun.NewPid(w.Node(0), kind, "a")
				for range 100 {
					if _, err := m.Call(t.Context(), pid, &probev1.EchoRequest{}); err != nil {
						t.Fatal(err)
					}
					synctest.Wait()
				}

				ctx := t.Context()
				if c.ofContext > 0 {
					var cancel context.CancelFunc
					ctx, cancel = context.WithTimeout(ctx, c.ofContext)
					defer cancel()
				}
				began := time.Now()
				_, err := m.Call(ctx, pid, &probev1.EchoRequest{Text: "hang"})
				if took := time.Since(began); took != patience || !errors.Is(err, context.DeadlineExceeded) {
					t.Errorf("the call returned after %v, want its deadline; error: %v", took, err)
				}
				<-time.After(hangs)
			}, host, cajun.WithCallTimeout(c.ofNode))
		})
	}
}

// TestHangingHandlerDelaysOneCaller checks the same handler with callers that have no deadline. It may delay
// one of them past its cancellation. Then no caller runs it for a second.
func TestHangingHandlerDelaysOneCaller(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		for _, c := range []struct {
			pause, want time.Duration
		}{{0, hangs}, {0, patience}, {900 * time.Millisecond, patience}, {hangs, hangs}, {1900 * time.Millisecond, patience}, {hangs, hangs}} {
			<-time.After(c.pause)
			prove(t, a)
			if took, _ := timed(t, a, patience, "hang"); took != c.want {
				t.Errorf("the call took %v, want %v", took, c.want)
			}
		}
	})
}

// TestManyHangingHandlers lets the handlers of 1,000 actors hang at the same time. At most GOMAXPROCS callers may be
// delayed past their cancellation.
func TestManyHangingHandlers(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, _ probev1cajun.EchoPid) {
		limit := int64(runtime.GOMAXPROCS(0))
		var held atomic.Int64
		var calls sync.WaitGroup
		for i := range 1000 {
			if _, err := timed(t, probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint(i)), time.Minute, ""); err != nil {
				t.Fatal(err) // activates the actor
			}
		}
		for i := range 1000 {
			calls.Go(func() {
				if took, _ := timed(t, probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint(i)), patience, "hang"); took > patience {
					held.Add(1)
				}
			})
		}
		calls.Wait()
		if n := held.Load(); n < 1 || n > limit {
			t.Errorf("%d callers returned after their cancellation, want 1 to %d", n, limit)
		}
	})
}

// TestContextOfInlineHandlerEnds checks that the context of a handler ends with the call, also if the caller runs the
// handler.
func TestContextOfInlineHandlerEnds(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		w.on("wait", func(ctx context.Context, _ *cajun.Self) error { <-ctx.Done(); return ctx.Err() })
		w.on("poll", func(ctx context.Context, _ *cajun.Self) error {
			for ctx.Err() == nil {
				<-time.After(time.Millisecond)
			}
			return ctx.Err()
		})
		for _, script := range []string{"wait", "poll"} {
			const limit = cajun.DefaultCallTimeout
			if took, err := timed(t, a, time.Hour, script); took > limit+time.Millisecond || !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("%s: the call returned after %v, want the default timeout; error: %v", script, took, err)
			}
			<-time.After(time.Minute)
			prove(t, a)
			ctx, cancel := context.WithCancel(t.Context())
			time.AfterFunc(patience, cancel)
			began := time.Now()
			_, err := a.Echo(ctx, &probev1.EchoRequest{Text: script})
			if took := time.Since(began); took > patience+time.Millisecond || !errors.Is(err, context.Canceled) {
				t.Errorf("%s: the call returned after %v, want %v, when it was cancelled; error: %v", script, took, patience, err)
			}
			<-time.After(time.Minute)
			prove(t, a)
		}
	})
}

// TestInlineCallsKeepTheirOrder checks that an actor handles the calls of one caller in order, whether the caller
// runs the handler or not.
func TestInlineCallsKeepTheirOrder(t *testing.T) {
	t.Parallel()
	w := startProbes(t, 1)
	a := probev1cajun.NewEchoPid(w.Node(0), "a")
	ctx := t.Context() // with a deadline, no caller would run the handler
	var mu sync.Mutex
	next := map[string]int{}
	w.on("count", func(ctx context.Context, _ *cajun.Self) error {
		call, _ := cajun.CallFrom(ctx)
		caller := call.Header("caller")
		number := call.Header("number")
		mu.Lock()
		defer mu.Unlock()
		if want := fmt.Sprint(next[caller]); number != want {
			t.Errorf("caller %s: call %s runs, want %s", caller, number, want)
		}
		next[caller]++
		return nil
	})
	var callers sync.WaitGroup
	for caller := range 2 { // the mailbox has room for the one-way calls of two callers
		callers.Go(func() {
			for i := range 1000 {
				ctx := cajun.WithHeader(cajun.WithHeader(ctx, "caller", fmt.Sprint(caller)), "number", fmt.Sprint(i))
				var err error
				if i%3 == 0 {
					err = a.Note(ctx, &probev1.EchoRequest{Text: "count"})
				} else {
					_, err = a.Echo(ctx, &probev1.EchoRequest{Text: "count"})
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	callers.Wait()
}

// TestInlineDeadlock checks two actors on one node that call each other at the same time. The calls end at their
// deadline, and the actors reply to later calls.
func TestInlineDeadlock(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		b := probev1cajun.NewEchoPid(w.Node(0), "b")
		prove(t, b)
		other := map[string]string{"a": "b", "b": "a"}
		w.on("call the other", func(ctx context.Context, self *cajun.Self) error {
			<-time.After(time.Millisecond) // until both handlers run
			_, err := echoOutside(ctx, self, other[self.Key()], "")
			return err
		})
		var calls sync.WaitGroup
		for _, pid := range []probev1cajun.EchoPid{a, b} {
			calls.Go(func() {
				// One call may get its reply after the other one has ended.
				if took, err := timed(t, pid, patience, "call the other"); took != patience {
					t.Errorf("the call returned after %v, want its deadline; error: %v", took, err)
				}
			})
		}
		calls.Wait()
		prove(t, a)
		prove(t, b)
	})
}

// TestInlineCallerOfSuspendedNode checks a reply that has to wait for the lease of the node. The caller must return
// at its deadline, although it has run the handler.
func TestInlineCallerOfSuspendedNode(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		w.on("lose the lease", func(context.Context, *cajun.Self) error {
			w.Pause(0)
			<-time.After(15 * time.Second)
			return nil
		})
		took, err := timed(t, a, 20*time.Second, "lose the lease")
		if took != 20*time.Second {
			t.Errorf("the call returned after %v, want 20s", took)
		}
		wantOutcome(t, err, guarantee.MaybeExecuted)
		w.Resume(0)
	})
}

// TestCloseWaitsForInlineHandlers checks that Close waits for all handlers, also for those that a caller runs.
func TestCloseWaitsForInlineHandlers(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		hanging := async(func() (time.Duration, error) { return timed(t, a, time.Minute, "hang") })
		<-time.After(time.Millisecond)
		began := time.Now()
		if err := w.Node(0).Close(); err != nil {
			t.Error(err)
		}
		if took := time.Since(began); took < hangs-time.Millisecond {
			t.Errorf("Close returned after %v although a handler was running", took)
		}
		<-hanging
	})
}

// TestInlineCallerDoesNotWaitForTheStore checks that callers return at their deadlines while the store does not
// answer. It tests the load of an actor and the commit of a turn.
func TestInlineCallerDoesNotWaitForTheStore(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		ctx := testContext(t)
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, "receiver").NoteSure(ctx, &probev1.AddRequest{})
		})
		for i := range 500 { // enough calls to give every shard an owner
			if _, err := a.Echo(ctx, &probev1.EchoRequest{Text: "send"}); err != nil {
				t.Fatal(err)
			}
			for range 2 { // the first call loads the actor
				if _, err := counterFrom(w.Node(0), fmt.Sprint(i)).Get(ctx, &probev1.GetRequest{}); err != nil {
					t.Fatal(err)
				}
			}
		}
		<-time.After(time.Second) // until all commits are done
		w.Pause(0)
		defer w.Resume(0)
		if took, err := timed(t, a, patience, "send"); took != patience || err == nil {
			t.Errorf("the call of a handler that sends a message returned after %v, want its deadline; error: %v", took, err)
		}
		short, cancel := cancelledAfter(t, patience)
		defer cancel()
		began := time.Now()
		_, err := counterFrom(w.Node(0), "inactive").Get(short, &probev1.GetRequest{})
		if took := time.Since(began); took != patience || err == nil {
			t.Errorf("the call of an actor that has to be loaded returned after %v, want its deadline; error: %v", took, err)
		}
	})
}

// BenchmarkNestedCall measures a call whose handler calls another actor on the same node.
func BenchmarkNestedCall(b *testing.B) {
	kind := &cajun.Kind{Name: "probe.v1.Nested", Shards: 1}
	m := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Echo", cajun.MethodOptions{Immutable: true})
	w := startProbes(b, 1, cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.Handle(m, func(self *cajun.Self, ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
			if self.Key() == "inner" {
				return &probev1.EchoReply{}, nil
			}
			return m.Call(ctx, cajun.NewPid(self, kind, "inner"), r)
		})))
	ctx := testContext(b)
	outer := cajun.NewPid(w.Node(0), kind, "outer")
	b.ReportAllocs()
	for b.Loop() {
		if _, err := m.Call(ctx, outer, &probev1.EchoRequest{}); err != nil {
			b.Fatal(err)
		}
	}
}

// TestGoexitInline checks a handler that calls runtime.Goexit. It ends the goroutine of the first caller, which runs
// the handler. The next callers get an error.
func TestGoexitInline(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		w.on("goexit", func(context.Context, *cajun.Self) error { runtime.Goexit(); return nil })
		for i, want := range []bool{false, true, true} {
			returned := make(chan bool, 1)
			go func() {
				ended := false
				defer func() { returned <- ended }()
				_, err := a.Echo(t.Context(), &probev1.EchoRequest{Text: "goexit"})
				ended = err != nil
			}()
			if got := <-returned; got != want {
				t.Errorf("call %d returned an error: %v, want %v", i, got, want)
			}
			if _, err := a.Echo(testContext(t), &probev1.EchoRequest{}); err != nil { // activates the actor
				t.Error(err)
			}
		}
	})
}
