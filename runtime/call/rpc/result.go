package rpc

import (
	"context"
	"math"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// Result is the result of a call.
type Result struct {
	// Message is the reply. If it is nil, Payload is the encoded reply.
	Message proto.Message
	Payload []byte
	// Fail is the reason if the call has failed, and otherwise nil.
	Fail *Failure
	// Kept is the error of a handler that keeps its changes. Its turn counts as a success at the actor, so Fail is nil there. Callers
	// get it as Fail.
	Kept *Failure
	// Replayed is true if the reply was stored for an earlier call.
	Replayed bool
	// Changes is what a call adds to the transaction that it belongs to. It may be nil if that is nothing.
	Changes *transaction.Changes
}

// Failed returns the result of a call that has failed.
func Failed(f *Failure) Result { return Result{Fail: f} }

// Decode sets Message for a caller of this method, if the reply is encoded.
func (r *Result) Decode(m *Method) {
	if r.Fail != nil || r.Message != nil {
		return
	}
	if m.Reply == nil || m.Streams {
		return // the method has no single reply
	}

	reply := m.Reply().New().Interface()
	decode := proto.Unmarshal
	if r.Replayed {
		decode = DecodeStored
	}
	err := decode(r.Payload, reply)
	if err != nil {
		r.Fail = UnreadableReply(err)
		return
	}
	r.Message = reply
	r.Payload = nil
}

// DecodeStored decodes a stored message of the program. It returns an error if another program has written a value that this one
// would read wrongly.
func DecodeStored(encoded []byte, into proto.Message) error {
	if err := proto.Unmarshal(encoded, into); err != nil {
		return err
	}
	return stateschema.CheckValues(encoded, into.ProtoReflect().Descriptor())
}

// DecodeStoredRequest is DecodeStored for the request of a message, a timer, an element of a queue or a process.
func DecodeStoredRequest(m *Method, encoded []byte, into proto.Message) *Failure {
	if err := DecodeStored(encoded, into); err != nil {
		return Refuse(connect.CodeInvalidArgument, "the stored request of %s cannot be read: %v", m.Path(), err)
	}
	return nil
}

// NoTimeout is a timeout of Waiter.Wait that never ends.
const NoTimeout time.Duration = math.MaxInt64

// Waiter passes the result of a call to the goroutine of its caller. It can be used again if no result is on its way.
type Waiter struct {
	Result Result
	ready  chan struct{}
	timer  *time.Timer
}

// NewWaiter returns a waiter without a result.
func NewWaiter() *Waiter { return &Waiter{ready: make(chan struct{}, 1)} }

// Deliver sets the result, and ends the wait. It does not block.
func (w *Waiter) Deliver(r Result) {
	w.Result = r
	w.ready <- struct{}{}
}

// Take returns the result, and forgets it.
func (w *Waiter) Take() (r Result) {
	r = w.Result
	w.Result = Result{}
	return r
}

// Wait returns nil when the result has arrived, or the reason why the caller stops waiting.
func (w *Waiter) Wait(ctx context.Context, timeout time.Duration) error {
	var expired <-chan time.Time
	done := ctx.Done()
	if timeout != NoTimeout {
		if w.timer == nil {
			w.timer = time.NewTimer(timeout)
		} else {
			w.timer.Reset(timeout)
		}
		defer w.timer.Stop()
		expired = w.timer.C
	} else if done == nil { // a plain receive costs much less than a select
		<-w.ready
		return nil
	}
	select {
	case <-w.ready:
		return nil
	case <-done:
		return CauseOf(ctx)
	case <-expired:
		return context.DeadlineExceeded
	}
}

// Recode sets to from the encoding of m. The types can be different versions of one proto message.
func Recode(to, m proto.Message) error {
	b, err := proto.Marshal(m)
	if err != nil {
		return err
	}
	return proto.Unmarshal(b, to)
}

// Unreadable returns the failure of a call that this node cannot decode.
func Unreadable(err error) *Failure {
	return Refuse(connect.CodeInternal, "a message cannot be read: %v", err)
}

// UnencodableRequest returns the failure of a call whose request protobuf refuses.
func UnencodableRequest(m *Method, err error) *Failure {
	return Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", m.Path(), err)
}

// UnreadableReply returns the failure of a call whose reply cannot be decoded. The handler has run.
func UnreadableReply(err error) *Failure {
	return Unreadable(err).WithOutcome(guarantee.MaybeExecuted)
}
