package stream

import (
	"context"
	"time"
)

type producerKey struct{}

// From returns the stream that a handler with this context opens, or nil.
func From(ctx context.Context) *Producer {
	p, _ := ctx.Value(producerKey{}).(*Producer)
	return p
}

// HandlerContext returns the context for the handler that opens the stream. During the turn, it also belongs to the
// turn. The events have the same context, but their calls belong to no turn.
func (p *Producer) HandlerContext() context.Context { return streamContext{p} }

// streamContext is the context of a stream's handler and of its events.
type streamContext struct{ p *Producer }

// Deadline implements context.Context.
func (s streamContext) Deadline() (time.Time, bool) { return s.p.ctx.Deadline() }

// Done implements context.Context.
func (s streamContext) Done() <-chan struct{} { return s.p.ctx.Done() }

// Err implements context.Context.
func (s streamContext) Err() error { return s.p.ctx.Err() }

// Value implements context.Context.
func (s streamContext) Value(key any) any {
	if _, own := key.(producerKey); own {
		return s.p
	}
	if !s.p.Turn.IsOver() {
		if v := s.p.Turn.Value(key); v != nil {
			return v
		}
	}
	return s.p.ctx.Value(key)
}

// interceptedContext is the context of a stream with the values of an interceptor's context.
type interceptedContext struct {
	streamContext
	values context.Context
}

// Value implements context.Context. After the turn, the context has the interceptor's values but not the turn.
func (c interceptedContext) Value(key any) any {
	if v := c.streamContext.Value(key); v != nil {
		return v
	}
	if c.p.Turn.Value(key) != nil {
		return nil
	}
	return c.values.Value(key)
}
