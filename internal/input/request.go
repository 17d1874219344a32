package input

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"net/http"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/budget"
)

const (
	// requestBytes is the memory of a running request without its input: its stack, its contexts and its buffers.
	requestBytes = 16 << 10
	// headerBytes is the memory of a value of a header without its text.
	headerBytes = 96
	// StreamWindow is the most that a client of HTTP/2 can send of a body before it is read. Listener.Prepare sets it.
	StreamWindow = 128 << 10
	// firstBuffer is the first size of the buffer for a body of unknown length.
	firstBuffer = 512
	// prefixBytes is the length of the flags and the size before each message of a stream.
	prefixBytes = 5
	// finishTimeout is how long Finish waits for the client.
	finishTimeout = 30 * time.Second
)

// Request is the memory of an HTTP request, and its body. Only one goroutine may use it at a time.
//
// It reads a message before Connect asks for it. Connect takes a buffer from a pool first, where it may find one of 8 MiB. A client that
// then stalls would hold that for nothing.
type Request struct {
	// Type is the type of the message if the codec gets one that keeps the bytes as unknown fields. Otherwise it may be nil.
	Type protoreflect.MessageDescriptor

	// Slot is nil, or something scarce that the request does not need while it waits for its body.
	Slot Slot

	// client is idle while the request waits for its body, or for its response to be taken.
	client *budget.Client
	// head is for the request with its headers, and message for the body and the decoded message.
	head, message budget.Charge
	body          io.Reader
	length        int64
	// ahead is the part of the body that Read has not returned yet, and err the error that follows it.
	ahead []byte
	err   error

	// mu guards the fields below, because another goroutine calls Evict.
	mu                 sync.Mutex
	controller         http.ResponseController
	isWriting, isEnded bool
}

// Slot is a place among the requests that a server runs at once.
type Slot interface {
	Return()
	// Retake returns the refusal of a request that cannot go on.
	Retake() error
}

// Begin charges a request, whose body it will read from body. Call End afterwards, also after an error.
func (q *Request) Begin(b *budget.Budget, w http.ResponseWriter, r *http.Request, body io.Reader) error {
	q.controller = *http.NewResponseController(w)
	q.client = b.NewClient(q)
	q.head = q.client.NewCharge()
	q.message = q.client.NewCharge()
	q.body = body
	q.length = r.ContentLength

	if err := q.head.Add(BytesOf(r)); err != nil {
		return err
	}
	if r.ProtoMajor == 1 || r.ContentLength == 0 {
		return nil
	}
	if r.ContentLength < 0 {
		return q.message.Add(StreamWindow)
	}
	return q.message.Add(min(r.ContentLength, StreamWindow))
}

// BytesOf returns the memory of a running request without its body.
func BytesOf(r *http.Request) int64 {
	const uriCopies = 3 // the text, the URL, and the parameters
	return requestBytes + uriCopies*int64(len(r.RequestURI)) + HeaderBytes(r.Header) + trailerBytes(r)
}

// trailerBytes returns the most memory of a request's trailers. If it announces any, a server of HTTP/2 keeps all that arrive.
func trailerBytes(r *http.Request) int64 {
	if r.Trailer == nil || r.ProtoMajor == 1 {
		return 0
	}
	var bytes int64
	for name := range r.Trailer {
		bytes += headerBytes + int64(len(name))
	}
	if c := ConnOf(r); c != nil {
		bytes += c.listener.maxHeader + headerBytes*http.DefaultMaxHeaderValueCount
	}
	return bytes
}

// HeaderBytes returns the memory of headers, with one copy of their map.
func HeaderBytes(h http.Header) int64 {
	bytes := 0
	for name, values := range h {
		for _, value := range values {
			bytes += 2*headerBytes + len(name) + len(value)
		}
	}
	return int64(bytes)
}

// AwaitBody makes the request idle until Resume, while the server reads its body.
func (q *Request) AwaitBody() { q.await(false) }

// AwaitReader makes the request idle until Resume, while the server writes. An eviction ends the response.
func (q *Request) AwaitReader() { q.await(true) }

func (q *Request) await(isWriting bool) {
	q.mu.Lock()
	q.isWriting = isWriting
	q.mu.Unlock()
	q.client.Wait()
}

// Resume returns budget.ErrFull if the request was evicted.
func (q *Request) Resume() error { return q.client.Work() }

// Finish ends a request of HTTP/2, also one that Begin has refused. When its handler has returned, the server keeps the request until the
// client takes the response, and accepts further ones. So a client could fill the memory by not reading.
//
// If the response has a body that is not flushed yet, Finish sends it as an idle client. That costs a frame, so it does this only for one
// of oneIn requests, which is charged for all of them, and whose eviction closes the connection.
func (q *Request) Finish(r *http.Request, isFlushed bool, oneIn int64) {
	if r.ProtoMajor == 1 {
		return // its connection has no other request
	}
	conn := ConnOf(r)
	if isFlushed {
		conn.noteUnsent(r)
		return
	}
	if rand.N(oneIn) != 0 {
		return
	}

	if r.Body != nil {
		_ = r.Body.Close() // discards what has arrived of it
	}
	q.AwaitReader()
	q.client.Close()
	var owner budget.Evictable = q
	if conn != nil && oneIn > 1 {
		owner = conn
	}
	waiting := q.client.Budget().NewClient(owner) // the old one may have been evicted
	defer waiting.Close()
	waiting.Wait()
	charge := waiting.NewCharge()
	charge.Force(oneIn * BytesOf(r))

	_ = q.controller.SetWriteDeadline(time.Now().Add(finishTimeout))
	_ = q.controller.Flush() // the client may have left
}

// Evict implements budget.Evictable.
func (q *Request) Evict() {
	q.mu.Lock()
	defer q.mu.Unlock()

	switch {
	case q.isEnded:
	case q.isWriting:
		_ = q.controller.SetWriteDeadline(time.Now())
	default:
		_ = q.controller.SetReadDeadline(time.Now())
	}
}

// End returns all memory.
func (q *Request) End() {
	q.client.Close()

	q.mu.Lock()
	defer q.mu.Unlock()
	q.isEnded = true
}

// Held returns the memory of the request so far.
func (q *Request) Held() int64 { return q.client.Held() }

// Keep takes further bytes for a request that lasts until its client leaves.
func (q *Request) Keep(bytes int64) error {
	if err := q.message.Keep(0); err != nil {
		return err
	}
	return q.head.Keep(bytes)
}

type requestKey struct{}

// Context returns a context in which the codecs find the request.
func (q *Request) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, requestKey{}, q)
}

// RequestOf returns the request of a context, or nil.
func RequestOf(ctx context.Context) *Request {
	q, _ := ctx.Value(requestKey{}).(*Request)
	return q
}

// ChargeOf returns the charge for the message of a context's request. It is nil if the program itself makes the call.
func ChargeOf(ctx context.Context) *budget.Charge {
	if q := RequestOf(ctx); q != nil {
		return &q.message
	}
	return nil
}

// NewCharge is ChargeOf for one of several messages within that of the request. Release it afterwards.
func NewCharge(ctx context.Context) *budget.Charge {
	if q := RequestOf(ctx); q != nil {
		return new(q.client.NewCharge())
	}
	return nil
}

// Receive is Receive of a stream with a single message of at most maxMessage bytes.
// Without Begin, it only calls the stream.
func (q *Request) Receive(stream connect.ServerStream, to any, maxMessage int) error {
	if q.client == nil {
		return stream.Receive(to)
	}
	q.message.Release()
	q.fill(beyond(maxMessage))
	return q.receive(stream, to)
}

// ReceiveNext is Receive of a stream with several messages. It returns the memory of the one before.
func (q *Request) ReceiveNext(stream connect.ServerStream, to any, maxMessage int) error {
	q.message.Release()
	q.fill(prefixBytes)
	if len(q.ahead) >= prefixBytes {
		size := int64(binary.BigEndian.Uint32(q.ahead[1:]))
		q.fill(int(min(prefixBytes+size, int64(beyond(maxMessage)))))
	}
	return q.receive(stream, to)
}

// beyond returns a length of a body that shows that its message is too large.
func beyond(maxMessage int) int { return min(maxMessage, math.MaxInt-prefixBytes-1) + prefixBytes + 1 }

func (q *Request) receive(stream connect.ServerStream, to any) error {
	if refusal := Refusal(q.err); refusal != nil {
		return refusal
	}
	err := stream.Receive(to)
	if refusal := Refusal(err); refusal != nil {
		return refusal
	}
	e, isConnect := errors.AsType[*connect.Error](err)
	isAboveLimit := isConnect && e.Code() == connect.CodeResourceExhausted && len(e.Details()) == 0 // Connect has no other limit
	if isAboveLimit {
		return TooLarge("%s", e.Message())
	}
	return err
}

// ReadAll returns the whole body, or at least maxMessage+1 bytes of it. Pass an error to Refusal.
func (q *Request) ReadAll(maxMessage int) ([]byte, error) {
	q.message.Release()
	q.fill(beyond(maxMessage))
	body := q.ahead
	q.ahead = nil
	if q.err == io.EOF {
		return body, nil
	}
	return body, q.err
}

// fill reads until n bytes are ahead, or until an error.
func (q *Request) fill(n int) {
	if q.err != nil || q.body == nil {
		return
	}

	if q.Slot != nil {
		q.Slot.Return()
	}
	q.AwaitBody()
	for len(q.ahead) < n && q.err == nil {
		q.ahead, q.err = Grow(&q.message, q.ahead, q.likelyLength(n))
		if q.err != nil {
			break
		}
		var read int
		read, q.err = q.body.Read(q.ahead[len(q.ahead):min(cap(q.ahead), n)])
		q.ahead = q.ahead[:len(q.ahead)+read]
	}

	refusal := q.Resume()
	if refusal == nil && q.Slot != nil {
		refusal = q.Slot.Retake()
	}
	if refusal != nil {
		q.ahead = nil
		q.err = refusal
	}
}

// likelyLength returns the most that fill needs for n bytes.
func (q *Request) likelyLength(n int) int {
	isPlausible := q.length >= int64(len(q.ahead)) && q.length < int64(n)
	if isPlausible {
		return int(q.length) + 1 // room for the read that finds the end
	}
	return n
}

// Grow returns a buffer with room for another byte, and charges its growth. The capacity stays within most, which is above the length.
// It grows with the bytes that have arrived, because a client need not send what it announces.
func Grow(charge *budget.Charge, buffer []byte, most int) ([]byte, error) {
	if len(buffer) < cap(buffer) {
		return buffer, nil
	}
	size := min(max(2*len(buffer), firstBuffer), most)
	if err := charge.Add(int64(size - len(buffer))); err != nil {
		return buffer, err
	}
	return append(make([]byte, 0, size), buffer...), nil
}

// Read implements io.Reader for the body.
func (q *Request) Read(p []byte) (int, error) {
	if len(q.ahead) > 0 {
		n := copy(p, q.ahead)
		q.ahead = q.ahead[n:]
		return n, nil
	}

	q.ahead = nil
	if q.err != nil {
		return 0, q.err
	}
	// Connect discards a message that is too large, or an interceptor reads the request itself.
	n, err := q.body.Read(p)
	if full := q.message.Add(2 * int64(n)); full != nil {
		q.err = full
		return 0, full
	}
	return n, err
}

// Close implements io.Closer for the body. The server closes the real one.
func (q *Request) Close() error { return nil }
