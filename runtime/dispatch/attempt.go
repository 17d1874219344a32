package dispatch

import (
	"context"
	"sync/atomic"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/peer"
	"github.com/cajun-go/cajun/runtime/rpc"
)

// sender sends calls to the owners of their actors.
type sender struct {
	router
	// waitingCalls counts the calls that wait for an owner. See maxWaitingCalls.
	waitingCalls atomic.Int64
}

// attempt makes one attempt of a call.
func (s *sender) attempt(ctx context.Context, o *outgoing) rpc.Result {
	r, fail := s.route(o)
	var result rpc.Result
	switch {
	case fail != nil:
		return rpc.Failed(fail)
	case r.local != nil && o.visit != nil:
		return rpc.Failed(o.visit(ctx, s.View.Find(s.session)))
	case r.local != nil:
		o.prepareAttempt()
		if result = r.local.Call(ctx, &o.Call, o.events); result.Fail != nil && result.Fail.MethodMissing {
			result.Fail = s.methodMissing(o, s.Node)
		}
		return result
	case r.isMoving:
		return rpc.Failed(s.waitForMove(ctx, o))
	case !r.hasMethod && !o.canRunOn(r.to):
		return rpc.Failed(s.methodMissing(o, r.to.Name))
	case r.claim && r.to.Session == s.session:
		return rpc.Failed(s.claimHere(ctx, o))
	case r.claim:
		result.Fail = s.claimThere(ctx, o, r.to)
	case o.visit != nil:
		result.Fail = o.visit(ctx, r.to)
	default:
		result = callRemote(ctx, o, r)
	}
	if result.Fail != nil && result.Fail.Redirect != nil {
		s.followRedirect(o, r, result.Fail.Redirect)
	}
	return result
}

// callRemote makes an attempt at an actor of another node.
func callRemote(ctx context.Context, o *outgoing, r route) rpc.Result {
	o.prepareAttempt()
	o.sent, o.Epoch, o.Resend = true, r.epoch, 0
	if o.Level > guarantee.AtMostOnce && o.Method.CallRetry().Allows(o.tries+2) {
		o.Resend = o.resendPause() // the last attempt waits until the deadline of the call
	}
	if o.Transaction != nil {
		o.joined.Calls(r.to.Session)
	}
	return peer.Call(ctx, r.peer, &o.Call, o.events)
}

// followRedirect prepares the next attempt after the destination of r has named the owner of the shard.
func (s *sender) followRedirect(o *outgoing, r route, to *link.Redirect) {
	switch {
	case to.Owner == "":
	case to.Epoch > r.epoch:
		// The next attempt follows at once only if route will use the redirect: its owner must be a
		// live member, and newer than the shard's record.
		if rec, _ := s.Table.Lookup(o.Kind, o.Shard); to.Epoch > rec.Epoch && s.View.Find(to.Owner) != nil {
			o.redirect = to
		}
	case to.Owner != r.to.Session || to.Epoch != r.epoch || to.Target != "":
	case r.claim:
		o.claimed = true // the member serves the shard now
	case o.serveWaits < maxServeWaits:
		o.unservedEpoch = r.epoch
		o.serveWaits++
	}
}
