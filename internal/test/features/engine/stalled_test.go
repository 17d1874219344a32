package engine_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// unlistingStore fails the requests of background work while isBroken is true. Loads and commits succeed.
type unlistingStore struct {
	state.Store
	isBroken atomic.Bool
}

var errUnlisted = errors.New("the list is broken")

func (s *unlistingStore) AgendaShards(ctx context.Context, kind string, from uint32, limit int) ([]uint32, error) {
	if s.isBroken.Load() {
		return nil, errUnlisted
	}
	return s.Store.AgendaShards(ctx, kind, from, limit)
}

func (s *unlistingStore) Agenda(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Entry, error) {
	if s.isBroken.Load() {
		return nil, errUnlisted
	}
	return s.Store.Agenda(ctx, shard, after, limit)
}

func (s *unlistingStore) AllowsPruning(state.Store) bool { return true }

func (s *unlistingStore) Prune(context.Context, state.Pruning) (state.RowPosition, error) {
	if s.isBroken.Load() {
		return state.RowPosition{}, errUnlisted
	}
	return state.RowPosition{}, nil
}

// TestStalledBackgroundWork checks that the gauge and the API show background work while it fails, and not for long afterwards.
func TestStalledBackgroundWork(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		store := &unlistingStore{Store: memstate.New()}
		w := newWorld(t, 1, cajun.WithState(store))
		node := w.Node(0)
		want := func(isStalled bool) {
			t.Helper()
			reply, err := node.Runtime().Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
			if err != nil {
				t.Fatal(err)
			}
			listed := make(map[string]bool)
			for _, s := range reply.GetStalled() {
				listed[s.GetWork()] = strings.Contains(s.GetError(), errUnlisted.Error())
			}
			for _, work := range []string{"timers", "expiry", "key_pruning"} {
				gauge := metricsOf(t, node)[`cajun_background_behind_seconds{cajun_work="`+work+`"}`]
				if listed[work] != isStalled || gauge == "" || (gauge != "0") != isStalled {
					t.Errorf("%s is listed: %t, and its gauge is %q; want stalled: %t", work, listed[work], gauge, isStalled)
				}
			}
		}

		store.isBroken.Store(true)
		if _, err := w.counterOn(0, 0, "a").Add(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(61 * time.Minute)
		want(true)

		store.isBroken.Store(false)
		time.Sleep(2 * time.Minute)
		want(false)
	})
}
