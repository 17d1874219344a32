package processes

import (
	"bytes"
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestIndexBuildingErrorKeepsItsStoredName checks the name under which v0.6.0 has stored this type, and looks for it.
func TestIndexBuildingErrorKeepsItsStoredName(t *testing.T) {
	const name = "*github.com/cajun-go/cajun/internal/view/query.IndexBuildingError"
	harness.FakeTime(t, func(t *testing.T) {
		var isStored atomic.Bool
		store := statetest.Wrap(memstate.New(), statetest.Hooks{Commit: func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
			for _, c := range commits {
				for _, row := range c.Put {
					isStored.CompareAndSwap(false, bytes.Contains(row.Value, []byte(name)))
				}
			}
			return next(ctx, commits)
		}})
		_, pid := startOne(t, func(p *process) error {
			_, isFound := errors.AsType[*cajun.IndexBuildingError](failWith(p, "find", new(cajun.IndexBuildingError)))
			return setEnd(p, isFound)
		}, cajun.WithState(store))

		if isFound := await(t, pid, "end").GetBoolValue(); !isFound || !isStored.Load() {
			t.Errorf("the error is found: %v; its name is stored: %v", isFound, isStored.Load())
		}
	})
}
