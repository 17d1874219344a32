package actor

// This file tells callers which transactions can reach the actors of a node's cluster.

// CanRollBack reports whether the cluster has anything that a transaction could undo.
func (sys *System) CanRollBack() bool { return sys.journal != nil || sys.clusterHasState() }

// SharesClusterWith reports whether a turn, or else a scope, runs in the cluster of this node. Of two members, the later one has known the
// other since it joined.
func (sys *System) SharesClusterWith(t *Turn, s *Scope) bool {
	var other *node
	if t != nil {
		other = t.call.activation.shard.node
	} else {
		other = s.node
	}
	return other == sys.node || sys.View.Find(other.Session.ID()) != nil || other.View.Find(sys.Session.ID()) != nil
}
