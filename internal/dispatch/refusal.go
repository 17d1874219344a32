package dispatch

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/actor"
	"github.com/cajun-go/cajun/internal/call/rpc"
)

// An Arrival is a call from outside of the cluster whose request has not been read yet.
type Arrival struct {
	Method *rpc.Method
	Key    string
	// Timeout shortens the deadline of the context, unless it is 0.
	Timeout time.Duration
}

// Refusal returns the failure if the call would be refused on arrival because of an overload. It has no rule of its own: it asks the lane or the
// throttle that the call would meet. A failure counts in the metrics, so the call must not be made then. Refusal does not wait.
func (d *Dispatcher) Refusal(ctx context.Context, a Arrival) (fail *rpc.Failure) {
	if actor.IsInside(ctx) || a.Method.Streams || d.outbound != nil { // an interceptor may answer the call, or repeat it
		return nil
	}
	o := d.calls.Get().(*outgoing)
	defer d.recycle(o)
	o.Method, o.Key, o.Request = a.Method, a.Key, a.Method.Request().New().Interface()
	if d.prepare(ctx, o) != nil {
		return nil // the call itself reports that
	}
	if end := o.Began.Add(a.Timeout); a.Timeout > 0 && (o.OwnDeadline || end.Before(o.Deadline)) {
		o.Deadline = end
	}
	switch r, _ := d.route(o); {
	case r.local != nil:
		fail = r.local.Refusal(&o.Call)
	case r.peer != nil && r.hasMethod && o.isThrottled() && o.target.throttles.any.Load():
		fail = o.target.throttles.check(r.to.Session, o.timeout(), 0)
	}
	if fail != nil && d.Metrics != nil {
		o.target.metrics.Failed(fail.Code, fail.Outcome)
	}
	return fail
}
