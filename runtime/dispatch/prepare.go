package dispatch

import (
	"context"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// prepare checks a call before anything is sent, and sets the fields that all attempts need.
func (d *Dispatcher) prepare(ctx context.Context, o *outgoing) *rpc.Failure {
	if o.Request == nil || !o.Request.ProtoReflect().IsValid() {
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s is nil: pass an empty message instead", o.Method.Path())
	}
	if fail := o.checkKey(); fail != nil {
		return fail
	}
	if fail := d.resolve(o); fail != nil {
		return fail
	}

	o.outcome = guarantee.NotExecuted
	o.sequencer = &d.sequencer
	d.setTimes(ctx, o)
	if fail := o.takeOptions(ctx); fail != nil {
		return fail
	}

	if d.Context.Err() != nil {
		return rpc.Unavailable("node %s is closed and makes no more calls", d.Node)
	}
	if ctx.Err() != nil {
		return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, "before the call was made")
	}

	fail := d.join(ctx, o)

	// An actor deduplicates by number only for a limited time, so no retry may come later.
	isDeduplicatedByNumber := o.Level == guarantee.ExactlyOnce && o.CallID.Key == ""
	if isDeduplicatedByNumber && o.Deadline.Sub(o.Began) > guarantee.MaxCallTime {
		o.Deadline = o.Began.Add(guarantee.MaxCallTime)
		o.OwnDeadline = true
	}
	return fail
}

// setTimes sets the start and the deadline of a call.
func (d *Dispatcher) setTimes(ctx context.Context, o *outgoing) {
	o.Began = mono.Now()
	if end, isBounded := ctx.Deadline(); isBounded {
		o.chooseDeadline(mono.Of(end))
		return
	}

	o.Deadline = o.Began.Add(o.Method.CallTimeout(d.CallTimeout))
	o.OwnDeadline = true
	o.Client = o.options.client(o.Method.OwnTimeout() != 0)
}

// chooseDeadline sets a deadline that the program or its client has chosen.
func (o *outgoing) chooseDeadline(end mono.Time) {
	o.Deadline = end
	o.Client = o.options.client(true)
}

// takeOptions applies what the context of a call asks for.
func (o *outgoing) takeOptions(ctx context.Context) *rpc.Failure {
	if principal := rpc.InheritedPrincipal(ctx); principal != "" {
		o.options.headers = rpc.AddPrincipal(o.options.headers, principal)
		o.options.isSet = true
	}
	if !o.options.isSet {
		return nil
	}

	fail := o.applyOptions()
	if fail != nil && o.options.key != nil && isStep(ctx) {
		return fail.WithCause(process.ErrNeedsKey) // for example, two calls share the context with the key
	}
	return fail
}

// join adds a call to the handler or the transaction that makes it, if there is one, and decides its task and its level.
func (d *Dispatcher) join(ctx context.Context, o *outgoing) (fail *rpc.Failure) {
	spec := o.Method
	turn, scope := actor.Inside(ctx)
	isNested := turn != nil || scope != nil
	if isNested {
		if fail := d.refuseOtherCluster(o, turn, scope); fail != nil {
			return fail
		}
	}

	isInStep := turn == nil && isStep(ctx)
	if isInStep {
		if fail := o.checkCallOfStep(ctx, scope); fail != nil {
			return fail
		}
	}

	if o.Task.Kind == link.TaskCall {
		isOfStep := isInStep && !isNested
		o.FromStep = isOfStep && !spec.OneWay && !spec.Streams
		if isOfStep && o.target.showsWriteBehind {
			o.Level = guarantee.ExactlyOnce // this stores a one-way call, too, and a node of the protocol before ignores FromStep
		}
		if spec.OneWay && o.Level > guarantee.AtMostOnce {
			o.Task.Kind = link.TaskAccept
		}
	}

	switch {
	case spec.IsSlow() && isNested:
		return rpc.HandlerAwaitsProcess(spec)
	case spec.IsSlow() && o.options.key == nil && isStep(ctx):
		return refuseInStep(ctx, "%s was not called, because it is a process, and each attempt of the step would start another one: "+
			"call cajun.Await instead of the step, or pass the key of the step with cajun.WithIdempotencyKey", spec.Path())
	case turn != nil:
		o.turn = turn
		o.joined, fail = turn.Join(ctx, &o.Call)
	case scope != nil:
		o.scope = scope
		o.joined, fail = scope.Join(&o.Call)
	case o.Task.Kind != link.TaskCall:
		o.Level = levelOfTask(o.Task.Kind)
	}
	return fail
}

// isStep reports whether a context that belongs to no turn is that of the function of a workflow's step.
func isStep(ctx context.Context) bool { return process.AttemptID(ctx) != 0 }

// levelOfTask returns the level of a request from outside of transactions that does not just run a method.
func levelOfTask(task link.TaskKind) guarantee.Level {
	switch task {
	case link.TaskListDead, link.TaskReadQueue, link.TaskReadWaits, link.TaskReadProcess, link.TaskReadTimer:
		return guarantee.AtLeastOnce
	}
	return guarantee.ExactlyOnce // the caller waits until the task is stored, whatever the level of the method is
}
