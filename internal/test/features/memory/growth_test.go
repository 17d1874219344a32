package memory

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/memstate"
)

// A swelling is an actor whose state takes a part of the heap, encoded and decoded.
type swelling struct {
	w     *cells
	state *wrapperspb.BytesValue
	block *block
}

// resize gives the state the size of the request.
func (s swelling) resize(_ context.Context, size *number) error {
	s.w.grow(s.block, 2*(size.GetValue()-int64(len(s.state.GetValue()))))
	s.state.Value = make([]byte, size.GetValue())
	return nil
}

// The swellings together grow to twice the limit.
const swellingLimit, swellingCount, swollenSize = 32 * mib, 200, 160 << 10

// swellings has small swellings in memory, and routers without a state that call them.
type swellings struct {
	*cells
	kind, router *cajun.Kind
	// call resizes a swelling, and returns its size before. relay resizes the swelling with the router's key.
	call, relay *cajun.Method[*number, *number]
	note        *cajun.OneWay[*number]
}

func withSwellings(t *testing.T, test func(*swellings), opts ...cajun.Option) {
	w := &swellings{kind: &cajun.Kind{Name: "test.v1.Swelling", Shards: 4, IdleTimeout: time.Hour, Delivery: cajun.ExactlyOnce},
		router: &cajun.Kind{Name: "test.v1.Router", Shards: 1, IdleTimeout: time.Hour}}
	w.call = cajun.NewMethod[*number, *number](w.kind, "Call", cajun.MethodOptions{})
	w.note = cajun.NewOneWay[*number](w.kind, "Note", cajun.MethodOptions{})
	w.relay = cajun.NewMethod[*number, *number](w.router, "Relay", cajun.MethodOptions{})
	spawn := func(self *cajun.Self, s *wrapperspb.BytesValue) (swelling, error) {
		return swelling{w.cells, s, w.hold(self, 2*int64(len(s.GetValue())))}, nil
	}
	call := func(s swelling, ctx context.Context, size *number) (*number, error) {
		before := wrapperspb.Int64(int64(len(s.state.GetValue())))
		return before, s.resize(ctx, size)
	}
	relay := func(self *cajun.Self, ctx context.Context, size *number) (*number, error) {
		return w.call.Call(ctx, cajun.NewPid(self, w.kind, self.Key()), size)
	}
	withCells(t, func(t *testing.T, started *cells) {
		w.cells = started
		for i := range swellingCount {
			w.Must(w.resizeByRouter(i, 1))
		}
		test(w)
		<-time.After(3 * time.Second)
		w.wantPeak(swellingLimit)
		for i := range swellingCount {
			w.Must(w.resize(t.Context(), i, swollenSize, 0))
		}
	}, cajun.HostWithState(w.kind, spawn, cajun.Handle(w.call, call), cajun.HandleOneWay(w.note, swelling.resize)),
		cajun.Host(w.router, func(self *cajun.Self) (*cajun.Self, error) { return self, nil }, cajun.Handle(w.relay, relay)),
		cajun.WithMemoryLimit(swellingLimit), cajun.Options(opts...))
}

func (w *swellings) resize(ctx context.Context, i int, from, to int64) error {
	before, err := w.call.Call(ctx, cajun.NewPid(w.node, w.kind, fmt.Sprint(i)), wrapperspb.Int64(to))
	if err == nil && before.GetValue() != from {
		return fmt.Errorf("the state had %d bytes, want %d", before.GetValue(), from)
	}
	return err
}

func (w *swellings) resizeByRouter(i int, to int64) error {
	_, err := w.relay.Call(w.TB.Context(), cajun.NewPid(w.node, w.router, fmt.Sprint(i)), wrapperspb.Int64(to))
	return err
}

func growByCall(w *swellings, i int) error { return w.resize(w.TB.Context(), i, 1, swollenSize) }

func growByRouter(w *swellings, i int) error { return w.resizeByRouter(i, swollenSize) }

func growAtomically(w *swellings, i int) error {
	return cajun.Atomically(w.TB.Context(), w.node, func(ctx context.Context) error { return w.resize(ctx, i, 1, swollenSize) })
}

func growByTimer(w *swellings, i int) error {
	send := func(ctx context.Context, size *number) error {
		return w.note.Send(ctx, cajun.NewPid(w.node, w.kind, fmt.Sprint(i)), size)
	}
	return cajun.Schedule(w.TB.Context(), send, wrapperspb.Int64(swollenSize),
		cajun.Timer{Name: "grow", After: time.Second + time.Duration(i)*time.Microsecond})
}

// TestStatesThatGrow lets actors in memory grow faster than the node measures its memory.
func TestStatesThatGrow(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for name, grow := range map[string]func(*swellings, int) error{
		"calls": growByCall, "nested calls": growByRouter, "transactions": growAtomically, "timers": growByTimer,
	} {
		t.Run(name, func(t *testing.T) {
			withSwellings(t, func(w *swellings) {
				for i := range swellingCount {
					w.Must(grow(w, i))
				}
			})
		})
	}
}

// TestGrowthWaitsForCommits checks that only as many actors grow as the memory has room for copies of their commits.
func TestGrowthWaitsForCommits(t *testing.T) {
	for name, grow := range map[string]func(*swellings, int) error{"calls": growByCall, "nested calls": growByRouter} {
		t.Run(name, func(t *testing.T) {
			store := new(slowStore)
			withSwellings(t, func(w *swellings) {
				store.most.Store(0) // the start has stored the declarations of all methods together
				var callers sync.WaitGroup
				for i := range swellingCount {
					callers.Go(func() {
						if err := grow(w, i); err != nil {
							w.Error(err)
						}
					})
					<-time.After(time.Millisecond)
				}
				callers.Wait()
				if most := store.most.Load(); most > 20 {
					w.Errorf("%d commits were on their way, want at most 20", most)
				}
			}, cajun.WithState(store.wrap(memstate.New())))
		})
	}
}
