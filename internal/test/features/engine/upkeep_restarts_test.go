package engine_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// These tests have nodes that live much shorter than the intervals of their upkeep. They do not use Advance, which does the upkeep itself.

const fleetingShards = 32

// fleeting is a cluster with one node, and actors in most shards.
type fleeting struct {
	*harness.World
	kind  *cajun.Kind
	store state.Store
}

func startFleeting(t *testing.T, ttl time.Duration, hooks statetest.Hooks) fleeting {
	kind := &cajun.Kind{Name: "probe.v1.Fleeting", TTL: ttl, Shards: fleetingShards, Delivery: guarantee.ExactlyOnce}
	add := cajun.NewMethod[*probev1.AddRequest, *probev1.AddReply](kind, "Add", cajun.MethodOptions{})
	s := newStage()
	host := cajun.HostWithState(kind, func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
		return &counter{stage: s, self: self, state: st}, nil
	}, cajun.Handle(add, (*counter).Add))
	store := memstate.New()
	w := fleeting{harness.Start(t, 1, host, cajun.WithState(statetest.Wrap(store, hooks)), harness.Quiet()), kind, store}

	for n := range 10 * fleetingShards {
		_, err := add.Call(t.Context(), cajun.NewPid(w.Node(0), kind, fmt.Sprint(n)), &probev1.AddRequest{Amount: 1})
		w.Must(err)
	}
	return w
}

// replaceFor replaces the node after each life, until a time has passed.
func (w fleeting) replaceFor(total, life time.Duration) {
	for end := time.Now().Add(total); time.Now().Before(end); {
		harness.Pass(min(life, time.Until(end)))
		next := w.Add()
		w.Must(w.Node(next - 1).Drain(w.TB.Context()))
	}
}

func (w fleeting) stored() int {
	return len(harness.Must(w.store.Find(w.TB.Context(), state.Range{Kind: w.kind.Name, Index: "*", Limit: 1000})))
}

func TestShortLivedNodesKeepBoundOfTTL(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const ttl = 2 * time.Hour
		w := startFleeting(t, ttl, statetest.Hooks{})
		all := w.stored()
		w.replaceFor(ttl-time.Minute, 5*time.Minute)
		if got := w.stored(); got != all {
			t.Errorf("before their ttl, %d of %d actors are stored", got, all)
		}
		w.replaceFor(time.Minute+ttl/8, 3*time.Minute)
		if got := w.stored(); got > 0 {
			t.Errorf("an eighth of the ttl late, %d actors are stored", got)
		}
	})
}

// TestTakeoverReadsAgendaOnce has actors that are not due, so a new node has no reason for a search.
func TestTakeoverReadsAgendaOnce(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var reads atomic.Int64
		count := func(ctx context.Context, shard state.Shard, after string, limit int, next statetest.AgendaFunc) ([]state.Entry, error) {
			reads.Add(1)
			return next(ctx, shard, after, limit)
		}
		w := startFleeting(t, 24*time.Hour, statetest.Hooks{Agenda: count})
		w.replaceFor(time.Second, time.Second)
		harness.Pass(5 * time.Second)
		before := reads.Load()
		harness.Pass(10 * time.Minute)
		if more := reads.Load() - before; before == 0 || more > 0 {
			t.Errorf("after %d reads of agendas for the takeovers, the node has made %d more", before, more)
		}
	})
}

// TestShortLivedNodesPruneAllShards has a round that takes five times as long as a node lives.
func TestShortLivedNodesPruneAllShards(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var pruned sync.Map
		slowly := func(ctx context.Context, p state.Pruning, next statetest.PruneFunc) (state.RowPosition, error) {
			if !sleep.For(ctx, 28*time.Second) {
				return state.RowPosition{}, ctx.Err()
			}
			pruned.Store(p.Shard, true)
			return next(ctx, p)
		}
		w := startFleeting(t, 0, statetest.Hooks{Prune: slowly})
		w.replaceFor(2*time.Hour, 3*time.Minute)
		for _, used := range harness.Must(w.store.Fences(t.Context(), state.Shard{}, 100)) {
			if _, isPruned := pruned.Load(used.Shard); !isPruned && used.Shard.Kind == w.kind.Name {
				t.Errorf("no node has pruned the keys of %v", used.Shard)
			}
		}
	})
}
