package gateway

import (
	"context"
	"errors"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

// This file serves the stream of an actor to a client, in any protocol.

// serveStream makes a call with a stream of events. The stream ends when the gateway closes,
// because it may have no end of its own.
func (c *caller) serveStream(ctx context.Context, in *inbound, m *schema.Method, d decision, req proto.Message,
	to connect.ServerStream) error {
	if err := in.response.reserveStreams(1); err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(in.response.closing, func() { cancel(errClosing) })()
	events, err := m.OpenEncoded(ctx, c.node, d.key, req)
	switch {
	case err == nil:
	case errors.Is(context.Cause(ctx), errClosing):
		return streamError(ctx, err)
	default:
		return publicError(err)
	}
	if in.opened != nil {
		in.opened()
	}
	in.response.becomeStream()
	if err := in.response.afterSend(to.SendHeaders()); err != nil {
		return err
	}

	guard := newStreamGuard(c, in, m, d)
	if guard.checksWhileQuiet() {
		var checking sync.WaitGroup
		checking.Go(func() { cancel(guard.awaitExpiry(ctx)) })
		defer checking.Wait()
		defer cancel(nil)
	}

	for event, err := range events {
		if err == nil {
			err = guard.admit(ctx)
		}
		if err != nil {
			return streamError(ctx, err)
		}
		if err := c.sendEvent(to, event); err != nil {
			return err
		}
	}
	return nil
}

// sendEvent sends an event. Interceptors get a message of their own, which they may change.
func (c *caller) sendEvent(to connect.ServerStream, event stream.Encoded) error {
	if len(c.config.interceptors) == 0 {
		return send(to, event)
	}

	message, fail := event.Decode()
	if fail != nil {
		return publicError(fail.Err())
	}
	return send(to, message)
}

// closingText is the text for clients in place of errClosing.
const closingText = "the gateway is closing: open the stream again through another gateway"

// errClosing ends the streams of a gateway that closes.
var errClosing = errors.New("gateway: the gateway is closing")

// streamError returns the error for the client when a stream ends early. Unless the actor returned
// the error, the client can open the stream again.
func streamError(ctx context.Context, err error) error {
	var denied *denial
	text := ""
	switch {
	case errors.Is(context.Cause(ctx), errClosing):
		text = closingText
	case errors.As(context.Cause(ctx), &denied), errors.As(err, &denied):
		return withOutcome(withoutStatus(ownError(denied.reason)), cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED) // the handler has run
	case connect.CodeOf(err) == connect.CodeUnavailable && cajun.OutcomeOf(err) != guarantee.Answered:
		text = "the stream ended because the actor has left its node: open it again"
	default:
		return publicError(err)
	}
	return withOutcome(connect.NewError(connect.CodeUnavailable, text),
		cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED).WithCause(err)
}
