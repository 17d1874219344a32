package actor

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file runs a handler behind the inbound interceptors. Only the end of the turn commits or rolls back what a run has changed. So unless
// the method only reads, the handler runs at most once in a turn, and no interceptor can turn its failure into a success.

var errHandlerPanicked = errors.New("the handler panicked, and an inbound interceptor recovered: its changes are rolled back")

// interception is one attempt of a call on its way through the inbound interceptors.
type interception struct {
	call *call
	gate rpc.Gate
	// hasRun is true after the only run of a handler with side effects. reply and failed are its result.
	hasRun bool
	reply  proto.Message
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

	run := &interception{call: c, gate: rpc.NewGate()}
	reply, err := run.pass(ctx, intercepted)
	switch {
	case err == nil && run.failed != nil:
		return nil, run.failed
	case run.failed == errHandlerPanicked && rpc.Keeps(err):
		return nil, run.failed
	case rpc.Keeps(run.failed): // an interceptor that rewords the error must not undo a count of failures
		return nil, rpc.Keep(err)
	}
	return reply, err
}

// pass runs the interceptors, and waits for a handler that they have left running. The watchdog bounds that wait.
func (run *interception) pass(ctx context.Context, interceptors rpc.Invoker) (proto.Message, error) {
	defer run.gate.Close()
	info := run.call.info()
	info.Origin = run
	return interceptors(ctx, info, run.call.req)
}

// invokeHandler is the innermost inbound invoker. It runs the handler, or approves an operation.
func invokeHandler(ctx context.Context, i rpc.Info, req proto.Message) (proto.Message, error) {
	if operation, isScreened := i.Origin.(*screening); isScreened {
		return operation.approve(), nil
	}

	run := i.Origin.(*interception)
	if fail := run.gate.Enter(); fail != nil {
		return nil, fail.Err()
	}
	defer run.gate.Leave()

	c := run.call
	instance := c.ownInstance()
	if instance == nil { // an interceptor was blocked
		return nil, turnHasEnded().Err()
	}

	c.reached = true
	if c.method.spec.Options.NoSideEffects {
		return c.runIntercepted(ctx, instance, req)
	}
	if !run.hasRun {
		run.hasRun = true
		run.failed = errHandlerPanicked // unless it returns
		run.reply, run.failed = c.runIntercepted(ctx, instance, req)
	}
	return run.reply, run.failed
}

// runIntercepted is runHandler for a goroutine that an interceptor may have started.
func (c *call) runIntercepted(ctx context.Context, instance any, req proto.Message) (reply proto.Message, err error) {
	ctxowner.Run((*handlerContext)(c), ctxowner.Actor, func() { reply, err = c.runHandler(ctx, instance, req) })
	return reply, err
}
