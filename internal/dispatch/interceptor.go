package dispatch

import (
	"context"
	"errors"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
)

// interception is what the outbound interceptors have done with a call.
type interception struct {
	// These describe the call before any interceptor has changed it. limit is its deadline, and isUntimed its Client.Untimed.
	callerCtx   context.Context
	requestType protoreflect.MessageType
	limit       time.Time
	isUntimed   bool
	// returned is the failure of their latest call of next, or nil. They have got it as returnedErr.
	returned    *rpc.Failure
	returnedErr error
	// passedOn is true once the call has its number, and may be sent.
	passedOn bool
	gate     rpc.Gate
}

// intercept makes a call through the node's outbound interceptors. It adds an outcome to errors of the interceptors. If they
// return the error of the call itself, own is the failure behind it.
func (d *Dispatcher) intercept(ctx context.Context, o *outgoing) (reply proto.Message, own *rpc.Failure, err error) {
	o.callerCtx = ctx
	o.requestType = o.Request.ProtoReflect().Type()
	o.limit = o.Deadline
	o.isUntimed = o.Client.Untimed
	reply, err = d.runInterceptors(ctx, o)

	isErrorOfCall := o.returned != nil && errors.Is(err, o.returnedErr) && rpc.OutcomeOf(err) == rpc.OutcomeOf(o.returnedErr)
	needsReply := o.Method.Replies() && !o.isStored()
	switch {
	case err != nil && !isErrorOfCall:
		// The error comes from an interceptor, perhaps from another call of it. Such an error does not
		// contain the outcome of this call.
		f := rpc.HandlerError(err)
		f.Outcome = guarantee.MaybeExecuted
		if !o.passedOn {
			f.Outcome = guarantee.NotExecuted
		}
		return nil, nil, f.Err()
	case err != nil:
		return nil, o.returned, err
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

// runInterceptors runs the interceptors. If they return while their call of next still runs, it cancels that call and waits for it.
func (d *Dispatcher) runInterceptors(ctx context.Context, o *outgoing) (proto.Message, error) {
	o.gate = rpc.NewGate()
	defer o.gate.Close()

	var cancel context.CancelFunc
	if o.OwnDeadline {
		ctx, cancel = context.WithDeadline(ctx, o.Deadline) // the context of withDeadline ends only for code that calls Done
	} else {
		ctx, cancel = context.WithCancel(ctx)
	}
	defer cancel()
	o.OwnDeadline = false

	info := rpc.Info{Kind: o.Method.Kind.Name, Key: o.Key, Method: o.Method.Name, Level: o.Level,
		Peer: d.Session.ID(), Values: o.Headers, Origin: o}
	return d.outbound(ctx, info, o.Request)
}

// hasType reports whether m is a message of a type, and not nil.
func hasType(m proto.Message, t protoreflect.MessageType) bool {
	return m != nil && m.ProtoReflect().IsValid() && m.ProtoReflect().Type() == t
}

// invokeRemote is the innermost outbound invoker. It makes the call. Interceptors may call it several times, and what they have changed
// for one of these calls does not apply to the next.
func (d *Dispatcher) invokeRemote(ctx context.Context, c rpc.Info, req proto.Message) (proto.Message, error) {
	o := c.Origin.(*outgoing)
	if fail := o.gate.Enter(); fail != nil {
		return nil, fail.Err()
	}
	defer o.gate.Leave()

	end, isBounded := ctx.Deadline()
	if !isBounded || end.After(o.limit) {
		end = o.limit
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, end)
		defer cancel()
	}
	o.Deadline = end
	o.Client.Untimed = o.isUntimed && end.Equal(o.limit)
	o.HasWaited = true

	var reply proto.Message
	fail := o.takeChanges(ctx, c.Values, req)
	if fail == nil {
		fail = d.numberOnce(ctx, o)
	}
	switch {
	case fail == nil:
		reply, fail = d.send(ctx, o)
	case o.passedOn:
		fail.Outcome = guarantee.MaybeExecuted
	}

	o.returned = fail
	o.returnedErr = fail.Err()
	if fail != nil {
		return nil, o.returnedErr
	}
	return reply, nil
}

// numberOnce numbers a call when the interceptors first pass it on. So they see an early refusal like any other, and can repeat the call.
// All their repeats have one ID.
func (d *Dispatcher) numberOnce(ctx context.Context, o *outgoing) *rpc.Failure {
	if o.passedOn {
		return nil
	}
	fail := d.number(ctx, o)
	o.passedOn = fail == nil
	return fail
}

// takeChanges checks the request and the headers that the interceptors pass on, and gives them to the call. prepared are the headers that
// the interceptors have got.
func (o *outgoing) takeChanges(ctx context.Context, prepared map[string]string, req proto.Message) *rpc.Failure {
	// A dynamic call may have a generated request, which is not of the type that its method describes.
	if !hasType(req, o.requestType) && !hasType(req, o.Method.Request()) {
		return rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor passed on no request of %s: pass on a message of the same type", o.Method.Path())
	}
	o.Request = req
	if fail := o.checkKey(); fail != nil {
		return fail
	}

	options := callOptionsFrom(ctx)
	if o.wouldIgnore(options) {
		return rpc.Refuse(connect.CodeInternal, "an outbound interceptor gave a call of %s an idempotency key or a higher delivery level, "+
			"which are fixed before it runs: set them in the context of the caller", o.Method.Path())
	}
	headers := rpc.AddPrincipal(options.headers, prepared[rpc.PrincipalHeader])
	o.Headers = rpc.ForwardTrace(prepared, headers)
	return checkHeaders(headers)
}

// wouldIgnore reports whether the options that an interceptor passes on ask for a guarantee that the caller has not asked for.
func (o *outgoing) wouldIgnore(passed callOptions) bool {
	own := callOptionsFrom(o.callerCtx)
	hasOtherKey := passed.key != nil && (own.key == nil || own.key.key != passed.key.key)
	return hasOtherKey || passed.level > max(own.level, o.Level)
}
