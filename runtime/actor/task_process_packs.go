package actor

import (
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file decides when young processes that share rows get their own. See pack.go in package journal.

// unpackIfDue unpacks the actor's processes if one of them is old.
func (d *durable) unpackIfDue() {
	if !d.hasProcesses() {
		return
	}
	if due := d.unpackDue(); due != 0 && due <= d.activation.shard.node.Clock.Now() {
		d.submit(journal.Write{Cause: journal.ByUpkeep, Unpacks: true})
	}
}

func (d *durable) unpackDue() int64 {
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.journal.UnpackDue()
}
