package actor

import (
	"context"
	"errors"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/deadline"
	"github.com/cajun-go/cajun/journal"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/group"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/transaction"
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

// mayBeKept reports whether the node of a called actor may store the transaction that the call begins.
func mayBeKept(c *call) bool {
	return c.origin == originCaller && c.task.Kind == link.TaskCall && !c.method.spec.Streams && c.unfinished == nil &&
		c.durable != nil && !c.storesItself && c.attempt < maxKept && allMayKeep(c.activation.shard.node.View)
}

// storeItself makes the next attempt of the turn store its transaction on this node.
func (s *Scope) storeItself(why string) *rpc.Failure {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.storesItself = true
	return retryTransaction("%s", why)
}

// mustStoreItself reports whether the next attempt of the turn has to store its transaction on this node.
func (s *Scope) mustStoreItself() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.storesItself
}

// isLeft reports whether another node stores the transaction, because it has kept the changes of an actor.
func (s *Scope) isLeft() bool {
	if s == nil {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.isKept
}

// isKept reports whether this node keeps what a joined call prepares. All calls of one actor in a transaction have the same
// answer.
func isKept(c *call) bool {
	a := c.activation
	if a.lock != nil {
		return a.lock.isKept
	}
	return c.transaction.MayKeep && !c.isLocal() && a.durable != nil && (a.hasQueuedCalls() || a.durable.hasPending())
}

// storeRead stores the changes that a kept call has seen, unless the call has changed the actor itself. The root's node
// must check the version that is stored.
func storeRead(c *call, r rpc.Result) rpc.Result {
	a := c.activation
	if a.lock != nil && a.lock.isKept || r.Fail != nil && r.Fail.RetryTransaction {
		return r
	}
	if a.durable.flush() != nil {
		return rpc.Result{Fail: retryTransaction("an earlier turn of %s could not be stored", a.self.Kind())}
	}
	for i := range r.Parts {
		if p := &r.Parts[i]; p.Commit.Actor == a.stateActor() && a.durable != nil {
			a.durable.member.Lock()
			p.Commit = a.durable.journal.Check()
			a.durable.member.Unlock()
		}
	}
	return r
}

// remoteRoot is the call of a root whose transaction another node stores. Its result waits for the decision.
type remoteRoot struct {
	call   *call
	answer func(group.Result)
}

var (
	// errNotStored is the error of a root that must run again.
	errNotStored error = &journal.Error{Outcome: guarantee.NotCommitted, Outdated: true,
		Err: errors.New("another node has not stored the transaction")}
	// errNotKnown is the error of a root that has left memory before the decision.
	errNotKnown error = &journal.Error{Outcome: guarantee.MaybeExecuted,
		Err: errors.New("another node may have stored the transaction")}
)

// end sends the result, or runs the root again.
func (r *remoteRoot) end(err error) {
	if r != nil {
		r.answer(group.Result{Err: err})
	}
}

// remoteRootOf returns nil unless the result of the call has to wait for another node.
func remoteRootOf(c *call) *remoteRoot {
	if l := c.activation.lock; l != nil && l.root != nil && l.root.call == c {
		return l.root
	}
	return nil
}

// leaveToStorer is durable.endTurn for a turn whose transaction another node stores. The actor is locked until the decision.
func leaveToStorer(d *durable, c *call, reply proto.Message, fail *rpc.Failure, e *effects) rpc.Result {
	a, s := d.activation, c.turn.scope()
	parts := s.close(false)
	undo := func(why *rpc.Failure) rpc.Result {
		e.cancel(a.shard.outbox)
		if a.durable != nil && a.durable.rollback() != nil {
			a.forget()
		}
		return rpc.Result{Fail: why}
	}
	if fail != nil || e.deletes() || len(e.statements) > 0 || s.root.isTooOld() {
		return undo(s.storeItself("only the node of its first actor can store this result"))
	}
	state, _, unstorable := d.stateAfter(c, nil, false)
	if unstorable != nil {
		return undo(s.storeItself(unstorable.Message))
	}
	if a.durable.flush() != nil { // the other node must not store turns that may still fail
		return undo(retryTransaction("an earlier turn of %s could not be stored", a.self.Kind()))
	}
	turn, r := journal.Turn{State: state, Changes: d.turnChanges(c, e, nil)}, rpc.Result{Message: reply}
	if c.remembered() {
		if unstorable = addReply(&turn, c, reply, nil); unstorable == nil {
			r = storedResult(turn.Reply)
		}
	}
	if unstorable == nil {
		unstorable = d.fits(turn)
	}
	if unstorable != nil {
		return undo(s.storeItself(unstorable.Message))
	}
	d.member.Lock()
	p, err := d.journal.Prepare(turn)
	if err == nil {
		s.isStaged, s.root.running = true, nil
	}
	d.member.Unlock()
	if err != nil {
		return undo(s.storeItself(err.Error()))
	}
	l, w := lockFor(a, s.Info), preparedWrite{id: transaction.CommitID(p.ID), effect: e, state: state}
	w.after = c.turn.span.Commit(c.turn.takeAfterCommit(d.afterTurn(c, e)))
	l.writes, l.present, l.isSent, l.root = append(l.writes, w), 1, true, &remoteRoot{call: c}
	d.base = state
	a.shard.node.workers.run(&storing{scope: s, parts: append(parts, transaction.Part{ID: w.id, Commit: p.Commit})})
	return r
}

// storing is a transaction on its way to the node that has kept the changes of an actor. It is a job of the workers, because
// that actor is locked meanwhile, and a new goroutine would first have to grow its stack.
type storing struct {
	jobLink
	scope *Scope
	parts []transaction.Part
}

// link implements job.
func (st *storing) link() *jobLink { return &st.jobLink }

// run asks the node to store the transaction, and tells everybody the decision.
func (st *storing) run() {
	s, n, parts := st.scope, st.scope.node, st.parts
	ctx := &deadline.Context{Context: n.Context, At: time.Now().Add(storeTimeout)}
	defer ctx.Release()
	end := transaction.Decision{}
	switch fail := n.storeParts(ctx, s.Info, guarantee.AtMostOnce, parts); {
	case fail == nil:
		end = decisionOf(parts)
		n.transactions.knows(s.ID, parts[0].Commit.Fence.Session)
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
func (n *node) storeParts(ctx context.Context, info transaction.Info, level guarantee.Level,
	parts []transaction.Part, statements ...state.Statement) *rpc.Failure {
	first := slices.IndexFunc(parts, func(p transaction.Part) bool { return p.IsKept() })
	if first < 0 {
		first = max(0, slices.IndexFunc(parts, func(p transaction.Part) bool { return p.Writes() }))
	}
	parts[0], parts[first] = parts[first], parts[0]
	payload, err := transaction.EncodeReply(transaction.Reply{Parts: parts, Statements: statements}, nil)
	if err == nil {
		payload, err = transaction.EncodeCall(&transaction.Call{Info: info}, payload)
	}
	if err != nil {
		return rpc.Unreadable(err)
	}
	return n.Network.StoreTransaction(ctx, parts[0].Commit.Actor, level, payload)
}
