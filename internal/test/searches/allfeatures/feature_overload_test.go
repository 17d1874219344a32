package allfeatures

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
)

const refusalsStoreNothing promise = "overload: a refused call has no effect"

// overloadedCommit is the usual time of a commit during a burst.
const overloadedCommit = 60 * time.Millisecond

// Overload adds bursts of calls with short deadlines, a slow store, and sometimes small mailboxes.
func (catalog) Overload() feature {
	return feature{15, []promise{refusalsStoreNothing}, func(w *history, r *rand.Rand) {
		capacity := faults.Pick(r, 0, 8)
		w.kinds = append(w.kinds, func(k *cajun.Kind) { k.MailboxCapacity = capacity })
		w.breaks = append(w.breaks, func(c *client) {
			if c.number == 0 {
				c.burst()
			}
		})
		isRefused := func(q *request) bool {
			return errors.Is(q.err, cajun.ErrOverloaded) || errors.Is(q.err, cajun.ErrMailboxFull)
		}
		w.reasons = append(w.reasons, isRefused)
		w.checks = append(w.checks, func() {
			for _, q := range w.requests {
				if isRefused(q) && cajun.OutcomeOf(q.err) != guarantee.MaybeExecuted {
					w.expect(refusalsStoreNothing, q.effect() == nil, "%v", q)
				}
				if errors.Is(q.err, cajun.ErrOverloaded) {
					w.numbers["refusals by overload"]++
				}
			}
		})
	}}
}

func (c *client) burst() {
	w := c.w
	d := c.draft
	w.stores.SetPace(overloadedCommit, w.commit)
	defer w.stores.SetPace(w.commit, w.commit/8)
	var calls sync.WaitGroup
	defer calls.Wait()
	d.depth = 2
	for range 200 {
		q := d.request(d.target())
		q.hasTimeout = true
		calls.Go(func() {
			ctx, cancel := context.WithTimeout(context.Background(), 200*time.Millisecond)
			defer cancel()
			_ = call(ctx, c, &q)
		})
		time.Sleep(5 * time.Millisecond)
	}
}
