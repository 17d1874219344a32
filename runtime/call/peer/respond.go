package peer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/deadline"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// response is the memory that a node needs to send a response. Peers reuses it.
type response struct {
	frame   link.Response
	sending deadline.Context
}

// Respond sends the result of a request to the peer. If the connection breaks, the response
// is lost, and the caller's node notices that.
func (p *Peer) Respond(id uint64, r rpc.Result) {
	p.takeRunning(id)

	// A suspended node sends no replies. WasActive is enough, because the turn has checked the time.
	session := p.shared.Session.Get()
	if !session.WasActive() {
		isActive := session.UntilActive(p.Context)
		if !isActive {
			return
		}
	}

	s := p.responses.Get().(*response)
	defer p.responses.Put(s)
	frame := &s.frame
	*frame = link.Response{ID: id}
	if err := fillResponse(frame, r); err != nil {
		frame = replaceUnsendable(frame, err)
	}

	s.sending = deadline.Context{Context: p.Context, MaxWait: promptSendTimeout}
	err := p.send(&s.sending, frame)
	hasTimedOut := err != nil && s.sending.Err() != nil
	if hasTimedOut && p.Context.Err() == nil {
		p.queueResponse(frame)
	}
	s.sending.Release()
}

// send sends a response. If the link refuses it, send sends an error in its place.
func (p *Peer) send(ctx context.Context, frame *link.Response) error {
	to := p.linkPeer()
	err := p.Endpoint.Send(ctx, to, link.Frame{Response: frame})
	if errors.Is(err, link.ErrTooLarge) || errors.Is(err, link.ErrMalformed) {
		err = p.Endpoint.Send(ctx, to, link.Frame{Response: replaceUnsendable(frame, err)})
	}
	return err
}

// replaceUnsendable returns an error to send in place of a response that the link refuses. Without it, the
// caller would wait until its deadline.
func replaceUnsendable(frame *link.Response, why error) *link.Response {
	instead := &link.Response{ID: frame.ID, Code: uint32(connect.CodeInternal), Outcome: guarantee.MaybeExecuted,
		Reason: rpc.NoReason.Number(), Part: frame.Part, Last: frame.Part > 0}
	what := "reply"
	if frame.Code != 0 {
		what = "error"
		instead.Code = frame.Code
		instead.Outcome = frame.Outcome
		instead.Reason = frame.Reason
		instead.Final = frame.Final
	}
	instead.Message = strings.ToValidUTF8(fmt.Sprintf("the actor's %s cannot be sent: %v", what, why), "?")
	return instead
}

// fillResponse encodes a result into a response.
func fillResponse(frame *link.Response, r rpc.Result) (err error) {
	frame.Replayed = r.Replayed
	switch {
	case r.Fail != nil:
		rpc.FillFailure(frame, r.Fail)
	case r.Message != nil:
		frame.Payload, err = proto.Marshal(r.Message)
	default:
		frame.Payload = r.Payload
	}
	if r.Changes != nil && err == nil {
		changes := *r.Changes
		changes.Retry = r.Fail != nil && r.Fail.RetryTransaction
		frame.Payload, err = transaction.EncodeReply(changes, frame.Payload)
	}
	return err
}

const (
	// promptSendTimeout is how long an actor waits for the link to take a response. After that, the
	// response goes into the queue.
	promptSendTimeout = 2 * time.Millisecond
	// queuedSendTimeout bounds the time to send one queued response. The link usually notices much
	// earlier that it has lost a peer.
	queuedSendTimeout = 30 * time.Second
	// maxQueuedResponses and maxQueuedBytes bound the queue of responses to one peer. A response that
	// exceeds the bytes is replaced by an error.
	maxQueuedResponses = 64 << 10
	maxQueuedBytes     = 32 << 20
)

// responseQueue has the responses to one peer that could not be sent at once. It also has
// failures that the link's receiver creates, because a receiver must not block. One goroutine at a
// time sends them. mu guards the queue.
type responseQueue struct {
	mu        sync.Mutex
	responses []link.Response
	bytes     int
	sending   bool
}

// queueFailure puts a failure into the queue of responses.
func (p *Peer) queueFailure(id uint64, f *rpc.Failure) {
	frame := link.Response{ID: id}
	rpc.FillFailure(&frame, f)
	p.queueResponse(&frame)
}

// queueResponse puts a response into the queue. So a slow peer blocks neither the actor
// nor the link.
func (p *Peer) queueResponse(frame *link.Response) {
	p.takeRunning(frame.ID)
	q := &p.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.responses) == maxQueuedResponses {
		return // the caller waits until its deadline
	}

	kept := *frame
	if q.bytes+len(frame.Payload) > maxQueuedBytes {
		kept = link.Response{ID: frame.ID}
		rpc.FillFailure(&kept, rpc.Lost("the actor has replied, but too many replies wait to be sent to the caller's node: "+
			"make fewer calls at the same time, or ask for smaller replies"))
	}
	kept.Payload = bytes.Clone(kept.Payload)
	q.responses = append(q.responses, kept)
	q.bytes += len(kept.Payload)

	if !q.sending {
		q.sending = true
		p.Tasks.Go(p.sendQueued)
	}
}

// sendQueued sends the queued responses of a peer in order.
func (p *Peer) sendQueued() {
	for p.shared.Session.UntilActive(p.Context) {
		p.queue.mu.Lock()
		if len(p.queue.responses) == 0 {
			p.queue.responses = nil
			p.queue.sending = false
			p.queue.mu.Unlock()
			return
		}
		frame := p.queue.responses[0]
		p.queue.responses = p.queue.responses[1:]
		p.queue.bytes -= len(frame.Payload)
		p.queue.mu.Unlock()

		ctx, cancel := context.WithTimeout(p.Context, queuedSendTimeout)
		if err := p.send(ctx, &frame); err != nil {
			p.Logger.Debug("a response could not be sent", "peer", p.session, "error", err)
		}
		cancel()
	}
}
