package allfeatures

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"

	"connectrpc.com/connect/v2"
	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	lettersGoFirst promise = "messages: no message overtakes a dead letter that is retried"
	refusalsEnd    promise = "messages: one that its handler refuses is given up at once"
)

// refusalText is the text of the errors with which messages are refused.
const refusalText = "refused on purpose"

// failuresOfLetter is the number of failures after which a message is a dead letter.
const failuresOfLetter = 10

// Outages adds messages that fail until they are dead letters. Some of them then fail a few more times. Others are refused
// once, so that only a mistake runs them behind later ones.
func (catalog) Outages() feature {
	return feature{15, []promise{lettersGoFirst, refusalsEnd}, func(w *history, _ *rand.Rand) {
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
		w.addRefusals()
		w.checks = append(w.checks, w.checkOutages)
	}}
}

func (w *history) addRefusals() {
	var isMended atomic.Bool
	w.addWork(1, func(d draft) (string, func(context.Context, agent) error) {
		refusal := faults.Pick[error](d.Rand, cajun.Final(errors.New(refusalText)), connect.NewError(connect.CodeInvalidArgument, refusalText))
		var isRefused atomic.Bool
		to := d.cell()
		p := d.planOf(&step{text: "refuse", rank: 2, do: func(context.Context, *run) error {
			if isMended.Load() || isRefused.Swap(true) {
				return nil
			}
			return refusal
		}})
		return "refused Tell " + to, func(ctx context.Context, from agent) error {
			return send(ctx, from, &request{way: wayTell, to: to, plan: p, mayLack: isRefused.Load}, promisesv1cajun.CellPid.Tell)
		}
	})

	w.repairs = append(w.repairs, func(ctx context.Context) {
		isMended.Store(true)
		letters, _ := w.deadLetters(ctx) // the feature Work finds those that stay
		for _, letter := range letters {
			if strings.Contains(letter.Reason, refusalText) {
				err := w.cluster.Client().Discard(ctx, letter)
				w.locked(func() { w.expect(refusalsEnd, err == nil && letter.NextAttempt.IsZero(), "%+v: %v", letter, err) })
			}
		}
	})
}

// checkOutages checks the messages that have become dead letters. The feature Messages checks all others, too.
func (w *history) checkOutages() {
	for a, b := range w.pairs() {
		if a.way == wayTell && b.way == wayTell && a.failures >= failuresOfLetter {
			w.expectOrder(lettersGoFirst, a, b)
		}
	}
}
