package simulation

import (
	"context"
	"errors"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
)

// ErrOutside is the error of a call of a fake service that gets no answer.
var ErrOutside = errors.New("the outside service does not answer")

const (
	outsidePrefix = "outside "
	// outsideLag is the longest way of a request or a reply without a fault.
	outsideLag = 5 * time.Millisecond
)

// Outside is one call of a fake service.
func (r *Run) Outside(ctx context.Context, name string, effect func()) error {
	o := r.originOf(ctx)
	o.exitIfCrashed()
	o.act(func(u *user) { u.calls++ })
	defer o.act(func(u *user) { u.calls-- })
	err := o.callOutside(ctx, name, effect)
	o.mayCrash(servicePoint(escape(o.name)+" has called outside ", name))
	return err
}

func (o *origin) callOutside(ctx context.Context, name string, effect func()) error {
	r := o.run
	defer r.work()()
	sending := ctx
	o.awaitResume()
	if o.hasExpiredInPause(ctx) { // in production, a pause can begin between the look at ctx and the request
		sending = context.WithoutCancel(ctx)
	}
	if sending.Err() != nil {
		return ctx.Err()
	}
	fault := o.reach(servicePoint(outsidePrefix, name), offer{main: []faults.Kind{faults.LoseReply, faults.LoseRequest, slowRequest, slowReply}}, true)
	there := r.lag(name, outsideLag)
	back := r.lag(name, outsideLag)
	switch fault {
	case slowRequest:
		there = delayTime
	case slowReply:
		back = delayTime
	}
	if !sleep.For(sending, there) {
		return ctx.Err()
	}
	if fault == faults.LoseRequest || o.isDead.Load() {
		return ErrOutside
	}
	r.log(o.name, "outside: "+name, "outside")
	r.exclusively(effect)
	if o.user == nil || o.user.again == nil {
		r.mu.Lock()
		r.noteNews()
		r.mu.Unlock()
	}
	if !sleep.For(ctx, back) {
		return ctx.Err()
	}
	if fault == faults.LoseReply || o.isDead.Load() {
		return ErrOutside
	}
	return nil
}

// exclusively calls f while no effect runs.
func (r *Run) exclusively(f func()) {
	r.effecting <- struct{}{}
	defer func() { <-r.effecting }()
	f()
}
