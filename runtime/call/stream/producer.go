package stream

import (
	"context"
	"iter"
	"log/slog"
	"runtime/debug"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Owner is the actor that sends a stream. Package actor implements it.
type Owner interface {
	// Start runs f in a new goroutine. It returns false if the actor's node is closed.
	Start(f func()) bool
	// MaySend returns false while the actor's node cannot confirm that it owns the actor.
	MaySend() bool
	// Ended is called once, when the stream has ended.
	Ended(*Producer)
}

// TurnContext is the context of the turn that opens a stream.
type TurnContext interface {
	context.Context
	// IsOver reports whether the turn has ended.
	IsOver() bool
}

// Config describes a stream.
type Config struct {
	Method *rpc.Method
	Owner  Owner
	Turn   TurnContext
	// Context ends the stream. Its cause becomes the reader's error.
	Context context.Context
	// Deadline ends the stream, too, unless it is zero.
	Deadline time.Time
	// Opening cancels the turn at the deadline of the call, unless the stream has started before. It may be nil.
	Opening *time.Timer
	// MaxEvent is the maximum size of an event in bytes.
	MaxEvent int
	// Node is the name of the actor's node for error messages.
	Node   string
	Logger *slog.Logger
	// About returns the attributes of log lines about the call, followed by others.
	About func(others ...any) []any
}

// Producer sends a stream from the actor's node. It reads the events that a handler has returned,
// and passes them to the sink. It exists from the start of the turn. When the reply of the turn may
// be sent, it gets its own goroutine. It ends when its actor leaves memory.
type Producer struct {
	Config
	// events are the events that the handler has returned.
	events iter.Seq2[proto.Message, error]
	// sink passes the events to the reader. It is nil without a reader.
	sink sink
	lifetime
	// isOpen is true after the reply of the turn was sent.
	isOpen atomic.Bool
	// subscribed is the latest *subscription of a Topic by the handler or its events, if any. See Subscriber.latest for its type.
	subscribed atomic.Value
	// returned is the subscriber whose iterator the handler has returned, or nil.
	returned *Subscriber
	// isFinished is true if the events have ended the stream themselves, or one of them could not be sent.
	isFinished atomic.Bool
	// ended is true when the reader is being told the end. endSent is closed after that.
	ended   atomic.Bool
	endSent chan struct{}
}

// NewProducer returns the stream of a turn that is about to run.
func NewProducer(c Config) *Producer {
	return &Producer{Config: c, lifetime: newLifetime(c.Context, c.Deadline), endSent: make(chan struct{})}
}

// SendToReader sends the events to a reader on this node. With copyEvents, the reader gets copies. With convert, the
// reader uses other types than the actor.
func (p *Producer) SendToReader(r *Reader, copyEvents, convert bool) {
	r.setOnClose(p.loseReader)
	p.sink = &localSink{r: r, passesMessages: !copyEvents && !convert}
}

// SendToPeer sends the events to another node, whose request with this ID has opened the stream.
func (p *Producer) SendToPeer(s *Set, id uint64) {
	p.sink = newRemoteSink(s, id, &p.lifetime, p.loseReader)
}

// Fill sets the events to those that a handler returns. ctx is the context from the inbound interceptors. The handler's
// context has the values of ctx for as long as the stream is open. The end of ctx cancels the stream only until the
// handler has returned, because interceptors usually end their contexts then.
func (p *Producer) Fill(
	ctx context.Context, handler func(context.Context) (iter.Seq2[proto.Message, error], error),
) (err error) {
	own := ctx
	if _, same := ctx.(streamContext); !same {
		stop := context.AfterFunc(ctx, func() { p.Cancel(rpc.CauseOf(ctx)) })
		defer stop()
		own = interceptedContext{streamContext{p}, ctx}
	}
	p.events, err = handler(own)
	if err == nil && p.events == nil {
		return connect.Errorf(connect.CodeInternal, "the handler of %s returned neither events nor an error",
			p.Method.Path())
	}
	return err
}

// IsFilled reports whether the handler has returned events.
func (p *Producer) IsFilled() bool { return p.events != nil }

// IsOpen reports whether the reply of the turn was sent.
func (p *Producer) IsOpen() bool { return p.isOpen.Load() }

// ReadsTopic reports whether the stream has subscribed to a Topic.
func (p *Producer) ReadsTopic() bool { return p.subscribed.Load() != nil }

// Start starts the stream after a successful turn, and otherwise ends it. It returns true if the stream is open then.
func (p *Producer) Start(fail *rpc.Failure) bool {
	if p.Opening != nil {
		p.Opening.Stop()
	}
	if fail != nil || p.sink == nil {
		p.Cancel(rpc.ErrTurnEnded)
		p.release()
		return false
	}
	p.isOpen.Store(true)
	p.sink.open()
	if !p.Owner.Start(p.run) {
		p.Cancel(rpc.ErrClosed)
		p.sink.begin()
		p.sendEnd(p.reason())
		p.release()
	}
	return true
}

// run sends all events and the end of the stream.
func (p *Producer) run() {
	fail := handlerFailure("the events of %s ended their goroutine instead of returning", p.Method.Path())
	defer func() {
		p.finish(fail)
		p.release()
	}()
	p.sink.begin()
	// The reader gets the end at once, even if the events ignore their context.
	defer context.AfterFunc(p.ctx, func() { p.sendEnd(p.reason()) })()
	fail = p.pump()
}

// sendEnd tells the reader how the stream has ended, unless the reader knows it already.
func (p *Producer) sendEnd(fail *rpc.Failure) {
	if p.ended.Swap(true) {
		<-p.endSent
		return
	}
	defer close(p.endSent)
	p.sink.end(fail)
}

// release frees the resources of the stream.
func (p *Producer) release() {
	p.stop()
	p.Owner.Ended(p)
}

// pump sends the events and returns the reason for the end, or nil if there are no more events.
func (p *Producer) pump() (fail *rpc.Failure) {
	defer func() {
		if panicked := recover(); panicked != nil {
			p.Logger.Error("the events of a stream panicked",
				p.About("panic", panicked, "stack", string(debug.Stack()))...)
			fail = handlerFailure("the events of %s panicked; the stack is in the log of node %s", p.Method.Path(), p.Node)
		}
	}()
	for event, err := range p.events {
		if more, fail := p.forward(event, err); !more {
			p.finish(fail)
			return fail
		}
	}
	return p.reason()
}

// forward sends one event. It returns whether more events may follow, or the reason for the end.
func (p *Producer) forward(event proto.Message, err error) (more bool, fail *rpc.Failure) {
	switch {
	case p.ctx.Err() != nil:
		return false, p.reason()
	case err != nil:
		return false, rpc.HandlerError(err)
	case !p.Owner.MaySend():
		p.Cancel(ErrSuspended)
		return false, p.reason()
	}
	encoded, fail := p.check(event)
	if fail == nil {
		fail = p.sink.put(p.ctx, event, encoded)
	}
	if over := p.reason(); fail != nil && over != nil {
		fail = over
	}
	return fail == nil, fail
}

// check returns the encoding of an event. It refuses events that no reader can receive.
func (p *Producer) check(event proto.Message) ([]byte, *rpc.Failure) {
	if event == nil || !event.ProtoReflect().IsValid() {
		return nil, handlerFailure("an event of %s is nil: yield an empty message instead", p.Method.Path())
	}

	encoded, err := p.encode(event)
	if err != nil {
		return nil, handlerFailure("an event of %s cannot be encoded: %v", p.Method.Path(), err)
	}
	if len(encoded) > p.MaxEvent {
		fail := rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE,
			"an event of %s has %d bytes, at most %d are allowed: send less at a time", p.Method.Path(), len(encoded), p.MaxEvent)
		fail.Outcome = guarantee.MaybeExecuted
		return nil, fail
	}
	return encoded, nil
}
