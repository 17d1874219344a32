package actor

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file begins the part of one handler in a transaction, and ends it.

// Scope is the part of one handler, or of one function of Atomically, in a transaction.
type Scope struct {
	transaction.Info
	node  *node
	owner scopeOwner
	// place is that of the handler among the calls of the transaction.
	place transaction.Place
	// earlierReceivers is the result of actorLock.earlierReceivers for a called actor.
	earlierReceivers []rpc.ActorID
	// root is the transaction that this node stores. It is nil for the handler of a called actor.
	root *rootTransaction
	// isStaged is true after the staging of the turn. The lock of the root's group guards it.
	isStaged bool
	// isSequential is true if no calls of the handler may overlap.
	isSequential bool
	// callers are the actors on this node whose handlers wait for this one, and its own actor. It is nil if the handler of
	// another node waits, because that one can only see what is stored.
	// fewCallers is its memory for short chains.
	callers    []*durable
	fewCallers [2]*durable
	// isInDeadlock is true if the root is undone because it was in a deadlock.
	isInDeadlock atomic.Bool
	// hasGivenWay is true if that was for a message.
	hasGivenWay atomic.Bool
	// hasCalled is true if the handler of a called actor has called an actor, or has tried to.
	hasCalled atomic.Bool
	// waited is the sum of the waits of its calls, and nodeWait the longest one that their nodes have reported, in nanoseconds.
	// loads counts the actors that were loaded for them.
	waited, nodeWait, loads atomic.Int64

	// mu guards the fields below, once calls can reach the scope.
	mu   sync.Mutex
	view transaction.View
	// schedule decides which calls run. See transaction_parallel.go.
	schedule callSchedule
	counts   callCounts
	// attempts counts the attempts of all calls.
	attempts uint32
	closed   bool
	// hasQueried is true if a function of Atomically has begun its query.
	hasQueried bool
	// storer tells whether another node stores the transaction.
	storer storerChoice
	// seen is what the handler depends on in an evaluation of a watch. It is nil until there is something.
	seen *transaction.Seen
}

// scopeOwner is the code that makes the calls of a scope: the *Turn of a handler, or a *function of Atomically.
type scopeOwner interface {
	// retry cancels the context of the code, which is undone and runs again. It has no effect after the code has returned.
	retry(why *rpc.Failure)
	// retried returns the reason why the code must run again, or nil.
	retried() *rpc.Failure
	// callID returns the ID from which those of the calls derive. It is the same in all attempts.
	callID() string
	// changeStatements calls f with the statements that the code has collected.
	changeStatements(f func(*[]state.Statement) *rpc.Failure) *rpc.Failure
	// isActor reports whether the code is a handler of this actor.
	isActor(state.Actor) bool
	// limitsWith returns how much the calls may change, or a failure if a change of this called actor cannot be stored at all.
	limitsWith(s *Scope, called state.Actor) (state.Limits, *rpc.Failure)
	// mustNotSee reports whether the code has to run again instead of getting this failure of a call.
	mustNotSee(*rpc.Failure) bool
	// admitted returns the entry with which the code was admitted, or nil.
	admitted() *admission.Entry
}

// methodOf identifies a method of one actor.
type methodOf struct {
	actor  rpc.ActorID
	method string
}

// callCounts has the number of calls to each method of each actor. Most handlers call only one, and need no map.
type callCounts struct {
	first   methodOf
	ofFirst uint32
	others  map[methodOf]uint32
}

// add counts a call, and returns its number, from 1.
func (c *callCounts) add(m methodOf) uint32 {
	if c.ofFirst == 0 || c.first == m {
		c.first = m
		c.ofFirst++
		return c.ofFirst
	}
	if c.others == nil {
		c.others = make(map[methodOf]uint32)
	}
	c.others[m]++
	return c.others[m]
}

func newScope(info transaction.Info, n *node, owner scopeOwner, relies *transaction.Versions) *Scope {
	return &Scope{Info: info, node: n, owner: owner, isSequential: info.IsPreview(), view: *transaction.NewView(relies)}
}

// setCallers notes that the handlers of these actors on this node wait for that of own, which may be nil.
func (s *Scope) setCallers(waiting []*durable, own *durable) {
	s.callers = append(s.fewCallers[:0], waiting...)
	if own != nil {
		s.callers = append(s.callers, own)
	}
}

// abort cancels the context of the handler, and returns why. The handler is undone and runs again. abort has no
// effect after the handler has returned.
func (s *Scope) abort(why *rpc.Failure) *rpc.Failure {
	if s.root != nil {
		s.root.isNeeded.Store(true)
	}
	s.owner.retry(why)
	return why
}

// contains reports whether the actor of a call is part of the transaction, or another goroutine's call of it is on its way.
func (s *Scope) contains(o *rpc.Call) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.view.Contains(o.StateActor()) || s.lockedSchedule().has(o.ActorID)
}

// refuseCalls keeps calls that return from now on out of the transaction, because the handler has returned.
func (s *Scope) refuseCalls() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
}

// close ends the scope with its handler. It returns the parts that the handler adds to the
// transaction. If the handler has failed, these are only the versions that it has read. The caller must not modify them.
func (s *Scope) close(failed bool) []transaction.Part {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	if failed {
		return s.view.Reads()
	}
	return s.view.SharedParts()
}

// leave ends the scope of a turn that was not staged. If no other turn has added changes, the transaction ends, too. d is
// the stored part of the turn's actor, or nil.
func (s *Scope) leave(d *durable) {
	if s.root == nil {
		return
	}
	if d == nil {
		s.node.Decide(s.ID, transaction.Decision{})
		return
	}

	d.participant.Lock()
	defer d.participant.Unlock()
	if s.isStaged {
		return
	}
	if s.root.running == s {
		s.root.running = nil
	}
	if s.root.view.IsEmpty() {
		s.node.Decide(s.ID, transaction.Decision{})
	}
}

// newTransaction returns the identity of a transaction whose root is the call.
func (c *call) newTransaction() transaction.Info {
	a := c.activation
	n := a.shard.node
	info := transaction.Info{ID: transaction.ID{Session: n.Session.ID(), Number: n.transactions.NextNumber()}, Age: c.age,
		Root:      a.path(),
		LockReads: c.attempt > 0}
	if info.Age == (transaction.Age{}) {
		info.Age = transaction.Age{Began: time.Now().UnixNano(), Random: rand.Uint64()}
	}
	info.Age = c.ageBeforeFollowers(info.Age)
	return info
}

// isShared reports whether the commit of the turn also stores earlier turns. The goroutine that ends the turn may call it without the lock
// of the root's group: only the staging of the root's turns writes the view, and an actor ends one turn at a time.
func (s *Scope) isShared() bool { return !s.root.view.IsEmpty() }

// enlist adds a call to the transaction of its turn, which it begins if necessary.
func (t *Turn) enlist(o *rpc.Call) (*Scope, *rpc.Failure) {
	c := t.call
	if c.method.spec.Options.NoSideEffects && !o.Method.Options.NoSideEffects {
		return nil, rpc.FailedPrecondition("%s has the option NO_SIDE_EFFECTS, but the call of %s can have side effects: remove "+
			"the option from the method%s", c.method.spec.Path(), o.Method.Path(), adviceToDeclare(o.Method))
	}

	e := t.effects()
	if e == nil {
		return nil, turnHasEnded()
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.scope.Load() == nil {
		if fail := t.openScope(e); fail != nil {
			return nil, fail
		}
	}
	s := e.scope.Load()
	if c.rules.isHook { // the calls in the mailbox need the hook, however old they are
		return s, nil
	}

	// woundYounger interrupts the turn only for transactions that arrive after the scope exists.
	a := c.activation
	a.mu.Lock()
	mustLetCallPass := c.isWatchWithoutLocks() && a.hasQueuedLocked((*call).passesWatches)
	needed := mustLetCallPass || a.isNeededByOlder(s.Age)
	a.mu.Unlock()
	if needed {
		t.retry(retryTransaction("an older transaction needs %s", a.self.Kind()))
	}
	return s, nil
}

// openScope begins the transaction of a turn. If earlier turns have changed actors on other nodes and are not on their way
// to the store, the turn shares their transaction. The caller holds e.mu.
func (t *Turn) openScope(e *effects) *rpc.Failure {
	invariant.Held(&e.mu)

	info := t.call.newTransaction()
	root := &rootTransaction{Info: info, began: time.Now()}
	d := e.durable
	if d != nil {
		d.participant.Lock()
		mustStoreEarlierTurns := d.root != nil && (t.call.attempt > 0 || d.root.isNeeded.Load())
		if mustStoreEarlierTurns {
			d.participant.Unlock()
			t.assertYielded()
			if err := d.participant.Settle(); err != nil {
				return t.callNotMade()
			}
			d.participant.Lock()
		}
		defer d.participant.Unlock()
		if d.root != nil {
			root = d.root
		}
	}

	// Without d, root is new, and no other goroutine knows it. Otherwise the group is locked.
	s := newScope(root.Info, t.call.activation.shard.node, t, root.view.Versions())
	root.turns++
	root.running = s
	s.root = root
	s.setCallers(nil, d)
	s.place = transaction.RootPlace(root.turns)
	s.storer.isAllowed = root.view.IsEmpty() && t.call.allowsStorer()
	s.isSequential = t.call.rules.hasEarlierEffects // Turn.EarlierResult counts the calls in their order

	t.call.activation.shard.node.transactions.Open(root.ID, s)
	e.scope.Store(s)
	return nil
}

// scope returns the transaction of the handler's calls, or nil before the first such call.
func (t *Turn) scope() *Scope {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.effect == nil {
		return nil
	}
	return t.effect.scope.Load()
}

// name returns a text that is equal for all handlers below one outermost handler. The ID is not enough, because several turns of a
// root can share it.
func (s *Scope) name() string {
	hash := sha256.Sum256(fmt.Appendf(nil, "%q %d %q", s.ID.Session, s.ID.Number, s.place.Root()))
	return hex.EncodeToString(hash[:12])
}
