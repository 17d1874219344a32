package stream

import (
	"context"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
)

// sink passes the events of a stream to its reader.
type sink interface {
	// open opens the stream before the reply of the turn is sent. begin then tells the reader that the
	// stream is open.
	open()
	begin()
	// put sends an event of size bytes when the reader has space for it. A failure, or the end of ctx,
	// ends the stream.
	put(ctx context.Context, event proto.Message, size int) *rpc.Failure
	// end tells the reader how the stream has ended: with a failure, or with nil after the last event.
	end(*rpc.Failure)
}

// localSink passes events to a reader on the actor's own node. It copies them unless the method is
// immutable, so that local and remote readers behave alike.
type localSink struct {
	r             *Reader
	copy, convert bool
	buffer        []byte // reused to check whether events can be encoded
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

func (s *localSink) put(ctx context.Context, message proto.Message, size int) *rpc.Failure {
	var err error
	// The producer has just called proto.Size.
	s.buffer, err = (proto.MarshalOptions{UseCachedSize: true}).MarshalAppend(s.buffer[:0], message)
	if err != nil {
		return unreadableEvent(s.r.method, err)
	}
	switch {
	case s.convert:
		message, err = rpc.Convert(message, s.r.method.Reply())
		if err != nil {
			return rpc.UnreadableReply(err)
		}
	case s.copy:
		message = proto.Clone(message)
	}
	for {
		s.r.mu.Lock()
		closed := s.r.closed
		fits := hasRoom(len(s.r.queue), s.r.bytes, size)
		if fits && !closed {
			s.r.accept(event{message: message, size: size})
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

// unreadableEvent returns the failure of a stream with an event that protobuf cannot encode.
func unreadableEvent(spec *rpc.Method, err error) *rpc.Failure {
	return handlerFailure("an event of %s cannot be encoded: %v", spec.Path(), err)
}
