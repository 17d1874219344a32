package allfeatures

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

const (
	abandonedIsLost promise = "operations: nothing that an abandoned handler does is stored"
	hangEnds        promise = "operations: an actor continues without a handler that ignores its context"
)

// A hang is a run that ignores its context until its node has abandoned it.
type hang struct {
	run *run
	// ended is the moment at which it continues with its plan, or 0.
	ended moment
}

// Hangs lets a few handlers block. In half of the histories, an operator passivates their actors. In the others, the nodes abandon them,
// and stored work hangs, too.
func (catalog) Hangs() feature {
	return feature{20, []promise{abandonedIsLost, hangEnds}, func(w *history, r *rand.Rand) {
		var hangs []*hang
		var blocked sync.WaitGroup
		var budget atomic.Int64
		budget.Store(faults.Pick[int64](r, 1, 2))
		hasOperator := r.IntN(2) > 0

		w.addStep(1, func(d draft) *step {
			if d.actor == "" || d.isSure {
				return nil
			}
			return &step{text: "hang", do: func(ctx context.Context, r *run) error {
				passivates := hasOperator || w.has["imports"] // an import does not wait for minutes
				if passivates && r.request != nil && r.request.isWork {
					return nil // it would become a dead letter, which later work overtakes
				}
				if !w.isLoaded.Load() || budget.Add(-1) < 0 {
					return nil
				}
				h := &hang{run: r}
				w.locked(func() { hangs = append(hangs, h); blocked.Add(1) })
				defer blocked.Done()
				h.block(ctx, passivates)
				return nil
			}}
		})
		w.endings = append(w.endings, func(context.Context) { blocked.Wait() })

		w.reasons = append(w.reasons, func(q *request) bool {
			hasNoTimeLeft := w.timeOf(q.ended)-w.timeOf(q.began) > cajun.DefaultCallTimeout-time.Second
			isLate := hasNoTimeLeft || connect.CodeOf(q.err) == connect.CodeDeadlineExceeded
			// An actor also refuses the calls that would wait too long behind the hang, or behind a handler that waits for it.
			isRefused := errors.Is(q.err, cajun.ErrOverloaded) && says(q.err, "too many calls wait for one actor")
			return (isLate || isRefused) && slices.ContainsFunc(hangs, func(h *hang) bool { return h.overlaps(q) })
		})
		w.checks = append(w.checks, func() {
			for _, h := range hangs {
				w.expect(abandonedIsLost, h.run.stored == 0 && h.run.transaction == nil, "%v is stored", h.run)
			}
		})
	}}
}

func (h *hang) overlaps(q *request) bool {
	return h.run.id < q.ended && (h.ended == 0 || q.began < h.ended)
}

// block returns when the node has abandoned the run, and its actor has answered another call.
func (h *hang) block(ctx context.Context, hasOperator bool) {
	r := h.run
	w := h.run.w
	deadline, _ := ctx.Deadline()
	time.Sleep(max(time.Until(deadline), cajun.DefaultCallTimeout) + time.Second)

	if hasOperator {
		h.passivate()
	} else {
		time.Sleep(5*time.Minute + 10*time.Second)
	}

	// The other hang of the history may hold the same actor next.
	c := w.newClient(-1)
	answers := false
	for began := time.Now(); !answers && time.Since(began) < 7*time.Minute; time.Sleep(time.Second) {
		q := &request{way: wayDo, to: r.key, plan: c.planOf(), hasTimeout: true}
		harness.Aside(func() { answers = call(context.Background(), c, q) == nil })
	}
	w.locked(func() {
		w.expect(hangEnds, answers, "%v still blocks its actor", r)
		h.ended = w.note("end of the hang of", r.id)
	})
}

// passivate repeats the request of the operator until it has succeeded, because of faults.
func (h *hang) passivate() {
	request := &adminv1.PassivateActorRequest{Kind: kindOf(h.run.key), Key: h.run.key}

	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for {
		_, err := extend.Engine(h.run.w.cluster.Client()).Admin().PassivateActor(ctx, request)
		if err == nil || !sleep.For(ctx, time.Second) {
			return
		}
	}
}
