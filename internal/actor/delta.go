package actor

import (
	"bytes"
	"slices"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
)

// This file encodes what a turn has changed.

// encodeTurn returns what a turn changes at its actor, with a reply that must be stored. The result changes is false if there is
// nothing to store. The state and the effects of a turn that has failed are undone already.
func (d *durable) encodeTurn(c *call, r rpc.Result, e *effects) (delta journal.Delta, changes bool, unstorable *rpc.Failure) {
	fail := r.Fail
	deletes := fail == nil && e.deletes()
	delta = journal.Delta{State: d.base, UseReserve: fail != nil || c.origin != originCaller && c.storedTask.Step == ""}
	switch {
	case c.unfinished != nil:
		delta.Changes = c.unfinished.changes(d, c.storedTask, fail)
	case c.isStoredTask():
		delta.Changes = d.changesAfterSuccess(c)
	}
	if e != nil {
		delta.Changes = append(delta.Changes, e.changes...)
	}
	if deletes {
		d.clearActor(&delta, &e.deletion)
		changes = len(d.base) > 0
	} else if fail == nil && d.state != nil {
		if delta.State, changes, unstorable = d.stateAfter(c); unstorable != nil {
			return delta, false, unstorable
		}
		if changes && d.hasProcesses.Load() {
			ended := d.checkWaits(c, delta.State)
			delta.Changes, delta.UseReserve = append(delta.Changes, ended...), delta.UseReserve || len(ended) > 0
		}
	}
	if c.isRemembered() {
		c.addReply(&delta, r)
		return delta, true, nil
	}
	return delta, changes || len(delta.Changes) > 0 || delta.Clear || d.mustStoreUse(), nil
}

// stateAfter returns the encoded state after a turn, and whether it has changed. It restores the old state if the method must
// not change it.
func (d *durable) stateAfter(c *call) (encoded []byte, changed bool, unstorable *rpc.Failure) {
	a := d.activation
	after, err := encodeState(d.state)
	if err == nil && bytes.Equal(after, d.base) {
		return d.base, false, nil
	}
	if err == nil {
		err = a.shard.kind.checkNesting(after)
	}
	switch {
	case err != nil:
		return nil, false, rpc.Unstorable(connect.CodeInternal, "the actor's state cannot be encoded, and the turn is undone: %v", err)
	case !c.method.spec.Options.NoSideEffects:
		return after, true, nil
	}
	a.shard.node.Logger.Error("a NO_SIDE_EFFECTS method changed the actor's state; the change is undone", c.logFields()...)
	if err := d.rollback(); err != nil {
		return nil, false, rpc.Unstorable(connect.CodeDataLoss, "the actor's state before the turn cannot be restored: %v", err)
	}
	return d.base, false, nil
}

// clearActor makes a turn remove what is stored for the actor besides its state. The messages of the turn stay.
func (d *durable) clearActor(turn *journal.Delta, del *deletion) {
	d.participant.Lock()
	defer d.participant.Unlock()
	have := d.journal.Counts()
	turn.State, turn.Clear = nil, have.Timers+have.Dead+have.Processes > 0
	turn.Changes = slices.DeleteFunc(slices.Clone(turn.Changes), journal.Change.IsCleared)
	del.numbers, del.processes = nil, nil
	for number := range d.journal.Processes {
		del.processes = append(del.processes, number)
	}
	for sequence, row := range d.journal.DeadLetters {
		if to, ok := d.activation.shard.Receiver(row.GetMessage()); ok && outbox.KeepsNumber(row) {
			del.numbers = append(del.numbers, outbox.Reservation{To: to, Sequence: sequence})
		}
	}
}
