package bench

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// longFlow is an actor that counts signals. Its workflow has some steps with results of 10 KB, and then one for each signal.
type longFlow struct {
	self    *cajun.Self
	signals *wrapperspb.Int64Value
}

// longFlows is a node with one such actor.
type longFlows struct {
	signal, leave func()
	// replays counts the passes through the code, and bytesRead the rows that the store has returned.
	replays, bytesRead atomic.Int64
}

// BenchmarkWidthFlows counts what a waiting workflow with a long log costs: a signal while its actor is in memory, and an activation.
func BenchmarkWidthFlows(b *testing.B) {
	for _, steps := range []int{200, 2000} {
		b.Run(fmt.Sprint("steps=", steps), func(b *testing.B) {
			f := startLongFlow(b, steps)
			var before, after runtime.MemStats
			f.replays.Store(0)
			runtime.ReadMemStats(&before)
			for range b.N {
				f.signal()
			}
			runtime.ReadMemStats(&after)
			b.ReportMetric(float64(after.Mallocs-before.Mallocs)/float64(b.N), "allocs/signal")
			b.ReportMetric(float64(f.replays.Load())/float64(b.N), "replays/signal")

			f.leave()
			f.bytesRead.Store(0)
			f.leave()
			b.ReportMetric(float64(f.bytesRead.Load()), "B-read/activation")
			b.ReportMetric(0, "ns/op")
		})
	}
}

func startLongFlow(b *testing.B, steps int) *longFlows {
	type number = wrapperspb.Int64Value
	kind := &cajun.Kind{Name: "bench.v1.LongFlow", Delivery: guarantee.ExactlyOnce, Shards: 1}
	start := cajun.NewOneWay[*number](kind, "Start", cajun.MethodOptions{})
	signal := cajun.NewMethod[*number, *number](kind, "Signal", cajun.MethodOptions{})
	leave := cajun.NewMethod[*number, *number](kind, "Leave", cajun.MethodOptions{})

	f := new(longFlows)
	asks := make(chan struct{}, 1)
	code := func(p *cajun.Process[*longFlow], _ *number) error {
		f.replays.Add(1)
		result := func(context.Context, string) (string, error) { return strings.Repeat("some text ", 1000), nil }
		for i := range steps {
			if _, err := cajun.Step(p, fmt.Sprint("step ", i), result); err != nil {
				return err
			}
		}
		for i := int64(0); ; i++ {
			if err := p.Step(fmt.Sprint("ask ", i), func(context.Context, string) error { asks <- struct{}{}; return nil }); err != nil {
				return err
			}
			cajun.Wait(p, fmt.Sprint("wait ", i), time.Hour, func(a *longFlow) (bool, bool) { return true, a.signals.GetValue() > i })
		}
	}
	host := cajun.HostWithState(kind, func(self *cajun.Self, s *number) (*longFlow, error) { return &longFlow{self, s}, nil },
		cajun.HandleProcess(start, code),
		cajun.Handle(signal, func(a *longFlow, _ context.Context, n *number) (*number, error) { a.signals.Value++; return n, nil }),
		cajun.Handle(leave, func(a *longFlow, _ context.Context, n *number) (*number, error) { a.self.Passivate(); return n, nil }))
	meta := memmeta.New()
	records := f.countingStore()
	b.Cleanup(func() {
		meta.Close()
		records.Close()
	})
	node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithLogger(quiet()), host)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })

	pid := cajun.NewPid(node, kind, "a")
	call := func(m *cajun.Method[*number, *number]) {
		if _, err := m.Call(b.Context(), pid, new(number)); err != nil {
			b.Fatal(err)
		}
	}
	const rest = 300 * time.Millisecond // the run has ended by then
	f.signal = func() { call(signal); <-asks; time.Sleep(rest) }
	f.leave = func() { call(leave); time.Sleep(rest) }
	if err := start.Send(b.Context(), pid, new(number)); err != nil {
		b.Fatal(err)
	}
	<-asks
	time.Sleep(rest)
	return f
}

func (f *longFlows) countingStore() state.Store {
	count := func(rows []state.Row) {
		for _, row := range rows {
			f.bytesRead.Add(int64(len(row.Name) + len(row.Value)))
		}
	}
	return statetest.Wrap(memstate.New(), statetest.Hooks{
		Load: func(ctx context.Context, a state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
			snapshot, err := next(ctx, a, fence)
			count(snapshot.Rows)
			return snapshot, err
		},
		Rows: func(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
			page, err := next(ctx, q)
			count(page.Rows)
			return page, err
		},
	})
}
