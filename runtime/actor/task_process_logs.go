package actor

import (
	"context"

	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file reads the finished steps that a load has left out, when their process needs them. See process_long.go in package journal.

// openJournal loads an actor. A run that has outlasted the actor's memory looks up the results of its steps, so it gets its whole log.
func (a *activation) openJournal(ctx context.Context) (journal.Writer, error) {
	writer, err := a.shard.stored.Open(ctx, a.self.key)
	if err != nil {
		return writer, err
	}

	j := writer.Actor()
	for _, number := range j.IncompleteLogs() {
		if !a.shard.processes.Runs(a.self.key, number) {
			continue
		}
		if err := j.CompleteLog(number, func(read func(context.Context) error) error { return read(ctx) }); err != nil {
			return writer, err
		}
	}
	return writer, nil
}

// completeDueLogs reads the logs of the processes that are due. It returns false if that fails.
func (d *durable) completeDueLogs(now int64) bool {
	if !d.hasProcesses() {
		return true
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	for _, number := range d.journal.IncompleteLogs() {
		row := d.journal.Process(number)
		if row == nil || d.journal.ProcessDue(row) > now {
			continue
		}
		if err := d.completeLog(number); err != nil {
			return false
		}
	}
	return true
}

// completeLog reads the log of a process, and logs a failure. The caller holds d.participant, which is released meanwhile.
func (d *durable) completeLog(number uint64) error {
	a := d.activation
	err := d.journal.CompleteLog(number, (*locked)(d).Read)
	if err != nil && a.shard.ctx.Err() == nil {
		a.shard.node.Logger.Warn("the steps of a workflow cannot be read; trying again", a.logFields("error", err)...)
	}
	return err
}

// CompleteLog implements process.Actor.
func (a *processActor) CompleteLog(number uint64) error {
	a.participant.Lock()
	defer a.participant.Unlock()
	return a.completeLog(number)
}
