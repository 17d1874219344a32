package peer

import (
	"context"
	"errors"
	"fmt"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/deadline"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/member"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/runtime/stream"
)

// connectWait is how long an attempt of a call waits for a connection. Then the call looks up the
// owner again. The dial continues, and later attempts join it.
const connectWait = 250 * time.Millisecond

// Request is a request to another node.
type Request struct {
	To    *member.Member
	Peer  *Peer // the peer with the session of To
	Frame *link.Request
	// Call is the call that makes the request.
	Call *rpc.Call
	// Reply returns the type of the reply. It is nil for a request whose response has no payload.
	Reply func() protoreflect.MessageType
	// Events reads the stream that the request opens, or is nil.
	Events *stream.Reader
	// Grace is how much longer than the deadline the caller waits. So the other node can still answer that the deadline
	// has passed.
	Grace time.Duration
	// Resend ends the wait after this time, so that the caller can send the request again. Zero means that the caller
	// waits until the deadline of the call.
	Resend time.Duration
}

// Exchange sends a request and waits for its response. It returns no reply to a one-way request.
func (ps *Peers) Exchange(ctx context.Context, r Request) rpc.Result {
	now := r.Call.Now()
	if r.Frame.Timeout = r.Call.Deadline.Sub(now); r.Frame.Timeout <= 0 {
		return rpc.Failed(ps.unsent(r.To, context.DeadlineExceeded))
	}
	if r.Frame.OneWay {
		return rpc.Failed(ps.send(ctx, new(deadline.Context), &r, &r.Peer.pending))
	}
	w := ps.waiters.Get().(*waiter)
	w.pending, w.node, w.reply, w.events, w.joined = &r.Peer.pending, r.To.Name, r.Reply, r.Events,
		r.Call.Transaction != nil
	short := r.setDeadline(w, now)
	if fail := ps.send(ctx, &w.sending, &r, w); fail != nil {
		ps.release(w)
		return rpc.Failed(fail)
	}
	if r.Peer.gone.Load() {
		// The peer's session has ended while the request was sent. So Peer.fail may have missed the
		// waiter.
		if _, mine := r.Peer.pending.take(r.Frame.ID); mine {
			ps.release(w)
			return rpc.Failed(rpc.Lost("node %s left the cluster before it answered", r.To.Name))
		}
	}
	if cause := w.wait(ctx, short); cause != nil {
		if _, mine := r.Peer.pending.take(r.Frame.ID); mine {
			fail := w.abandoned(cause)
			ps.release(w)
			if r.isGivenUp(cause) {
				r.Peer.cancel(r.Frame.ID)
			}
			return rpc.Failed(fail)
		}
		<-w.ready // another goroutine delivers the result
	}
	got := w.result
	ps.release(w)
	return got
}

// isGivenUp reports whether the receiver must cancel the handler of a request, because its caller has stopped waiting.
func (r *Request) isGivenUp(cause error) bool {
	switch {
	case errors.Is(cause, context.DeadlineExceeded):
		return false // the receiver knows the deadline itself
	case errors.Is(cause, rpc.ErrClosed):
		return false // this node stops, but the caller has not given up
	}
	return !rpc.IsMessage(r.Call.Task.Kind, r.Call.CallID) // the next owner of the sender's shard waits for the handler
}

// send passes a request to the link. A failure means that the request was not sent. The link uses
// limit, which is a new context, until send returns.
func (ps *Peers) send(ctx context.Context, limit *deadline.Context, r *Request, number link.Numberer) *rpc.Failure {
	limit.Context = ctx
	if r.Call.OwnDeadline {
		limit.At = r.Call.Deadline
	}
	limit.MaxWait, limit.IsUnlimited = connectWait, r.Peer.isConnected
	err := ps.Endpoint.Send(limit, link.Peer{Session: r.To.Session, Address: r.To.Address, Memo: &r.Peer.memo},
		link.Frame{Request: r.Frame, Number: number})
	limit.Release()
	switch {
	case err == nil:
		return nil
	case errors.Is(err, link.ErrTooLarge):
		f := rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the request of %s/%s is too large with its headers: send less at a time",
			r.Frame.Kind, r.Frame.Method)
		f.Final = true
		return f
	case errors.Is(err, link.ErrMalformed):
		return rpc.Refuse(connect.CodeInvalidArgument, "the call of %s/%s cannot be sent: %v", r.Frame.Kind,
			r.Frame.Method, err)
	case ctx.Err() != nil:
		return ps.unsent(r.To, rpc.CauseOf(ctx))
	case r.Call.OwnDeadline && !time.Now().Before(r.Call.Deadline):
		return ps.unsent(r.To, context.DeadlineExceeded)
	}
	if _, why := ps.Endpoint.Failure(r.To.Session); why != nil {
		err = why // it names the reason, and err may be just a timeout
	}
	return rpc.Unavailable("node %s cannot be reached: %v: %s", r.To.Name, err, connectionAdvice).WithCause(err)
}

// unsent returns the failure of a call whose caller stopped waiting before the request was sent.
// The text contains the reason why the node cannot be reached, if that is known.
func (ps *Peers) unsent(to *member.Member, cause error) *rpc.Failure {
	doing := "before the call could be sent to node " + to.Name
	if _, why := ps.Endpoint.Failure(to.Session); why != nil {
		doing += fmt.Sprintf(", which cannot be reached: %v: %s", why, connectionAdvice)
	}
	return rpc.Interrupted(cause, guarantee.NotExecuted, doing)
}

// Notify sends a one-way request to a node in a new goroutine. If it is lost, nobody learns that.
func (ps *Peers) Notify(to *member.Member, timeout time.Duration, r *link.Request) {
	r.OneWay = true
	p := ps.Peer(to.Session)
	p.run(timeout, func(ctx context.Context) {
		if err := ps.Endpoint.Send(ctx, p.linkPeer(), link.Frame{Request: r, Number: &p.pending}); err != nil {
			ps.Logger.Debug("a notice could not be sent", "peer", to.Name, "error", err)
		}
	})
}

// setDeadline sets the deadline for the answer to a request that is sent now. If the deadline is
// too near for the shared timer, it is returned instead, and otherwise the result is zero.
func (r *Request) setDeadline(w *waiter, now time.Time) (short time.Time) {
	if r.Resend == 0 && !r.Call.OwnDeadline {
		return time.Time{} // the caller's context has the call's deadline
	}
	end := r.Call.Deadline.Add(r.Grace)
	if end.Sub(now) < minSharedTimer {
		return end
	}
	w.deadline = end
	if again := now.Add(r.Resend); r.Resend > 0 && again.Before(end) {
		w.deadline, w.resends = again, true
	}
	return time.Time{}
}

// release puts a waiter back into the pool.
func (ps *Peers) release(w *waiter) {
	w.reset()
	ps.waiters.Put(w)
}
