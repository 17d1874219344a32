package actor

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file gives the dead letters of an actor an extra attempt before its later messages. attempt.Order has the rule. All functions
// need the lock of d.participant, and run on the activation's own goroutine.

// messageCall returns the call of a message, a dead letter or an element of a queue. It returns that of an older dead letter instead if
// that has to run first.
func (d *durable) messageCall(o origin, number uint64, row *statev1.StoredTask) *call {
	d.participant.AssertLocked()

	task := storedtask.AttemptOf(number, row)
	if line, hasLetters := d.lineOf(o, task); hasLetters {
		extra, letter := d.tasks().OlderLetter(d.letterOrder(), line, task)
		if letter != nil {
			return d.taskCall(o, extra, letter)
		}
	}
	return d.taskCall(o, task, row)
}

// noteSuccess tells the order that the handler of a message has succeeded.
func (d *durable) noteSuccess(c *call) {
	d.participant.AssertLocked()

	if line, hasLetters := d.lineOf(c.origin, c.storedTask); hasLetters {
		d.tasks().NoteSuccess(d.letterOrder(), line, c.storedTask)
	}
}

// noteFailure tells the order that a stored task has failed. The count of a crash is no attempt that has just been made.
func (d *durable) noteFailure(c *call, fail *attempt.Failure) {
	d.participant.AssertLocked()

	if c.origin != originTimer && !fail.Crashed {
		d.tasks().NoteFailure(d.letterOrder(), c.storedTask)
	}
}

// lineOf returns the line of a task, and whether that may have dead letters. A task that only enters a queue has no line, and neither
// have the starts of processes in a queue.
func (d *durable) lineOf(o origin, task storedtask.Attempt) (line storedtask.Line, hasLetters bool) {
	if o == originElement {
		line.Queue = task.Method
	}
	if d.tasks().MostLetters(line) == 0 {
		return line, false
	}

	methods := d.activation.shard.kind.methods
	own := methods[task.Method]
	if o == originElement {
		line.Has = func(method string) bool { return methods[method] == own }
		return line, own != nil && own.process == nil
	}
	line.Has = func(method string) bool { return methods[method] != nil && !methods[method].queue.IsDeclared }
	return line, line.Has(task.Method)
}

// letterOrder returns the order of the actor's dead letters. It outlasts d, which a panic of a handler drops.
func (d *durable) letterOrder() *attempt.Order { return &d.activation.rareFields().letters }
