package allfeatures

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

const (
	workEnds      promise = "messages: all work ends after the faults have ended"
	workStays     promise = "messages: accepted work never vanishes"
	workWaits     promise = "messages: work begins only after the commit of its sender"
	noDeadLetters promise = "messages: work whose handler succeeds leaves no dead letter"
	noFalseAlarm  promise = "operations: work that has ended is not shown as failing"
)

// Work checks what holds for messages, timers, elements of queues and processes alike.
func (catalog) Work() feature {
	return feature{100, []promise{workEnds, workStays, workWaits, noDeadLetters, noFalseAlarm}, func(w *history, _ *rand.Rand) {
		w.inspections = append(w.inspections, func(ctx context.Context) {
			letters, err := w.deadLetters(ctx)
			w.locked(func() { w.expect(noDeadLetters, len(letters) == 0 && err == nil, "%+v, %v", letters, err) })
		})
		w.inspections = append(w.inspections, func(ctx context.Context) {
			failing, err := extend.Engine(w.cluster.Client()).Admin().ListFailingMessages(ctx, new(adminv1.ListFailingMessagesRequest))
			w.locked(func() { w.expect(noFalseAlarm, len(failing.GetMessages()) == 0 && err == nil, "%v, %v", failing, err) })
		})
		w.checks = append(w.checks, func() {
			for _, q := range w.requests {
				if q.isOwed() {
					w.expect(workStays, q.effect() != nil, "%v has had no effect", q)
				}
				// An actor may handle its own message at once, because both are undone together.
				if r := q.effect(); q.isWork && r != nil && q.from != nil && !q.from.isHook {
					w.expect(workWaits, q.isAccepted() && (q.from.stored < r.id || q.from.key == r.key), "%v comes from %v", r, q.from)
				}
			}
		})
	}}
}

// isOwed reports whether work must have an effect.
func (q *request) isOwed() bool {
	return q.isWork && q.parts == nil && q.isAccepted() && (q.mayLack == nil || !q.mayLack())
}

// settle waits until the work has ended, and reports whether it has.
func (w *history) settle() (hasEnded bool) {
	// quiet is above all pauses of retries and timers. Work that is missing gets the time of limit.
	const quiet, limit = 6 * time.Second, 3 * time.Minute
	for began, isOver := time.Now(), false; !isOver; {
		time.Sleep(2 * time.Second)
		w.locked(func() {
			hasEnded = w.latest == nil || (w.latest.ended != 0 && time.Since(w.start)-w.timeOf(w.latest.ended) > quiet)
			lacks := slices.ContainsFunc(w.requests, func(q *request) bool { return q.effect() == nil && q.isOwed() })
			if isOver = (hasEnded && !lacks) || time.Since(began) > limit; isOver {
				w.expect(workEnds, hasEnded, "%v after the load, there is still %v", limit, w.latest)
			}
		})
	}
	return hasEnded
}

func (w *history) deadLetters(ctx context.Context) (all []cajun.DeadLetter, err error) {
	for _, kind := range w.hostedKinds() {
		for letter, err := range w.cluster.Client().DeadLetters(ctx, kind) {
			if err != nil {
				return nil, err
			}
			all = append(all, letter)
		}
	}
	return all, nil
}
