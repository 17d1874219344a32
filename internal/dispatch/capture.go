package dispatch

import (
	"context"
	"errors"
	"reflect"
	"runtime"
	"strings"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/link"
)

// This file finds out which method of which actor a Go function stands for.

// capture records the call that a function makes.
type capture struct {
	// mu guards the fields until end, because the function may make its calls from several goroutines.
	mu sync.Mutex
	// calls counts the calls. The other fields describe the first one.
	calls    int
	hasEnded bool
	headers  map[string]string
	pid      Pid
	spec     *rpc.Method
	// asSent is a copy of req, because the function may use that again after a one-way call.
	req, asSent proto.Message
	// isDirect is true if the function named caller has called a method of a Pid, with no other function between them.
	caller   string
	isDirect bool
}

type captureKey struct{}

// newCapture returns a context with which a call is recorded, and not made. caller names the generic function of this package that
// needs isDirect, or is empty.
func newCapture(ctx context.Context, caller string) (*capture, context.Context) {
	c, options := &capture{caller: caller}, callOptionsFrom(ctx)
	options.isCaptured = true
	return c, context.WithValue(options.in(ctx), captureKey{}, c)
}

// errCaptured is no failure: a one-way call was recorded, and its caller goes on as after a success. Otherwise a function that
// checks its errors would never show that it has a second call.
var errCaptured = errors.New("dispatch: the call was captured")

// take records a call instead of making it. ctx derives from that of newCapture.
func take(ctx context.Context, p Pid, spec *rpc.Method, req proto.Message, task link.TaskKind) error {
	c := ctx.Value(captureKey{}).(*capture)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.calls++; c.calls == 1 && !c.hasEnded && task == link.TaskCall {
		c.pid, c.spec, c.req, c.isDirect = p, spec, req, c.caller != "" && isCalledBy(c.caller)
		if spec.OneWay && (c.caller == "" || c.isDirect) {
			c.asSent, c.headers = proto.Clone(req), callOptionsFrom(ctx).headers
			return errCaptured
		}
	}
	return rpc.Refuse(connect.CodeInvalidArgument, "the call was not made, because a function for Schedule, SendAll, QueueOf or Watch "+
		"only names one method: make other calls outside of it").Err()
}

// end returns the number of the calls of a function that has returned. Later calls are refused.
func (c *capture) end() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.hasEnded = true
	return c.calls
}

// options returns the options of ctx, with the headers that the function has given to its one-way call.
func (c *capture) options(ctx context.Context) callOptions {
	options := callOptionsFrom(ctx)
	options.headers, options.isSet = c.headers, true
	return options
}

// mayBeMethodValue reports whether a function may be one such as pid.Balance. It spares the others a run, and isCalledBy decides. If the
// type of pid is a type parameter, the compiler makes a closure of the generic function. Stacks show neither sort.
func mayBeMethodValue(f any) bool {
	v := reflect.ValueOf(f)
	if v.IsNil() {
		return false
	}
	name := runtime.FuncForPC(v.Pointer()).Name()
	return strings.HasSuffix(name, "-fm") || strings.Contains(name, "[")
}

// isCalledBy reports whether caller has called a function that has itself called cajun.Method.Call or cajun.OneWay.Send, as generated code
// does. A method of the program that wraps a Pid has one more function on the stack.
func isCalledBy(caller string) bool {
	var callers [16]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers[:])])
	for {
		frame, more := frames.Next()
		if strings.HasSuffix(frame.Function, "cajun.(*Method[...]).Call") || strings.HasSuffix(frame.Function, "cajun.(*OneWay[...]).Send") {
			frames.Next() // the method of the Pid
			frame, _ = frames.Next()
			return strings.HasSuffix(frame.Function, "dispatch."+caller+"[...]")
		}
		if !more {
			return false
		}
	}
}

// CaptureRead returns the call that a method of a generated Pid would make. It refuses other functions, because a watch would
// leave out all that they do besides this call. It runs a closure of a generic function before it can refuse it.
func CaptureRead[Req, Res proto.Message](ctx context.Context, method func(context.Context, Req) (Res, error), req Req) (Read, error) {
	c, capturing := newCapture(ctx, "CaptureRead")
	if mayBeMethodValue(method) {
		_, _ = method(capturing, req)
	}
	return c.read()
}

// read returns the captured call for a watch.
func (c *capture) read() (Read, error) {
	if c.end() != 1 || !c.isDirect || c.spec.OneWay {
		return Read{}, rpc.Refuse(connect.CodeInvalidArgument, "Watch got a function that is no method of a Pid, and would leave out its "+
			"code: pass the method itself, such as pid.Balance, and do the rest in the loop").Err()
	}
	read := Read{Pid: c.pid, Method: c.spec, Request: c.req}
	if c.spec.Replies() {
		read.Next = NextField(c.spec.Request().Descriptor(), c.spec.Reply().Descriptor())
	}
	return read, nil
}
