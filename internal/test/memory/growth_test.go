package memory

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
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

// TestStatesThatGrow lets small actors in memory grow to twice the limit, faster than the node measures its memory.
func TestStatesThatGrow(t *testing.T) {
	const limit, actors, size = 32 * mib, 200, 160 << 10
	for _, way := range []string{"calls", "nested calls", "transactions", "timers"} {
		t.Run(way, func(t *testing.T) {
			var present *world
			kind := &cajun.Kind{Name: "test.v1.Swelling", Shards: 4, IdleTimeout: time.Hour, Delivery: cajun.ExactlyOnce}
			call := cajun.NewMethod[*number, *number](kind, "Call", cajun.MethodOptions{})
			note := cajun.NewOneWay[*number](kind, "Note", cajun.MethodOptions{})
			host := cajun.HostWithState(kind, func(_ *cajun.Self, s *wrapperspb.BytesValue) (swelling, error) {
				present.allocate(2 * int64(len(s.GetValue())))
				return swelling{present, s}, nil
			}, cajun.HandleOneWay(note, swelling.resize), cajun.Handle(call, func(s swelling, ctx context.Context, r *number) (*number, error) {
				before := wrapperspb.Int64(int64(len(s.state.GetValue())))
				return before, s.resize(ctx, r)
			}))
			router := &cajun.Kind{Name: "test.v1.Router", Shards: 1}
			relay := cajun.NewMethod[*text, *number](router, "Relay", cajun.MethodOptions{})
			hostRouter := cajun.Host(router, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
				cajun.Handle(relay, func(self *cajun.Self, ctx context.Context, key *text) (*number, error) {
					return call.Call(ctx, cajun.NewPid(self, kind, key.GetValue()), wrapperspb.Int64(size))
				}))
			inWorld(t, func(t *testing.T, w *world) {
				present = w
				resize := func(ctx context.Context, pid cajun.Pid, from, to int64) error {
					before, err := call.Call(ctx, pid, wrapperspb.Int64(to))
					if err == nil && before.GetValue() != from {
						return fmt.Errorf("the state had %d bytes, want %d", before.GetValue(), from)
					}
					return err
				}
				each := func(f func(i int, pid cajun.Pid) error) {
					for i := range actors {
						if err := f(i, cajun.NewPid(w.node, kind, fmt.Sprint(i))); err != nil {
							t.Fatal(err)
						}
					}
				}
				each(func(_ int, pid cajun.Pid) error { return resize(t.Context(), pid, 0, 1) })
				each(func(i int, pid cajun.Pid) error {
					grow := func(ctx context.Context) error { return resize(ctx, pid, 1, size) }
					switch way {
					case "transactions":
						return cajun.Atomically(t.Context(), w.node, grow)
					case "nested calls":
						_, err := relay.Call(t.Context(), cajun.NewPid(w.node, router, "router"), wrapperspb.String(pid.Key()))
						return err
					case "timers":
						send := func(ctx context.Context, r *number) error { return note.Send(ctx, pid, r) }
						return cajun.Schedule(t.Context(), send, wrapperspb.Int64(size),
							cajun.Timer{Name: "grow", After: time.Second + time.Duration(i)*time.Microsecond})
					}
					return grow(t.Context())
				})
				during(3 * time.Second)
				w.wantPeak(limit)
				each(func(_ int, pid cajun.Pid) error { return resize(t.Context(), pid, size, 0) })
			}, host, hostRouter, cajun.WithMemoryLimit(limit))
		})
	}
}
