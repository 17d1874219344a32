package actor

import (
	"math"
	"time"

	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file removes deleted and old rows from the store, between the calls of their actor.

// keptRest is the time between two looks at deleted rows that a broadcast has yet to read.
const keptRest = 50 * time.Millisecond

// keepUpRows makes one step of the work on the actor's collections, if that is due. It returns when the actor has to look again, or 0.
// Each step is followed by a rest that is as long, because calls come first.
func (d *durable) keepUpRows() (next int64) {
	a := d.activation
	n, specs := a.shard.node, a.shard.kind.collections
	d.participant.Lock()
	due, rest := specs.Due(d.journal.Headers())*int64(time.Millisecond), d.journal.RowsRest()
	d.participant.Unlock()
	if due == 0 || rest.Load() == math.MaxInt64 { // the end of the commit wakes the actor
		return 0
	}
	now, began := n.Clock.Now(), time.Now()
	if next = max(due, rest.Load()); next > now {
		return next
	}
	changes, err := d.beginRows().KeepUp(a.shard.ctx, specs, time.Unix(0, now))
	if err != nil {
		a.unreadRows(err)
		rest.Store(n.Clock.Now() + int64(recoveryBackoff.Pause(int(a.failures.Add(1)))))
		return rest.Load()
	}
	if changes == nil && d.sends.Load() { // a broadcast keeps the rows
		rest.Store(now + int64(keptRest))
		return rest.Load()
	}
	rest.Store(math.MaxInt64)
	w := journal.Write{Cause: journal.ByRowUpkeep, Rows: changes, Wakes: true}
	w.Then(func(error) { rest.Store(n.Clock.Now() + int64(time.Since(began))) })
	d.submit(w)
	return 0
}

// hasState reports whether the actor has a state before the present turn. Collections count as one.
func (d *durable) hasState() bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	return len(d.base) > 0 || d.journal.Headers().AreLive()
}
