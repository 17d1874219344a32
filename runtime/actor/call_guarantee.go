package actor

import (
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// This file warns of calls whose delivery guarantee is lower than their host expects. The calls still run, because the old nodes and
// clients of a rolling upgrade make them.

// expectDelivery sets the guarantees that the calls of the kind should have. node is the default of this node. It must run before the
// first call.
func (k *Hosted) expectDelivery(node guarantee.Level) {
	for _, m := range k.declared {
		m.level = m.spec.Declared(node)
	}
}

// checkDelivery warns if an arriving call has a lower guarantee than this node expects. Callers can only raise a guarantee, so the
// caller then has other generated code or another default.
func (n *node) checkDelivery(c *call) {
	m := c.method
	if c.Level >= m.level {
		return
	}

	// The level of other tasks is that of their storing.
	runsMethod := c.task.Kind == link.TaskCall || c.task.Kind == link.TaskDeliver
	if !runsMethod || m.isWarnedOf.Load() {
		return
	}

	hasWarned := m.isWarnedOf.Swap(true)
	if !hasWarned {
		n.Logger.Warn("a method was called with a lower delivery guarantee than it has on this node: the caller has other generated "+
			"code, or lacks this node's cajun.WithDelivery: upgrade all nodes, clients and gateways, and generate their code from the "+
			"same proto file", "method", m.spec.Path(), "got", c.Level.String(), "expected", m.level.String())
	}
}
