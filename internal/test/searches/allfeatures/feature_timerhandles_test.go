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
	pauseOutlasts    promise = "timers: a paused timer stays paused after Trigger, even if its handler sets it again"
)

// timerHandles has the times in which timers must not fire. The checks of all work cover those that are triggered or resumed.
type timerHandles struct {
	w     *history
	rests map[*request]*rest
	// triggered has the paused timers that clients have triggered.
	triggered []*triggeredTimer
	// left has the timers that clients may have left paused.
	left []*request
}

// A rest has no end if the timer was not continued.
type rest struct{ began, ended moment }

// A triggeredTimer is a paused timer whose call must not end the pause.
type triggeredTimer struct {
	call       *request
	isPeriodic bool
	// again has the requests with which the runs of that call have set the timer again.
	again []*request
	// resumed is the moment before a client has resumed it, and isResumed is true if that has succeeded.
	resumed   moment
	isResumed bool
}

// TimerHandles lets handlers and clients read, pause, resume and trigger timers, and operators remove them.
func (catalog) TimerHandles() feature {
	return feature{40, []promise{pausedTimersRest, timersShowPause, pauseOutlasts}, func(w *history, _ *rand.Rand) {
		h := &timerHandles{w: w, rests: map[*request]*rest{}}
		w.addStep(1, h.drawOwn)
		w.addOperation(1, h.operate)
		w.addOperation(1, h.triggerPaused)
		w.repairs = append(w.repairs, h.removeLeft)
		w.checks = append(w.checks, h.checkTriggered, func() {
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

// triggerPaused sets a timer, pauses it, and triggers it. The handler sets a one-shot timer again, and a periodic one sometimes.
func (h *timerHandles) triggerPaused(ctx context.Context, c *client) {
	w := h.w
	d := c.sent(c.cell())
	first, next := cajun.Timer{After: time.Hour}, cajun.Timer{After: time.Millisecond}
	t := &triggeredTimer{isPeriodic: c.IntN(3) == 0}
	if t.isPeriodic {
		first, next = cajun.Timer{After: time.Hour, Every: time.Hour}, cajun.Timer{After: time.Millisecond, Every: 2 * time.Hour}
	}
	var again *step
	if !t.isPeriodic || c.IntN(2) == 0 {
		again = h.drawAgain(d, t, next)
	}

	var isTriggered atomic.Bool
	q := &request{way: "timer", to: d.actor, plan: d.plan(again)}
	q.mayLack = func() bool { return !isTriggered.Load() || w.store.isDeletedAfter(q.to, q.began) }
	t.call = q
	defer w.locked(func() {
		h.triggered = append(h.triggered, t)
		h.left = append(h.left, q)
	})

	var timer cajun.TimerHandle
	err := submit(ctx, c, q, func(caller cajun.Caller, m *promisesv1.Request) error {
		pid := promisesv1cajun.NewCellPid(caller, q.to)
		first.Name = fmt.Sprint(q.began)
		timer = cajun.TimerOf(pid, first.Name)
		return cajun.Schedule(ctx, pid.Tell, m, first)
	})
	if err != nil || timer.Pause(ctx) != nil || timer.Trigger(ctx) != nil {
		return
	}
	isTriggered.Store(true)
	if !w.awaitEffect(q) {
		return
	}

	time.Sleep(c.someTime(5))
	if status, err := timer.Status(ctx); err == nil {
		w.locked(func() {
			w.expect(pauseOutlasts, status.Paused || h.mayHaveLostPause(t), "after %v, the timer has the status %+v", q, status)
		})
	}
	if t.isPeriodic { // each tick would repeat the same request
		return
	}
	w.locked(func() { t.resumed = w.note("a client resumes timer", q.began) })
	err = timer.Resume(ctx)
	w.locked(func() { t.isResumed = err == nil })
}

// drawAgain draws the step with which the call of a triggered timer sets that timer again.
func (h *timerHandles) drawAgain(d draft, t *triggeredTimer, next cajun.Timer) *step {
	p := d.planOf()
	return &step{text: "set the timer again", do: func(ctx context.Context, r *run) error {
		q := &request{way: "timer", to: r.key, plan: p}
		q.mayLack = func() bool { return !t.isResumed || h.w.store.isDeletedAfter(q.to, q.began) }
		h.w.locked(func() { t.again = append(t.again, q) })

		timer := next
		timer.Name = fmt.Sprint(r.request.began)
		return submit(ctx, r, q, func(caller cajun.Caller, m *promisesv1.Request) error {
			return cajun.Schedule(ctx, promisesv1cajun.NewCellPid(caller, q.to).Tell, m, timer)
		})
	}}
}

// awaitEffect waits for the time of some commits, and reports whether a run of the work is stored by then.
func (w *history) awaitEffect(q *request) (hasEffect bool) {
	for i := 0; i < 10 && !hasEffect; i++ {
		time.Sleep(5 * w.commit)
		w.locked(func() { hasEffect = q.effect() != nil })
	}
	return hasEffect
}

// mayHaveLostPause reports whether a deletion may have ended a periodic timer with its pause. The triggered call then sets a new timer.
func (h *timerHandles) mayHaveLostPause(t *triggeredTimer) bool {
	return t.isPeriodic && h.w.store.isDeletedAfter(t.call.to, t.call.began)
}

func (h *timerHandles) checkTriggered() {
	for _, t := range h.triggered {
		if h.mayHaveLostPause(t) {
			continue
		}
		for _, q := range t.again {
			hasRested := len(q.runs) == 0 || (t.resumed != 0 && t.resumed < q.runs[0].id)
			h.w.expect(pauseOutlasts, hasRested, "%v has run in the pause of %v, which ends at %v", q, t.call, t.resumed)
		}
	}
}

// removeLeft removes those timers, because an actor with a timer outlives its ttl.
func (h *timerHandles) removeLeft(ctx context.Context) {
	for _, q := range h.left {
		_ = cajun.Unschedule(ctx, promisesv1cajun.NewCellPid(h.w.cluster.Client(), q.to), fmt.Sprint(q.began)) // the check of the ttl reports it
	}
}
