package actor

import (
	"context"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/actor/slots"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
)

// This file keeps rows from nodes of release v0.3.0, which do not know them.
//
//  1. No turn changes rows while such a node is a member.
//  2. Before the first change, the record of the kind excludes these nodes as hosts. So going back is possible until then.
//  3. A node that was starting at that moment can still become a host. It does not know the headers of collections, so it refuses
//     these actors, and changes nothing.
//  4. A node can join after a turn was admitted. It cannot store the transaction, because of the version that package transaction
//     sends with rows.

const (
	// updatePause is the shortest pause of a turn that waits for an update. With less than lastTry left, its caller gets the reason.
	updatePause, lastTry = 100 * time.Millisecond, 400 * time.Millisecond
	// excludeTimeout bounds the time to write the record of a kind.
	excludeTimeout = 5 * time.Second
)

// rowAdmission is what a node knows about the older nodes, for one kind.
type rowAdmission struct {
	// admitted is one more than the generation of the members with which rows may be written. Each change of the members needs another
	// check, because an older node may have written the record of the kind again.
	admitted atomic.Uint64
	// warned is the same for the latest warning.
	warned atomic.Uint64
	// writer has a token while a turn writes the record.
	writer slots.Slots
}

// admitRows returns the reason why a turn that changes rows has to run again later, or nil. It may wait for the stores.
func (a *activation) admitRows() *rpc.Failure {
	n, k := a.shard.node, a.shard.kind
	members := n.View.Snapshot()
	if k.rows.admitted.Load() == members.Generation()+1 {
		return nil
	}
	if members.Protocol() >= protocol.V4 {
		if err := a.excludeOlderHosts(); err != nil {
			return waitForUpdate("rows of %s cannot be stored now, because the record of the kind cannot be written: %v", a.self.Kind(), err)
		}
		members = n.View.Snapshot()
	}
	if old := olderMember(members); old != nil {
		if at := members.Generation() + 1; k.rows.warned.Swap(at) != at {
			n.Logger.Warn("turns that change rows wait, because a node of an older release is a member: update or stop it",
				"kind", a.self.Kind(), "member", old.Name, "release", old.Protocol.String())
		}
		return waitForUpdate("rows of %s cannot be stored while node %s runs %s, which does not know collections: update or stop that node",
			a.self.Kind(), old.Name, old.Protocol)
	}
	k.rows.admitted.Store(members.Generation() + 1)
	return nil
}

// olderMember returns a member that does not know collections, or nil.
func olderMember(members *member.Snapshot) *member.Member {
	for m := range members.All() {
		if m.Protocol < protocol.V4 {
			return m
		}
	}
	return nil
}

// excludeOlderHosts writes into the record of the kind that older nodes must not host it, unless it says so.
func (a *activation) excludeOlderHosts() error {
	n, k := a.shard.node, a.shard.kind
	isDone := func() bool {
		info, _ := n.Table.Kind(k.identity)
		return info.OldestHost >= protocol.V4
	}
	if isDone() {
		return nil
	}
	n.workers.Yield(a)
	ctx, cancel := context.WithTimeout(a.shard.ctx, excludeTimeout)
	defer cancel()
	if !k.rows.writer.Take(ctx) {
		return ctx.Err()
	}
	defer k.rows.writer.Release()
	if isDone() {
		return nil
	}
	return n.Network.ExcludeOlderHosts(ctx, k.identity, protocol.V4)
}

// waitForUpdate returns the reason why a turn runs again until its deadline. It travels like a retry, so it ends the whole
// transaction, and no handler can store it as a reply.
func waitForUpdate(format string, args ...any) *rpc.Failure {
	f := rpc.Refuse(connect.CodeUnavailable, format, args...)
	f.RetryTransaction = true
	f.AsksForPause(updatePause)
	return f
}

// endWaitForUpdate returns the answer to a call whose turn would have to run again because of retry, or nil if it runs again. Without
// this answer, the caller would only see its deadline. The sender of a message repeats it, and shows the reason to operators.
func (c *call) endWaitForUpdate(retry *rpc.Failure) *rpc.Failure {
	if retry.Code != connect.CodeUnavailable || !c.isMessage && time.Until(c.turn.deadline) > lastTry {
		return nil
	}
	f := rpc.Unavailable("%s", retry.Message).WithOutcome(guarantee.NotCommitted)
	f.Retryable = c.isMessage || c.origin == originProcess // other callers have no time left
	return c.actualOutcome(f)
}
