package dispatch

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
)

// intercept makes a call through the node's outbound interceptors. It adds an outcome to errors of
// the interceptors.
func (d *Dispatcher) intercept(ctx context.Context, o *outgoing) (proto.Message, error) {
	ctx = o.withDeadline(ctx)
	o.OwnDeadline = false
	info := rpc.Info{Kind: o.Method.Kind.Name, Key: o.Key, Method: o.Method.Name, Level: o.Level,
		Peer: d.Session.ID(), Values: o.Headers, Origin: o}
	reply, err := d.outbound(ctx, info, o.Request)

	switch {
	case err != nil && (o.returnedErr == nil || !errors.Is(err, o.returnedErr)):
		// The error comes from an interceptor, perhaps from another call of it. Such an error does not
		// contain the outcome of this call.
		f := rpc.HandlerError(err)
		f.Outcome = guarantee.MaybeExecuted
		if !o.passedOn {
			f.Outcome = guarantee.NotExecuted
		}
		return nil, f.Err()
	case err != nil:
		return nil, err
	case o.Method.Replies() && (reply == nil || reply.ProtoReflect().Type() != o.Method.Reply()):
		return nil, rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor returned no reply of %s: return what next returned, or an error", o.Method.Path()).WithOutcome(guarantee.MaybeExecuted).Err()
	case o.Method.Streams && (o.events == nil || !o.events.IsOpen()):
		return nil, rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor returned no error, although there is no stream of %s: "+
				"return what next returned, or an error", o.Method.Path()).WithOutcome(guarantee.MaybeExecuted).Err()
	}
	return reply, nil
}

// revalidate checks the request, the deadline and the headers again, because outbound interceptors
// may have changed them.
func (o *outgoing) revalidate(ctx context.Context, req proto.Message) *rpc.Failure {
	if req == nil || !req.ProtoReflect().IsValid() || req.ProtoReflect().Type() != o.Method.Request() {
		return rpc.Refuse(connect.CodeInternal,
			"an outbound interceptor passed on no request of %s: pass on a message of the same type", o.Method.Path())
	}
	if fail := rpc.CheckKeyField(o.Method, o.Key, req); fail != nil && o.audience == nil {
		return fail
	}

	o.Request = req
	o.HasWaited = true
	if d, bounded := ctx.Deadline(); !bounded {
		o.OwnDeadline = true
	} else if d.Before(o.Deadline) {
		o.Deadline = d
		o.Client.Untimed = false
	}

	headers := rpc.AddPrincipal(callOptionsFrom(ctx).headers, o.options.headers[rpc.PrincipalHeader])
	o.Headers = rpc.ForwardTrace(o.Headers, headers)
	return checkHeaders(headers)
}

// invokeRemote is the innermost outbound invoker. It makes the call.
func (d *Dispatcher) invokeRemote(ctx context.Context, c rpc.Info, req proto.Message) (proto.Message, error) {
	o := c.Origin.(*outgoing)
	fail := o.revalidate(ctx, req)
	if fail == nil {
		var reply proto.Message
		reply, fail = d.send(ctx, o)
		if fail == nil {
			return reply, nil
		}
	}

	o.returnedErr = fail.Err()
	return nil, o.returnedErr
}
