package actor

import (
	"sync"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// This file warns of calls whose delivery guarantee is lower than somebody expects. The calls still run, because released programs
// make them, and so do the old nodes of a rolling upgrade. An AT_MOST_ONCE that all sides declare causes no warning.

// declareDelivery ends the warnings about a method without a declared guarantee.
const declareDelivery = "use the option (cajun.v1.durable_actor), or declare delivery on the method, " +
	"DELIVERY_AT_MOST_ONCE if this is intended"

// maxWarnedMethods bounds warnedMethods. Gateways can call methods that this program does not know.
const maxWarnedMethods = 4096

// warnedMethods has the methods whose guarantee a node has warned of.
type warnedMethods struct {
	mu    sync.Mutex
	names map[[2]string]bool
}

// add reports whether the node has yet to warn of a method, and notes that it does so now.
func (w *warnedMethods) add(kindIdentity, method string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()

	name := [2]string{kindIdentity, method}
	if w.names[name] || len(w.names) >= maxWarnedMethods {
		return false
	}

	if w.names == nil {
		w.names = make(map[[2]string]bool)
	}
	w.names[name] = true
	return true
}

// expectDelivery sets the guarantees that the calls of the kind should have. node is the default of this node. It must run before the
// first call.
func (k *Hosted) expectDelivery(node guarantee.Level) {
	for _, m := range k.declared {
		m.level = m.spec.Declared(node)
		m.mayLoseMessages = m.spec.OneWay && k.newState != nil && m.spec.IsUndeclared() && m.level == guarantee.AtMostOnce
	}
}

// checkDelivery warns if an arriving call has a lower guarantee than this node expects. Callers can only raise a guarantee, so the
// caller then has other generated code or another default.
func (n *node) checkDelivery(k *Hosted, c *call) {
	m := c.method
	isLower := c.Level < m.level
	isUnsafeMessage := m.mayLoseMessages && c.Level == guarantee.AtMostOnce
	if !isLower && !isUnsafeMessage {
		return
	}

	// The level of other tasks is that of their storing.
	runsMethod := c.task.Kind == link.TaskCall || c.task.Kind == link.TaskDeliver
	if !runsMethod || m.isWarnedOf.Load() {
		return
	}

	m.isWarnedOf.Store(true)
	isFirst := n.lowDelivery.add(k.identity, m.spec.Name)
	if !isFirst {
		return
	}

	if isLower {
		n.Logger.Warn("a method was called with a lower delivery guarantee than it has on this node: the caller has other generated "+
			"code, or lacks this node's cajun.WithDelivery: declare the guarantee in the proto file, and upgrade all nodes, clients and "+
			"gateways", "method", m.spec.Path(), "got", c.Level.String(), "expected", m.level.String())
		return
	}
	n.Logger.Warn("a one-way method without a delivery guarantee was called: the message is not stored, so it can get lost although "+
		"its sender got no error: "+declareDelivery, "method", m.spec.Path())
}
