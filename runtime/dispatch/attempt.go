package dispatch

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/peer"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/transaction"
)

// sender sends calls to the owners of their actors.
type sender struct {
	router
	// requests and buffers are reused.
	requests, buffers sync.Pool
	// waitingCalls counts the calls that wait for an owner. See maxWaitingCalls.
	waitingCalls atomic.Int64
}

// attempt makes one attempt of a call.
func (s *sender) attempt(ctx context.Context, o *outgoing) (proto.Message, *rpc.Failure) {
	r, fail := s.route(o)
	if fail != nil {
		return nil, fail
	}
	switch {
	case r.local != nil && o.visit != nil:
		return nil, o.visit(ctx, s.View.Find(s.session))
	case r.local != nil:
		return s.callLocal(ctx, o, r.local)
	case r.isMoving:
		return nil, s.waitForMove(ctx, o)
	case !r.hasMethod && !o.canRunOn(r.to):
		return nil, s.methodMissing(o, r.to.Name)
	case r.claim && r.to.Session == s.session:
		return nil, s.claimHere(ctx, o)
	case r.claim:
		fail = s.claimThere(ctx, o, r.to)
	case o.visit != nil:
		if fail = o.visit(ctx, r.to); fail == nil {
			return nil, nil
		}
	default:
		var reply proto.Message
		if reply, fail = s.callRemote(ctx, o, r); fail == nil {
			return reply, nil
		}
	}
	switch to := fail.Redirect; {
	case to == nil || to.Owner == "":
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
	return nil, fail
}

// callLocal makes an attempt at an actor of this node.
func (s *sender) callLocal(ctx context.Context, o *outgoing, to *actor.Shard) (proto.Message, *rpc.Failure) {
	o.prepareAttempt()
	r := to.Call(ctx, &o.Call, o.events)
	if r.Fail != nil && r.Fail.MethodMissing {
		return nil, s.methodMissing(o, s.Node)
	}
	return o.take(r)
}

// callRemote makes an attempt at an actor of another node.
func (s *sender) callRemote(ctx context.Context, o *outgoing, r route) (proto.Message, *rpc.Failure) {
	o.prepareAttempt()
	o.sent = true
	frame := s.requests.Get().(*link.Request)
	defer s.requests.Put(frame)
	*frame = link.Request{
		Kind: o.Kind, Key: o.Key, Method: o.Method.Name, Shard: o.Shard, Epoch: r.epoch, Envelope: o.Envelope,
		OneWay: o.IsOneWay(), Repeat: o.Repeat, Stream: o.Method.Streams, Watermark: o.Watermark,
	}
	if o.events != nil && !o.events.Deadline().IsZero() {
		frame.StreamTimeout = max(1, time.Until(o.events.Deadline()))
	}
	if o.Task.Kind != link.TaskCall {
		task := o.Task
		frame.Task = &task
	}
	if o.CallID.Session == s.session {
		frame.CallID.Session = "" // the receiver knows the sender's session
	}
	for _, open := range o.Open {
		frame.OpenBelow = append(frame.OpenBelow, o.Watermark-open)
	}
	buffer := s.buffers.Get().(*[]byte)
	defer s.buffers.Put(buffer)
	payload, err := o.AppendRequest((*buffer)[:0])
	if err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", o.Method.Path(), err)
	}
	*buffer = payload
	if o.Transaction != nil {
		o.joined.Calls(r.to.Session)
		if frame.Task = (&link.Task{Kind: link.TaskJoin}); o.Transaction.IsShown() {
			frame.Task.Kind = link.TaskShow
		}
		if payload, err = transaction.EncodeCall(o.Transaction, payload); err != nil {
			return nil, rpc.Unreadable(err)
		}
	}
	if len(payload) > s.MaxMessage {
		return nil, rpc.RequestTooLarge(o.Method, len(payload), s.MaxMessage)
	}
	frame.Payload = payload
	request := peer.Request{To: r.to, Peer: r.peer, Frame: frame, Call: &o.Call, Reply: o.Method.Reply, Events: o.events,
		Grace: o.grace}
	if o.Level > guarantee.AtMostOnce && o.Method.CallRetry().Allows(o.tries+2) {
		request.Resend = o.resendPause() // the last attempt waits until the deadline of the call
	}
	return o.take(s.Peers.Exchange(ctx, request))
}
