package registry

import "github.com/cajun-go/cajun/runtime/commit/transaction"

// This file keeps the calls of a transaction short. Each call depends on the versions of all earlier actors. So two nodes remember the
// list of the latest call from one to the other, until the transaction ends, and the next call has only the difference.

// exchange has the lists of the latest calls to another node, and from it.
type exchange struct {
	session        string
	sent, received transaction.Sent
}

// with returns the exchange with the node of this session. Nothing is remembered after the end of the transaction.
func (m *membership[Root, Lock]) with(session string) *exchange {
	if m.decision != nil {
		return new(exchange)
	}
	for i := range m.exchanges {
		if m.exchanges[i].session == session {
			return &m.exchanges[i]
		}
	}
	m.exchanges = append(m.exchanges, exchange{session: session})
	return &m.exchanges[len(m.exchanges)-1]
}

// DeltaFor describes the versions of a call for the node with this session, or returns nil if there are none. It assumes that the call
// before has arrived, unless isRetry is true. So the node never refuses a retry for the lack of a list.
func (r *Registry[Root, Lock]) DeltaFor(c *transaction.CallData, to string, isRetry bool) *transaction.Delta {
	if c.Relies == nil {
		return nil
	}

	r.mu.Lock()
	r.lastList++
	e := r.get(c.ID).with(to)
	next := transaction.Sent{Number: r.lastList, List: c.Relies}
	known := e.sent
	e.sent = next
	r.mu.Unlock()

	if isRetry {
		known = transaction.Sent{}
	}
	return known.DeltaTo(next)
}

// Complete sets the field Relies of a call that has come with a Delta from the node with this session. It returns false if this node
// lacks the earlier list, for example because a call was lost. The call must not run then.
func (r *Registry[Root, Lock]) Complete(c *transaction.CallData, from string) bool {
	if c.Delta == nil {
		return true
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	e := r.get(c.ID).with(from)
	next, ok := e.received.Apply(c.Delta)
	if ok {
		e.received = next
		c.Relies = next.List
		c.Delta = nil
	}
	return ok
}
