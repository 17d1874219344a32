package actor

import (
	"context"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/archive"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file drops the starts that the option once forbids, and lets programs ask for the status of a process.
//
// All starts pass call.startProcess, in a turn of the actor. The write that removes a process also stores its result. So each later start
// finds one of the two, and a crash loses a start only together with all turns that have seen it.

// dropSurplus drops the start of a process with this row if the option once asks for that, and reports whether it has. The caller holds
// e.mu and the participant.
func (c *call) dropSurplus(e *effects, row *statev1.StoredTask, isCancelled bool) bool {
	invariant.Held(&e.mu)
	e.durable.participant.AssertLocked()

	if slices.ContainsFunc(e.changes, journal.Change.StoresProcess) { // an interceptor has called the handler again
		return true
	}
	earlier := e.durable.tasks().Earlier(c.method.identity(), isCancelled)
	if earlier == 0 {
		return false
	}

	s := c.activation.shard
	if e.durable.journal.Dead(earlier) != nil && c.method.process.WarnsOnce("start behind a dead letter") {
		s.node.Logger.Warn(`the start of a workflow with the option once is dropped, because an earlier one is a dead letter: resend or `+
			`discard it with "cajun dead"`, "kind", s.id.Kind, "method", c.method.spec.Name)
	}
	if to := row.GetAwaiter(); to != nil {
		e.changes = append(e.changes, s.processes.RefuseSurplus(c.method.process, to, earlier)...)
		c.activation.wakeBackground() // the answer can share the commit
	}
	if c.awaitsProcess() {
		c.beginAwait()
	}
	return true
}

// awaitChange lets a request for the status of a process wait beside the actor, if it asks for that. Its answer has the status from before
// the wait, so the caller asks again.
func (c *call) awaitChange(status *statev1.ProcessStatus) {
	if c.task.After > 0 && process.NeedsWait(status) {
		c.beginAwaitOf(awaitedID{key: c.activation.self.key})
	}
}

// noteProcessChanges ends the waits of awaitChange if a write ends or stops a process, or may give up a start. The next request waits for
// the commit.
func (a *activation) noteProcessChanges(w *journal.Write) {
	if a.shard.awaited.size.Load() == 0 {
		return
	}
	endsWait := func(c journal.Change) bool { return c.EndsProcess() || c.StopsProcess() || c.GivesUp() }
	if w.Clears() || slices.ContainsFunc(w.Changes, endsWait) {
		a.shard.awaited.end(awaitedID{key: a.self.key}, nil)
	}
}

// OwnProcessStatus describes the latest process of a method to the handler that ctx belongs to, if that is one of this actor.
func OwnProcessStatus(ctx context.Context, of rpc.ActorID, method *rpc.Method) (status *statev1.ProcessStatus, _ *rpc.Failure) {
	t := TurnFrom(ctx)
	if t == nil || t.call.activation.id() != of || t.call.sort() == hookTurn {
		return nil, rpc.FailedPrecondition("the status of %s cannot be read here, because a handler or a transaction would hold its actors "+
			"meanwhile: call a method of the workflow's own actor that returns the status, or use a step", method.Path())
	}
	a := t.call.activation
	m := a.shard.kind.methods[method.Name]
	if m == nil || !m.process.IsOnce() {
		return nil, rpc.FailedPrecondition("a handler cannot read the status of %s, because it is no workflow with the option once: "+
			"add that option, or ask outside of handlers", method.Path())
	}

	fail := t.withEffects(func(e *effects) *rpc.Failure {
		if e.closed || t.IsOver() {
			return turnHasEnded()
		}
		if fail := a.load(); fail != nil {
			return fail
		}
		d := a.durable
		d.participant.Lock()
		var fail *rpc.Failure
		status, fail = archive.LatestOnce((*locked)(d), m.identity(), e.changes)
		d.participant.Unlock()
		if fail != nil && (fail.Retryable || fail.RetryTransaction) { // a failed read, but not too many dead letters
			t.retry(retryTransaction("the dead letters of %s cannot be read now", a.self.Kind()))
		}
		return fail
	})
	return status, fail
}
