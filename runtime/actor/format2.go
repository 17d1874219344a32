package actor

import (
	"context"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/member"
	"github.com/cajun-go/cajun/runtime/rpc"
)

// This file has what only nodes of release a5b0225 need. They know neither changes that another node keeps, nor processes,
// statements and unique fields.

// allMayKeep reports whether all nodes of the cluster can store transactions that begin on other nodes.
func allMayKeep(members *member.View) bool { return members.Snapshot().Protocol() >= protocol.V3 }

// These texts begin the failures of what older nodes do not know.
const (
	aProcess     = "a process cannot start"
	aUniqueValue = "the value of a unique field cannot be stored"
)

// refuseBesideOlderHost returns a failure while an older node hosts the kind.
func (n *node) refuseBesideOlderHost(kind, what string) *rpc.Failure {
	for m := range n.View.Snapshot().OlderHosts(kind, protocol.V3) {
		return rpc.Unavailable("%s yet, because the node %s runs an older release of Cajun: update all nodes, and try again",
			what, m.Name)
	}
	return nil
}

// excludeOlderHosts is refuseBesideOlderHost, and also keeps older nodes from joining as hosts of the kind.
func (n *node) excludeOlderHosts(ctx context.Context, kind, what string) *rpc.Failure {
	_, done := n.excluded.Load(kind)
	if fail := n.refuseBesideOlderHost(kind, what); fail != nil || done || n.State == nil {
		return fail
	}
	if err := n.Network.ExcludeOlderHosts(ctx, kind); err != nil {
		return rpc.Unavailable("%s now, because the record of its kind cannot be written: %v", what, err).WithCause(err)
	}
	n.excluded.Store(kind, true)
	return n.refuseBesideOlderHost(kind, what) // one may have joined before
}

// refuseOlderCaller refuses to return statements, or values of unique fields, to an older node, which would store the
// transaction without them.
func (n *node) refuseOlderCaller(from Peer) *rpc.Failure {
	if m := n.View.Find(from.Session()); m != nil && m.Protocol >= protocol.V3 {
		return nil
	}
	f := rpc.Unavailable("the call is undone, because the calling node runs an older release of Cajun, which cannot store its " +
		"statements and unique fields: update all nodes, and try again")
	f.Outcome, f.Retryable = guarantee.NotCommitted, false // an update takes longer than callers wait
	return f
}
