package dispatch

import (
	"context"
	"maps"
	"reflect"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file starts the children of processes, and cancels processes.

// StartChild returns the function that starts a process for a step. f only calls method, which is that of a Pid.
func StartChild(method any, f func(context.Context) error) process.Start {
	return func(ctx context.Context, awaiter string) (*statev1.Child, error) {
		c, err := captureValue(ctx, method, f)
		if err != nil {
			return nil, process.Mistake("Await got a function that is no method of a Pid: pass the method itself, such as pid.Research")
		}
		if c.spec.Start == nil {
			return nil, process.Mistake("%s is no process with a reply: call it in a Turn or a Step", c.spec.Path())
		}
		o := &outgoing{child: &childStart{awaiter: awaiter}}
		o.Task.Kind = link.TaskAccept
		d, err := o.describe(ctx, c.pid, c.spec.Start, c.req)
		if err != nil {
			return nil, process.Mistake("%w", err)
		}

		_, err = d.call(ctx, o)
		switch {
		case err != nil:
			return nil, finalIfLasting(err)
		case o.child.isStored:
			return &statev1.Child{Kind: o.Kind, Key: o.Key, Method: c.spec.Name}, nil
		case o.intercepted != nil && o.intercepted.returnedErr != nil: // an interceptor has dropped it
			return nil, finalIfLasting(o.intercepted.returnedErr)
		}
		return nil, process.Mistake("an outbound interceptor has not passed the start of %s on: return what next returned, or an error", c.spec.Path())
	}
}

// childStart is the part of a call that starts a child.
type childStart struct {
	// awaiter names the step that gets the reply. It is no header of the context, because interceptors may replace that, or make
	// other calls with it.
	awaiter  string
	isStored bool
}

// storeChildStart adds the start of a child to the turn of its parent. A step has one child, also if an interceptor repeats the call.
func (o *outgoing) storeChildStart() *rpc.Failure {
	if o.child.isStored {
		return nil
	}

	headers := make(map[string]string, len(o.Headers)+1)
	maps.Copy(headers, o.Headers)
	headers[process.AwaiterHeader] = o.child.awaiter
	if fail := checkHeaders(headers); fail != nil {
		return fail
	}

	o.Headers = headers
	fail := o.turn.Store(&o.Call)
	o.child.isStored = fail == nil
	return fail
}

// finalIfLasting makes an error the result of its step if another attempt would end in the same way.
func finalIfLasting(err error) error {
	if rpc.IsLasting(err) {
		return process.NewFinal(err)
	}
	return err
}

// callProcess calls a process, and waits for its reply. If a step makes the call, the search for deadlocks sees that wait.
func (d *Dispatcher) callProcess(ctx context.Context, o *outgoing) rpc.Result {
	waiting := ctx
	if run := o.intercepted; run != nil && o.Deadline == run.limit {
		waiting = run.callerCtx // interceptors may derive a context, but only a shorter deadline lets the step give up sooner
	}
	end := process.BeginCall(waiting, o.ActorID, o.MethodName(), o.CallID.Key)
	defer end()

	fail := d.callWithRetries(ctx, o)
	if earlier, isSurplus := process.SurplusOf(fail); isSurplus {
		return d.awaitEarlier(ctx, o, earlier)
	}
	return o.result
}

// AskActor brings an encoded request of the engine to an actor, and returns the reply. No outbound interceptor sees it.
func (d *Dispatcher) AskActor(ctx context.Context, to rpc.ActorID, task link.TaskKind, request []byte) (*statev1.DeadList, *rpc.Failure) {
	return d.ask(ctx, &rpc.Kind{Name: to.Kind}, to.Key, link.Task{Kind: task}, request, nil)
}

// ask is AskActor for a task with arguments and headers.
func (d *Dispatcher) ask(ctx context.Context, kind *rpc.Kind, key string, task link.Task, request []byte, headers map[string]string) (
	*statev1.DeadList, *rpc.Failure,
) {
	o := &outgoing{options: callOptions{isSet: len(headers) > 0, headers: headers}}
	defer o.release()
	o.Method = rpc.TaskMethod(kind)
	o.Key = key
	o.Task = task
	o.Request = &statev1.Message{Payload: request}
	if fail := d.prepare(ctx, o); fail != nil {
		return nil, fail
	}
	if fail := d.number(ctx, o); fail != nil {
		return nil, fail
	}

	fail := d.callWithRetries(ctx, o)
	reply, _ := o.result.Message.(*statev1.DeadList)
	return reply, fail
}

// Cancel cancels the processes of a method of a Pid. If ctx has an idempotency key, it only cancels the one of that call.
func Cancel(ctx context.Context, method any) error {
	options := callOptionsFrom(ctx)
	q := &statev1.ChildRequest{Cancels: true}
	key := options.key
	options.key = nil
	ctx = options.in(ctx)
	c, ok := captureAny(ctx, method)
	switch {
	case !ok:
		return rpc.Refuse(connect.CodeInvalidArgument, "Cancel got no method of a Pid: pass the method itself, such as pid.Fulfil").Err()
	case key != nil && c.spec.Start == nil:
		return rpc.Refuse(connect.CodeInvalidArgument, "nothing was cancelled, because only a process with a reply keeps the key of its "+
			"call, and %s is none: leave out the idempotency key to cancel all its processes", c.spec.Path()).Err()
	case key != nil:
		if fail := (&callKey{key: key.key}).bind(""); fail != nil {
			return fail.Err()
		}
		q.CallKeys = []string{key.key, rpc.GatewayKey(Principal(ctx), key.key)}
	}
	q.Method = queueName(Queue{c.pid, c.spec})
	_, err := c.pid.operate(ctx, rpc.WorkflowCancel.Task(""), c.spec.Name, process.TaskRequest(q))
	return err
}

// captureAny is captureValue for a method of any shape.
func captureAny(ctx context.Context, method any) (captured, bool) {
	t := reflect.TypeOf(method)
	if t == nil || t.Kind() != reflect.Func || t.NumIn() != 2 {
		return captured{}, false
	}
	takesContext := t.In(0) == reflect.TypeFor[context.Context]()
	takesRequest := t.In(1).Kind() == reflect.Pointer && t.In(1).Implements(reflect.TypeFor[proto.Message]())
	if !takesContext || !takesRequest {
		return captured{}, false
	}

	c, err := captureValue(ctx, method, func(ctx context.Context) error {
		reflect.ValueOf(method).Call([]reflect.Value{reflect.ValueOf(ctx), reflect.New(t.In(1).Elem())})
		return nil
	})
	return c, err == nil
}
