package allfeatures

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	wayFlow way = "Flow"
	wayJob  way = "Job"
	// wayTurn is the second turn of a process. The first one sends this request.
	wayTurn way = "second turn"

	processesInOrder promise = "processes: those of one method run one at a time, in the order of their starts"
	deletionEndsFew  promise = "processes: a deletion ends those that have started, and none that waits for its turn"
)

// Processes adds processes with two turns, with and without a queue.
func (catalog) Processes() feature {
	return feature{50, []promise{processesInOrder, deletionEndsFew}, func(w *history, r *rand.Rand) {
		w.options = append(w.options, cajun.WithProcessReplay(r.IntN(2) == 0))
		w.addWork(1, drawProcess)
		w.checks = append(w.checks, w.checkEndedProcesses, func() {
			for a, b := range w.pairs() {
				if a.way == wayFlow && b.way == wayFlow {
					if second := secondTurn(a.effect()); second.effect() != nil {
						a = second
					}
					w.expectOrder(processesInOrder, a, b)
				}
			}
		})
	}}
}

func drawProcess(d draft) (string, func(context.Context, agent) error) {
	d = d.sent(d.cell())
	d.isSure = true // a refused statement would be the result of its turn
	newRequest := func(by way, p *plan) *request {
		q := &request{way: by, to: d.actor, plan: p}
		q.mayLack = func() bool { return d.w.store.isDeletedAfter(q.to, q.began) }
		return q
	}
	second := d.plan()
	first := d.plan(&step{text: "first turn", do: func(ctx context.Context, r *run) error {
		return submit(ctx, r, newRequest(wayTurn, second), func(cajun.Caller, *promisesv1.Request) error { return nil })
	}})
	by := wayFlow
	method := promisesv1cajun.CellPid.Flow
	if d.IntN(2) == 0 {
		by = wayJob
		method = promisesv1cajun.CellPid.Job
	}
	return fmt.Sprint(by, " ", d.actor), func(ctx context.Context, from agent) error { return send(ctx, from, newRequest(by, first), method) }
}

func secondTurn(first *run) *request { return first.requests[0] }

type processes struct{ w *history }

func (s processes) Job(p *cajun.Process[*actor], m *promisesv1.Request) error { return s.Flow(p, m) }

func (s processes) Flow(p *cajun.Process[*actor], m *promisesv1.Request) error {
	next, err := cajun.Turn(p, "first", func(ctx context.Context, a *actor) (*promisesv1.Request, error) {
		s.w.locked(func() { s.w.numbers[fmt.Sprint("first turns of workflows with version ", p.Version())]++ })
		r, err := a.handle(ctx, m)
		if err != nil {
			return nil, err
		}
		return &promisesv1.Request{Plan: secondTurn(r).plan.id, Number: int64(secondTurn(r).began)}, nil
	})
	if err != nil {
		return err
	}
	switch pause := 10 * s.w.commit; m.GetPlan() % 4 {
	case 0:
		p.Sleep("sleep", pause)
	case 1:
		cajun.Wait(p, "wait", pause, func(a *actor) (bool, bool) { return true, a.state.GetLast() > next.GetNumber() })
	case 2:
		err = p.Step("step", func(ctx context.Context, _ string) error {
			if !sleep.For(ctx, pause) || cajun.AttemptFrom(ctx).Number == 1 {
				return errors.New("the outside service does not answer")
			}
			return nil
		})
	}
	if err != nil {
		return err
	}
	return p.Turn("second", func(ctx context.Context, a *actor) error { return a.work(ctx, next) })
}

// checkEndedProcesses counts, because nobody sees whether a process has started before its first turn.
func (w *history) checkEndedProcesses() {
	for _, key := range w.cells {
		deletions := slices.DeleteFunc(slices.Clone(w.store.changes[key]), func(r *run) bool { return !r.deletes })
		left := map[way]int{wayFlow: len(deletions), wayJob: 2 * len(deletions)}
		for _, q := range w.requests {
			if _, isStart := left[q.way]; !isStart || q.to != key || !q.isAccepted() || len(deletions) == 0 {
				continue
			}
			if first := q.effect(); first == nil || secondTurn(first).effect() == nil {
				left[q.way]--
				w.expect(deletionEndsFew, left[q.way] >= 0, "%d deletions have ended too many processes, such as %v", len(deletions), q)
			} else {
				second := secondTurn(first).effect()
				isBetween := func(r *run) bool { return first.id <= r.id && r.id < second.id }
				w.expect(deletionEndsFew, !slices.ContainsFunc(deletions, isBetween), "%v has survived a deletion", second)
			}
		}
	}
}
