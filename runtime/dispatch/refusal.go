package dispatch

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// An Arrival is a call from outside of the cluster whose request has not been read yet.
type Arrival struct {
	Method *rpc.Method
	Key    string
	// Timeout shortens the deadline of the context. It is 0 if the client has sent none.
	Timeout time.Duration
}

// MayRefuse reports whether Refusal can return a failure for a method now. It takes no lock.
func (d *Dispatcher) MayRefuse(m *rpc.Method) bool {
	t := d.target(m)
	return t != nil && (t.throttles.any.Load() || t.local.MayRefuse(m.Name))
}

// refuseUnnumbered returns the refusal of a call from outside to an actor of this node, or nil. A call that is refused later first waits
// for a number, and that number takes room from others until all earlier calls to the actor have ended.
func (d *Dispatcher) refuseUnnumbered(o *outgoing) *rpc.Failure {
	isFromOutside := o.turn == nil && o.scope == nil
	if s := d.localShard(o); s != nil && isFromOutside {
		return s.Refusal(&o.Call, true)
	}
	return nil
}

// Refusal returns the failure if the call would be refused on arrival because of an overload. It has no rule of its own: it asks the lane or the
// throttle that the call would meet. A failure counts in the metrics, so the call must not be made then. Refusal does not wait.
func (d *Dispatcher) Refusal(ctx context.Context, a Arrival) (fail *rpc.Failure) {
	if actor.IsInside(ctx) || a.Method.Streams || d.outbound != nil { // an interceptor may answer the call, or repeat it
		return nil
	}

	o := new(outgoing)
	o.options.isOfClient = true
	o.Method = a.Method
	o.Key = a.Key
	o.Request = a.Method.Request().New().Interface()
	if invalid := d.prepare(ctx, o); invalid != nil && invalid.Reason != rpc.CallerLeft { // in a flood, many clients have left already
		return nil // the call itself reports that
	}
	if end := o.Began.Add(a.Timeout); a.Timeout > 0 && (o.OwnDeadline || end.Before(o.Deadline)) {
		o.chooseDeadline(end)
	}

	if shard := d.localShard(o); shard != nil {
		fail = shard.Refusal(&o.Call, false)
	} else {
		fail = d.throttle(o)
	}

	if fail != nil && d.Metrics != nil {
		o.target.metrics.Failed(fail.Code, fail.Outcome)
	}
	return fail
}

// throttle returns the failure with which the throttle of another node would refuse a call, or nil.
func (d *Dispatcher) throttle(o *outgoing) *rpc.Failure {
	if !o.isThrottled() || !o.target.throttles.any.Load() {
		return nil
	}
	r, _ := d.route(o)
	if r == nil || r.peer == nil || !r.hasMethod {
		return nil
	}

	fail := o.target.throttles.check(r.to.Session, o.timeout(), 0)
	if fail != nil {
		d.Actors.NoteRefusal()
	}
	return fail
}
