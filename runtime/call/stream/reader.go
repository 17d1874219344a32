package stream

import (
	"context"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// streamWindow and streamWindowBytes bound the events that are sent ahead of the reader (flow
	// control). A single event may be larger.
	streamWindow      = 64
	streamWindowBytes = 1 << 20
	// streamTimeout is how long either side of a stream waits for a sign of life of the other side
	// before it ends the stream.
	streamTimeout = 30 * time.Second
)

// Reader is the receiving side of a stream. It keeps events until the caller takes them. The
// sending side knows how many more the reader can keep.
type Reader struct {
	method *rpc.Method
	ctx    context.Context // the context of the caller
	node   context.Context // ends when this node stops
	ready  sleep.Bell      // rings when the caller may find an event
	room   sleep.Bell      // rings when the caller has taken an event

	mu    sync.Mutex
	queue []event
	bytes int
	// received counts the parts that have arrived in order, with the opening. The field consumed
	// counts those that the caller has taken. Parts that have arrived before earlier ones wait in
	// outOfOrder.
	received, consumed uint64
	outOfOrder         map[uint64]event
	// open is true after the actor's node has opened the stream. begun is true after the first call of
	// read.
	open, begun, closed bool
	// failed is the reason why no more events arrive, although the end of the stream has not arrived.
	failed *rpc.Failure
	// onClose tells the sending side that the reader is closed. unwatch stops watching ctx.
	onClose func()
	unwatch func() bool
	// source is the connection to the actor's node. It is nil if that is this node.
	source *remoteSource
}

// event is one part of a stream: the opening, an event, or the end. The caller does not see the opening.
type event struct {
	encoded []byte
	// message is nil unless the reader may have the actor's own message.
	message proto.Message
	opening bool
	last    bool
	fail    *rpc.Failure
}

// NewReader returns the reader of a stream that a method returns. The stream ends with ctx, and with the context of the
// node.
func NewReader(ctx, node context.Context, m *rpc.Method) *Reader {
	return &Reader{method: m, ctx: ctx, node: node, ready: sleep.NewBell(), room: sleep.NewBell()}
}

// Deadline returns the deadline of the caller's context, which ends the stream, or zero.
func (r *Reader) Deadline() time.Time {
	d, _ := r.ctx.Deadline()
	return d
}

// setOnClose sets the function that close calls. It calls the function at once if the reader is
// closed already.
func (r *Reader) setOnClose(leave func()) {
	r.mu.Lock()
	closed := r.closed
	r.onClose = leave
	r.mu.Unlock()
	if closed {
		leave()
	}
}

// Opened watches the context of the reader's caller, after Set.Connect.
func (r *Reader) Opened() {
	r.setOnClose(r.source.Close)
	r.watch()
}

// IsOpen reports whether the actor's node has opened the stream.
func (r *Reader) IsOpen() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.open
}

// watch closes the reader when the context of its caller ends.
func (r *Reader) watch() {
	if r.ctx.Done() == nil {
		return
	}
	stop := context.AfterFunc(r.ctx, func() {
		r.Fail(rpc.Interrupted(rpc.CauseOf(r.ctx), guarantee.MaybeExecuted, "while the stream was open"))
		r.Close()
	})
	r.mu.Lock()
	r.unwatch = stop
	closed := r.closed
	r.mu.Unlock()
	if closed {
		stop()
	}
}

// Read calls yield for each event until the stream ends, or until yield returns false.
func (r *Reader) Read(yield func(proto.Message, error) bool) {
	r.read(func(e event, err error) bool {
		if err != nil {
			return yield(nil, err)
		}

		message, fail := r.messageOf(e)
		if fail != nil {
			yield(nil, rpc.CallerError(r.ctx, time.Time{}, fail.Err()))
			return false
		}
		return yield(message, nil)
	})
}

// ReadEncoded is Read for a caller that passes the events on.
func (r *Reader) ReadEncoded(yield func(Encoded, error) bool) {
	r.read(func(e event, err error) bool { return yield(Encoded{Bytes: e.encoded, Type: r.method.Reply()}, err) })
}

func (r *Reader) read(yield func(event, error) bool) {
	r.mu.Lock()
	again := r.begun
	r.begun = true
	r.mu.Unlock()
	if again {
		yield(event{}, rpc.FailedPrecondition("the events of %s were read before: "+
			"open the stream once more", r.method.Path()).Err())
		return
	}

	defer r.Close()
	for {
		e := r.next()
		if e.fail != nil {
			yield(event{}, rpc.CallerError(r.ctx, time.Time{}, e.fail.Err()))
			return
		}
		if e.last || !yield(e, nil) {
			return
		}
	}
}

// Next waits for the next event. After the last one it returns nil without a failure.
func (r *Reader) Next() (proto.Message, *rpc.Failure) {
	e := r.next()
	if e.last || e.fail != nil {
		return nil, e.fail
	}
	return r.messageOf(e)
}

func (r *Reader) messageOf(e event) (proto.Message, *rpc.Failure) {
	if e.message != nil {
		return e.message, nil
	}
	return Encoded{Bytes: e.encoded, Type: r.method.Reply()}.Decode()
}

// next waits for the next event, which may be the end or a failure.
func (r *Reader) next() event {
	for {
		if e, ok := r.take(); ok {
			return e
		}
		select {
		case <-r.ready:
		case <-r.node.Done():
			return event{fail: rpc.Interrupted(rpc.CauseOf(r.node), guarantee.MaybeExecuted, "while the stream was open")}
		}
	}
}

// take returns the next event without waiting. It returns false if no event is there.
func (r *Reader) take() (event, bool) {
	r.mu.Lock()
	if len(r.queue) == 0 || r.closed {
		fail := r.failed
		r.mu.Unlock()
		return event{fail: fail}, fail != nil
	}

	e := dequeue(&r.queue)
	r.bytes -= len(e.encoded)
	r.consumed++
	source := r.source
	r.mu.Unlock()

	r.room.Ring()
	if source != nil && !e.last {
		source.Acknowledge(len(e.encoded))
	}
	return e, true
}

// Fail ends the stream for a reason that does not come from the actor.
func (r *Reader) Fail(f *rpc.Failure) {
	r.mu.Lock()
	if r.failed == nil {
		r.failed = f
	}
	r.mu.Unlock()
	r.ready.Ring()
}

// Close ends the stream on the side of the reader.
func (r *Reader) Close() {
	r.mu.Lock()
	if r.closed {
		r.mu.Unlock()
		return
	}
	r.closed = true
	r.queue = nil
	r.outOfOrder = nil
	leave := r.onClose
	unwatch := r.unwatch
	r.mu.Unlock()
	if unwatch != nil {
		unwatch()
	}
	if leave != nil {
		leave()
	}
}

// hasRoom reports whether the flow control allows another event of this size. events and bytes are
// those that the reader has not consumed. A remote reader confirms consumed events only after half
// of the window. So an event must not be blocked while less than half of the window is used,
// because no confirmation would follow.
func hasRoom(events, bytes, size int) bool {
	bytesFit := bytes < streamWindowBytes/2 || bytes+size <= streamWindowBytes
	return events == 0 || (events < streamWindow && bytesFit)
}

// accept adds the next part, and the later parts that have arrived before it. The caller holds
// r.mu.
func (r *Reader) accept(e event) {
	invariant.Held(&r.mu)

	for ok := true; ok; e, ok = r.outOfOrder[r.received+1] {
		delete(r.outOfOrder, r.received+1)
		r.received++
		if !e.opening {
			r.queue = append(r.queue, e)
			r.bytes += len(e.encoded)
		}
	}
}

// dequeue removes and returns the first element. It frees the memory of the queue if that is empty
// then.
func dequeue[T any](queue *[]T) T {
	var none T
	first := (*queue)[0]
	(*queue)[0] = none
	*queue = (*queue)[1:]
	if len(*queue) == 0 {
		*queue = nil
	}
	return first
}
