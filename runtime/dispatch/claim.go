package dispatch

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// claimHere claims the shard for this node.
func (rt *router) claimHere(ctx context.Context, o *outgoing) *rpc.Failure {
	rec, err := rt.Manager.Claim(o.withDeadline(ctx), o.StateActor().Shard)
	if err != nil {
		o.failedClaims++
		return notClaimed("this node", err)
	}

	if rec.Owner != rt.Session.ID() {
		o.redirect = &link.Redirect{Owner: rec.Owner, Epoch: rec.Epoch}
	} else if rt.localShard(o) != nil {
		o.claimed = true
	}
	return rpc.Unavailable("a node has just claimed the actor's shard")
}

// claimThere asks another node to claim the shard. The answer names the owner.
func (rt *router) claimThere(ctx context.Context, o *outgoing, to *member.Member) *rpc.Failure {
	claim := rpc.NodeCall(ctx, link.TaskCall, nil, nil)
	claim.Kind = o.Kind
	claim.Shard = o.Shard
	claim.Timing = o.Timing
	claim.Resend = o.resendPause()

	fail := peer.Call(ctx, rt.Peers.Peer(to.Session), claim, nil).Fail
	if fail == nil {
		return rpc.Unavailable("node %s did not name the owner of the actor's shard", to.Name)
	}
	if fail.Redirect == nil {
		o.failedClaims++
	}

	// No handler has run. A retry makes no sense only if the store is full.
	fail.Outcome = guarantee.NotExecuted
	fail.Retryable = fail.Code != connect.CodeResourceExhausted
	return fail
}

// notClaimed returns the failure of a call because a node could not claim the shard.
func notClaimed(node string, err error) *rpc.Failure {
	f := rpc.Unavailable("%s could not claim the actor's shard: %v", node, err).WithCause(err)
	if errors.Is(err, metadata.ErrFull) {
		f.Code = connect.CodeResourceExhausted
		f.Reason = rpc.StoreFull
		f.Retryable = false
	}
	return f
}
