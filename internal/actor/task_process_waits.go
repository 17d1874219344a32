package actor

import (
	"slices"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file ends the waits of processes. A turn that changes the state stores their results with it, as far as its commit has room. It only
// wakes the other processes. The stored state then stands for their results, so no handler may change it until these are stored, too.

// waitsInTransaction is the room for waits in the turn of a called actor, which shares the limits of the store with other actors.
const waitsInTransaction = 2

// checkWaits adds the changes of the actor's processes that wait for its state to the turn of c, which has changed it.
func (d *durable) checkWaits(c *call, turn *journal.Delta) {
	a := d.activation
	d.participant.Lock()
	numbers := slices.DeleteFunc(d.journal.BegunProcesses(), func(n uint64) bool { // Unschedule may have removed it
		return slices.ContainsFunc(turn.Changes, func(c journal.Change) bool { return c.EndsProcess() && c.IsAboutSame(journal.RemoveProcess(n)) })
	})
	d.participant.Unlock()
	ends := process.Ends{Room: a.shard.node.State.Limits().Rows/2 - len(turn.Changes)}
	if c.transaction != nil {
		ends.Room = min(ends.Room, waitsInTransaction)
	}
	d.endWaits(turn.State, numbers, &ends)
	d.areWaitsSettled = d.areWaitsSettled && !ends.IsPartial
	if len(ends.Changes) == 0 && !ends.Wakes {
		return
	}
	d.participant.Lock()
	turn.Changes, turn.UseReserve = d.tasks().Wake(append(turn.Changes, ends.Changes...), ends.Woken), true
	d.participant.Unlock()
	c.turn.mu.Lock()
	defer c.turn.mu.Unlock()
	c.turn.afterCommit = append(c.turn.afterCommit, a.wakeBackground)
}

// endWaits checks the waits of some processes in the present state, which has this encoding.
func (d *durable) endWaits(state []byte, numbers []uint64, ends *process.Ends) {
	a := d.activation
	if a.shard.processes.EndWaits(a.self.key, &processActor{durable: d, before: state}, numbers, ends); ends.HasFailed {
		a.warnOfLoss("the wait of a process may miss a change, because its condition has failed or was not reached, or its result " +
			"cannot be stored; the process looks again, and fails if the reason lasts")
	}
}

// settleWaits stores the results for which the latest change of the state had no room, before the handler of c may change it again.
func (c *call) settleWaits() *rpc.Failure {
	a := c.activation
	switch d := a.durable; {
	case d == nil || d.areWaitsSettled || d.state == nil:
	case a.lock != nil: // the first call of this transaction has done it
		return a.lock.stopSharing(c.transaction.Place)
	case c.isWatched(), c.method.spec.Options.NoSideEffects && c.transaction == nil, c.origin == originProcess && c.storedTask.Step == "":
	default:
		hasStaged, fail := d.stageLateWaits()
		if d.areWaitsSettled = fail == nil; hasStaged && c.transaction != nil { // it has joined an earlier version of the actor
			return retryTransaction("%s had to store the results of waits first", a.self.Kind())
		}
		return fail
	}
	return nil
}

// stageLateWaits ends the waits of the processes that were woken, in as many turns as that takes.
func (d *durable) stageLateWaits() (hasStaged bool, fail *rpc.Failure) {
	if !d.hasProcesses.Load() {
		return false, nil
	}
	a := d.activation
	d.participant.Lock()
	numbers := slices.DeleteFunc(d.journal.BegunProcesses(), d.journal.IsAsleep)
	d.participant.Unlock()
	for {
		ends := process.Ends{Room: max(a.shard.node.State.Limits().Rows/2, 1), IsLate: true}
		d.endWaits(d.base, numbers, &ends)
		if len(ends.Changes) == 0 {
			return hasStaged, nil
		}
		turn := journal.Delta{State: d.latestState(), Changes: ends.Changes, UseReserve: true, Unused: true}
		if hasStaged, fail = true, d.stageDelta(turn, a.whenStored(a.wakeBackground)); fail != nil || !ends.IsPartial {
			return hasStaged, fail
		}
	}
}
