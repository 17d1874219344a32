package engine_test

import (
	"context"
	"errors"
	"iter"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// lives is a cluster that records the instances of one counter.
type lives struct {
	*probes
	pid   probev1cajun.CounterPid
	store *fencedStore
	// construct runs in each constructor, and its error is that of the constructor.
	construct func(*cajun.Self) error
	// isFull fills the memory.
	isFull atomic.Bool
	cycles atomic.Uint64

	selvesMu sync.Mutex
	selves   []*cajun.Self
}

func newLives(t *testing.T, nodes int, construct func(*cajun.Self) error) *lives {
	l := &lives{construct: construct, store: new(fencedStore)}
	s := newStage()
	s.on("panic", func(context.Context, *cajun.Self) error { panic("a fault") })
	s.on("exit", func(context.Context, *cajun.Self) error { runtime.Goexit(); return nil })
	s.on("fail", func(context.Context, *cajun.Self) error { return errors.New("refused") })
	s.on("passivate", func(_ context.Context, self *cajun.Self) error { self.Passivate(); return nil })
	s.on("delete", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })

	host := probev1cajun.HostCounter(func(self *cajun.Self, state *probev1.CounterState) (*counter, error) {
		l.selvesMu.Lock()
		l.selves = append(l.selves, self)
		l.selvesMu.Unlock()
		return &counter{stage: s, self: self, state: state}, l.construct(self)
	})
	gauge := extend.WithConfig(func(c *engine.Config) error { c.Gauge = l; return nil })
	cluster := harness.Start(t, nodes, host, gauge, cajun.WithState(l.store.wrap(memstate.New())), harness.Quiet())
	l.probes = &probes{World: cluster, stage: s}
	l.pid = probev1cajun.NewCounterPid(cluster.Client(), "a")
	return l
}

// Read implements memory.Gauge.
func (l *lives) Read() memory.Reading {
	const limit = 32 << 20
	r := memory.Reading{GoLimit: limit, Percent: 100, Cycles: l.cycles.Add(1)}
	if l.isFull.Load() {
		r.Live = limit
		r.Heap = limit
	}
	return r
}

// Collect implements memory.Gauge.
func (*lives) Collect(bool) {}

func (l *lives) run(script string) error {
	_, err := l.pid.Add(l.TB.Context(), &probev1.AddRequest{Amount: 1, Script: script})
	return err
}

func (l *lives) mustRun(script string) {
	l.Helper()
	l.Must(l.run(script))
}

// neighbour returns another counter of the same shard.
func (l *lives) neighbour() probev1cajun.CounterPid {
	const shards = 64
	for i := 0; ; i++ {
		key := strconv.Itoa(i)
		if placement.ShardOf(key, shards) == placement.ShardOf("a", shards) {
			return probev1cajun.NewCounterPid(l.Client(), key)
		}
	}
}

// self returns the Self of an instance. Negative numbers count from the latest one.
func (l *lives) self(i int) *cajun.Self {
	l.selvesMu.Lock()
	defer l.selvesMu.Unlock()
	return l.selves[(i+len(l.selves))%len(l.selves)]
}

func wantCause(t testing.TB, ctx context.Context, mention string) {
	t.Helper()
	if cause := context.Cause(ctx); cause == nil || !strings.Contains(cause.Error(), mention) {
		t.Errorf("the cause is %v, want one with %q", cause, mention)
	}
}

// TestEndsOfInstances checks each end twice: with a context from the constructor, and with one that is asked for when the successor runs.
func TestEndsOfInstances(t *testing.T) {
	t.Parallel()
	ends := []struct {
		name, mention string
		end           func(*lives)
	}{
		{"passivation", "passivated", func(l *lives) { l.mustRun("passivate") }},
		{"idle", "passivated", func(*lives) { time.Sleep(10 * time.Second) }},
		{"eviction", "evicted", func(l *lives) {
			l.isFull.Store(true)
			time.Sleep(1500 * time.Millisecond)
			l.isFull.Store(false)
		}},
		{"deletion", "deleted", func(l *lives) { l.mustRun("delete") }},
		{"move", "moving", func(l *lives) { _ = l.Node(l.Owner(l.pid)).Drain(l.TB.Context()) }},
		{"rollback", "rollback", func(l *lives) {
			_ = l.run("fail")
			l.mustRun("")
		}},
		{"panic", "panicked", func(l *lives) { _ = l.run("panic") }},
		{"Goexit", "ended its goroutine", func(l *lives) { _ = l.run("exit") }},
		{"abandonment", "abandoned", func(l *lives) {
			l.hold("stuck")
			_ = l.run("stuck")
			time.Sleep(untilAbandoned)
		}},
		{"lost shard", "lost its shard", func(l *lives) {
			l.store.fencesNextCommit.Store(true)
			_, _ = l.neighbour().Add(l.TB.Context(), &probev1.AddRequest{Amount: 1})
		}},
		// The node drops its shards and closes at the same time, so either can be the cause.
		{"lost session", "node", func(l *lives) {
			owner := l.Owner(l.pid)
			l.hold("stuck") // an idle actor would be passivated first
			go l.run("stuck")
			time.Sleep(time.Millisecond)
			l.Pause(owner)
			time.Sleep(time.Minute)
			l.Resume(owner)
			time.Sleep(10 * time.Second)
		}},
		{"closed node", "closed", func(l *lives) { _ = l.Node(l.Owner(l.pid)).Close() }},
	}

	for _, e := range ends {
		for _, asksEarly := range []bool{true, false} {
			t.Run(e.name, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					var early atomic.Value
					l := newLives(t, 2, func(self *cajun.Self) error {
						if asksEarly {
							early.CompareAndSwap(nil, self.Context())
						}
						return nil
					})
					l.mustRun("")

					e.end(l)
					time.Sleep(100 * time.Millisecond)
					if asksEarly {
						wantCause(t, early.Load().(context.Context), e.mention)
					}

					time.Sleep(time.Second)
					l.mustRun("")
					wantCause(t, l.self(0).Context(), e.mention)
					if cause := context.Cause(l.self(-1).Context()); cause != nil {
						t.Errorf("the context of the successor has ended: %v", cause)
					}
				})
			})
		}
	}
}

func TestContextOfFailedActivation(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var ctx context.Context
		var fail func() error
		l := newLives(t, 1, func(self *cajun.Self) error {
			ctx = self.Context()
			return fail()
		})

		fail = func() error { return errors.New("no connection") }
		_ = l.run("")
		wantCause(t, ctx, "constructor")

		fail = func() error { panic("a fault") }
		_ = l.run("")
		wantCause(t, ctx, "panicked")

		fail = func() error { return nil }
		l.hook = func(context.Context, *cajun.Self) error { return errors.New("no connection") }
		_ = l.run("")
		wantCause(t, ctx, "OnActivate")
	})
}

// TestTickerAfterPanics checks that only the goroutine of the latest instance goes on, even if it asks for its context each time.
func TestTickerAfterPanics(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var ticks atomic.Int64
		l := newLives(t, 1, func(self *cajun.Self) error {
			go func() {
				for {
					time.Sleep(50 * time.Millisecond)
					if self.Context().Err() != nil {
						return
					}
					ticks.Add(1)
				}
			}()
			return nil
		})

		for panics := range 6 {
			l.mustRun("")
			time.Sleep(time.Millisecond)
			ticks.Store(0)
			time.Sleep(time.Second)
			if n := ticks.Load(); n != 20 {
				t.Errorf("%d ticks per second after %d panics, want 20", n, panics)
			}
			_ = l.run("panic")
		}
		wantCause(t, l.self(0).Context(), "newer instances")
		time.Sleep(time.Second)
	})
}

// TestContextOfLivingInstance checks that calls with the context are not rolled back, and that it ends with the rollback.
func TestContextOfLivingInstance(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		pid := probev1cajun.NewCounterPid(w.Node(0), "a")
		var kept context.Context
		w.on("call and fail", func(_ context.Context, self *cajun.Self) error {
			kept = self.Context()
			_, err := probev1cajun.NewCounterPid(self, "b").AddOnce(kept, &probev1.AddRequest{Amount: 7})
			return errors.Join(err, errors.New("refused"))
		})

		_, _ = pid.AddOnce(t.Context(), &probev1.AddRequest{Script: "call and fail"})
		other, err := probev1cajun.NewCounterPid(w.Node(0), "b").Get(t.Context(), &probev1.GetRequest{})
		if err != nil || other.GetSum() != 7 {
			t.Errorf("the called actor has %v, %v; want the sum 7", other, err)
		}

		if _, err = pid.Get(t.Context(), &probev1.GetRequest{}); err != nil {
			t.Errorf("after the rollback, a call gets %v; the hooks are %s", err, w.hooksOf("a"))
		}
		wantCause(t, kept, "rollback")
	})
}

func TestContextEndsBeforeOnPassivate(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		var kept context.Context
		w.on("leave", func(_ context.Context, self *cajun.Self) error {
			kept = self.Context()
			self.Passivate()
			return nil
		})
		atHook := make(chan error, 1)
		w.leaving = func(string) { atHook <- kept.Err() }

		_, err := probev1cajun.NewEchoPid(w.Node(0), "a").Echo(t.Context(), &probev1.EchoRequest{Text: "leave"})
		w.Must(err)
		if receive(t, "OnPassivate", atHook) == nil {
			t.Error("the context has not ended before OnPassivate")
		}
	})
}

func TestContextOfNewSelf(t *testing.T) {
	t.Parallel()
	if err := cajun.NewSelf(nil, "k", "a").Context().Err(); err != nil {
		t.Error(err)
	}
	if size := unsafe.Sizeof(cajun.Self{}); size > 24 {
		t.Errorf("each instance has a Self of %d bytes, want at most 24", size)
	}

	bubble.Test(t, func(t *testing.T) {
		node := startProbes(t, 1).Node(0)
		ctx := cajun.NewSelf(node, "k", "a").Context()
		_ = node.Close()
		wantCause(t, ctx, "closed")
	})
}

// TestCausesOfStreams checks what an iterator finds in context.Cause. The reader is on node 0.
func TestCausesOfStreams(t *testing.T) {
	t.Parallel()
	type scene struct {
		*probes
		owner  int
		pid    probev1cajun.CounterPid
		stream *sums
		cancel context.CancelFunc
		fail   chan struct{}
	}
	const noReader = "cajun: the stream has no reader any more"
	cases := []struct {
		name         string
		isOnlyRemote bool
		code         connect.Code
		text         string
		end          func(scene)
	}{
		{"break", false, connect.CodeCanceled, noReader, func(s scene) { s.stream.stop() }},
		{"cancel", false, connect.CodeCanceled, noReader, func(s scene) { s.cancel() }},
		{"deadline", false, connect.CodeCanceled, "", func(scene) { time.Sleep(2 * time.Minute) }},
		{"killed reader", true, connect.CodeCanceled, noReader, func(s scene) { s.Kill(0) }},
		{"paused reader", true, connect.CodeCanceled, noReader, func(s scene) { s.Pause(0); time.Sleep(40 * time.Second); s.Resume(0) }},
		{"move", false, connect.CodeUnavailable, "cajun: the actor is moving to another node", func(s scene) {
			_ = s.Node(s.owner).Drain(s.TB.Context())
		}},
		{"lost shard", false, connect.CodeUnavailable, "cajun: the actor is moving to another node", func(s scene) {
			actors := engine.PartsOf(extend.Engine(s.Node(s.owner))).Actors()
			s.on("drop", func(_ context.Context, self *cajun.Self) error {
				kind, _ := actors.Table.Kind(self.Kind())
				actors.Drop(state.Shard{Kind: kind.Identity, Number: kind.ShardOf(self.Key())}, self.Epoch())
				return nil
			})
			_, _ = s.pid.Get(s.TB.Context(), &probev1.GetRequest{Script: "drop"})
		}},
		{"paused actor", true, connect.CodeUnavailable, "", func(s scene) { s.Pause(1); time.Sleep(40 * time.Second); s.Resume(1) }},
		{"passivation", false, connect.CodeUnavailable, "cajun: the actor has left memory", func(s scene) {
			s.on("leave", func(_ context.Context, self *cajun.Self) error { self.Passivate(); return nil })
			_, _ = s.pid.Get(s.TB.Context(), &probev1.GetRequest{Script: "leave"})
		}},
		{"error of the iterator", false, connect.CodeAborted, noReader, func(s scene) {
			close(s.fail)
			s.stream.wantEnd(connect.CodeCanceled)
		}},
		{"closed node", false, connect.CodeUnknown, cajun.ErrClosed.Error(), func(s scene) { _ = s.Node(s.owner).Close() }},
	}

	for _, c := range cases {
		for owner, site := range []string{"local", "remote"} {
			if c.isOnlyRemote && owner == 0 {
				continue
			}
			t.Run(c.name+"/"+site, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					w := startProbes(t, 2, harness.Quiet())
					s := scene{probes: w, owner: owner, pid: w.counterOn(0, owner, "a"), fail: make(chan struct{})}
					causes := make(chan error, 1)
					w.onWatch("wait", func(ctx context.Context) iter.Seq2[*probev1.AddReply, error] {
						return func(yield func(*probev1.AddReply, error) bool) {
							yield(&probev1.AddReply{Sum: 1}, nil)
							select {
							case <-ctx.Done():
							case <-s.fail:
								yield(nil, context.Canceled)
							}
							causes <- context.Cause(ctx)
						}
					})
					ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
					defer cancel()
					s.cancel = cancel
					s.stream = watch(ctx, t, s.pid, "wait")
					s.stream.want(1)

					c.end(s)
					cause := receive(t, "the end of the iterator", causes)
					if connect.CodeOf(cause) != c.code || (c.text != "" && cause.Error() != c.text) {
						t.Errorf("the cause is %q with the code %v, want %q with %v", cause, connect.CodeOf(cause), c.text, c.code)
					}
					if c.name == "closed node" && cause != cajun.ErrClosed {
						t.Errorf("the cause is %#v, want ErrClosed itself", cause)
					}
				})
			})
		}
	}
}
