package actor

import (
	"slices"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file keeps handlers from noticing that two turns of a root share a transaction.
//
// On other nodes, the changes of the earlier turns are only prepared. So no query sees them, their messages have not left, their
// actors are locked, and they count towards the limits. A later turn to which this matters runs again, and a turn that runs again
// never shares a transaction (Turn.openScope). It matters to each query, to each refusal of an effect, and to the cases in this file.

// followsTurns reports whether earlier turns of the root have begun the transaction. s may be nil.
func (s *Scope) followsTurns() bool { return s != nil && s.place.Root() > transaction.RootPlace(1) }

// stopSharing makes the root run again if it follows earlier turns, and returns the failure for the handler. Otherwise it returns
// nil. s may be nil.
func (s *Scope) stopSharing() *rpc.Failure {
	if !s.followsTurns() {
		return nil
	}
	return s.abort(mustNotShare())
}

// stopSharing is Scope.stopSharing for a call at this place whose handler has not begun, if an earlier turn has made the latest write.
func (l *actorLock) stopSharing(place transaction.Place) *rpc.Failure {
	if l.present == 0 || l.writes[l.present-1].place.Root() == place.Root() {
		return nil
	}
	return mustNotShare()
}

func mustNotShare() *rpc.Failure {
	return retryTransaction("the turns before it have to be stored first")
}

// stopSharingAfter is stopSharing after a call that was too large. It returns the failure of the call, which may be nil.
func (s *Scope) stopSharingAfter(fail *rpc.Failure) *rpc.Failure {
	if fail != nil && s.followsTurns() && fail.IsTooLarge() {
		return s.stopSharing()
	}
	return fail
}

// stopSharingBefore is stopSharing before a call that may be outside of the transaction, or that follows a message of an earlier turn.
func (t *Turn) stopSharingBefore(o *rpc.Call) *rpc.Failure {
	s := t.scope()
	if !s.followsTurns() {
		return nil
	}
	if alwaysJoins(o) && !slices.Contains(s.earlierReceivers, o.ActorID) {
		return nil
	}
	return s.stopSharing()
}

// earlierReceivers returns the actors to which other turns of the root than the one above place have prepared messages. l may be nil.
func (l *actorLock) earlierReceivers(place transaction.Place) (to []rpc.ActorID) {
	if l == nil {
		return nil
	}
	for i := range l.writes {
		if l.writes[i].place.Root() == place.Root() {
			break
		}
		for _, r := range l.writes[i].effect.reserved {
			to = append(to, r.To)
		}
	}
	return to
}

// stopSharingIfCut is stopSharing for a turn whose entry in the history may be cut for lack of room.
func (d *durable) stopSharingIfCut(s *Scope, turn *journal.Write) *rpc.Failure {
	if !s.followsTurns() {
		return nil
	}
	d.participant.Lock()
	isCramped := d.activation.shard.kind.recorder.IsCramped(d.journal, turn)
	d.participant.Unlock()
	if !isCramped {
		return nil
	}
	return s.stopSharing()
}
