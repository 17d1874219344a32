package allfeatures

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	pausedTimersRest promise = "timers: a timer does not fire during its pause, or after an operator has removed it"
	timersShowPause  promise = "timers: Status shows a pause, and a handler sees its own changes"
)

// timerHandles has the times in which timers must not fire. The checks of all work cover those that are triggered or resumed.
type timerHandles struct {
	w     *history
	rests map[*request]*rest
	// left has the timers that clients may have left paused.
	left []*request
}

// A rest has no end if the timer was not continued.
type rest struct{ began, ended moment }

// TimerHandles lets handlers and clients read, pause, resume and trigger timers, and operators remove them.
func (catalog) TimerHandles() feature {
	return feature{40, []promise{pausedTimersRest, timersShowPause}, func(w *history, _ *rand.Rand) {
		h := &timerHandles{w: w, rests: map[*request]*rest{}}
		w.addStep(1, h.drawOwn)
		w.addOperation(1, h.operate)
		w.repairs = append(w.repairs, h.removeLeft)
		w.checks = append(w.checks, func() {
			for q, rest := range h.rests {
				// A call that is running goes on.
				hasRested := q.effect() == nil || q.runs[0].id < rest.began || (rest.ended != 0 && rest.ended < q.effect().id)
				w.expect(pausedTimersRest, hasRested, "%v has run between %v and %v", q, rest.began, rest.ended)
			}
		})
	}}
}

// drawOwn draws a step that sets a timer, pauses it, and then triggers or resumes it.
func (h *timerHandles) drawOwn(d draft) *step {
	if !d.changesCell() || !d.sends() {
		return nil
	}
	p := d.sent(d.actor).plan()
	after, goOn := time.Hour, cajun.TimerHandle.Trigger
	if d.IntN(2) == 0 {
		after, goOn = time.Millisecond, cajun.TimerHandle.Resume
	}
	return &step{text: fmt.Sprint("own timer with a pause, due in ", after), do: func(ctx context.Context, r *run) error {
		if r.key != d.actor { // another receiver of a SendAll
			return nil
		}
		q := &request{way: "timer", to: r.key, plan: p}
		q.mayLack = func() bool { return h.w.store.isDeletedAfter(q.to, q.began) }
		return submit(ctx, r, q, func(caller cajun.Caller, m *promisesv1.Request) error {
			timer, err := setTimer(ctx, caller, q, m, after)
			if err == nil {
				err = timer.Pause(ctx)
			}
			if err != nil {
				return err
			}
			if status, err := timer.Status(ctx); err == nil || errors.Is(err, cajun.ErrNoTimer) {
				h.w.locked(func() { h.w.expect(timersShowPause, status.Paused, "%v has the status %+v, %v", q, status, err) })
			}
			return goOn(timer, ctx)
		})
	}}
}

func setTimer(ctx context.Context, caller cajun.Caller, q *request, m *promisesv1.Request, after time.Duration) (cajun.TimerHandle, error) {
	pid := promisesv1cajun.NewCellPid(caller, q.to)
	name := fmt.Sprint(q.began)
	return cajun.TimerOf(pid, name), cajun.Schedule(ctx, pid.Tell, m, cajun.Timer{Name: name, After: after})
}

// operate sets a timer, and pauses it beyond its due time. It then resumes, triggers or removes it.
func (h *timerHandles) operate(ctx context.Context, c *client) {
	w := h.w
	to := c.cell()
	after := c.someTime(20)
	var isContinued atomic.Bool
	q := &request{way: "timer", to: to, plan: c.sent(to).plan()}
	q.mayLack = func() bool { return !isContinued.Load() || w.store.isDeletedAfter(to, q.began) }

	defer w.locked(func() {
		if !isContinued.Load() {
			h.left = append(h.left, q)
		}
	})

	var timer cajun.TimerHandle
	err := submit(ctx, c, q, func(caller cajun.Caller, m *promisesv1.Request) (err error) {
		timer, err = setTimer(ctx, caller, q, m, after)
		return err
	})
	if err != nil || timer.Pause(ctx) != nil {
		return
	}
	r := new(rest)
	w.locked(func() { r.began, h.rests[q] = w.note("a client has paused timer", q.began), r })
	time.Sleep(after)
	if status, err := timer.Status(ctx); err == nil {
		w.locked(func() {
			w.expect(timersShowPause, status.Paused && status.Method == "Tell", "%v has the status %+v", q, status)
		})
	}

	if c.IntN(3) == 0 {
		reply, err := extend.Engine(c.node()).Admin().ChangeTimer(ctx, &adminv1.ChangeTimerRequest{Kind: promisesv1cajun.CellKind, Key: to,
			Name: fmt.Sprint(q.began), Change: adminv1.TimerChange_TIMER_CHANGE_REMOVE})
		if err == nil && reply.GetFound() {
			_ = timer.Resume(ctx) // it must find nothing to run
		}
		return
	}
	goOn := timer.Resume
	if c.IntN(2) == 0 {
		goOn = timer.Trigger
	}
	w.locked(func() { r.ended = w.note("a client continues timer", q.began) })
	isContinued.Store(goOn(ctx) == nil)
}

// removeLeft removes those timers, because an actor with a timer outlives its ttl.
func (h *timerHandles) removeLeft(ctx context.Context) {
	for _, q := range h.left {
		_ = cajun.Unschedule(ctx, promisesv1cajun.NewCellPid(h.w.cluster.Client(), q.to), fmt.Sprint(q.began)) // the check of the ttl reports it
	}
}
