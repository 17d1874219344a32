package actor

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/actor/slots"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// Scope is the part of one handler, or of one function of Atomically, in a transaction.
type Scope struct {
	transaction.Info
	node  *node
	owner scopeOwner
	// place is that of the handler among the calls of the transaction.
	place transaction.Place
	// root is the transaction that this node stores. It is nil for the handler of a called actor.
	root *rootTransaction
	// isStaged is true after the hand-over of the turn. The lock of the root guards it.
	isStaged bool
	// callers are the actors on this node whose handlers wait for this one, and its own actor. It is nil if the handler of
	// another node waits, because that one can only see what is stored.
	callers []*durable
	// isInCircle is true if the root is undone because it has waited in a circle.
	isInCircle atomic.Bool
	// slot holds a token while a call runs. The calls of a transaction run one after the other.
	slot slots.Slots

	mu   sync.Mutex
	view *transaction.View
	// counts has the number of calls to each method of each actor.
	counts map[methodOf]uint32
	// attempts counts the attempts of all calls.
	attempts uint32
	closed   bool
	// storer tells whether another node stores the transaction.
	storer storerChoice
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
	// earlierResult implements Scope.EarlierResult.
	earlierResult(ctx context.Context, o *rpc.Call) (r rpc.Result, known bool)
	// showOneWay keeps a one-way call inside a transaction that is shown.
	showOneWay(o *rpc.Call)
}

// methodOf identifies a method of one actor.
type methodOf struct {
	actor  rpc.ActorID
	method string
}

func newScope(info transaction.Info, n *node, owner scopeOwner, relies []transaction.Version) *Scope {
	return &Scope{Info: info, node: n, owner: owner, slot: make(slots.Slots, 1),
		view: transaction.NewView(relies)}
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

// contains reports whether the transaction has called the actor.
func (s *Scope) contains(actor state.Actor) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.view.Contains(actor)
}

// refuseCalls keeps calls that return from now on out of the transaction, because the handler has returned.
func (s *Scope) refuseCalls() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
}

// close ends the scope with its handler. It returns the parts that the handler adds to the
// transaction. If the handler has failed, these are only the versions that it has read.
func (s *Scope) close(failed bool) []transaction.Part {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	if failed {
		return s.view.Reads()
	}
	return s.view.Parts()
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
	info := transaction.Info{ID: transaction.ID{Session: n.id, Number: n.transactions.NextNumber()}, Age: c.age,
		Root:      a.path(),
		LockReads: c.attempt > 0}
	if info.Age == (transaction.Age{}) {
		info.Age = transaction.Age{Began: time.Now().UnixNano(), Random: rand.Uint64()}
	}
	return info
}

// followsTurns reports whether earlier turns of the root have begun the transaction. Their commit may wait for this handler.
func (s *Scope) followsTurns() bool { return s.root != nil && s.place != transaction.RootPlace(1) }

// isShared reports whether the commit of the turn also stores earlier turns.
func (s *Scope) isShared() bool { return !s.root.view.IsEmpty() }

// rootTransaction is a transaction that this node stores. If it has changed actors on other nodes, they stay locked until
// the commit is stored. Until then, later turns of the root share the transaction.
type rootTransaction struct {
	transaction.Info
	// began is the time before the first call.
	began time.Time
	// view holds the changes of other nodes that ended turns have added. running is the scope of the running turn, or
	// nil. The lock of the root guards both.
	view    *transaction.View
	running *Scope
	// turns counts the turns that have begun with this transaction.
	turns uint32
	// complete is true for a transaction of Atomically. Later turns cannot share it, because the node
	// of Atomically tells the other actors which of their changes are stored.
	complete bool
	// ended is true when the commit is on its way. A turn that still belongs to the transaction is retried.
	ended bool
	// isNeeded is true if another transaction waits for an actor of this one. Then no further turn shares it.
	isNeeded atomic.Bool
}

// inUse reports whether a running turn can still add changes to the transaction. A turn that will
// be retried cannot.
func (r *rootTransaction) inUse() bool {
	return r != nil && r.running != nil && r.running.owner.retried() == nil
}

// isTooOld reports whether an actor that the transaction has read may have been removed from the store meanwhile. Its
// versions then start again, so the store would not notice that the actor has changed.
func (r *rootTransaction) isTooOld() bool {
	return r != nil && time.Since(r.began) > guarantee.MaxCallTime
}

// with returns the view of the transaction after a turn with these parts. The caller must hold the
// lock of the root.
func (r *rootTransaction) with(parts []transaction.Part, limits state.Limits) (transaction.View, error) {
	view := *r.view
	err := view.Add(parts, limits)
	return view, err
}

// end tells the actors of a transaction whether it is stored.
func (r *rootTransaction) end(n *node, err error) {
	d := transaction.Decision{}
	refused := new(journal.Error)
	switch {
	case err == nil:
		d = decisionOf(r.view.Parts())
	case errors.As(err, &refused) && refused.Outcome == guarantee.NotCommitted:
	default:
		d.Unknown = true
	}
	n.Decide(r.ID, d)
}

// decisionOf returns the decision that the parts are stored.
func decisionOf(parts []transaction.Part) (d transaction.Decision) {
	for _, p := range parts {
		if p.Writes() {
			d.Stored = append(d.Stored, p.ID)
		}
	}
	return d
}
