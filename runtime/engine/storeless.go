package engine

import (
	"context"
	"fmt"
)

// checkStoreless refuses a host without a state store if the other nodes would send it stored messages, which it cannot handle. They do
// that for undeclared one-way methods. A cluster has an ID once one of its nodes has had a state store.
func (n *Parts) checkStoreless(ctx context.Context) error {
	method := n.undeclaredOneWay()
	if n.config.State != nil || method == "" {
		return nil
	}

	_, hasStore, err := n.config.Metadata.Get(ctx, n.space.ClusterID())
	if err != nil {
		return fmt.Errorf("the cluster's ID cannot be read: %w", err)
	}
	if !hasStore {
		return nil
	}
	return fmt.Errorf("%s is one-way and declares no delivery, so handlers send it durable messages, and this node cannot handle them "+
		"without the state store of cluster %q: add cajunpg.With, cajunetcd.With or WithState, or declare DELIVERY_AT_MOST_ONCE on the "+
		"method if its calls need no rollback", method, n.config.Cluster)
}

// undeclaredOneWay returns the path of a hosted one-way method without a declared level, or "".
func (n *Parts) undeclaredOneWay() string {
	for _, h := range n.config.Hosts {
		if m := h.UndeclaredOneWay(); m != nil {
			return m.Path()
		}
	}
	return ""
}
