package peer

import (
	"context"
	"errors"
	"fmt"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/deadline"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// connectWait is how long an attempt of a call waits for a connection. Then the call looks up the
// owner again. The dial continues, and later attempts join it.
const connectWait = 250 * time.Millisecond

// request is an attempt of a call at another node, until its response arrives. Requests are reused.
type request struct {
	*rpc.Waiter
	peer *Peer
	// method is that of the call, which the request must not keep, because it is on its caller's stack.
	method *rpc.Method
	// isJoined is true if the call belongs to a transaction.
	isJoined bool
	// delaysStopSince is the result of that function for the call.
	delaysStopSince mono.Time
	// events reads the stream that the call opens, or is nil.
	events *stream.Reader
	frame  link.Request
	task   link.Task
	buffer []byte
	// sending bounds the time in which the link sends the request.
	sending deadline.Context
	// deadline is when the peer ends the wait. It is zero if another timer does that. resends is true if the
	// request is sent again then.
	deadline mono.Time
	resends  bool
	// If takesLate is true, late gets the response that comes after that. It is created on first use.
	takesLate bool
	late      *LateReply
}

// Post sends a one-way call to the peer, unless its actor is full.
func Post(ctx context.Context, p *Peer, c *rpc.Call) *rpc.Failure {
	weight := weightOf(c)
	if fail := p.awaitRoom(ctx, c, weight); fail != nil {
		return fail
	}
	return p.post(ctx, c, weight)
}

// Forward is Post for a call whose caller has got nil already. So it is sent even if its actor is full.
func Forward(ctx context.Context, p *Peer, c *rpc.Call) *rpc.Failure {
	weight := weightOf(c)
	p.backpressure.taken.Add(weight)
	return p.post(ctx, c, weight)
}

// post sends a one-way call that has a place in the window.
func (p *Peer) post(ctx context.Context, c *rpc.Call, weight int64) *rpc.Failure {
	defer p.countOneWay(weight)

	r := p.requests.Get().(*request)
	defer p.requests.Put(r)
	r.peer = p
	r.events = nil

	if fail := r.encode(c, c.Now()); fail != nil {
		return fail
	}
	return r.send(ctx, c)
}

// Call makes an attempt of a call at the peer, and waits for its result. The parameter events reads the stream that the call opens, or
// is nil.
func Call(ctx context.Context, p *Peer, c *rpc.Call, events *stream.Reader) rpc.Result {
	return Attempt(ctx, p, c, events, nil)
}

// Attempt is Call for a caller that has a use for a late response. If the attempt ends because it is time to resend the call, *late gets
// its response. Attempt creates *late only then, because nearly all calls are answered in time. late may be nil.
func Attempt(ctx context.Context, p *Peer, c *rpc.Call, events *stream.Reader, late **LateReply) rpc.Result {
	invariant.Check(!c.IsOneWay(), "a one-way call has no result to wait for")

	r := p.requests.Get().(*request)
	defer p.requests.Put(r)
	r.peer = p
	r.events = events

	now := c.Now()
	if fail := r.encode(c, now); fail != nil {
		return rpc.Failed(fail)
	}

	r.method = c.Method
	r.isJoined = c.Transaction != nil
	r.delaysStopSince = delaysStopSince(c)
	r.takesLate = late != nil
	if r.takesLate {
		r.late = *late
		defer func() {
			*late = r.late
			r.late = nil
		}()
	}

	timeout := r.setDeadline(c, now)
	if fail := r.send(ctx, c); fail != nil {
		return rpc.Failed(fail)
	}

	// If one of the two sessions has ended while the request was sent, Peer.fail may have missed the request.
	if p.gone.Load() {
		if taken := p.pending.take(r.frame.ID); taken != nil {
			return rpc.Failed(rpc.Lost("node %s left the cluster before it answered", p.name()))
		}
	}
	if p.Context.Err() != nil {
		if taken := p.pending.take(r.frame.ID); taken != nil {
			return r.abandoned(rpc.CauseOf(p.Context))
		}
	}

	if cause := r.Wait(ctx, timeout); cause != nil {
		if taken := p.pending.take(r.frame.ID); taken != nil {
			if isGivenUp(c, cause) {
				p.cancel(r.frame.ID)
			}
			return r.abandoned(cause)
		}
		_ = r.Wait(context.Background(), rpc.NoTimeout) // another goroutine is delivering the result
	}
	return r.Take()
}

// encode describes the call for the link.
func (r *request) encode(c *rpc.Call, now mono.Time) *rpc.Failure {
	frame := &r.frame
	*frame = link.Request{
		Kind: c.Kind, Key: c.Key, Method: c.MethodName(), Shard: c.Shard, Epoch: c.Epoch, Envelope: c.Envelope,
		OneWay: c.IsOneWay(), Repeat: c.Repeat, Stream: c.Method.Streams, Watermark: c.Watermark, Timeout: c.Deadline.Sub(now),
	}
	if c.CallID.Session == r.peer.Endpoint.session {
		frame.CallID.Session = "" // the receiver knows the sender's session
	}
	for _, open := range c.Open {
		frame.OpenBelow = append(frame.OpenBelow, c.Watermark-open)
	}
	if r.events != nil && !r.events.Deadline().IsZero() {
		frame.StreamTimeout = max(1, time.Until(r.events.Deadline()))
	}

	payload, err := proto.MarshalOptions{}.MarshalAppend(append(r.buffer[:0], c.Payload...), c.Request)
	if err != nil {
		return rpc.UnencodableRequest(c.Method, err)
	}
	r.buffer = payload

	r.task = c.Task
	if c.Transaction != nil {
		r.task = link.Task{Kind: link.TaskJoin}
		if c.Transaction.IsPreview() {
			r.task.Kind = link.TaskShow
		}
		payload, err = transaction.EncodeCall(c.Transaction, payload)
		if err != nil {
			return rpc.Unreadable(err)
		}
	}
	frame.Payload = payload
	if r.task.Kind != link.TaskCall {
		frame.Task = &r.task
	}

	switch limit := r.peer.MaxMessage; {
	case len(payload) > limit && frame.Method != "":
		return rpc.RequestTooLarge(c.Method, len(payload), limit)
	case frame.Timeout <= 0:
		return r.peer.unsent(context.DeadlineExceeded)
	}
	return nil
}

// setDeadline sets the deadline for the answer to a request that is sent now. If the deadline is too near for the timer of the
// peer, it returns a timeout for the wait instead.
func (r *request) setDeadline(c *rpc.Call, now mono.Time) (timeout time.Duration) {
	r.deadline = 0
	r.resends = false
	if c.Resend == 0 && !c.OwnDeadline {
		return rpc.NoTimeout // the caller's context has the call's deadline
	}

	wait := r.frame.Timeout + c.Grace
	if wait < minSharedTimer {
		return wait
	}

	r.resends = c.Resend > 0 && c.Resend < wait
	if r.resends {
		wait = c.Resend
	}
	r.deadline = now.Add(wait)
	return rpc.NoTimeout
}

// send passes the request to the link. A failure means that the request was not sent.
func (r *request) send(ctx context.Context, c *rpc.Call) *rpc.Failure {
	p := r.peer
	r.sending = deadline.Context{Context: ctx, MaxWait: connectWait, IsUnlimited: p.isConnected}
	if c.OwnDeadline {
		r.sending.At = c.Deadline
	}
	err := p.Endpoint.Send(&r.sending, p.linkPeer(), link.Frame{Request: &r.frame, Number: r})
	r.sending.Release()

	switch {
	case err == nil:
		return nil
	case errors.Is(err, link.ErrTooLarge):
		f := rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the request of %s/%s is too large with its headers: send less at a time",
			c.Kind, c.Method.Name)
		f.Final = true
		return f
	case errors.Is(err, link.ErrMalformed):
		return rpc.Refuse(connect.CodeInvalidArgument, "the call of %s/%s cannot be sent: %v", c.Kind, c.Method.Name, err)
	case ctx.Err() != nil:
		return r.peer.unsent(rpc.CauseOf(ctx))
	case c.OwnDeadline && !mono.Now().Before(c.Deadline):
		return r.peer.unsent(context.DeadlineExceeded)
	}
	if _, why := p.Endpoint.Failure(p.session); why != nil {
		err = why // it names the reason, and err may be just a timeout
	}
	return rpc.Unavailable("node %s cannot be reached: %v: %s", p.name(), err, p.Endpoint.advice(p.session)).WithCause(err)
}

// unsent returns the failure of a call whose caller stopped waiting before the request was sent.
// The text contains the reason why the node cannot be reached, if that is known.
func (p *Peer) unsent(cause error) *rpc.Failure {
	doing := "before the call could be sent to node " + p.name()
	if _, why := p.Endpoint.Failure(p.session); why != nil {
		doing += fmt.Sprintf(", which cannot be reached: %v: %s", why, p.Endpoint.advice(p.session))
	}
	return rpc.Interrupted(cause, guarantee.NotExecuted, doing)
}

// abandoned returns the result of a call whose caller has stopped waiting, or whose deadline has passed.
func (r *request) abandoned(cause error) rpc.Result {
	return rpc.Failed(rpc.Interrupted(cause, guarantee.MaybeExecuted, "while the actor's node "+r.peer.name()+" handled it"))
}

// isGivenUp reports whether the receiver must cancel the handler of a call, because its caller has stopped waiting.
func isGivenUp(c *rpc.Call, cause error) bool {
	switch {
	case errors.Is(cause, context.DeadlineExceeded):
		return false // the receiver knows the deadline itself
	case errors.Is(cause, rpc.ErrClosed):
		return false // this node stops, but the caller has not given up
	}
	return !rpc.IsMessage(c.Task.Kind, c.CallID) // the next owner of the sender's shard waits for the handler
}

// resultOf decodes the response to the request.
func (r *request) resultOf(response *link.Response) rpc.Result {
	result := encodedResult(response)
	if r.isJoined {
		changes, payload, err := transaction.DecodeReply(response.Payload)
		if err != nil {
			return rpc.Failed(rpc.UnreadableReply(err))
		}
		result.Changes = &changes
		result.Payload = payload
		if changes.Retry {
			result.Fail = rpc.RetryOf(response)
		}
	}

	result.Decode(r.method)
	result.Payload = nil // the link reuses it
	return result
}

// encodedResult returns the result in a response. It shares the payload, which the link reuses.
func encodedResult(response *link.Response) rpc.Result {
	result := rpc.Result{Payload: response.Payload, Replayed: response.Replayed}
	if response.Code != 0 {
		result.Fail = rpc.FailureOf(response)
	}
	return result
}

// Notify sends a one-way request to the peer in a new goroutine. If it is lost, nobody learns that.
func Notify(p *Peer, timeout time.Duration, frame link.Request) {
	p.run(timeout, func(ctx context.Context) { p.notify(ctx, frame) })
}

// notify is Notify on the caller's goroutine.
func (p *Peer) notify(ctx context.Context, frame link.Request) {
	r := &request{peer: p, frame: frame}
	r.frame.OneWay = true
	if err := p.Endpoint.Send(ctx, p.linkPeer(), link.Frame{Request: &r.frame, Number: r}); err != nil {
		p.Logger.Debug("a notice could not be sent", "peer", p.name(), "error", err)
	}
}
