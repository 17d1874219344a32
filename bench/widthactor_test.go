package bench

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// wideActor is one actor whose handler runs any function, on a store that counts bytes.
type wideActor struct {
	b             *testing.B
	pid           cajun.Pid
	do            *cajun.Method[*wrapperspb.StringValue, *wrapperspb.StringValue]
	tick          *cajun.OneWay[*wrapperspb.StringValue]
	handler       func(context.Context, *wideInstance) error
	read, written atomic.Int64
}

type wideInstance struct {
	self  *cajun.Self
	state *wrapperspb.StringValue
}

func startWideActor(b *testing.B) *wideActor {
	type text = *wrapperspb.StringValue
	kind := &cajun.Kind{Name: "bench.v1.Wide", Shards: 1, Delivery: guarantee.ExactlyOnce}
	w := &wideActor{b: b, do: cajun.NewMethod[text, text](kind, "Do", cajun.MethodOptions{}),
		tick: cajun.NewOneWay[text](kind, "Tick", cajun.MethodOptions{})}
	host := cajun.HostWithState(kind, func(self *cajun.Self, s text) (*wideInstance, error) { return &wideInstance{self, s}, nil },
		cajun.Handle(w.do, func(a *wideInstance, ctx context.Context, r text) (text, error) { return r, w.handler(ctx, a) }),
		cajun.HandleOneWay(w.tick, func(*wideInstance, context.Context, text) error { return nil }))

	countRead := func(rows []state.Row) {
		for _, row := range rows {
			w.read.Add(int64(len(row.Name) + len(row.Value)))
		}
	}
	store := statetest.Wrap(memstate.New(), statetest.Hooks{
		Load: func(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
			snapshot, err := next(ctx, a, f)
			countRead(snapshot.Rows)
			return snapshot, err
		},
		Rows: func(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
			page, err := next(ctx, q)
			countRead(page.Rows)
			return page, err
		},
		Commit: func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
			for _, c := range commits {
				w.written.Add(int64(c.Size()))
			}
			return next(ctx, commits)
		},
	})
	node := cajuntest.Start(b, 1, cajun.WithLogger(quiet()), cajun.WithState(store), host).Node(0)
	w.pid = cajun.NewPid(node, kind, "a")
	return w
}

func (w *wideActor) call(handler func(context.Context, *wideInstance) error) {
	w.handler = handler
	if _, err := w.do.Call(w.b.Context(), w.pid, new(wrapperspb.StringValue)); err != nil {
		w.b.Fatal(err)
	}
}

// measure reports the bytes that the store gets and returns for each call of a handler.
func (w *wideActor) measure(handler func(context.Context, *wideInstance) error) {
	w.call(handler)
	w.read.Store(0)
	w.written.Store(0)
	for w.b.Loop() {
		w.call(handler)
	}
	w.b.ReportMetric(float64(w.read.Load())/float64(w.b.N), "read-B/call")
	w.b.ReportMetric(float64(w.written.Load())/float64(w.b.N), "written-B/call")
}

// BenchmarkWidthState makes calls at EXACTLY_ONCE that leave a large state as it is.
func BenchmarkWidthState(b *testing.B) {
	for _, kilobytes := range []int{60, 600} {
		b.Run(fmt.Sprint("KB=", kilobytes), func(b *testing.B) {
			w := startWideActor(b)
			w.call(func(_ context.Context, a *wideInstance) error {
				a.state.Value = strings.Repeat("x", kilobytes*1000)
				return nil
			})
			w.measure(func(context.Context, *wideInstance) error { return nil })
		})
	}
}

// BenchmarkWidthTimers activates an actor with many timers, which are due from tomorrow on.
func BenchmarkWidthTimers(b *testing.B) {
	const perTurn = 50
	for _, timers := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint("timers=", timers), func(b *testing.B) {
			w := startWideActor(b)
			for first := 0; first < timers; first += perTurn {
				w.call(func(ctx context.Context, _ *wideInstance) (err error) {
					tick := func(ctx context.Context, r *wrapperspb.StringValue) error { return w.tick.Send(ctx, w.pid, r) }
					for i := first; i < first+perTurn && err == nil; i++ {
						timer := cajun.Timer{Name: fmt.Sprint(i), After: 24*time.Hour + time.Duration(i)*time.Second}
						err = cajun.Schedule(ctx, tick, new(wrapperspb.StringValue), timer)
					}
					return err
				})
			}
			w.measure(func(_ context.Context, a *wideInstance) error {
				a.self.Passivate()
				return nil
			})
		})
	}
}
