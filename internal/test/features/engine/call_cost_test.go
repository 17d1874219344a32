package engine_test

import (
	"context"
	"runtime"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// TestCostOfCalls counts what a local call allocates, besides its messages. It is not parallel, because the counts are those of the whole
// program.
func TestCostOfCalls(t *testing.T) {
	if invariant.Enabled || testing.CoverMode() != "" {
		t.Skip("the assertions and the race detector allocate")
	}
	const calls = 4000

	bubble.Test(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "probe.v1.Meter", Delivery: guarantee.AtMostOnce, Shards: 1, MailboxCapacity: 2 * calls}
		shared := cajun.MethodOptions{Immutable: true}
		ask := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Ask", shared)
		tell := cajun.NewOneWay[*probev1.EchoRequest](kind, "Tell", shared)
		relay := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Relay", shared)
		request, reply := new(probev1.EchoRequest), new(probev1.EchoReply)

		tellAll := func(ctx context.Context, to cajun.Pid) (*probev1.EchoReply, error) {
			for range calls {
				if err := tell.Send(ctx, to, request); err != nil {
					return nil, err
				}
			}
			return ask.Call(ctx, to, request)
		}
		host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
			cajun.Handle(ask, func(*cajun.Self, context.Context, *probev1.EchoRequest) (*probev1.EchoReply, error) {
				return reply, nil
			}),
			cajun.HandleOneWay(tell, func(_ *cajun.Self, ctx context.Context, _ *probev1.EchoRequest) error { return ctx.Err() }),
			cajun.Handle(relay, func(self *cajun.Self, ctx context.Context, _ *probev1.EchoRequest) (*probev1.EchoReply, error) {
				return tellAll(ctx, cajun.NewPid(self, kind, "next"))
			}))
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), harness.Quiet(), host)
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		pid := cajun.NewPid(node, kind, "first")

		askAll := func() (_ *probev1.EchoReply, err error) {
			for i := 0; i < calls && err == nil; i++ {
				_, err = ask.Call(t.Context(), pid, request)
			}
			return nil, err
		}
		for _, c := range []struct {
			name     string
			run      func() (*probev1.EchoReply, error)
			maxBytes uint64
		}{
			{"request", askAll, 216},
			{"one-way call", func() (*probev1.EchoReply, error) { return tellAll(t.Context(), pid) }, 168},
			{"one-way call of a handler", func() (*probev1.EchoReply, error) { return relay.Call(t.Context(), pid, request) }, 168},
		} {
			var before, after runtime.MemStats
			for range 2 { // the first run activates the actors, and fills the pools
				runtime.ReadMemStats(&before)
				if _, err := c.run(); err != nil {
					t.Fatal(err)
				}
				runtime.ReadMemStats(&after)
			}

			allocations, bytes := (after.Mallocs-before.Mallocs)/calls, (after.TotalAlloc-before.TotalAlloc)/calls
			if allocations > 1 || bytes > c.maxBytes {
				t.Errorf("a %s takes %d allocations and %d bytes, want 1 and at most %d", c.name, allocations, bytes, c.maxBytes)
			}
		}
	})
}
