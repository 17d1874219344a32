package dispatch

import (
	"context"
	"errors"
	"reflect"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file finds out which method of which actor a Go function stands for. The function runs once, with a context that records calls
// and makes none, and it must make exactly one call.
//
// Schedule takes each such function, because the timer needs only the call. Watch, QueueOf and SendAll would leave out the other code of a
// function, so they take only the method itself. The address of its code tells that. If it does not, capture_fallback.go decides.
// That file also tells closures before they run.

// captured is the call that a function has made.
type captured struct {
	pid  Pid
	spec *rpc.Method
	req  proto.Message
	// asSent and headers are set for a one-way call. asSent is a copy of req, because the function may use that again.
	asSent  proto.Message
	headers map[string]string
}

// options returns the options of ctx, with the headers of the call.
func (c captured) options(ctx context.Context) callOptions {
	options := callOptionsFrom(ctx)
	options.headers = c.headers
	options.isSet = true
	return options
}

// The callers of capture replace these errors by their own advice.
var (
	errNoMethod     = errors.New("dispatch: the function stands for no method")
	errSeveralCalls = errors.New("dispatch: the function makes several calls")
)

// capture runs f, and returns its only call. The error is errNoMethod, errSeveralCalls, or one that f has returned for its own reasons.
// If methodValue is not 0, it is the address of the function that f calls, which must be the method of a Pid itself.
func capture(ctx context.Context, f func(context.Context) error, methodValue uintptr) (captured, error) {
	r := &recorder{methodValue: methodValue}
	options := callOptionsFrom(ctx)
	options.isCaptured = true
	err := f(context.WithValue(options.in(ctx), recorderKey{}, r))
	call, count := r.end()

	isOneWay := call.spec != nil && call.spec.OneWay
	switch {
	case count > 1:
		return captured{}, errSeveralCalls
	case err != nil && (count == 0 || isOneWay): // other calls have got their error from take
		return captured{}, err
	case call.spec == nil:
		return captured{}, errNoMethod
	default:
		return call, nil
	}
}

// captureValue is capture for a method value, such as pid.Balance. f only calls method. It does not run for a closure.
func captureValue(ctx context.Context, method any, f func(context.Context) error) (captured, error) {
	code := codeOf(method)
	if code == 0 || !mayBeMethodValue(code) {
		return captured{}, errNoMethod
	}
	return capture(ctx, f, code)
}

// captureExpression is capture for a method expression of the type pid, such as UserPid.Notify. f only calls method. It does not run for
// other functions.
func captureExpression(ctx context.Context, pid reflect.Type, method any, f func(context.Context) error) (captured, error) {
	code := codeOf(method)
	if code == 0 || (!hasMethod(pid, code) && !isNamedAsMethod(pid, code)) {
		return captured{}, errNoMethod
	}
	return capture(ctx, f, 0)
}

// MethodOfExpression returns the method for a method expression of a Pid type, such as OrderPid.Fulfil. It calls no other function.
func MethodOfExpression(method any) (_ *rpc.Method, ok bool) {
	t := reflect.TypeOf(method)
	hasRequest := t != nil && t.Kind() == reflect.Func && t.NumIn() == 3 && t.In(2).Kind() == reflect.Pointer
	if !hasRequest || t.In(0).Kind() != reflect.Struct || t.In(1) != reflect.TypeFor[context.Context]() {
		return nil, false
	}
	c, err := captureExpression(context.Background(), t.In(0), method, func(ctx context.Context) error {
		reflect.ValueOf(method).Call([]reflect.Value{reflect.Zero(t.In(0)), reflect.ValueOf(ctx), reflect.New(t.In(2).Elem())})
		return nil
	})
	return c.spec, err == nil
}

// codeOf returns the address of the code of a function, or 0 for nil. The values of one method have the same address for all receivers.
func codeOf(function any) uintptr { return reflect.ValueOf(function).Pointer() }

// hasMethod reports whether code is that of an exported method of a type.
func hasMethod(t reflect.Type, code uintptr) bool {
	for m := range t.Methods() {
		if m.Func.Pointer() == code {
			return true
		}
	}
	return false
}

// isListed reports whether code is that of a method value which the generated code of a kind lists.
func isListed(kind *rpc.Kind, code uintptr) bool {
	if kind == nil || kind.PidMethods == nil {
		return false
	}
	for _, method := range kind.PidMethods.List() {
		if codeOf(method) == code {
			return true
		}
	}
	return false
}

// recorder takes the calls of one capture.
type recorder struct {
	methodValue uintptr
	// mu guards the other fields, because the function may make its calls from several goroutines.
	mu       sync.Mutex
	first    captured
	count    int
	hasEnded bool
}

type recorderKey struct{}

// errCaptured is no failure: a one-way call was recorded, and its caller goes on as after a success. Otherwise a function that
// checks its errors would never show that it has a second call.
var errCaptured = errors.New("dispatch: the call was captured")

// take records a call instead of making it. ctx derives from the one that capture has passed to its function.
func take(ctx context.Context, p Pid, spec *rpc.Method, req proto.Message, task link.TaskKind) error {
	r := ctx.Value(recorderKey{}).(*recorder)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.count++
	isFirst := r.count == 1 && !r.hasEnded && task == link.TaskCall
	if isFirst && (r.methodValue == 0 || isListed(spec.Kind, r.methodValue) || isCalledDirectly()) {
		r.first = captured{pid: p, spec: spec, req: req}
		if spec.OneWay {
			r.first.asSent = spec.RequestCopier.Clone(req)
			r.first.headers = callOptionsFrom(ctx).headers
			return errCaptured
		}
	}
	return rpc.Refuse(connect.CodeInvalidArgument, "the call was not made, because a function for Schedule, SendAll, QueueOf, Watch, Await or Cancel "+
		"only names one method: make other calls outside of it").Err()
}

// end returns the first call of a function that has returned, and the number of its calls. Later calls are refused.
func (r *recorder) end() (first captured, count int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hasEnded = true
	return r.first, r.count
}

// CaptureRead returns the call that a method of a generated Pid would make. It refuses other functions.
func CaptureRead[Req, Res proto.Message](ctx context.Context, method func(context.Context, Req) (Res, error), req Req) (Read, error) {
	return captureRead(ctx, method, func(ctx context.Context) error {
		_, err := method(ctx, req)
		return err
	})
}

func captureRead(ctx context.Context, method any, f func(context.Context) error) (Read, error) {
	c, err := captureValue(ctx, method, f)
	if err != nil || c.spec.OneWay {
		return Read{}, rpc.Refuse(connect.CodeInvalidArgument, "Watch got a function that is no method of a Pid, and would leave out its "+
			"code: pass the method itself, such as pid.Balance, and do the rest in the loop").Err()
	}
	read := Read{Pid: c.pid, Method: c.spec, Request: c.req}
	if c.spec.Replies() {
		read.Next = NextField(c.spec.Request().Descriptor(), c.spec.Reply().Descriptor())
	}
	return read, nil
}
