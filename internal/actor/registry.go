package actor

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// maxTransactions bounds the number of transactions that a node remembers, unless more are open. A
// node remembers ended transactions, so that late calls are refused and do not lock their actors.
const maxTransactions = 4096

// transactions holds the transactions that have actors or calls on this node.
type transactions struct {
	last  atomic.Uint64 // the number of the latest transaction that this node began
	mu    sync.Mutex
	known map[transaction.ID]*membership
	// order holds the IDs of the known transactions, mostly with the oldest one first.
	order []transaction.ID
}

// membership is the part of a node in a transaction.
type membership struct {
	// root is the scope of the root's latest turn if this node decides about the transaction, and nil
	// otherwise.
	root root
	// locks are the actors of this node that the transaction has locked.
	locks []lock
	// called has the nodes that got calls of the transaction from this node. This node forwards the
	// decision to them.
	called []string
	// decision is nil until the transaction has ended.
	decision *transaction.Decision
}

// root is the scope that decides about a transaction.
type root interface {
	// abort undoes the running turn, which runs again. It returns why.
	abort(why *rpc.Failure) *rpc.Failure
}

// lock is an actor that a transaction has locked.
type lock interface {
	// decide ends the lock after the decision about the transaction.
	decide(transaction.Decision)
}

// get returns the membership in a transaction, which it creates if necessary. The caller holds
// ts.mu.
func (ts *transactions) get(id transaction.ID) *membership {
	m := ts.known[id]
	if m == nil {
		if ts.known == nil {
			ts.known = make(map[transaction.ID]*membership)
		}
		m = new(membership)
		ts.known[id] = m
		if ts.order = append(ts.order, id); len(ts.order) > maxTransactions {
			ts.forgetOldest()
		}
	}
	return m
}

// forgetOldest forgets the oldest transaction, unless this node still needs it. The caller holds
// ts.mu.
func (ts *transactions) forgetOldest() {
	oldest := ts.order[0]
	ts.order = ts.order[1:]
	if m := ts.known[oldest]; m.root != nil || len(m.locks) > 0 {
		ts.order = append(ts.order, oldest)
	} else {
		delete(ts.known, oldest)
	}
}

// open registers the scope of a turn in a transaction that this node decides about.
func (ts *transactions) open(id transaction.ID, s root) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	ts.get(id).root = s
}

// calls registers that a call of the transaction goes to a node. It returns false if the transaction has ended.
func (ts *transactions) calls(id transaction.ID, session string) bool {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	m := ts.get(id)
	if m.decision == nil && !slices.Contains(m.called, session) {
		m.called = append(m.called, session)
	}
	return m.decision == nil
}

// knows registers that a node needs no decision, because it has stored the transaction.
func (ts *transactions) knows(id transaction.ID, session string) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	m := ts.get(id)
	m.called = slices.DeleteFunc(m.called, func(called string) bool { return called == session })
}

// hasEnded reports whether a transaction has ended.
func (ts *transactions) hasEnded(id transaction.ID) bool {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	m := ts.known[id]
	return m != nil && m.decision != nil
}

// lock registers a locked actor. It returns the decision if the transaction has ended already.
func (ts *transactions) lock(id transaction.ID, l lock) *transaction.Decision {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	m := ts.get(id)
	if m.decision == nil {
		m.locks = append(m.locks, l)
	}
	return m.decision
}

// decide ends a transaction. It returns the actors and nodes that wait for the decision.
func (ts *transactions) decide(id transaction.ID, d transaction.Decision) (locks []lock, called []string) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	m := ts.get(id)
	if m.decision != nil {
		return nil, nil
	}
	locks, called = m.locks, m.called
	*m = membership{decision: &d}
	return locks, called
}

// rootOf returns the root of a transaction that this node has not decided about yet, or nil.
func (ts *transactions) rootOf(id transaction.ID) root {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if m := ts.known[id]; m != nil {
		return m.root
	}
	return nil
}

// isOpen reports whether this node has not decided about a transaction yet. With contended, an
// older transaction waits for it, so the running turn is undone and retried later.
func (ts *transactions) isOpen(id transaction.ID, contended bool) bool {
	r := ts.rootOf(id)
	if r != nil && contended {
		r.abort(retryTransaction("an older transaction needs an actor that is locked"))
	}
	return r != nil
}
