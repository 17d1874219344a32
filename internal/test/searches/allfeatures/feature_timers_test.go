package allfeatures

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	timersWait promise = "timers: no timer is early"
	timersEnd  promise = "timers: Unschedule and a deletion end a timer, also if it waits in a queue"
)

// timers has the timers of a history.
type timers struct {
	w      *history
	delays map[*request]time.Duration
	// own has what each cell has done to its timer with the name "own". removed has the moments at which clients have removed theirs.
	own     map[string][]timerChange
	removed map[*request]moment
}

// A timerChange sets a timer, or removes it if that is nil.
type timerChange struct {
	by    *run
	timer *request
}

// Timers lets handlers and clients set, replace and remove timers.
func (catalog) Timers() feature {
	return feature{50, []promise{timersWait, timersEnd}, func(w *history, _ *rand.Rand) {
		t := &timers{w, map[*request]time.Duration{}, map[string][]timerChange{}, map[*request]moment{}}
		w.addWork(1, func(d draft) (string, func(context.Context, agent) error) {
			to := d.cell()
			set := t.draw(d, to)
			return "timer of " + to, func(ctx context.Context, from agent) error { return set(ctx, from, new(request), "") }
		})
		w.addStep(2, t.drawOwn)
		w.addOperation(1, t.setAndRemove)
		w.checks = append(w.checks, t.check)
	}}
}

// draw returns a function that sets a timer, and completes its request. Without a name, the timer has the number of the request.
func (t *timers) draw(d draft, to string) func(ctx context.Context, from agent, q *request, name string) error {
	p := d.sent(to).plan()
	delay := time.Millisecond + faults.UpTo(d.Rand, 5*t.w.commit, 50*t.w.commit, 2*time.Second)
	isQueued := t.w.has["queues"] && d.IntN(2) == 0
	return func(ctx context.Context, from agent, q *request, name string) error {
		q.way = "timer"
		q.to = to
		q.plan = p
		if isQueued {
			q.way = "timer for Line"
		}
		if q.mayLack == nil {
			q.mayLack = func() bool { return t.w.store.isDeletedAfter(to, q.began) }
		}
		t.w.locked(func() { t.delays[q] = delay })
		return submit(ctx, from, q, func(caller cajun.Caller, m *promisesv1.Request) error {
			method := promisesv1cajun.NewCellPid(caller, to).Tell
			if isQueued {
				method = promisesv1cajun.NewCellPid(caller, to).Line
			}
			return cajun.Schedule(ctx, method, m, cajun.Timer{Name: cmp.Or(name, fmt.Sprint(q.began)), After: delay})
		})
	}
}

func (t *timers) drawOwn(d draft) *step {
	if !d.changesCell() {
		return nil
	}
	record := func(r *run, q *request) {
		t.w.locked(func() { t.own[r.key] = append(t.own[r.key], timerChange{r, q}) })
	}
	if !d.sends() || d.IntN(4) == 0 {
		return &step{text: "unschedule", do: func(ctx context.Context, r *run) error {
			record(r, nil)
			return cmp.Or(r.mark(ctx), cajun.Unschedule(ctx, promisesv1cajun.NewCellPid(r.caller, r.key), "own"))
		}}
	}
	set := t.draw(d, d.actor)
	return &step{text: "own timer", do: func(ctx context.Context, r *run) error {
		if r.key != d.actor { // another receiver of a SendAll
			return nil
		}
		q := new(request)
		q.mayLack = func() bool { return t.after(q).by != nil }
		record(r, q)
		return set(ctx, r, q, "own")
	}}
}

// after returns the first stored change that follows an own timer, or the zero value.
func (t *timers) after(q *request) (next timerChange) {
	changes := t.own[q.to]
	for _, c := range changes[slices.Index(changes, timerChange{q.from, q})+1:] {
		if next.by == nil && c.by.stored != 0 {
			next = c
		}
	}
	for _, r := range t.w.store.since(q.to, q.from.id) {
		if r.deletes && (next.by == nil || r.id <= next.by.id) {
			return timerChange{by: r}
		}
	}
	return next
}

func (t *timers) setAndRemove(ctx context.Context, c *client) {
	q := &request{mayLack: func() bool { return true }}
	pause := c.someTime(10)
	if t.draw(c.draft, c.cell())(ctx, c, q, "") != nil {
		return
	}
	time.Sleep(pause)
	if cajun.Unschedule(ctx, promisesv1cajun.NewCellPid(c.node(), q.to), fmt.Sprint(q.began)) == nil {
		t.w.locked(func() { t.removed[q] = t.w.note("a client has removed timer", q.began) })
	}
}

func (t *timers) check() {
	// The cluster's time differs a little between nodes.
	const tolerance = 10 * time.Millisecond
	w := t.w
	for q, delay := range t.delays {
		if len(q.runs) > 0 && w.isCalm() {
			w.expect(timersWait, w.timeOf(q.runs[0].id)-w.timeOf(q.began) > delay-tolerance, "%v is due after %v", q, delay)
		}
	}
	for _, changes := range t.own {
		for _, c := range changes {
			if c.timer == nil || !c.timer.isAccepted() {
				continue
			}
			if next := t.after(c.timer); next.by != nil && next.timer == nil {
				t.removed[c.timer] = next.by.id
			}
		}
	}
	for q, at := range t.removed {
		// A call that is running goes on.
		w.expect(timersEnd, q.effect() == nil || q.runs[0].id <= at, "%v has ended at %v", q, at)
	}
}
