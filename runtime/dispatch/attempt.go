package dispatch

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// sender sends calls to the owners of their actors.
type sender struct {
	router
	// isClient is true if the node hosts no actors. Its session can change.
	isClient bool
	// waitingCalls counts the calls that wait for an owner. See maxWaitingCalls.
	waitingCalls atomic.Int64
}

// attempt makes one attempt of a call. It leaves a reply in o.result, which is empty.
func (s *sender) attempt(ctx context.Context, o *outgoing) *rpc.Failure {
	if s.isClient {
		if fail := s.adoptSession(o); fail != nil {
			return fail
		}
	}

	s.chooseName(o)
	if shard := s.localShard(o); shard != nil {
		return s.attemptHere(ctx, o, shard)
	}
	r, fail := s.route(o)
	if fail != nil {
		return fail
	}
	return s.attemptThere(ctx, o, r)
}

// attemptHere is attempt for a shard that this node serves.
func (s *sender) attemptHere(ctx context.Context, o *outgoing, shard *actor.Shard) *rpc.Failure {
	// Both are valid for one attempt. If they stayed, each later retry would skip its backoff.
	o.redirect = nil
	o.unservedEpoch = 0

	owner := actor.Owner{Session: s.Session.ID(), Epoch: shard.Epoch()}
	if fail := s.followOneWayCalls(ctx, o, owner.Epoch); fail != nil {
		return fail
	}
	if o.watch != nil {
		if fail := o.watch.Begin(ctx, owner.Session); fail != nil {
			return fail
		}
	}
	if o.visit != nil {
		return o.visit(ctx, s.View.Find(owner.Session))
	}

	var fail *rpc.Failure
	if o.IsOneWay() {
		fail = shard.Post(o.target.method, &o.Call)
		if fail == nil {
			o.noteOneWayCall(owner)
		}
	} else {
		o.prepareAttempt()
		s.noteWait(o, owner.Session)
		o.result = shard.Call(ctx, o.target.localMethod(), &o.Call, o.events)
		fail = o.result.Fail
	}

	if fail != nil && fail.Reason == rpc.MethodMissing {
		return s.methodMissing(o, s.Node)
	}
	return fail
}

// attemptThere is attempt for any other shard.
func (s *sender) attemptThere(ctx context.Context, o *outgoing, r *route) (fail *rpc.Failure) {
	if !r.claim {
		fail = s.followOneWayCalls(ctx, o, r.epoch)
	}
	if fail == nil && o.watch != nil && r.peer != nil {
		fail = o.watch.Begin(ctx, r.to.Session)
	}

	switch {
	case fail != nil:
		return fail
	case r.isMoving:
		return s.waitForMove(ctx, o)
	case !r.hasMethod && !o.canRunOn(r.to):
		return s.methodMissing(o, r.to.Name)
	case r.claim && r.to.Session == s.Session.ID():
		return s.claimHere(ctx, o)
	case r.claim:
		fail = s.claimThere(ctx, o, r.to)
	case o.visit != nil:
		fail = o.visit(ctx, r.to)
	default:
		s.noteWait(o, r.to.Session)
		fail = o.callUnlessThrottled(ctx, r)
		if fail == nil && o.IsOneWay() {
			o.noteOneWayCall(actor.Owner{Session: r.to.Session, Epoch: r.epoch})
		}
	}

	if fail != nil && fail.Redirect != nil {
		s.followRedirect(o, r, fail.Redirect)
	}
	return fail
}

// noteWait registers that a handler or a transaction waits for an attempt at the node with this session, because such waits can
// form a deadlock.
func (s *sender) noteWait(o *outgoing, session string) {
	switch {
	case o.wait != nil:
		o.wait.GoesTo(session)
	case (o.turn != nil || o.scope != nil) && !o.IsOneWay():
		o.wait = s.Actors.BeginWait(o.turn, o.scope, &o.Call, session)
	}
}

// callUnlessThrottled is callRemote, unless the node is overloaded and has enough calls.
func (o *outgoing) callUnlessThrottled(ctx context.Context, r *route) *rpc.Failure {
	if o.target == nil {
		return o.callRemote(ctx, r)
	}

	ts := &o.target.throttles
	isFirstAttempt := !o.sent && o.tries == 0
	if isFirstAttempt && ts.any.Load() && o.isThrottled() {
		if fail := ts.check(r.to.Session, o.timeout(), 1); fail != nil {
			return fail
		}
	}

	fail := o.callRemote(ctx, r)
	if (fail != nil || ts.any.Load()) && o.isThrottled() {
		ts.note(r.to.Session, o.timeout(), fail)
	}
	return fail
}

// callRemote makes an attempt at an actor of another node.
func (o *outgoing) callRemote(ctx context.Context, r *route) *rpc.Failure {
	isRetry := o.sent
	o.sent = true
	o.Epoch = r.epoch
	if o.IsOneWay() {
		return peer.Post(ctx, r.peer, &o.Call)
	}

	o.prepareAttempt()
	o.Resend = 0
	if o.Level > guarantee.AtMostOnce && o.Method.CallRetry().Allows(o.tries+2) {
		o.Resend = o.resendPause() // the last attempt waits until the deadline of the call
	}
	if o.Transaction != nil {
		if fail := o.joined.GoesTo(r.to, &o.Call, isRetry); fail != nil {
			return fail
		}
	}

	if o.takesLateReply() {
		o.result = peer.Attempt(ctx, r.peer, &o.Call, o.events, &o.late)
	} else {
		o.result = peer.Call(ctx, r.peer, &o.Call, o.events)
	}
	return o.result.Fail
}

// takesLateReply reports whether the reply to an earlier attempt can end the call. In a transaction, only the latest attempt counts. A
// stored message needs no such reply, because it is sent again until a node answers.
func (o *outgoing) takesLateReply() bool { return o.Transaction == nil && o.watch == nil }

// followRedirect prepares the next attempt after the destination of r has named the owner of the shard.
func (s *sender) followRedirect(o *outgoing, r *route, to *link.Redirect) {
	switch {
	case to.Owner == "":
	case to.Epoch > r.epoch:
		// The next attempt follows at once only if route will use the redirect: its owner must be a
		// live member, and newer than the shard's record.
		rec, _ := s.Table.Lookup(o.Kind, o.Shard)
		if to.Epoch > rec.Epoch && s.View.Find(to.Owner) != nil {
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

const (
	// moveWait is how long a call waits for a change of a moving shard's record before the next
	// attempt.
	moveWait = 100 * time.Millisecond
	// maxServeWaits is how often a call asks an owner to answer when it serves the shard. After that,
	// the call retries with backoff.
	maxServeWaits = 8
)

// waitForMove waits until the record of a moving shard changes, or for moveWait.
func (s *sender) waitForMove(ctx context.Context, o *outgoing) *rpc.Failure {
	changed := s.Table.Changed()
	timer := time.NewTimer(min(moveWait, o.Remaining()))
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	case <-ctx.Done():
	case <-s.Context.Done():
	}
	return rpc.Unavailable("the actor is moving to another node")
}
