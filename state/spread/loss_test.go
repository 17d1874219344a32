package spread_test

import (
	"context"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/spread"
)

// losing is a store that reports one loss.
type losing struct{ state.Store }

func (s losing) Limits() state.Limits {
	l := s.Store.Limits()
	l.Losses = s
	return l
}

func (losing) Watch(_ context.Context, lost func(partition int)) { lost(0) }

// TestLossNamesItsPartition checks that a node learns which of several databases may have lost commits.
func TestLossNamesItsPartition(t *testing.T) {
	list := stores(3)
	if spread.New(list...).Limits().Losses != nil {
		t.Error("stores that notice no loss are watched")
	}
	list[2] = losing{list[2]}
	var lost []int
	spread.New(list...).Limits().Losses.Watch(t.Context(), func(partition int) { lost = append(lost, partition) })
	if !slices.Equal(lost, []int{2}) {
		t.Errorf("these partitions have lost commits: %v", lost)
	}
}
