package peer

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/deadline"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/runtime/stream"
	"github.com/cajun-go/cajun/transaction"
)

// waiter receives the response to a request. Peers reuses waiters.
type waiter struct {
	ready   chan struct{}
	result  rpc.Result
	timer   *time.Timer
	pending *pending
	node    string // the name of the peer's node
	// reply returns the type of the result, or is nil.
	reply func() protoreflect.MessageType
	// events reads the stream that the request opens, or is nil.
	events *stream.Reader
	// joined is true if the request belongs to a transaction.
	joined bool
	// sending bounds the time in which the link sends the request.
	sending deadline.Context
	// deadline is when the peer ends the wait. It is zero if another timer does that. resends is true if the
	// request is sent again then.
	deadline time.Time
	resends  bool
}

func newWaiter() any { return &waiter{ready: make(chan struct{}, 1)} }

// reset prepares a waiter for the next request. The caller must have received its result, or know that none arrives.
func (w *waiter) reset() { *w = waiter{ready: w.ready, timer: w.timer} }

func (w *waiter) deliver(r rpc.Result) {
	w.result = r
	w.ready <- struct{}{}
}

// Number implements link.Numberer. It returns the ID of the next request, and registers the waiter
// for the response.
func (w *waiter) Number() uint64 { return w.pending.add(w) }

// wait returns nil when the waiter has a result, or the reason why the caller stops waiting.
// The parameter short is a deadline that the peer does not watch, or zero.
func (w *waiter) wait(ctx context.Context, short time.Time) error {
	done := ctx.Done()
	switch {
	case !short.IsZero():
		return w.waitUntil(done, ctx, short)
	case done == nil: // a plain receive costs much less than a select
		<-w.ready
		return nil
	}
	select {
	case <-w.ready:
		return nil
	case <-done:
		return rpc.CauseOf(ctx)
	}
}

// waitUntil is wait with a timer of its own.
func (w *waiter) waitUntil(done <-chan struct{}, ctx context.Context, end time.Time) error {
	if w.timer == nil {
		w.timer = time.NewTimer(time.Until(end))
	} else {
		w.timer.Reset(time.Until(end))
	}
	defer w.timer.Stop()
	select {
	case <-w.ready:
		return nil
	case <-done:
		return rpc.CauseOf(ctx)
	case <-w.timer.C:
		return context.DeadlineExceeded
	}
}

// abandoned returns the failure of a call whose caller has stopped waiting, or whose deadline has
// passed.
func (w *waiter) abandoned(cause error) *rpc.Failure {
	return rpc.Interrupted(cause, guarantee.MaybeExecuted, "while the actor's node "+w.node+" handled it")
}

// resultOf decodes the response to a request.
func (w *waiter) resultOf(r *link.Response) rpc.Result {
	result := rpc.Result{Replayed: r.Replayed}
	payload := r.Payload
	if w.joined {
		joined, inner, err := transaction.DecodeReply(payload)
		if err != nil {
			result.Fail = rpc.UnreadableReply(err)
			return result
		}
		result.Parts, result.Statements, payload = joined.Parts, joined.Statements, inner
		if joined.Retry {
			result.Fail = rpc.FailureOf(r)
			result.Fail.RetryTransaction = true
			return result
		}
	}
	if r.Code != 0 {
		result.Fail = rpc.FailureOf(r)
		return result
	}
	if w.reply != nil {
		result.Message = w.reply().New().Interface()
		if err := proto.Unmarshal(payload, result.Message); err != nil {
			result.Fail = rpc.UnreadableReply(err)
		}
	}
	return result
}
