package gateway

import (
	"iter"
	"log/slog"
	"net"
	"net/http"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// CallKey returns the key under which an actor remembers a call.
func CallKey(principal, key string) string { return rpc.GatewayKey(principal, key) }

// KindServers returns the number of kinds for which a handler of NewHandler has a server.
func KindServers(h http.Handler) int {
	kinds := h.(*handler).kinds
	kinds.mu.Lock()
	defer kinds.mu.Unlock()
	return len(kinds.byName)
}

// PublicError returns the error for clients outside the cluster.
func PublicError(err error) error { return publicError(err) }

// RetryAfter returns the time for the header Retry-After of a call's error.
func RetryAfter(err error) time.Duration { return retryAfter(publicError(err)) }

// HealthFile returns the descriptor of the health service.
func HealthFile() (protoreflect.FileDescriptor, error) { return healthFile() }

// LogFaults returns a function that logs a handler's unexpected error like the server of a method.
func LogFaults(logger *slog.Logger) func(error) {
	f := new(faults)
	return func(err error) { _ = f.log(logger, "/desk.v1.Desk/Try", publicError(rpc.HandlerError(err).Err())) }
}

// WithSilence sets how long a client may acknowledge no data.
func WithSilence(d time.Duration) Option { return optionFunc(func(c *config) { c.silence = d }) }

// Limits returns the numbers of streams and of connections that a gateway with these options serves.
func Limits(opts ...Option) (streams, connections int) {
	c := newConfig(opts)
	return c.maxStreams, c.maxConnections
}

// ParseFrame returns the answer of a socket to a valid frame, without further members.
func ParseFrame(data []byte) ([]byte, error) {
	f, err := parseFrame(data)
	if err != nil {
		return nil, closeWith(statusInvalidFrame, "invalid frame: %v", err)
	}
	return f.answer(), nil
}

// Outline returns what a socket keeps of a frame that it skips.
func Outline(parts iter.Seq[[]byte]) []byte {
	var o outline
	for part := range parts {
		o.add(part)
	}
	return o.text
}

// HeldSlots returns how many slots of a handler of NewHandler are taken.
func HeldSlots(h http.Handler) int {
	s := &h.(*handler).slots
	s.mu.Lock()
	defer s.mu.Unlock()
	return h.(*handler).config.maxRequests - s.free
}

// CountRefusedFrames gives a handler of NewHandler an intake, and returns the function that reads its count.
func CountRefusedFrames(h http.Handler) func() uint64 {
	in := newIntake()
	h.(*handler).intake = in
	return in.refused.Load
}

// MaxDecisions is how many calls of the authorizer for watches run at once.
const MaxDecisions = maxDecisions

// WithIntake joins a handler and a connection as the server of a gateway does.
func WithIntake(h http.Handler, conn net.Conn, round uint64, yield func(), goroutines func() int) (http.Handler, net.Conn) {
	in := &intake{round: round, yield: yield, goroutines: goroutines}
	return in.counting(h), in.conn(conn)
}

// EventForms returns the forms of events that a handler of NewHandler knows. The result keeps them from the garbage collector.
func EventForms(h http.Handler) (forms []any) {
	fs := h.(*handler).kinds.forms
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for _, slot := range fs.slots {
		if form := slot.Value(); form != nil {
			forms = append(forms, form)
		}
	}
	return forms
}
