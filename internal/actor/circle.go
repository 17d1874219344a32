package actor

import (
	"math"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file answers the questions of package circle: who holds an actor, and what does a transaction wait for.

// AnswerAboutWait answers the question of a search for a circle, and does what it asks for. It does not block.
func (n *node) AnswerAboutWait(q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
	id, w := transaction.IDOf(q.GetTransaction()), q.GetWait()
	if q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO {
		if s := n.transactions.RootOf(id); s != nil {
			s.isInCircle.Store(true)
			s.abort(retryTransaction("it waits in a circle"))
		}
		return new(linkv1.WaitAnswer)
	}
	if w == nil {
		return &linkv1.WaitAnswer{Holders: []*linkv1.Holder{n.describeTransaction(id)}}
	}
	to := w.GetActor()
	a := n.find(state.Actor{Shard: state.Shard{Kind: to.GetKind(), Number: to.GetShard()}, Key: to.GetKey()})
	switch {
	case a == nil:
	case q.GetAction() == linkv1.WaitQuestion_ACTION_UNLOCK:
		a.giveUpLock(id)
	case q.GetAction() == linkv1.WaitQuestion_ACTION_REFUSE:
		a.refuseQueued(w, q.GetCircle())
	default:
		return a.describeHolders(w)
	}
	return new(linkv1.WaitAnswer)
}

// describeTransaction returns what a transaction waits for that this node decides about.
func (n *node) describeTransaction(id transaction.ID) *linkv1.Holder {
	h := &linkv1.Holder{Waits: n.waits.describe(waiter{transaction: id})}
	s := n.transactions.RootOf(id)
	if s == nil {
		return h
	}
	if t, isHandler := s.owner.(*Turn); isHandler && !t.hasEnded() {
		c := t.call
		h.Waits = n.waits.describe(waiter{actor: c.activation})
		h.RootTurn = &linkv1.RootTurn{IsShared: s.followsTurns(), IsNested: len(c.Chain) > 0, Undos: c.circles}
	}
	return h
}

// isCallOf reports whether c is the call that a caller waits for.
func (c *call) isCallOf(w *linkv1.Wait) bool {
	if w.GetFollowsMessages() {
		return c.isMessage && c.CallID.Session == w.GetCallSession()
	}
	if c.CallID != (guarantee.CallID{Session: w.GetCallSession(), Sequence: w.GetCallSequence(), Key: w.GetCallKey()}) {
		return false
	}
	if c.transaction == nil { // calls of several transactions can have one idempotency key
		return !w.GetIsJoined()
	}
	return w.GetIsJoined() && c.transaction.ID == transaction.IDOf(w.GetTransaction())
}

// describeHolders returns what a call waits for at this actor: its own handler, or else another turn and a lock.
func (a *activation) describeHolders(w *linkv1.Wait) *linkv1.WaitAnswer {
	var queued *call
	a.mu.Lock()
	running, l := a.current, a.lock
	isQueued := a.hasQueuedLocked(func(c *call) bool { queued = c; return c.isCallOf(w) })
	isLocked := isQueued && l != nil && l.decision == nil && !l.admits(queued)
	a.mu.Unlock()
	answer := &linkv1.WaitAnswer{IsQueued: isQueued}
	if !isQueued && (running == nil || !running.isCallOf(w)) {
		// The call is on its way, or waits for its commit. That commit may wait for a handler that shares it.
		return &linkv1.WaitAnswer{IsQueued: true, Holders: a.shard.node.waits.describeSharing()}
	}
	h := new(linkv1.Holder)
	if running != nil { // otherwise OnPassivate may run
		if info := running.transactionInfo(); info != nil {
			h = holderOf(*info)
		} else if s := running.turn.scope(); s != nil {
			h = holderOf(s.Info)
		}
		h.IsLate = running.turn.retried() != nil || running.transaction != nil && a.shard.node.isOver(running.transaction.ID)
	}
	h.Waits = a.shard.node.waits.describe(waiter{actor: a})
	answer.Holders = append(answer.Holders, h)
	if isLocked {
		h = holderOf(l.Info)
		h.IsLock, h.HasChanges = true, l.hasWrites.Load()
		answer.Holders = append(answer.Holders, h)
	}
	return answer
}

// holderOf describes a transaction that holds an actor.
func holderOf(info transaction.Info) *linkv1.Holder {
	return &linkv1.Holder{Transaction: info.ID.Message(), BeganNanos: info.Age.Began, Random: info.Age.Random, Root: info.Root}
}

// giveUpLock ends the lock of a transaction without its decision. That is always safe, because the actor finds out the result in
// the state store, and a transaction that relies on the lock runs again.
func (a *activation) giveUpLock(id transaction.ID) {
	a.mu.Lock()
	l := a.lock
	a.mu.Unlock()
	if l != nil && l.ID == id {
		l.decide(transaction.Decision{Unknown: true})
	}
}

// refuseQueued fails a call that waits in the mailbox and in this circle.
func (a *activation) refuseQueued(w *linkv1.Wait, circle string) {
	a.mu.Lock()
	refused := a.removeQueued(math.MaxInt, func(c *call) bool { return c.isCallOf(w) })
	a.mu.Unlock()
	rejectAll(refused, rpc.FailedPrecondition("%s", rpc.CleanText("the call was not executed, because it waits in a circle: "+circle+
		": calls at AT_MOST_ONCE, streams and calls of hooks do not belong to their caller's transaction, so raise the level of "+
		"the call, make it before the others, or pass the necessary data in the request")))
}
