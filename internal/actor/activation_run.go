package actor

import (
	"runtime"

	"github.com/cajun-go/cajun/internal/commit/group"
)

// runTurns runs the turns of the actor, and passes them on. A commit has these stages:
//
//  1. A handler runs (runStages). The actors that it changes by calls are locked for its transaction (prepare).
//  2. It returns. The changes of all these actors are handed over at once, and the actors are free (handOver).
//  3. Actors with a common unstored transaction are a group. Their next turns may join it (package group).
//  4. The mailboxes are empty, or 1 ms has passed: one store transaction takes the group. Its actors go on meanwhile.
//  5. It is stored, and replies and messages leave (answerStored). If it was refused, the calls run again (retryTurn).
//
// A changed actor on another node is locked until stage 5 (lock.go). If it is busy, its node stores the transaction, and the
// first actor is locked instead (storer.go).
func (a *activation) runTurns() {
	for {
		switch c, next := a.nextWork(); next {
		case nextTurn:
			if first := a.messageBefore(c); first != 0 {
				a.handleAccepted(first, c)
			} else {
				c.runCall()
			}
		case nextBackground:
			a.runBackground()
		case nextClose:
			if !a.durable.gatherCalls() {
				a.durable.closeGroup()
			}
		case nextPassivation:
			a.deactivate()
			if a.leaveMemory() {
				return
			}
		case nextDecision:
			a.lock.end()
		case nextNothing:
			return
		}
	}
}

// Run runs turns until the activation has no more work.
func (a *activation) Run() {
	returned := false
	defer func() {
		if !returned { // a handler has called runtime.Goexit, and calls may wait in the mailbox
			a.shard.node.workers.Run(a)
			return
		}
		a.shard.leave()
	}()
	a.runTurns()
	returned = true
}

// runInline runs the turn of a call on the caller's goroutine. It returns true if the result is
// there. Otherwise the caller has to wait, because a worker stores the changes of the turn. Calls
// that arrive meanwhile are left to a worker.
func (a *activation) runInline(c *call) (answered bool) {
	defer func() {
		c.method.inline.end()
		a.mu.Lock()
		more := a.head != nil || a.departure == departWhenEmpty || a.background.wanted || !answered
		if !more {
			a.markIdle()
		}
		a.mu.Unlock()
		if more {
			a.shard.node.workers.Run(a)
			return
		}
		a.shard.leave()
	}()
	return !c.runCall()
}

// gatherCalls lets the callers that got the last replies make their next calls. One commit for all
// of them costs little more than one for the first call. It returns true if a call has arrived. It
// does nothing for an actor with one caller.
func (d *durable) gatherCalls() bool {
	if !d.participant.IsContended() {
		return false
	}
	for range group.CallerSwitches {
		runtime.Gosched()
		if d.activation.hasQueuedCalls() {
			return true
		}
	}
	return false
}

// closeGroup passes the turns of the actor on to the state store, because its mailbox is empty. If earlier ones could not be
// stored, the memory is dropped.
func (d *durable) closeGroup() {
	if d.err() != nil {
		d.activation.dropFailed()
	} else {
		d.participant.Close()
	}
}
