package allfeatures

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

const unreadTimersStay promise = "timers: an actor keeps the timers that it has not loaded"

// ManyTimers gives one cell more timers than a load reads, so that those of the other features are read on demand. They are never due.
func (catalog) ManyTimers() feature {
	return feature{10, []promise{unreadTimersStay}, func(w *history, _ *rand.Rand) {
		const timers = journal.FirstRows + 20
		name := func(i int) string { return fmt.Sprint("!", i) } // before the other names
		var (
			cell  string
			began moment
			isSet [timers]bool
		)

		w.addOperation(3, func(ctx context.Context, c *client) {
			to := c.cell()
			isFirst := false
			w.locked(func() {
				isFirst = cell == ""
				if isFirst {
					cell = to
					began = w.note("a client gives many timers to", to)
				}
			})
			if !isFirst {
				return
			}
			pid := promisesv1cajun.NewCellPid(c.node(), to)
			for i := range timers {
				if cajun.Schedule(ctx, pid.Tell, new(promisesv1.Request), cajun.Timer{Name: name(i), After: cajun.MaxDelay - time.Hour}) != nil {
					return
				}
				w.locked(func() { isSet[i] = true })
			}
		})

		// The timers go in the end, because an actor with a timer outlives its ttl.
		w.repairs = append(w.repairs, func(ctx context.Context) {
			if cell == "" {
				return
			}
			pid := promisesv1cajun.NewCellPid(w.cluster.Client(), cell)
			for i := range timers {
				_, err := cajun.TimerOf(pid, name(i)).Status(ctx)
				w.locked(func() {
					isLost := isSet[i] && errors.Is(err, cajun.ErrNoTimer) && !w.store.isDeletedAfter(cell, began)
					w.expect(unreadTimersStay, !isLost, "%s has lost the timer %s", cell, name(i))
				})
				_ = cajun.Unschedule(ctx, pid, name(i)) // the check of the ttl reports it
			}
		})
	}}
}
