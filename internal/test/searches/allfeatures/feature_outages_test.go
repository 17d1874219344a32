package allfeatures

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const lettersGoFirst promise = "messages: a later message overtakes a dead letter only if that fails again"

// failuresOfLetter is the number of failures after which a message is a dead letter.
const failuresOfLetter = 10

// Outages adds messages that fail until they are dead letters. Some of them then fail a few more times.
func (catalog) Outages() feature {
	return feature{15, []promise{lettersGoFirst}, func(w *history, _ *rand.Rand) {
		var outages atomic.Int64
		w.addWork(1, func(d draft) (string, func(context.Context, agent) error) {
			by, method := wayTell, oneWay(promisesv1cajun.CellPid.Tell)
			if w.has["queues"] && d.IntN(3) == 0 {
				by, method = wayWork, promisesv1cajun.CellPid.Work
			}

			var failures int64
			if outages.Add(1) <= 4 { // each one holds its sender's messages for seconds
				failures = faults.Pick[int64](d.Rand, failuresOfLetter, failuresOfLetter, failuresOfLetter+3)
			}
			var runs atomic.Int64
			d = d.sent(d.cell())
			p := d.plan(failStep(func() bool { return runs.Add(1) <= failures }, false))
			return fmt.Sprint(by, " in an outage ", d.actor), func(ctx context.Context, from agent) error {
				return send(ctx, from, &request{way: by, to: d.actor, plan: p}, method)
			}
		})
		w.checks = append(w.checks, w.checkOutages)
	}}
}

// checkOutages checks the messages that may have become dead letters with their last failure. The other features leave these out.
func (w *history) checkOutages() {
	for a, b := range w.pairs() {
		isOrdered := a.way == b.way && (a.way == wayTell || a.way == wayWork)
		if !isOrdered || a.failures+w.crashes != failuresOfLetter {
			continue
		}
		if w.timeOf(a.effect().id)-w.timeOf(a.began) < time.Minute { // otherwise it may have been a dead letter earlier
			w.expectOrder(lettersGoFirst, a, b)
		}
	}
}
