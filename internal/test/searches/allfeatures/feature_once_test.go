package allfeatures

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	onceWhileOpen promise = "processes: with once, no workflow waits behind an open one, and the status is that of the open one"
	onceEver      promise = "processes: a workflow with ONCE_EVER runs once until its actor is deleted"
	resultIsReply promise = "processes: a result is the reply of a workflow of that actor and method"
	startIsFound  promise = "processes: after a start has returned, its actor has a workflow"
)

// onceID names the workflows of a method with the option once in one cell.
type onceID struct {
	key    string
	isEver bool
}

func (id onceID) method(from cajun.Caller) replying {
	pid := promisesv1cajun.NewCellPid(from, id.key)
	if id.isEver {
		return pid.Unique
	}
	return pid.Single
}

// onceRun is a workflow that has come to its last step.
type onceRun struct {
	onceID
	// start is the moment before its start was sent, and also its reply.
	start moment
	// sawItself is true if the status in its first step was its own.
	sawItself bool
}

// Once starts workflows with the option once from clients and handlers, and asks for their results.
func (catalog) Once() feature {
	return feature{40, []promise{onceWhileOpen, onceEver, resultIsReply, startIsFound}, func(w *history, _ *rand.Rand) {
		w.onceCells = make(map[string]bool)
		w.addStep(1, drawOnceStart)
		w.addOperation(2, askForResult)
		w.checks = append(w.checks, func() {
			for i, a := range w.onceRuns {
				w.expect(onceWhileOpen, a.sawItself, "%+v has seen another status than its own", a)
				for _, b := range w.onceRuns[:i+1] {
					isAllowed := !a.isEver || a.onceID != b.onceID || a.start == b.start || w.mayHaveEnded(a.key, min(a.start, b.start))
					w.expect(onceEver, isAllowed, "both %+v and %+v have run", a, b)
				}
			}
		})
	}}
}

// mayHaveEnded reports whether the life of a cell may have ended after a moment.
func (w *history) mayHaveEnded(key string, m moment) bool {
	return w.ttl > 0 || w.store.isDeletedAfter(key, m)
}

func (w *history) newOnceStart(id onceID) (request *promisesv1.Request) {
	w.locked(func() {
		w.onceCells[id.key] = true
		request = &promisesv1.Request{Number: int64(w.note("start with once:", id))}
	})
	return request
}

func drawOnceStart(d draft) *step {
	if !d.sends() || d.isPreview {
		return nil
	}
	id := onceID{d.cell(), d.IntN(2) == 0}
	return &step{text: "start with once", do: func(ctx context.Context, r *run) error {
		if err := r.mark(ctx); err != nil {
			return err
		}
		return passOn(cajun.ProcessOfCall(id.method(r.caller)).Start(ctx, r.w.newOnceStart(id)))
	}}
}

// askForResult calls a workflow, or starts it and asks its handle.
func askForResult(ctx context.Context, c *client) {
	w := c.w
	id := onceID{c.cell(), c.IntN(2) == 0}
	method := id.method(c.node())
	request := w.newOnceStart(id)
	ctx, cancel := context.WithTimeout(ctx, faults.Pick(c.Rand, 10*w.commit, 10*time.Second))
	defer cancel()

	if c.IntN(2) == 0 {
		run := cajun.ProcessOfCall(method)
		if run.Start(ctx, request) != nil {
			return
		}
		method = func(ctx context.Context, _ *promisesv1.Request) (*promisesv1.Reply, error) { return run.Result(ctx) }
	}
	reply, err := method(ctx, request)

	w.locked(func() {
		w.note("result with once:", []any{id, reply, err})
		isMissing := connect.CodeOf(err) == connect.CodeNotFound && cajun.OutcomeOf(err) == guarantee.Answered
		w.checks = append(w.checks, func() {
			isOwn := func(r onceRun) bool { return r.onceID == id && int64(r.start) == reply.GetRun() }
			w.expect(resultIsReply, err != nil || slices.ContainsFunc(w.onceRuns, isOwn), "%+v has the result %v", id, reply)
			w.expect(startIsFound, !isMissing || w.mayHaveEnded(id.key, moment(request.GetNumber())), "%+v has the error %v", id, err)
		})
	})
}

func (s processes) Single(p *cajun.Process[*actor], m *promisesv1.Request) (*promisesv1.Reply, error) {
	return s.runOnce(p, onceID{p.Key(), false}, m)
}

func (s processes) Unique(p *cajun.Process[*actor], m *promisesv1.Request) (*promisesv1.Reply, error) {
	return s.runOnce(p, onceID{p.Key(), true}, m)
}

// runOnce passes the status on to a further step, because only a stored result is certainly from the time in which the workflow was open.
func (s processes) runOnce(p *cajun.Process[*actor], id onceID, m *promisesv1.Request) (*promisesv1.Reply, error) {
	p.Sleep("sleep", 10*s.w.commit)
	sawItself, err := cajun.Step(p, "status", func(ctx context.Context, _ string) (bool, error) {
		status, err := cajun.ProcessOfCall(id.method(p)).Status(ctx)
		return status.State == cajun.ProcessRunning && status.Step == "status" && status.Started.Equal(p.Started()), err
	})
	if err != nil {
		return nil, err
	}
	return &promisesv1.Reply{Run: m.GetNumber()}, p.Step("note", func(context.Context, string) error {
		s.w.locked(func() { s.w.onceRuns = append(s.w.onceRuns, onceRun{id, moment(m.GetNumber()), sawItself}) })
		return nil
	})
}
