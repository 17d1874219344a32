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

// novelty names something that older nodes do not know, and what is stored for it.
type novelty struct{ name, stored string }

// broadcasts need the same rules as rows, for the kinds of their senders and of their receivers. Older nodes refuse a sender, and would
// drop the receipts of a receiver.
var broadcasts = novelty{"SendAll", "messages of SendAll"}

// admitRows returns the reason why a turn that changes rows has to run again later, or nil. It may wait for the stores.
func (a *activation) admitRows() *rpc.Failure {
	n := a.shard.node
	return a.shard.kind.admitNew(a.shard.ctx, n, novelty{"collections", "rows"}, func() { n.workers.Yield(a) })
}

// admitNew is admitRows for any novelty. It calls beforeWait before it waits.
func (k *Hosted) admitNew(ctx context.Context, n *node, what novelty, beforeWait func()) *rpc.Failure {
	members := n.View.Snapshot()
	if k.rows.admitted.Load() == members.Generation()+1 {
		return nil
	}
	if members.Protocol() >= protocol.V4 {
		if err := k.excludeOlderHosts(ctx, n, beforeWait); err != nil {
			return waitForUpdate("%s of %s cannot be stored now, because the record of the kind cannot be written: %v", what.stored, k.spec.Name, err)
		}
		members = n.View.Snapshot()
	}
	if old := olderMember(members); old != nil {
		if at := members.Generation() + 1; k.rows.warned.Swap(at) != at {
			n.Logger.Warn("turns that change "+what.stored+" wait, because a node of an older release is a member: update or stop it",
				"kind", k.spec.Name, "member", old.Name, "release", old.Protocol.String())
		}
		return waitForUpdate("%s of %s cannot be stored while node %s runs %s, which does not know %s: update or stop that node",
			what.stored, k.spec.Name, old.Name, old.Protocol, what.name)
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
func (k *Hosted) excludeOlderHosts(ctx context.Context, n *node, beforeWait func()) error {
	isDone := func() bool {
		info, _ := n.Table.Kind(k.identity)
		return info.OldestHost >= protocol.V4
	}
	if isDone() {
		return nil
	}
	beforeWait()
	ctx, cancel := context.WithTimeout(ctx, excludeTimeout)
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
