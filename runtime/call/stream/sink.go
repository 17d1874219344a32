package stream

import (
	"context"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// sink passes the events of a stream to its reader.
type sink interface {
	// open opens the stream before the reply of the turn is sent. begin then tells the reader that the
	// stream is open.
	open()
	begin()
	// put sends an event, whose encoding nobody changes, when the reader has space for it. A failure, or the end of ctx,
	// ends the stream.
	put(ctx context.Context, event proto.Message, encoded []byte) *rpc.Failure
	// end tells the reader how the stream has ended: with a failure, or with nil after the last event.
	end(*rpc.Failure)
}

// localSink passes events to a reader on the actor's own node. The reader decodes its own copies, so that local and remote readers behave
// alike.
type localSink struct {
	r *Reader
	// passesMessages is true if the reader may have the actor's messages themselves.
	passesMessages bool
}

func (s *localSink) open() {
	s.r.mu.Lock()
	s.r.open = true
	s.r.received = 1
	s.r.consumed = 1
	s.r.mu.Unlock()
	s.r.watch()
}

func (s *localSink) begin() {} // a local reader needs no message

func (s *localSink) put(ctx context.Context, message proto.Message, encoded []byte) *rpc.Failure {
	e := event{encoded: encoded}
	if s.passesMessages {
		e.message = message
	}
	for {
		s.r.mu.Lock()
		closed := s.r.closed
		fits := hasRoom(len(s.r.queue), s.r.bytes, len(encoded))
		if fits && !closed {
			s.r.accept(e)
		}
		s.r.mu.Unlock()
		switch {
		case closed:
			return rpc.Interrupted(errNoReader, guarantee.MaybeExecuted, "while the stream was open")
		case fits:
			s.r.ready.Ring()
			return nil
		}
		select {
		case <-s.r.room:
		case <-ctx.Done():
			return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.MaybeExecuted, "while the stream was open")
		}
	}
}

func (s *localSink) end(f *rpc.Failure) {
	s.r.mu.Lock()
	s.r.accept(event{last: true, fail: f})
	s.r.mu.Unlock()
	s.r.ready.Ring()
}
