package dispatch

import (
	"context"
	"reflect"
	"runtime"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// This file finds out which method of which actor a Go function stands for.

// CaptureRead returns the call that a method of a generated Pid would make. It refuses other functions, because a watch would
// leave out all that they do besides this call.
func CaptureRead[Req, Res proto.Message](ctx context.Context, method func(context.Context, Req) (Res, error), req Req) (Read, error) {
	c, options := new(capture), callOptionsFrom(ctx)
	options.isCaptured = true
	if method != nil && strings.HasSuffix(runtime.FuncForPC(reflect.ValueOf(method).Pointer()).Name(), methodValue) {
		_, _ = method(context.WithValue(options.in(ctx), captureKey{}, c), req)
	}
	if !c.isDirect {
		return Read{}, rpc.Refuse(connect.CodeInvalidArgument, "Watch got a function that is no method of a Pid, and would leave out its "+
			"code: pass the method itself, such as pid.Balance, and do the rest in the loop").Err()
	}
	read := Read{Pid: c.pid, Method: c.spec, Request: c.req}
	if c.spec.Replies() {
		read.Next = NextField(c.spec.Request().Descriptor(), c.spec.Reply().Descriptor())
	}
	return read, nil
}

// methodValue ends the name of a function such as pid.Balance. Stacks do not show these functions.
const methodValue = "-fm"

// isDirectRead reports whether CaptureRead has called a function that has itself called cajun.Method.Call, as generated code does. A
// method of the program that wraps a Pid has one more function on the stack.
func isDirectRead() bool {
	var callers [16]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers[:])])
	for {
		frame, more := frames.Next()
		if strings.HasSuffix(frame.Function, "cajun.(*Method[...]).Call") {
			frames.Next() // the method of the Pid
			frame, _ = frames.Next()
			return strings.HasSuffix(frame.Function, "dispatch.CaptureRead[...]")
		}
		if !more {
			return false
		}
	}
}
