package actor

import (
	"time"

	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file removes expired idempotency keys from the store, between the calls of their actor.

// sweepKeys makes one step of the sweep, and reports whether that was due. Each step is followed by a rest that is as long, because
// calls come first.
func (d *durable) sweepKeys() (wasDue bool) {
	a := d.activation
	n := a.shard.node
	d.participant.Lock()
	due, _ := d.journal.SweepDue()
	d.participant.Unlock()
	if due == 0 || due > n.Clock.Now() {
		return false
	}
	began := time.Now()
	d.participant.Lock()
	q, mustRead := d.journal.SweepQuery()
	d.participant.Unlock()
	var page state.RowPage
	if mustRead {
		n.workers.Yield(a)
		var err error
		if page, err = d.journal.ReadRows(a.shard.ctx, q); err != nil {
			a.unreadRows(err)
			d.restSweep(recoveryBackoff.Longest)
			return true
		}
	}
	d.participant.Lock()
	step := d.journal.NextSweep(page)
	d.participant.Unlock()
	w := journal.Write{Cause: journal.ByUpkeep, Sweep: step, Wakes: true}
	w.OnStored(func() { d.restSweep(time.Since(began)) })
	d.submit(w)
	return true
}

// restSweep delays the next step.
func (d *durable) restSweep(pause time.Duration) {
	d.participant.Lock()
	defer d.participant.Unlock()
	d.journal.RestSweep(d.activation.shard.node.Clock.Now() + int64(pause))
}

// planSweep lets the shard's agenda wake the actor for the next step, if nothing else would. The caller holds d.participant, unless d
// is new.
func (d *durable) planSweep() {
	if at, needsWake := d.journal.SweepDue(); needsWake {
		d.activation.shard.agenda.Advance(d.activation.self.key, at)
	}
}
