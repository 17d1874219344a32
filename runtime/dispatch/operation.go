package dispatch

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file brings each rpc.Operation through the outbound interceptors, once. Most are one request, which is sent or stored like a call.
// The others are performed: within the turn of their own actor, or by polling.

// isForInterceptors reports whether the program makes a call through a Pid. Otherwise an operator or the engine does.
func (o *outgoing) isForInterceptors() bool {
	return o.Task.Kind.NamesMethod() || rpc.OperationOf(o.Task) != rpc.NoOperation
}

// operate makes a request that names no method. name is that of its workflow, timer or queue.
func (p Pid) operate(ctx context.Context, task link.Task, name string, req *statev1.Message) (*statev1.DeadList, error) {
	reply, err := p.invokeTask(ctx, rpc.TaskMethod(p.kind), req, task, name)
	list, _ := reply.(*statev1.DeadList)
	return list, err
}

// performer does the work of an operation, with the context and the headers that the outbound interceptors have passed on.
type performer func(ctx context.Context, headers map[string]string) *rpc.Failure

// endlessWait stands for no deadline.
const endlessWait = 100 * 365 * 24 * time.Hour

// perform runs do behind the outbound interceptors. It returns nil only if do has. Of the options of ctx, only the headers apply.
func (d *Dispatcher) perform(ctx context.Context, p Pid, op rpc.Operation, name string, do performer) error {
	o := &outgoing{options: callOptionsFrom(ctx), operand: name}
	if d.Tracer != nil {
		ctx = o.withHeaders(d.Tracer.Inject(ctx, o.options.headers))
	}
	o.Headers = rpc.AddPrincipal(o.options.headers, rpc.InheritedPrincipal(ctx))
	if d.outbound == nil {
		return do(ctx, o.Headers).Err()
	}

	o.Method = rpc.TaskMethod(p.kind)
	o.Key = p.key
	o.Request = new(statev1.Message)
	o.Task = op.Task(name)
	o.Level = levelOfTask(o.Task.Kind)
	d.setTimes(ctx, o)
	if waits := op == rpc.WorkflowWait || op == rpc.WorkflowResult; waits && o.OwnDeadline {
		o.Deadline = o.Began.Add(endlessWait)
	}

	isDone := false
	o.perform = func(ctx context.Context, headers map[string]string) *rpc.Failure {
		fail := do(ctx, headers)
		isDone = fail == nil
		return fail
	}
	_, _, err := d.intercept(ctx, o)
	if err == nil && !isDone {
		return rpc.Refuse(connect.CodeInternal, "an outbound interceptor returned no error, although %v has not succeeded: "+
			"return what next returned, or an error", op).WithOutcome(guarantee.MaybeExecuted).Err()
	}
	return err
}

// performInTurn is perform for an operation that a handler makes on its own actor. It passes no inbound interceptor, because it is a part
// of the turn, like a change of the state.
func (d *Dispatcher) performInTurn(ctx context.Context, p Pid, op rpc.Operation, name string, do func() *rpc.Failure) error {
	if d.outbound == nil {
		return do().Err()
	}
	return d.perform(ctx, p, op, name, func(context.Context, map[string]string) *rpc.Failure { return do() })
}

// performed returns the reply that interceptors get for a performer with this result.
func performed(fail *rpc.Failure) rpc.Result {
	if fail != nil {
		return rpc.Failed(fail)
	}
	return rpc.Result{Message: new(statev1.DeadList)}
}
