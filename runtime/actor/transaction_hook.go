package actor

import (
	"cmp"
	"math/rand/v2"
	"strconv"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file gives a hook its transaction.
//
// A hook is the root of a transaction, which commits before the call that needs it begins. After a conflict, that call runs again, and with it
// the activation. No call of the actor rolls a running hook back, because it would need the hook, too.
//
// A locked actor can store nothing by itself, and a preview must not. There, the hook joins the transaction of its call, like the beginning of
// the handler. If that is rolled back, the instance ends, so that the hook runs again.

// hookFor returns a hook for the call that needs it, which may be nil.
func (a *activation) hookFor(c *call, h hook) hook {
	if c == nil {
		return h
	}
	h.needs = c
	h.attempt = c.attempt
	h.age = c.age

	if t := c.transaction; t != nil {
		// A replacement does not depend on the call, but on earlier undos. So it is no part of a preview.
		h.joins = a.lock != nil || (c.isPreview() && !h.replaces)
		h.age = transaction.Age{Began: t.Age.Began + 1, Random: t.Age.Random} // it must not roll back the transaction that waits for it
		if t.LockReads {
			h.attempt = 1
		}
	}
	return h
}

// takesHook reports whether the hook of a first instance joins the transaction of c, which may be nil.
func (c *call) takesHook() bool { return c != nil && c.activation.hookFor(c, hook{}).joins }

// hookWork is the work of a hook.
type hookWork struct {
	noWork
	// before is the encoded state that the hook has found.
	before []byte
}

// newHookCall returns the running call whose turn is the context of a hook.
func (a *activation) newHookCall(h hook, before []byte) *call {
	c := &call{activation: a, method: a.shard.kind.taskMethod, durable: a.durable,
		callExtras: newExtras(h.rules, &hookWork{before: before}), attributes: new(attributes), replyTo: &replyTo{caller: a.shard.ctx}}
	c.deadline = mono.Now().Add(a.shard.node.CallTimeout)
	c.attempt = h.attempt
	c.age = h.age
	c.setCallID(guarantee.CallID{Session: a.shard.node.Session.ID(), Sequence: rand.Uint64()})
	c.start()
	if h.joins {
		c.joinFor(h.needs)
	}
	return c
}

// joinFor gives a hook a scope that continues the one of the call that needs it. It is a scope of its own, because the hook may fail alone.
func (c *call) joinFor(needs *call) {
	data := *needs.transaction
	data.CallID += "/" + strconv.FormatUint(c.sequence, 36)
	var attempts uint32
	if outer := needs.scope(); outer != nil {
		outer.mu.Lock()
		data.Relies = outer.view.Versions()
		attempts = outer.attempts
		outer.mu.Unlock()
	}

	c.transaction = &data
	c.Chain = needs.Chain
	s := c.joinedScope()
	s.attempts = attempts // actors refuse a call whose place is before one that they have seen
	c.turn().effects().scope.Store(s)
}

// takeHook adds a hook that has joined the transaction of c to its turn. ran is the ended call of the hook, and e has its effects. If the
// hook has failed with err, the turn gets only the versions that it has read. takeHook returns the error of the hook.
func (c *call) takeHook(h hook, ran *call, e *effects, err error) error {
	s := e.scope.Load()
	mayBeUndone := e.hasHookChange || e.hasTasks()
	if s.hasCalled.Load() {
		c.durable = c.activation.durable
		if fail := c.openJoinedScope().continueAfter(s, e, err != nil); fail != nil && err == nil {
			err = fail.Err()
		}
		mayBeUndone = mayBeUndone || s.hasChanges() // the instance may have seen these
	}
	if err != nil {
		return err
	}

	if mayBeUndone {
		c.adoptHook(e, h.replaces)
	}
	t := c.turn()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.afterCommit = append(t.afterCommit, ran.turn().afterCommit...)
	return nil
}

// continueAfter adds what the calls of a hook have done to the scope of the handler. inner is the scope of the hook, and e has its effects.
func (s *Scope) continueAfter(inner *Scope, e *effects, hasFailed bool) *rpc.Failure {
	parts := inner.close(hasFailed)
	inner.mu.Lock()
	attempts := inner.attempts
	inner.mu.Unlock()

	s.hasCalled.Store(true)
	s.mu.Lock()
	s.attempts = max(s.attempts, attempts)
	s.mu.Unlock()
	if hasFailed {
		return s.accept(parts, nil)
	}
	return s.accept(parts, e.statements)
}

// hasChanges reports whether the transaction has changed an actor, as far as the scope knows.
func (s *Scope) hasChanges() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, v := range s.view.Versions().All() {
		if v.Commit != (transaction.CommitID{}) {
			return true
		}
	}
	return false
}

// adoptHook makes the effects of a hook a part of the turn. A person does not see those of a replacement, because they depend on earlier
// undos and not on the call.
func (c *call) adoptHook(hook *effects, replaces bool) {
	e := c.turn().effects()
	e.mu.Lock()
	defer e.mu.Unlock()

	e.durable = cmp.Or(hook.durable, e.durable)
	e.hasActivated = !replaces
	e.hasReplaced = replaces
	e.reserved = append(e.reserved, hook.reserved...)
	e.outbox = append(e.outbox, hook.outbox...)
	e.endless = append(e.endless, hook.endless...)
	e.hasHookChange = e.hasHookChange || hook.hasHookChange
	e.changes = append(e.changes, hook.changes...)
	if !replaces {
		e.previewTasks = append(e.previewTasks, hook.previewTasks...)
	}
}

// hookRetry is the error of a hook whose transaction has to run again.
type hookRetry struct {
	why *rpc.Failure
	// scope is that of the hook, or nil if it has made no call.
	scope *Scope
}

func (r *hookRetry) Error() string { return "cajun: " + r.why.Message }

// retryOfHook returns the error of a hook that has not failed by itself. s may be nil.
func retryOfHook(why *rpc.Failure, s *Scope) error {
	if why.RetryTransaction {
		return &hookRetry{why, s}
	}
	return retryCause{why} // for example, it could not read rows
}

// runAgainFor makes the call run again, because the transaction of a hook has to. It returns the failure of this attempt.
func (c *call) runAgainFor(hook *hookRetry) *rpc.Failure {
	if e := c.turn().effects(); e != nil && c.transaction == nil && hook.scope != nil {
		e.scope.Store(hook.scope) // the next attempt has its age
	}
	c.turn().retry(hook.why)
	return hook.why
}

// readsOfHooks returns what a call that fails before its handler adds to its transaction. That is nil unless a hook has joined it.
func (c *call) readsOfHooks() *transaction.Changes {
	s := c.scope()
	if s == nil || c.transaction == nil || c.isWatched() {
		return nil
	}
	return c.changesWith(s, s.close(true), nil)
}
