package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has a workflow with more steps than a load returns.

const longSteps = journal.FirstRows + 20

// longProgram has that workflow. Its last steps are a, b, a Sleep and c.
func (w *adminOrders) longProgram() cajun.Option {
	return cajun.Options(cajun.WithProcessReplay(false), hostAdmin(1, func(p *adminProcess) error {
		for i := range longSteps {
			got, err := cajun.Step(p, fmt.Sprint("step ", i), func(_ context.Context, key string) (int, error) {
				if i == longSteps-1 {
					w.call(p, "last", key)
				}
				return i, nil
			})
			if err != nil || got != i {
				return errors.Join(err, errors.New("another result"))
			}
		}
		err := w.steps(p, "a", "b")
		p.Sleep("z", time.Minute)
		return errors.Join(err, w.steps(p, "c"))
	}))
}

func TestActivationLeavesFinishedSteps(t *testing.T) {
	var stepsRead atomic.Int64
	var isAway atomic.Bool
	hooks := statetest.Hooks{Rows: func(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
		if isAway.Load() {
			return state.RowPage{}, errors.New("the store is away")
		}
		page, err := next(ctx, q)
		for _, row := range page.Rows {
			if strings.HasPrefix(row.Name, string(journal.Step)) {
				stepsRead.Add(1)
			}
		}
		return page, err
	}}
	withAdminHooks(t, hooks, func(t *testing.T, w *adminOrders) {
		w.deploy(w.longProgram())
		w.start("17")
		w.wantCalls("last a b")

		w.deploy(w.longProgram())
		stepsRead.Store(0)
		w.wantTurns("17", "")
		if n := stepsRead.Load(); n != 1 {
			t.Errorf("the activation has read %d steps beside the first rows, want only the Sleep", n)
		}

		isAway.Store(true)
		time.Sleep(time.Minute)
		w.wantCalls("")
		isAway.Store(false)
		time.Sleep(time.Minute)
		w.wantCalls("c")
	})
}

// TestOperatorsChangeLongLog has the code of the workflow in the cache, or its finished steps only in the store.
func TestOperatorsChangeLongLog(t *testing.T) {
	for _, isCold := range []bool{false, true} {
		t.Run(fmt.Sprint("cold=", isCold), func(t *testing.T) {
			withAdmin(t, func(t *testing.T, w *adminOrders) {
				leave := func() {
					if isCold {
						w.deploy(w.longProgram())
					}
				}
				w.deploy(w.longProgram())
				w.start("17")
				w.wantCalls("last a b")

				leave()
				w.rewind("b")
				w.wantCalls("b")

				leave()
				w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_CANCEL))
				if n := len(w.latest("17").GetSteps()); n < 10 {
					t.Errorf("the record of the ended workflow has only %d steps", n)
				}
				time.Sleep(time.Minute)
				w.wantCalls("")
			})
		})
	}
}
