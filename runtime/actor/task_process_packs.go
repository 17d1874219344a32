package actor

import (
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file decides when young processes may share rows, and when they get their own. See pack.go in package journal.

// allReadPacks reports whether each node that could get a shard can load an actor with packs.
func (n *node) allReadPacks() bool {
	for m := range n.View.Snapshot().All() {
		if !m.ClientOnly && m.Protocol < protocol.V7 {
			return false
		}
	}
	return true
}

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

// Unpack implements process.Shard.
func (s processShard) Unpack() (ends []<-chan struct{}) {
	for _, key := range s.stored.StopPacking() {
		ended := make(chan struct{})
		ends = append(ends, ended)
		unpack := func(a *activation, fail *rpc.Failure) {
			end := func(err error) {
				if err != nil {
					a.warnOfLoss("workflows of a queue still share rows in the store, so a node of an earlier release cannot load their "+
						"actor: before a downgrade, let a node of this release own it once", "error", err)
				}
				close(ended)
			}
			if fail != nil || a.durable.unpackDue() == 0 {
				end(fail.Err())
				return
			}
			w := journal.Write{Cause: journal.ByUpkeep, Unpacks: true}
			w.Then(end)
			a.durable.submit(w)
		}
		s.addWork(key, func(a *activation) {
			w := a.background.work()
			w.chores = append(w.chores, unpack)
		})
	}
	return ends
}
