package allfeatures

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
)

const (
	keptPrefix = "kept failure of run "

	keptErrorsArrive promise = "delivery: the caller of a handler that keeps its changes gets its error, with the outcome Kept"
	keptWorkEnds     promise = "delivery: a message or a timer whose error keeps its changes is not retried"
)

// Keep lets handlers end with an error that keeps their changes, and lets callers pass such errors on. The trace records that error as a
// reply, so the other features check the turn like a success.
func (catalog) Keep() feature {
	return feature{50, []promise{keptErrorsArrive, keptWorkEnds}, func(w *history, _ *rand.Rand) {
		w.addStep(2, func(d draft) *step {
			if d.reads {
				return nil
			}
			return keepStep()
		})
		w.addStep(1, drawPassingOn)
		w.reasons = append(w.reasons, func(q *request) bool { return keptRun(q.err) != 0 })
		w.checks = append(w.checks, w.checkKept)
	}}
}

func keepStep() *step {
	return &step{text: "keep", rank: 3, do: func(_ context.Context, r *run) error {
		ways := []way{wayDo, wayAtomically, wayTell, wayWork, wayLine, waySendAll, "timer"}
		if r.request == nil || r.isHook || !slices.Contains(ways, r.request.way) {
			return nil
		}
		r.w.locked(func() { r.keeps = true })
		return cajun.Keep(connect.Errorf(connect.CodeDataLoss, "%s%d", keptPrefix, r.id))
	}}
}

// drawPassingOn draws a call whose handler keeps its changes, and whose caller fails with that error.
func drawPassingOn(d draft) *step {
	to, ok := d.callee()
	if !ok || d.isSure || d.reads || d.isWork {
		return nil
	}
	model := request{way: wayDo, to: to, plan: d.called(to).plan(keepStep())}
	wraps := faults.Pick(d.Rand, false, true)
	return &step{text: "pass on the error of " + to, rank: 2, do: func(ctx context.Context, r *run) error {
		q := model
		err := call(ctx, r, &q)
		switch {
		case keptRun(err) == 0:
			return passOn(err)
		case wraps:
			return fmt.Errorf("wrapped: %w", err)
		}
		return err
	}}
}

// keptRun returns the run that has first returned an error with Keep, or 0.
func keptRun(err error) int64 {
	if connect.CodeOf(err) != connect.CodeDataLoss {
		return 0
	}
	return numberAfter(err.Error(), keptPrefix)
}

// isKept reports whether the error of a request takes the place of its reply.
func isKept(err error) bool { return err != nil && cajun.OutcomeOf(err) == guarantee.Kept }

func (w *history) checkKept() {
	for _, q := range w.requests {
		if q.reply != nil && q.err == nil && (q.reply.keeps || q.isKept) {
			w.expect(keptErrorsArrive, q.reply.keeps && q.isKept, "%v has got %v", q, q.reply)
		}
		if r := q.effect(); q.isWork && r != nil && r.keeps && w.isCalm() {
			w.expect(keptWorkEnds, r == q.runs[len(q.runs)-1], "%v runs again after %v", q, r)
		}
	}
}
