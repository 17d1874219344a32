package spread_test

import (
	"context"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// losing returns a store that reports one loss.
func losing(store state.Store) state.Store {
	return statetest.Wrap(store, statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.Losses = oneLoss{}
		return l
	}})
}

type oneLoss struct{}

func (oneLoss) Watch(_ context.Context, lost func(partition int)) { lost(0) }

// TestLossNamesItsPartition checks that a node learns which of several databases may have lost commits.
func TestLossNamesItsPartition(t *testing.T) {
	list := stores(3)
	if spread.New(list...).Limits().Losses != nil {
		t.Error("stores that notice no loss are watched")
	}
	list[2] = losing(list[2])
	var lost []int
	spread.New(list...).Limits().Losses.Watch(t.Context(), func(partition int) { lost = append(lost, partition) })
	if !slices.Equal(lost, []int{2}) {
		t.Errorf("these partitions have lost commits: %v", lost)
	}
}
