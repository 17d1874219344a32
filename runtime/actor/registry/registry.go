// Package registry knows the transactions that have actors or calls on a node, and who waits for their decisions.
package registry

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// maxTransactions bounds the number of transactions that a node remembers, unless more are open. A
// node remembers ended transactions, so that late calls are refused and do not lock their actors.
const maxTransactions = 4096

// A Registry has the transactions of a node. Root is the coordinator of a transaction, and Lock is an actor that one has
// locked. The zero value is ready for use.
type Registry[Root, Lock any] struct {
	last  atomic.Uint64 // the number of the latest transaction that this node began
	mu    sync.Mutex
	known map[transaction.ID]*membership[Root, Lock]
	// order has the IDs of the known transactions, mostly with the oldest one first.
	order []transaction.ID
	// lastList is the number of the latest list of versions that this node has sent.
	lastList uint64
}

// membership is the part of a node in a transaction.
type membership[Root, Lock any] struct {
	// root is the scope of the root's latest turn if this node decides about the transaction, and nil
	// otherwise.
	root *Root
	// locks are the actors of this node that the transaction has locked.
	locks []*Lock
	// called has the nodes that got calls of the transaction from this node. This node forwards the
	// decision to them.
	called []string
	// exchanges has an entry for each node that has got or sent a list of versions.
	exchanges []exchange
	// decision is nil until the transaction has ended.
	decision *transaction.Decision
}

// NextNumber returns the number of a transaction that this node begins.
func (r *Registry[Root, Lock]) NextNumber() uint64 { return r.last.Add(1) }

// get returns the membership in a transaction, which it creates if necessary. The caller holds
// r.mu.
func (r *Registry[Root, Lock]) get(id transaction.ID) *membership[Root, Lock] {
	invariant.Held(&r.mu)

	m := r.known[id]
	if m == nil {
		if r.known == nil {
			r.known = make(map[transaction.ID]*membership[Root, Lock])
		}
		m = new(membership[Root, Lock])
		r.known[id] = m
		r.order = append(r.order, id)
		if len(r.order) > maxTransactions {
			r.forgetOldest()
		}
	}
	return m
}

// forgetOldest forgets the oldest transaction, unless this node still needs it. The caller holds
// r.mu.
func (r *Registry[Root, Lock]) forgetOldest() {
	invariant.Held(&r.mu)

	oldest := r.order[0]
	r.order = r.order[1:]
	if m := r.known[oldest]; m.root != nil || len(m.locks) > 0 {
		r.order = append(r.order, oldest)
	} else {
		delete(r.known, oldest)
	}
}

// Open registers the scope of a turn in a transaction that this node decides about.
func (r *Registry[Root, Lock]) Open(id transaction.ID, root *Root) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.get(id).root = root
}

// AddCalled registers that a call of the transaction goes to a node. It returns false if the transaction has ended.
func (r *Registry[Root, Lock]) AddCalled(id transaction.ID, session string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.get(id)
	if m.decision == nil && !slices.Contains(m.called, session) {
		m.called = append(m.called, session)
	}
	return m.decision == nil
}

// RemoveCalled registers that a node needs no decision, because it has stored the transaction.
func (r *Registry[Root, Lock]) RemoveCalled(id transaction.ID, session string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.get(id)
	m.called = slices.DeleteFunc(m.called, func(called string) bool { return called == session })
}

// HasEnded reports whether a transaction has ended.
func (r *Registry[Root, Lock]) HasEnded(id transaction.ID) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.known[id]
	return m != nil && m.decision != nil
}

// AddLock registers a locked actor. It returns the decision if the transaction has ended already.
func (r *Registry[Root, Lock]) AddLock(id transaction.ID, l *Lock) *transaction.Decision {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.get(id)
	if m.decision == nil {
		m.locks = append(m.locks, l)
	}
	return m.decision
}

// Decide ends a transaction. It returns the actors and nodes that wait for the decision.
func (r *Registry[Root, Lock]) Decide(id transaction.ID, d transaction.Decision) (locks []*Lock, called []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.get(id)
	if m.decision != nil {
		return nil, nil
	}
	locks = m.locks
	called = m.called
	*m = membership[Root, Lock]{decision: new(d)}
	return locks, called
}

// RootOf returns the root of a transaction that this node has not decided about yet, or nil.
func (r *Registry[Root, Lock]) RootOf(id transaction.ID) *Root {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m := r.known[id]; m != nil {
		return m.root
	}
	return nil
}
