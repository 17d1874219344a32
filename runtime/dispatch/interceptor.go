package dispatch

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// interception is a call on its way through the outbound interceptors.
type interception struct {
	// call is a copy, because interceptors may keep it.
	call outgoing
	// These describe the call before any interceptor has changed it. limit is its deadline.
	callerCtx   context.Context
	requestType protoreflect.MessageType
	limit       mono.Time
	client      link.Client
	// returned is the failure of their latest call of next, or nil. They have got it as returnedErr.
	returned    *rpc.Failure
	returnedErr error
	// passedOn is true once the call has its number, and may be sent.
	passedOn bool
	gate     rpc.Gate
}

// NoteHeaders tells a watch that an outbound interceptor has asked for a header, which may come from the calling handler.
func (run *interception) NoteHeaders() { run.call.turn.NoteHeaders() }

// intercept makes a call through the node's outbound interceptors. It adds an outcome to errors of the interceptors. If they
// return the error of the call itself, own is the failure behind it.
func (d *Dispatcher) intercept(ctx context.Context, o *outgoing) (reply proto.Message, own *rpc.Failure, err error) {
	run := &interception{call: *o, callerCtx: ctx, requestType: o.Request.ProtoReflect().Type(), limit: o.Deadline, client: o.Client}
	run.call.intercepted = run
	reply, err = d.runInterceptors(ctx, run, o)

	isErrorOfCall := run.returned != nil && errors.Is(err, run.returnedErr) && rpc.OutcomeOf(err) == rpc.OutcomeOf(run.returnedErr)
	needsReply := o.Method.Replies() && !o.isStored()
	switch {
	case err != nil && !isErrorOfCall:
		// The error comes from an interceptor, perhaps from another call of it. Such an error does not
		// contain the outcome of this call.
		f := rpc.OwnError(err)
		f.Outcome = guarantee.MaybeExecuted
		if !run.passedOn {
			f.Outcome = guarantee.NotExecuted
		}
		return nil, nil, f.Err()
	case err != nil:
		return nil, run.returned, err
	case needsReply && !hasType(reply, o.Method.Reply()):
		return nil, nil, rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor returned no reply of %s: return what next returned, or an error", o.Method.Path()).WithOutcome(guarantee.MaybeExecuted).Err()
	case o.Method.Streams && (o.events == nil || !o.events.IsOpen()):
		return nil, nil, rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor returned no error, although there is no stream of %s: "+
				"return what next returned, or an error", o.Method.Path()).WithOutcome(guarantee.MaybeExecuted).Err()
	}
	return reply, nil, nil
}

// runInterceptors runs the interceptors. If they return while their call of next still runs, it cancels that call and waits for it. Then
// it copies the call back to original, also after a panic.
func (d *Dispatcher) runInterceptors(ctx context.Context, run *interception, original *outgoing) (proto.Message, error) {
	o := &run.call
	run.gate = rpc.NewGate()
	defer func() {
		run.gate.Close()
		*original = *o
	}()

	var cancel context.CancelFunc
	if o.OwnDeadline {
		ctx, cancel = context.WithDeadline(ctx, o.Deadline.Std()) // the context of withDeadline ends only for code that calls Done
	} else {
		ctx, cancel = context.WithCancel(ctx)
	}
	defer cancel()
	o.OwnDeadline = false

	info := rpc.Info{Kind: o.Method.Kind.Name, Key: o.Key, Method: o.Method.Name, Operation: rpc.OperationOf(o.Task).String(),
		Name: o.operand, Level: o.Level, Peer: d.Session.ID(), Values: o.Headers, Origin: run}
	return d.outbound(ctx, info, o.Request)
}

// hasType reports whether m is a message of a type, and not nil.
func hasType(m proto.Message, t protoreflect.MessageType) bool {
	return m != nil && m.ProtoReflect().IsValid() && m.ProtoReflect().Type() == t
}

// invokeRemote is the innermost outbound invoker. It makes the call. Interceptors may call it several times, and what they have changed
// for one of these calls does not apply to the next.
func (d *Dispatcher) invokeRemote(ctx context.Context, c rpc.Info, req proto.Message) (proto.Message, error) {
	run := c.Origin.(*interception)
	if fail := run.gate.Enter(); fail != nil {
		return nil, fail.Err()
	}
	defer run.gate.Leave()

	o := &run.call
	o.Deadline = run.limit
	o.Client = run.client
	o.HasWaited = true
	deadline, isBounded := ctx.Deadline()
	switch end := mono.Of(deadline); {
	case !isBounded || end.After(run.limit):
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, run.limit.Std())
		defer cancel()
	case end.Before(run.limit):
		o.chooseDeadline(end)
	}

	var reply proto.Message
	fail := run.takeChanges(ctx, c.Values, req)
	if fail == nil {
		fail = d.numberOnce(ctx, run)
	}
	switch {
	case fail == nil:
		reply, fail = d.send(ctx, o)
	case run.passedOn:
		fail.Outcome = guarantee.MaybeExecuted
	}

	run.returned = fail
	run.returnedErr = fail.Err()
	if fail != nil {
		return nil, run.returnedErr
	}
	return reply, nil
}

// numberOnce numbers a call when the interceptors first pass it on. So they see an early refusal like any other, and can repeat the call.
// All their repeats have one ID.
func (d *Dispatcher) numberOnce(ctx context.Context, run *interception) *rpc.Failure {
	if run.passedOn {
		return nil
	}
	if run.call.perform != nil { // it numbers its own requests
		run.passedOn = true
		return nil
	}
	fail := d.number(ctx, &run.call)
	run.passedOn = fail == nil
	return fail
}

// takeChanges checks the request and the headers that the interceptors pass on, and gives them to the call. prepared are the headers that
// the interceptors have got.
func (run *interception) takeChanges(ctx context.Context, prepared map[string]string, req proto.Message) *rpc.Failure {
	o := &run.call

	// A dynamic call may have a generated request, which is not of the type that its method describes.
	if !hasType(req, run.requestType) && !hasType(req, o.Method.Request()) {
		return rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor passed on no request of %s: pass on a message of the same type", o.Method.Path())
	}
	o.Request = req
	if fail := o.checkKey(); fail != nil {
		return fail
	}

	options := callOptionsFrom(ctx)
	if run.wouldIgnore(options) {
		return rpc.Refuse(connect.CodeInternal, "an outbound interceptor gave a call of %s an idempotency key or a higher delivery level, "+
			"which are fixed before it runs: set them in the context of the caller", o.Method.Path())
	}
	headers := rpc.AddPrincipal(options.headers, prepared[rpc.PrincipalHeader])
	o.Headers = rpc.ForwardTrace(prepared, headers)
	return checkHeaders(headers)
}

// wouldIgnore reports whether the options that an interceptor passes on ask for a guarantee that the caller has not asked for.
func (run *interception) wouldIgnore(passed callOptions) bool {
	own := callOptionsFrom(run.callerCtx)
	hasOtherKey := passed.key != nil && (own.key == nil || own.key.key != passed.key.key)
	return hasOtherKey || passed.level > max(own.level, run.call.Level)
}
