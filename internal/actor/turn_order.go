package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
)

// This file lets a call of a handler wait for the earlier messages of its actor.

// deadlockSuspicion is how long a call waits for a message while other turns may wait for the
// calling actor. After that, the runtime assumes a deadlock.
const deadlockSuspicion = time.Second

// deadlockCheck is how often such a call checks for other turns that wait for the actor.
const deadlockCheck = 20 * time.Millisecond

// followMessages blocks a call of a handler until the earlier messages from its actor to the called
// one were handled, or have failed once. Only messages of earlier turns count. The wait ends with
// the call's deadline.
func (t *Turn) followMessages(ctx context.Context, o *rpc.Call) *rpc.Failure {
	a := t.call.activation
	if d := t.call.durable; d != nil && !d.sends.Load() {
		return nil
	}
	wait := a.shard.outbox.Wait(a.self.key, o.ActorID)
	if wait == nil {
		return nil
	}
	defer wait.End()
	defer t.beginWaitForMessages(o).End()
	ctx, cancel := context.WithDeadline(ctx, o.Deadline)
	defer cancel()
	suspicious := time.Now().Add(deadlockSuspicion)
	look := time.NewTicker(deadlockCheck)
	defer look.Stop()
	for {
		changed := wait.Changed()
		if changed == nil {
			return nil
		}
		select {
		case <-changed:
			a.storeUpdates(t)
		case <-look.C:
			// The handler of the message may wait for this actor, which then has to let it pass.
			late := time.Now().After(suspicious)
			retry := retryTransaction("an earlier message to %s has to be handled first", o.Method.Kind.Name)
			switch undone := t.retried(); {
			case undone != nil: // ctx may not end with the turn's context
				return rpc.Interrupted(retryCause{undone}, guarantee.NotExecuted, "while an earlier message of the calling actor was not handled yet")
			case t.call.origin == originHook:
			case late && t.call.isMessage:
				retry.Retryable = true // by the sender of the message, whose calls then stop waiting: see IsDeadlockRetry
				t.retry(retry)
			case a.isAwaitedBy(o.Path(), t), late && (a.isAwaited(t) || t.scope() != nil && a.hasUpdates()):
				t.retry(retry)
			}
		case <-ctx.Done():
			if t.call.durableOneWay() { // this does not count as a failed run of the message's handler
				t.retry(retryTransaction("an earlier message to %s was not handled in time", o.Method.Kind.Name))
			}
			return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted,
				"while an earlier message of the calling actor was not handled yet"+wait.Failure())
		case <-a.shard.ctx.Done():
			return rpc.Interrupted(rpc.CauseOf(a.shard.ctx), guarantee.NotExecuted,
				"while an earlier message of the calling actor was not handled yet")
		}
	}
}

// storeUpdates stores the updates of the actor's messages while its turn waits for other actors. A
// receiver has space for more messages only after that. A turn with a transaction stores nothing
// before its end.
func (a *activation) storeUpdates(turn *Turn) {
	_ = turn.withEffects(func(e *effects) *rpc.Failure {
		if !e.closed && e.scope.Load() == nil && a.load() == nil {
			a.stageUpdates()
		}
		return nil
	})
}

// hasUpdates reports whether updates of the actor's messages are not stored yet.
func (a *activation) hasUpdates() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.background.pending != nil && len(a.background.pending.updates) > 0
}
