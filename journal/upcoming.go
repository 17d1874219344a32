package journal

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/state"
)

// Work is the next stored work of an actor: a timer, a message, a retry, or the end of the actor's lifetime.
type Work struct {
	Actor state.Actor
	// Due is the time of the work in Unix nanoseconds, rounded down by less than DueStep. It is 0 if the actor has
	// messages without a planned time.
	Due int64
	// Upkeep is true if only the actor's lifetime ends. See IsUpkeep.
	Upkeep bool
}

// DueStep is the exactness of Work.Due.
const DueStep = 6 * time.Millisecond

// Upcoming calls yield for each actor of a kind that has stored work. It checks no fence.
func Upcoming(ctx context.Context, store state.Store, kind string, yield func(Work)) error {
	var failed error
	err := state.Agendas(ctx, store, kind, state.Actor{}, func(a state.Actor, agenda state.Agenda) bool {
		w := Work{Actor: a, Due: agenda.Due * 1e6, Upkeep: IsUpkeep(agenda)}
		if agenda.Due == AtOnce {
			// The actor has messages. If their handlers have failed, only the rows tell the time of the next attempt.
			if w.Due, failed = nextWork(ctx, store, a); failed != nil {
				return false
			}
		}
		if agenda.Due != 0 && w.Due >= 0 {
			yield(w)
		}
		return true
	})
	return errors.Join(err, failed)
}

// nextWork reads the time of an actor's next work. It returns -1 if the actor has none any more.
func nextWork(ctx context.Context, store state.Store, a state.Actor) (int64, error) {
	var fence state.Fence
	snapshot, err := state.Peek(ctx, store, a, &fence)
	if err != nil {
		return 0, err
	}
	stored := new(items)
	for _, row := range snapshot.Rows {
		if _, err := stored.load(row); err != nil {
			return 0, fmt.Errorf("journal: row %q of %v cannot be read: %w", row.Name, a, err)
		}
	}
	return stored.next(), nil
}

// next returns the time of the next work in Unix nanoseconds. It returns 0 if a message has no planned time, and -1 if
// there is no work.
func (it *items) next() int64 {
	first := int64(-1)
	add := func(at int64) {
		if first < 0 || at < first {
			first = at
		}
	}
	blocked := make(map[[2]string]bool) // receivers: a failed message blocks the later ones
	for _, m := range it.Outbox() {
		to := [2]string{m.Row.GetMessage().GetKind(), m.Row.GetMessage().GetKey()}
		if !blocked[to] {
			blocked[to] = true
			add(m.Row.GetRetry().GetRetryNanos())
		}
	}
	if len(it.inbox) > 0 {
		_, _, wait := it.Accepted(0)
		add(wait) // 0 if a message has no planned time
	}
	for _, at := range it.planned() {
		if at != 0 {
			add(at)
		}
	}
	return first
}
