package actor

import (
	"context"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/actor/workers"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/deadline"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
)

// This file contains transactions that the node of a busy actor stores, and not the node of the root. The busy actor is
// locked until the root's handler has returned, and not until the commit is stored.
//
//	node of the root                      node of the busy actor
//	  | call, may be kept ----------------->| the handler runs, and may see changes that are not stored
//	  |<-- reply, ID of the change ---------| the actor is locked, and its node keeps the change
//	  | the handler returns: its actor is   |
//	  | locked until the decision           |
//	  |-- the changes of all other actors ->| the actor is handed over with them, and is free
//	  |<-- stored --------------------------|
//
// A function of Atomically takes the place of the root's handler. Only one actor of a transaction is kept, and none after a
// call on the root's node, because that call may have seen changes that are not stored.

// maxKept is the number of attempts of a call in which another node may store its transaction.
const maxKept = 8

// mayLeave reports whether an attempt may leave its transaction to the node of a called actor. storesItself is true if an
// earlier attempt has found a reason against that.
func mayLeave(attempt int, storesItself bool) bool {
	return !storesItself && attempt < maxKept
}

// mayBeKept reports whether the node of a called actor may store the transaction that the call begins.
func (c *call) mayBeKept() bool {
	return c.origin == originCaller && c.task.Kind == link.TaskCall && !c.method.spec.Streams && c.unfinished == nil &&
		c.durable != nil && mayLeave(c.attempt, c.storesItself)
}

// leaveToStorer is stageTurn for a turn whose transaction another node stores. The actor is locked until the decision.
func (d *durable) leaveToStorer(c *call, r rpc.Result, e *effects) rpc.Result {
	a, s := d.activation, e.scope.Load()
	parts := s.close(false)
	undo := func(why *rpc.Failure) rpc.Result {
		a.undoTurn(e)
		return rpc.Failed(why)
	}
	if r.Fail != nil || e.deletion.wanted || len(e.statements) > 0 || s.root.isTooOld() {
		return undo(s.storeItself("only the node of its first actor can store this result"))
	}
	delta, _, unstorable := d.encodeTurn(c, r, e)
	if unstorable == nil {
		if d.flush() != nil { // the other node must not store turns that may still fail
			return undo(retryTransaction("an earlier turn of %s could not be stored", a.self.Kind()))
		}
		unstorable = d.checkSize(delta)
	}
	if unstorable != nil {
		return undo(s.storeItself(unstorable.Message))
	}
	l, own, err := d.lockWith(s.Info, s.place, delta, e, c.turn.span.Commit(d.afterTurn(c, delta, e, true)))
	if err != nil {
		return undo(s.storeItself(err.Error()))
	}
	d.participant.Lock()
	s.isStaged, s.root.running = true, nil
	d.participant.Unlock()
	l.isSent, l.root = true, &remoteRoot{call: c}
	a.shard.node.workers.Run(&storing{scope: s, parts: append(parts, own)})
	return r
}

// storing is a transaction on its way to the node that has kept the changes of an actor. It is a job of the workers, because
// that actor is locked meanwhile, and a new goroutine would first have to grow its stack.
type storing struct {
	workers.Link
	scope *Scope
	parts []transaction.Part
}

// Run asks the node to store the transaction, and tells everybody the decision.
func (st *storing) Run() {
	s, n, parts := st.scope, st.scope.node, st.parts
	ctx := &deadline.Context{Context: n.Context, At: time.Now().Add(storeTimeout)}
	defer ctx.Release()
	end := transaction.Decision{}
	switch fail := s.storeParts(ctx, guarantee.AtMostOnce, parts); {
	case fail == nil:
		end = decisionOf(parts)
		n.transactions.RemoveCalled(s.ID, parts[0].Commit.Fence.Session)
	case fail.Outcome == guarantee.MaybeExecuted:
		end.Unknown = true
	case fail.Code != connect.CodeAborted: // for example, the transaction is too large
		_ = s.storeItself(fail.Message)
	}
	n.Decide(s.ID, end)
}

// storeTimeout is how long the node of a root waits for the node that stores its transaction. After that, it finds out the
// result in the state store.
const storeTimeout = 5 * time.Second

// storeParts asks an actor to store the whole transaction: the kept one, or the first changed one. It moves the part of this
// actor to the front. At EXACTLY_ONCE, retries return the result of the first successful attempt.
// At AT_MOST_ONCE, the result may be unknown.
func (s *Scope) storeParts(ctx context.Context, level guarantee.Level,
	parts []transaction.Part, statements ...state.Statement) *rpc.Failure {
	first := slices.IndexFunc(parts, func(p transaction.Part) bool { return p.IsKept() })
	if first < 0 {
		first = max(0, slices.IndexFunc(parts, func(p transaction.Part) bool { return p.Writes() }))
	}
	parts[0], parts[first] = parts[first], parts[0]
	payload, err := transaction.EncodeReply(transaction.Changes{Parts: parts, Statements: statements}, nil)
	if err == nil {
		payload, err = transaction.EncodeCall(&transaction.CallData{Info: s.Info}, payload)
	}
	if err != nil {
		return rpc.Unreadable(err)
	}
	return s.node.Network.StoreTransaction(ctx, s, parts[0].Commit.Actor, level, payload)
}
