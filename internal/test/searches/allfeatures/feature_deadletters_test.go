package allfeatures

import (
	"context"
	"math/rand/v2"
	"sync/atomic"

	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const lettersStay promise = "messages: a message that is given up is a dead letter, and can be sent again"

// DeadLetters adds messages that fail until an operator sends them again.
func (catalog) DeadLetters() feature {
	return feature{25, []promise{lettersStay}, func(w *history, _ *rand.Rand) {
		var isMended atomic.Bool
		w.addWork(1, func(d draft) (string, func(context.Context, agent) error) {
			to := d.cell()
			p := d.planOf(failStep(func() bool { return !isMended.Load() }, false))
			return "Try " + to, func(ctx context.Context, from agent) error {
				q := &request{way: "Try", to: to, plan: p}
				q.mayLack = func() bool {
					keeper := to
					if q.from != nil {
						keeper = q.from.key
					}
					return len(q.runs) > 0 && (!isMended.Load() || w.store.isDeletedAfter(keeper, q.runs[0].id))
				}
				return send(ctx, from, q, promisesv1cajun.CellPid.Try)
			}
		})
		w.repairs = append(w.repairs, func(ctx context.Context) {
			isMended.Store(true)
			letters, _ := w.deadLetters(ctx) // the feature Work finds those that stay
			for _, letter := range letters {
				if letter.Method == "Try" {
					err := w.cluster.Client().Resend(ctx, letter)
					w.locked(func() { w.expect(lettersStay, err == nil, "%+v: %v", letter, err) })
				}
			}
		})
	}}
}

func (a *actor) Try(ctx context.Context, m *promisesv1.Request) error { return a.work(ctx, m) }
