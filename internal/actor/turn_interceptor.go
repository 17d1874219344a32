package actor

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// This file runs a handler behind the inbound interceptors. Only the end of the turn rolls back what a failed run has changed. So unless
// the method only reads, the handler does not run again after a failure, and no interceptor can turn that into a success.

var errHandlerPanicked = errors.New("the handler panicked, and an inbound interceptor recovered: its changes are rolled back")

// interception is one attempt of a call on its way through the inbound interceptors.
type interception struct {
	call *call
	// failed is the error of the handler, or nil.
	failed error
}

// NoteHeaders is for rpc.Info. Without it, the readers of a watch would share a result that an interceptor has made for one of them.
func (run *interception) NoteHeaders() { run.call.NoteHeaders() }

// invoke runs the inbound interceptors and the handler.
func (c *call) invoke(ctx context.Context, instance any) (proto.Message, error) {
	intercepted := c.activation.shard.node.inbound
	if intercepted == nil {
		return c.runHandler(ctx, instance, c.req)
	}

	run := &interception{call: c}
	info := c.info()
	info.Origin = run
	reply, err := intercepted(ctx, info, c.req)
	if err == nil && run.failed != nil {
		return nil, run.failed
	}
	return reply, err
}

// invokeHandler is the innermost inbound invoker. It runs the handler.
func invokeHandler(ctx context.Context, i rpc.Info, req proto.Message) (proto.Message, error) {
	run := i.Origin.(*interception)
	c := run.call
	instance := c.ownInstance()
	if instance == nil { // an interceptor was blocked
		return nil, turnHasEnded().Err()
	}

	c.reached = true
	if c.method.spec.Options.NoSideEffects {
		return c.runHandler(ctx, instance, req)
	}
	if run.failed != nil {
		return nil, run.failed
	}

	run.failed = errHandlerPanicked // unless it returns
	reply, err := c.runHandler(ctx, instance, req)
	run.failed = err
	return reply, err
}
