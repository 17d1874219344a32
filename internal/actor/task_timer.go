package actor

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/invariant"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
)

// This file lets a turn read and change the timers of its own actor. It sees its earlier changes, and they commit with it.

// IsOf reports whether the turn belongs to an actor.
func (t *Turn) IsOf(id rpc.ActorID) bool { return t.call.activation.id() == id }

// Timer returns the row of a timer, or nil if there is none. The caller must not modify it.
func (t *Turn) Timer(name string) (row *statev1.StoredTask, _ *rpc.Failure) {
	a := t.call.activation
	fail := t.withEffects(func(e *effects) *rpc.Failure {
		if e.closed || t.IsOver() {
			return turnHasEnded()
		}
		if fail := a.load(); fail != nil { // an actor without a state loads on demand
			return fail
		}
		if e.deletes() {
			return nil
		}

		d := a.durable
		d.participant.Lock()
		defer d.participant.Unlock()
		row = d.tasks().Timer(name, e.origin(t.call))
		return nil
	})
	return row, fail
}

// ChangeTimer pauses, resumes, skips or runs a timer, and reports whether it exists.
func (t *Turn) ChangeTimer(task link.Task) (found bool, _ *rpc.Failure) {
	c := t.call
	fail := t.change("a change of a timer", func(e *effects) *rpc.Failure {
		if e.deletes() {
			return nil
		}
		if fail := e.roomToSend(); fail != nil {
			return fail
		}

		d := e.durable
		d.participant.Lock()
		changes, fail := d.tasks().ChangeTimer(task, e.origin(c), c.Hops+1)
		d.participant.Unlock()
		found = len(changes) > 0
		if found {
			id := c.activation.id()
			e.changes = append(e.changes, changes...)
			c.noteTask(e, &statev1.Message{Kind: id.Kind, Key: id.Key, Task: uint32(task.Kind), Timer: task.Name}, task)
		}
		return fail
	})
	return found, fail
}

// origin describes the turn of a call as the origin of a change. e.mu is held.
func (e *effects) origin(c *call) storedtask.Origin {
	invariant.Held(&e.mu)

	return storedtask.Origin{Attempt: c.storedTask, Pending: e.changes}
}
