package engine_test

import (
	"context"
	"io"
	"iter"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestOpeningStreamDoesNotBlockActor checks that an actor serves other calls although the node that opens a stream
// cannot be reached.
func TestOpeningStreamDoesNotBlockActor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		ctx := testContext(t)
		p := w.counterOn(0, 1, "stuck")
		gate := w.hold("hold")
		cancelled, cancel := context.WithCancel(ctx)
		defer cancel()
		opening := async(func() (iter.Seq2[*probev1.AddReply, error], error) {
			return p.Watch(cancelled, &probev1.GetRequest{Script: "hold"})
		})
		receive(t, "the turn", gate.entered)
		w.Partition(0, 1)
		time.Sleep(500 * time.Millisecond) // the link notices the fault, and the actor does not move yet
		gate.release()
		synctest.Wait()
		began := time.Now()
		if _, err := probev1cajun.NewCounterPid(w.Node(1), key(p)).Get(ctx, &probev1.GetRequest{}); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(began); took > 0 {
			t.Errorf("the actor replied only after %v", took)
		}
		w.Heal()
		cancel()
		<-opening
	})
}

// TestReplyInsteadOfStream checks the error if the other node sends a single reply. Its version of the service has no
// stream there.
func TestReplyInsteadOfStream(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		w := startProbes(t, 2, cajun.WithTransport(tap))
		ctx := testContext(t)
		p := w.counterOn(0, 1, "older")
		owner := w.Node(1).ID()
		tap.watch(func(from string, f link.Frame) bool {
			if f.Request == nil || f.Request.Method != "Watch" {
				return true
			}
			f.AssignID()
			id := f.Request.ID
			go tap.inject(from, owner, link.Frame{Response: &link.Response{ID: id}})
			return false
		})
		_, err := p.Watch(ctx, &probev1.GetRequest{})
		wantOutcome(t, err, guarantee.MaybeExecuted, "one reply", "version")
	})
}

// TestInterceptorAnswersInsteadOfStream checks the error if an interceptor returns a message, or nothing, and no
// stream.
func TestInterceptorAnswersInsteadOfStream(t *testing.T) {
	t.Parallel()
	on := func(does func(ctx context.Context, c cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error)) cajun.Interceptor {
		return func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
				if c.Method != "Watch" {
					return next(ctx, c, req)
				}
				return does(ctx, c, req, next)
			}
		}
	}
	absent := on(func(context.Context, cajun.Call, proto.Message, cajun.Invoker) (proto.Message, error) {
		return new(probev1.AddReply), nil
	})
	swallow := on(func(ctx context.Context, c cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
		_, _ = next(ctx, c, req)
		return nil, nil
	})
	for name, opts := range map[string][]cajun.Option{
		"outbound absent":    {cajun.WithOutbound(absent)},
		"outbound swallowed": {cajun.WithOutbound(swallow)},
		"inbound absent":     {cajun.WithInbound(absent)},
		"inbound swallowed":  {cajun.WithInbound(swallow)},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				p := w.counterOn(0, owner, "answered")
				w.on("fail", func(context.Context, *cajun.Self) error { return connect.NewError(connect.CodeAborted, "no") })
				_, err := p.Watch(ctx, &probev1.GetRequest{Script: "fail"})
				if connect.CodeOf(err) != connect.CodeInternal {
					t.Fatalf("Watch returned %v, want code Internal", err)
				}
				wantOutcome(t, err, cajun.OutcomeOf(err), "interceptor", "stream")
			}, opts...)
		})
	}
}

// TestStreamOutlivesTimeoutOfInterceptor checks an interceptor whose timeout ends with the turn. The timeout applies
// to the handler, but not to the open stream.
func TestStreamOutlivesTimeoutOfInterceptor(t *testing.T) {
	bound := cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
			ctx, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			return next(ctx, c, req)
		}
	})
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "bounded")
		s := watch(ctx, t, p, "")
		s.want(0)
		time.Sleep(time.Minute)
		if _, err := p.Add(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		s.want(1)
		w.on("wait", func(ctx context.Context, _ *cajun.Self) error {
			<-ctx.Done()
			return ctx.Err()
		})
		began := time.Now()
		_, err := p.Watch(ctx, &probev1.GetRequest{Script: "wait"})
		if took := time.Since(began); err == nil || took > 2*time.Second {
			t.Errorf("Watch returned %v after %v, want an error after the interceptor's timeout of 1s", err, took)
		}
	}, bound)
}

// TestDrainLetsStreamsOpen checks that a drain does not cancel a short turn that opens a stream. The stream then ends
// with an error that asks the reader to open it again.
func TestDrainLetsStreamsOpen(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		if owner == 0 {
			t.Skip("the caller's own node is not drained")
		}
		ctx := testContext(t)
		p := w.counterOn(0, owner, "opening")
		entered := make(chan struct{}, 1)
		w.on("brief", func(ctx context.Context, _ *cajun.Self) error {
			entered <- struct{}{}
			select {
			case <-time.After(50 * time.Millisecond):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
		opening := async(func() (iter.Seq2[*probev1.AddReply, error], error) {
			return p.Watch(ctx, &probev1.GetRequest{Script: "brief"})
		})
		receive(t, "the turn", entered)
		if err := w.Node(owner).Drain(ctx); err != nil {
			t.Fatal(err)
		}
		r := receive(t, "the stream", opening)
		if r.err != nil {
			t.Fatal(r.err)
		}
		last := error(nil)
		for _, err := range r.value {
			last = err
		}
		wantOutcome(t, last, guarantee.MaybeExecuted, "open it again")
	})
}

// TestReceiveAfterEndOfStream checks that Receive returns the same end or error again after a stream has ended.
func TestReceiveAfterEndOfStream(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "ended")
		var yielded atomic.Int64
		w.onWatch("one", counting(1, &yielded))
		w.onWatch("error", func(context.Context) iter.Seq2[*probev1.AddReply, error] {
			return func(yield func(*probev1.AddReply, error) bool) {
				yield(nil, connect.NewError(connect.CodeOutOfRange, "enough"))
			}
		})
		open := func(script string) connect.ClientStream {
			method := probev1.File_probe_v1_probe_proto.Services().ByName("Counter").Methods().ByName("Watch")
			client := connect.NewClient(cajun.NewTransport(w.Node(0), key(p)))
			stream, err := client.CallServerStream(ctx, connect.Spec{Procedure: "/probe.v1.Counter/Watch", Schema: method, StreamType: connect.StreamTypeServer}, &probev1.GetRequest{Script: script})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { stream.Close() })
			return stream
		}
		s := open("one")
		if err := s.Receive(new(probev1.AddReply)); err != nil {
			t.Fatal(err)
		}
		for range 3 {
			if err := s.Receive(new(probev1.AddReply)); err != io.EOF {
				t.Fatalf("Receive returned %v after the end of the stream, want io.EOF", err)
			}
		}
		s = open("error")
		for range 3 {
			if err := s.Receive(new(probev1.AddReply)); connect.CodeOf(err) != connect.CodeOutOfRange {
				t.Fatalf("Receive returned %v after an error, want the same error again", err)
			}
		}
	})
}

// follower is an actor without a proto file. The handler of its stream calls does before it opens the stream.
type follower struct {
	self *cajun.Self
	does func(ctx context.Context, self *cajun.Self) error
}

func (f *follower) follow(ctx context.Context, _ *probev1.GetRequest) (iter.Seq2[*probev1.AddReply, error], error) {
	if err := f.does(ctx, f.self); err != nil {
		return nil, err
	}
	return func(func(*probev1.AddReply, error) bool) { <-ctx.Done() }, nil
}

// TestFailedStreamHandlerLeavesNothing checks a stream's handler that fails after it has called another actor. The
// call is undone, and no stream is left.
func TestFailedStreamHandlerLeavesNothing(t *testing.T) {
	kind := &cajun.Kind{Name: "probe.v1.Follower"}
	method := cajun.NewStream[*probev1.GetRequest, *probev1.AddReply](kind, "Follow", cajun.MethodOptions{})
	for name, end := range badEnds {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				ctx := testContext(t)
				var runs atomic.Int32
				w := startProbes(t, 1, cajun.Host(kind, func(self *cajun.Self) (*follower, error) {
					return &follower{self, func(ctx context.Context, self *cajun.Self) error {
						if _, err := probev1cajun.NewCounterPid(self, "called").AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
							return err
						}
						runs.Add(1)
						end()
						return nil
					}}, nil
				}, cajun.HandleStream(method, (*follower).follow)))
				if _, err := method.Open(ctx, cajun.NewPid(w.Node(0), kind, "a"), &probev1.GetRequest{}); err == nil {
					t.Fatal("Watch returned no error although its handler failed")
				}
				time.Sleep(time.Minute)
				if runs.Load() != 1 {
					t.Errorf("the handler ran %d times, want 1", runs.Load())
				}
				w.hasSoon(t, counterFrom(w.Node(0), "called"), 0)
				if n := engine.PartsOf(extend.Engine(w.Node(0))).Actors().Streams(); n != 0 {
					t.Errorf("%d streams are left, want 0", n)
				}
			})
		})
	}
}

// TestScheduleRefusesStreamMethod checks that a timer cannot call a method with a stream, and that Schedule does not
// call it either.
func TestScheduleRefusesStreamMethod(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "scheduled")
		err := cajun.Schedule(ctx, func(ctx context.Context, req *probev1.GetRequest) error {
			_, err := p.Watch(ctx, req)
			return err
		}, &probev1.GetRequest{}, cajun.Timer{Name: "t", After: time.Hour})
		wantRefusal(t, err, connect.CodeInvalidArgument, "one-way")
		if runs := w.runsOf(key(p)); runs != 0 {
			t.Errorf("the method was called %d times, want 0", runs)
		}
	})
}

// TestPublishNil checks that a topic refuses nil.
func TestPublishNil(t *testing.T) {
	var topic cajun.Topic[*probev1.AddReply]
	ctx, cancel := context.WithCancel(t.Context())
	next, stop := iter.Pull2(topic.Subscribe(ctx))
	defer stop()
	wantRefusal(t, topic.Publish(ctx, nil), connect.CodeInvalidArgument, "nil")
	cancel()
	if e, err, _ := next(); err != context.Canceled {
		t.Errorf("the subscription returned %v, %v, want only the end of its context", e, err)
	}
}

// TestStreamErrorArrivesWhileIteratorBlocks checks that a reader gets the error of a stream at once, even if the
// iterator then waits for the end of its context.
func TestStreamErrorArrivesWhileIteratorBlocks(t *testing.T) {
	for name, c := range map[string]struct {
		event *probev1.AddReply
		err   error
		code  connect.Code
	}{
		"huge":  {event: &probev1.AddReply{Padding: make([]byte, link.DefaultMaxMessage+1)}, code: connect.CodeResourceExhausted},
		"nil":   {code: connect.CodeInternal},
		"error": {err: connect.NewError(connect.CodeOutOfRange, "enough"), code: connect.CodeOutOfRange},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				p := w.counterOn(0, owner, "lingering")
				w.onWatch("lingering", func(ctx context.Context) iter.Seq2[*probev1.AddReply, error] {
					return func(yield func(*probev1.AddReply, error) bool) {
						yield(c.event, c.err)
						<-ctx.Done()
					}
				})
				began := time.Now()
				watch(ctx, t, p, "lingering").wantEnd(c.code)
				if took := time.Since(began); took > time.Second {
					t.Errorf("the reader got the error after %v, want at most 1s", took)
				}
			})
		})
	}
}

// TestIteratorThatIgnoresItsContext checks that readers get the end of their stream although the iterator still runs.
func TestIteratorThatIgnoresItsContext(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "stubborn")
		release := make(chan struct{})
		w.onWatch("stubborn", func(context.Context) iter.Seq2[*probev1.AddReply, error] {
			return func(yield func(*probev1.AddReply, error) bool) {
				for i := int64(1); yield(&probev1.AddReply{Sum: i}, nil); i++ {
					<-release
				}
			}
		})
		w.on("leave", func(_ context.Context, self *cajun.Self) error {
			self.Passivate()
			return nil
		})
		s := watch(ctx, t, p, "stubborn")
		late := watch(ctx, t, p, "stubborn")
		s.want(1)
		synctest.Wait()
		if _, err := p.Get(ctx, &probev1.GetRequest{Script: "leave"}); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		s.wantEnd(connect.CodeUnavailable, "left", "open it again")
		if took := time.Since(began); took > time.Second {
			t.Errorf("the reader got the end after %v, want at most 1s", took)
		}
		close(release)
		synctest.Wait()
		late.want(1)
		late.wantEnd(connect.CodeUnavailable, "left")
		time.Sleep(time.Minute)
		for i := range 3 {
			reading, feeding := dispatch.Of(extend.Engine(w.Node(i))).Peers.Streams()
			if feeds := engine.PartsOf(extend.Engine(w.Node(i))).Actors().Streams(); feeds != 0 || reading+feeding != 0 {
				t.Errorf("node %d still has %d feeds, %d read streams and %d sent streams", i, feeds, reading, feeding)
			}
		}
	})
}

// TestCloseWhileStreamOpens checks that closing a stream does not wait for the handler that opens it, and ends the
// handler's context.
func TestCloseWhileStreamOpens(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		p := w.counterOn(0, owner, "opening")
		var ended atomic.Bool
		entered := make(chan struct{})
		w.onWatch("wait", func(ctx context.Context) iter.Seq2[*probev1.AddReply, error] {
			close(entered)
			<-ctx.Done()
			ended.Store(true)
			return nil
		})
		spec := specOf(t, "Counter", "Watch")
		spec.StreamType = connect.StreamTypeServer
		s, err := cajun.NewTransport(w.Node(0), key(p)).NewClientStream(t.Context(), spec)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Send(&probev1.GetRequest{Script: "wait"}); err != nil {
			t.Fatal(err)
		}
		go func() { _ = s.CloseSend() }()
		<-entered
		began := time.Now()
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(began); took > time.Second {
			t.Errorf("Close took %v, want at most 1s", took)
		}
		time.Sleep(time.Second) // the time for the cancellation to arrive
		if !ended.Load() {
			t.Error("the context of the handler did not end")
		}
		if err := s.Receive(new(probev1.AddReply)); connect.CodeOf(err) != connect.CodeCanceled {
			t.Errorf("Receive returned %v after Close, want code Canceled", err)
		}
	})
}
