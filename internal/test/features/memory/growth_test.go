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
	w     *world
	state *wrapperspb.BytesValue
}

// resize gives the state the size of the request.
func (s swelling) resize(_ context.Context, size *number) error {
	s.w.allocate(2 * (size.GetValue() - int64(len(s.state.GetValue()))))
	s.state.Value = make([]byte, size.GetValue())
	return nil
}

func (s swelling) OnPassivate(context.Context) error {
	s.w.allocate(-2 * int64(len(s.state.GetValue())))
	return nil
}

// The swellings together grow to twice the limit.
const swellingLimit, swellings, swollenSize = 32 * mib, 200, 160 << 10

// swellingWorld has small swellings in memory, and routers without a state that call them.
type swellingWorld struct {
	*world
	kind, router *cajun.Kind
	// call resizes a swelling, and returns its size before. relay resizes the swelling with the router's key.
	call, relay *cajun.Method[*number, *number]
	note        *cajun.OneWay[*number]
}

func withSwellings(t *testing.T, test func(*swellingWorld), opts ...cajun.Option) {
	w := &swellingWorld{kind: &cajun.Kind{Name: "test.v1.Swelling", Shards: 4, IdleTimeout: time.Hour, Delivery: cajun.ExactlyOnce},
		router: &cajun.Kind{Name: "test.v1.Router", Shards: 1, IdleTimeout: time.Hour}}
	w.call = cajun.NewMethod[*number, *number](w.kind, "Call", cajun.MethodOptions{})
	w.note = cajun.NewOneWay[*number](w.kind, "Note", cajun.MethodOptions{})
	w.relay = cajun.NewMethod[*number, *number](w.router, "Relay", cajun.MethodOptions{})
	spawn := func(_ *cajun.Self, s *wrapperspb.BytesValue) (swelling, error) {
		w.allocate(2 * int64(len(s.GetValue())))
		return swelling{w.world, s}, nil
	}
	call := func(s swelling, ctx context.Context, size *number) (*number, error) {
		before := wrapperspb.Int64(int64(len(s.state.GetValue())))
		return before, s.resize(ctx, size)
	}
	relay := func(self *cajun.Self, ctx context.Context, size *number) (*number, error) {
		return w.call.Call(ctx, cajun.NewPid(self, w.kind, self.Key()), size)
	}
	inWorld(t, func(t *testing.T, started *world) {
		w.world = started
		for i := range swellings {
			w.must(w.resizeByRouter(i, 1))
		}
		test(w)
		during(3 * time.Second)
		w.wantPeak(swellingLimit)
		for i := range swellings {
			w.must(w.resize(t.Context(), i, swollenSize, 0))
		}
	}, cajun.HostWithState(w.kind, spawn, cajun.Handle(w.call, call), cajun.HandleOneWay(w.note, swelling.resize)),
		cajun.Host(w.router, func(self *cajun.Self) (*cajun.Self, error) { return self, nil }, cajun.Handle(w.relay, relay)),
		cajun.WithMemoryLimit(swellingLimit), cajun.Options(opts...))
}

func (w *swellingWorld) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Error(err)
	}
}

func (w *swellingWorld) resize(ctx context.Context, i int, from, to int64) error {
	before, err := w.call.Call(ctx, cajun.NewPid(w.node, w.kind, fmt.Sprint(i)), wrapperspb.Int64(to))
	if err == nil && before.GetValue() != from {
		return fmt.Errorf("the state had %d bytes, want %d", before.GetValue(), from)
	}
	return err
}

func (w *swellingWorld) resizeByRouter(i int, to int64) error {
	_, err := w.relay.Call(w.t.Context(), cajun.NewPid(w.node, w.router, fmt.Sprint(i)), wrapperspb.Int64(to))
	return err
}

func growByCall(w *swellingWorld, i int) error { return w.resize(w.t.Context(), i, 1, swollenSize) }

func growByRouter(w *swellingWorld, i int) error { return w.resizeByRouter(i, swollenSize) }

func growAtomically(w *swellingWorld, i int) error {
	return cajun.Atomically(w.t.Context(), w.node, func(ctx context.Context) error { return w.resize(ctx, i, 1, swollenSize) })
}

func growByTimer(w *swellingWorld, i int) error {
	send := func(ctx context.Context, size *number) error {
		return w.note.Send(ctx, cajun.NewPid(w.node, w.kind, fmt.Sprint(i)), size)
	}
	return cajun.Schedule(w.t.Context(), send, wrapperspb.Int64(swollenSize),
		cajun.Timer{Name: "grow", After: time.Second + time.Duration(i)*time.Microsecond})
}

// TestStatesThatGrow lets actors in memory grow faster than the node measures its memory.
func TestStatesThatGrow(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for name, grow := range map[string]func(*swellingWorld, int) error{
		"calls": growByCall, "nested calls": growByRouter, "transactions": growAtomically, "timers": growByTimer,
	} {
		t.Run(name, func(t *testing.T) {
			withSwellings(t, func(w *swellingWorld) {
				for i := range swellings {
					w.must(grow(w, i))
				}
			})
		})
	}
}

// TestGrowthWaitsForCommits checks that only as many actors grow as the memory has room for copies of their commits.
func TestGrowthWaitsForCommits(t *testing.T) {
	for name, grow := range map[string]func(*swellingWorld, int) error{"calls": growByCall, "nested calls": growByRouter} {
		t.Run(name, func(t *testing.T) {
			store := new(slowStore)
			withSwellings(t, func(w *swellingWorld) {
				store.most.Store(0) // the start has stored the declarations of all methods together
				var callers sync.WaitGroup
				for i := range swellings {
					callers.Go(func() { w.must(grow(w, i)) })
					during(time.Millisecond)
				}
				callers.Wait()
				if most := store.most.Load(); most > 20 {
					w.t.Errorf("%d commits were on their way, want at most 20", most)
				}
			}, cajun.WithState(store.wrap(memstate.New())))
		})
	}
}
