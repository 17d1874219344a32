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
	"github.com/cajun-go/cajun/state/memstate"
)

// TestCostOfTransfer counts what a transaction of two actors on one node allocates, including the store in memory. It is not parallel,
// because the counts are those of the whole program.
func TestCostOfTransfer(t *testing.T) {
	if invariant.Enabled || testing.CoverMode() != "" {
		t.Skip("the assertions and the race detector allocate")
	}
	const transfers, maxAllocations, maxBytes = 200, 122, 12_500

	bubble.Test(t, func(t *testing.T) {
		type account struct {
			self  *cajun.Self
			state *probev1.CounterState
		}
		kind := &cajun.Kind{Name: "probe.v1.Payer", Delivery: guarantee.ExactlyOnce, Shards: 1}
		add := cajun.NewMethod[*probev1.AddRequest, *probev1.AddReply](kind, "Add", cajun.MethodOptions{})
		handler := cajun.Handle(add, func(a *account, ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
			a.state.Sum += r.GetAmount()
			if r.GetAmount() > 0 {
				return &probev1.AddReply{Sum: a.state.Sum}, nil
			}
			return add.Call(ctx, cajun.NewPid(a.self, kind, "payee"), &probev1.AddRequest{Amount: -r.GetAmount()})
		})
		spawn := func(self *cajun.Self, s *probev1.CounterState) (*account, error) { return &account{self, s}, nil }
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()),
			harness.Quiet(), cajun.HostWithState(kind, spawn, handler))
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()

		var paid int64
		pay := func() {
			for range transfers {
				paid++
				reply, err := add.Call(t.Context(), cajun.NewPid(node, kind, "payer"), &probev1.AddRequest{Amount: -1})
				if err != nil || reply.GetSum() != paid {
					t.Fatalf("the payee has %d, want %d: %v", reply.GetSum(), paid, err)
				}
			}
		}
		pay() // loads the actors, and fills the pools
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		pay()
		runtime.ReadMemStats(&after)

		allocations, bytes := (after.Mallocs-before.Mallocs)/transfers, (after.TotalAlloc-before.TotalAlloc)/transfers
		t.Logf("a transfer takes %d allocations and %d bytes", allocations, bytes)
		if allocations > maxAllocations || bytes > maxBytes {
			t.Errorf("want at most %d allocations and %d bytes", maxAllocations, maxBytes)
		}
	})
}
