package dispatch

import (
	"context"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file refuses the requests that would escape code which is rolled back or repeated.

// CheckContext returns an error if the calling goroutine runs code of the program to which ctx does not belong. Only requests of the
// program pass it, because the engine has contexts of its own on the same goroutines.
func (d *Dispatcher) CheckContext(ctx context.Context) error {
	sort, isForeign := ctxowner.Foreign(ctx)
	if !isForeign {
		return nil
	}
	return d.refuseContext(whyForeign(sort))
}

// whyForeign completes the sentence "nothing was done, because ...".
func whyForeign(sort ctxowner.Sort) string {
	switch sort {
	case ctxowner.Step:
		return "a step has used another context than its own, so each attempt would repeat the request unnoticed: pass the context " +
			"that the step's function gets, or one derived from it"
	case ctxowner.Transaction:
		return "the function of Atomically has used another context than its own, such as the outer one, so the request would not " +
			"be rolled back with it: pass the context that the function gets, or one derived from it. Make other requests before " +
			"or after Atomically"
	case ctxowner.Workflow:
		return "a workflow has made a request between its steps, so each replay would repeat it: make it in a Turn or a Step, with " +
			"the context that this gets"
	}
	return "the code of an actor has used another context than its own, such as context.Background() or a stored one, so the request " +
		"would not be rolled back with it: pass the context that the handler, hook or Turn gets, or one derived from it. For a " +
		"request outside of the transaction, or in a constructor, pass Self.Context()"
}

// whyUnowned is whyForeign for a Self or a Process, which needs a context from a node in all goroutines.
const whyUnowned = "a Self or a Process was used with a context that does not come from Cajun, such as context.Background(), so the call " +
	"would not be rolled back with its handler: pass the context of the handler, hook or step, or one derived from it. For a call " +
	"outside of the transaction, or from a goroutine that outlives the handler, pass Self.Context()"

// refuseContext returns the error for a foreign context. It also logs it at most once a minute, because programs often ignore the error
// of a one-way call.
func (d *Dispatcher) refuseContext(why string) error {
	if d.contextWarning.Allow() {
		d.Logger.Warn("a request was not made, because it has a foreign context", "reason", why)
	}
	return rpc.FailedPrecondition("nothing was done, because %s", why).WithCause(process.ErrForeignContext).Err()
}

// checkContextOf is CheckContext for a call. One that declares AT_MOST_ONCE leaves the transaction of a handler with each context, and is safe
// in a step. But a preview contains it, and a replay would repeat it.
func (d *Dispatcher) checkContextOf(ctx context.Context, o *outgoing) error {
	if !d.staysOutside(o) {
		return d.CheckContext(ctx)
	}
	if !d.Actors.CanRollBack() { // to read the stack would cost more than such a call
		return nil
	}

	sort, isForeign := ctxowner.Foreign(ctx)
	if isForeign && (sort == ctxowner.Transaction || sort == ctxowner.Workflow) {
		return d.refuseContext(whyForeign(sort))
	}
	return nil
}

// staysOutside reports whether a call is outside of the transaction of a handler with each context.
func (d *Dispatcher) staysOutside(o *outgoing) bool {
	isRaised := o.options.level > guarantee.AtMostOnce || o.options.key != nil
	if o.Task.Kind != link.TaskCall || isRaised || o.Method.Declared(d.Delivery) > guarantee.AtMostOnce {
		return false
	}
	return !o.Method.IsUndeclared() || !d.Actors.CanRollBack()
}

// refuseOtherCluster refuses a call that would join the transaction of a handler or of Atomically through a node of another cluster.
func (d *Dispatcher) refuseOtherCluster(o *outgoing, turn *actor.Turn, scope *actor.Scope) *rpc.Failure {
	if d.Actors.SharesClusterWith(turn, scope) || d.staysOutside(o) {
		return nil
	}
	return rpc.FailedPrecondition("%s was not called, because node %s is no member of the cluster that runs the transaction, and a "+
		"transaction cannot span clusters: call it in a Step, or outside of the transaction with Self.Context()",
		o.Method.Path(), d.Node).WithCause(process.ErrForeignContext)
}

// checkCallOfStep refuses a call, message or timer that has to take effect once, unless a key of its own keeps later attempts of the step from
// repeating it. scope is that of a function of Atomically in the step, or nil.
func (o *outgoing) checkCallOfStep(ctx context.Context, scope *actor.Scope) *rpc.Failure {
	spec := o.Method
	isPreview := scope != nil && scope.IsPreview() // an approval is used once
	if !o.isHarmedByRepeats() || spec.IsSlow() || isPreview {
		return nil
	}

	if o.options.key == nil {
		return refuseInStep(ctx, "%s was not called, because it has to take effect once, and each attempt of the step would call it "+
			"again: call it in a Turn, or pass this call the key of the step with cajun.WithIdempotencyKey(ctx, key). If repeats of "+
			"a method do no harm, declare DELIVERY_AT_LEAST_ONCE", o.subject())
	}

	use := process.KeyUse{Actor: o.ActorID, Key: o.options.key.key, Transaction: scope}
	o.freeKey = process.UseKey(ctx, use)
	if o.freeKey == nil {
		return refuseInStep(ctx, "%s was not called, because this attempt of the step has used its idempotency key for another call "+
			"of the actor, so only one of them would take effect: give each call its own key, such as key + \"/2\", or make the calls "+
			"in a Turn", o.subject())
	}
	return nil
}

// isHarmedByRepeats reports whether a second request like this one would have a second effect that its method does not allow.
func (o *outgoing) isHarmedByRepeats() bool {
	switch o.Task.Kind {
	case link.TaskCall, link.TaskSchedule: // a timer can fire between two attempts
		return o.Level == guarantee.ExactlyOnce
	case link.TaskRunTimer, link.TaskSkipTimer, link.TaskSkipInQueue:
		return true
	}
	return false
}

// subject names a request in an error.
func (o *outgoing) subject() string {
	if o.Task.Kind.NamesMethod() {
		return o.Method.Path()
	}
	return rpc.OperationOf(o.Task).String()
}

// refuseInStep returns the failure of a call that lacks a key of its own. The workflow becomes a dead letter, whatever the step does with the
// error, because it would look like an answer of the actor.
func refuseInStep(ctx context.Context, format string, args ...any) *rpc.Failure {
	fail := rpc.FailedPrecondition(format, args...).WithCause(process.ErrNeedsKey)
	process.NoteRefusal(ctx, fail.Err())
	return fail
}
