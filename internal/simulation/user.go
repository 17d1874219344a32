package simulation

import (
	"cmp"
	"context"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/goroutineid"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// An origin is where code runs: a node, or one life of a user.
type origin struct {
	run    *Run
	name   string
	isDead atomic.Bool
	// At most one of these is set.
	node *node
	user *user
}

type originKey struct{}

func withOrigin(ctx context.Context, o *origin) context.Context {
	return context.WithValue(ctx, originKey{}, o)
}

// originOf returns the origin of a context. Code that has made its own context has one without a name, which never dies.
func (r *Run) originOf(ctx context.Context) *origin {
	if o, ok := ctx.Value(originKey{}).(*origin); ok && o.run == r {
		return o
	}
	return &origin{run: r}
}

// A user is a goroutine of the scenario. The lock of the run guards its fields.
type user struct {
	origin
	// again starts the next life. It is nil unless the user is a worker.
	again  func()
	cancel context.CancelFunc
	// goroutine is the one that runs its function.
	goroutine uint64
	// active is when the user has last done something, and evaluated when one of its watches has last got a result.
	active, evaluated time.Time
	// standsStill is true while a worker waits for the end of the checks after Settle. It is awake from then on, although it notices that later.
	standsStill bool
	// calls counts its calls that wait, and sleeps its calls of Sleep.
	calls, sleeps int
	rounds        rounds
}

// isAwake reports whether the user may be about to do something, so that the time must not jump.
func (u *user) isAwake() bool {
	return u.sleeps == 0 && (time.Since(u.active) < userTime || time.Since(u.evaluated) < coolTime || (u.standsStill && !u.run.isSettled))
}

// isBusy reports whether Settle waits for the user before it lets the time pass. Otherwise the user may need that time, for a process,
// a watch, a stream or a fake. One that waits in an unknown way may also be in time.Sleep, so it gets longer.
func (u *user) isBusy() bool {
	isUnknown := u.calls == 0 && u.evaluated.IsZero() && u.again == nil
	return u.awaitsWork() || u.isAwake() || (isUnknown && time.Since(u.active) < sleepTime)
}

func (r *Run) newUser(name string) *user {
	u := &user{origin: origin{run: r, name: name}, active: time.Now()}
	u.user = u
	return u
}

// Go starts a user.
func (r *Run) Go(name string, mayCrash bool, f func(context.Context)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.resumeFaults()
	r.startUser(name, mayCrash, f)
}

// resumeFaults lets points count. The caller holds r.mu.
func (r *Run) resumeFaults() {
	invariant.Held(&r.mu)
	r.isSettled, r.hasFaults = false, r.client != nil && r.result.failure == nil && !r.isOver && r.ctx.Err() == nil
}

// startUser starts one life of a user. Settle waits for it. The caller holds r.mu.
func (r *Run) startUser(name string, mayCrash bool, f func(context.Context)) {
	invariant.Held(&r.mu)

	u := r.newUser(name)
	ctx, cancel := context.WithCancel(withOrigin(r.ctx, &u.origin))
	u.cancel = cancel
	if mayCrash {
		u.again = func() { r.startUser(name, true, f) }
	}
	r.users = append(r.users, u)
	go func() {
		defer func() {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.users = slices.DeleteFunc(r.users, func(other *user) bool { return other == u })
		}()
		u.act(func(u *user) { u.goroutine = goroutineid.Own() })
		r.guard(&u.origin, func() { f(ctx) })
	}()
}

// crash ends the life of a worker, and begins the next one. The caller holds r.mu.
func (u *user) crash() {
	invariant.Held(&u.run.mu)

	r := u.run
	u.isDead.Store(true)
	u.cancel()
	r.users = slices.DeleteFunc(r.users, func(other *user) bool { return other == u })
	u.again()
}

// mayCrash is a point at which a worker can crash.
func (o *origin) mayCrash(p point) {
	if o.user != nil {
		o.reach(p, offer{main: []faults.Kind{crash}}, true)
		o.exitIfCrashed()
	}
}

// exitIfCrashed ends the goroutine if it belongs to a worker that has crashed. An error would let it go on. A further goroutine of the
// worker first waits for the end of the run, because its own end would let the one go on that waits for it.
func (o *origin) exitIfCrashed() {
	if o.user == nil || !o.isDead.Load() {
		return
	}
	if o.user.goroutine != goroutineid.Own() {
		<-o.run.over
	}
	runtime.Goexit()
}

// act notes that a user does something. f changes it under the lock.
func (o *origin) act(f func(*user)) {
	if u := o.user; u != nil {
		o.run.mu.Lock()
		defer o.run.mu.Unlock()
		u.active = time.Now()
		f(u)
	}
}

// waitingNames returns who keeps the run from ending. The caller holds r.mu.
func (r *Run) waitingNames() string {
	invariant.Held(&r.mu)

	var names []string
	for _, u := range r.users {
		if u != r.main && (u.again == nil || u.calls > 0 || u.isBusy()) {
			names = append(names, u.name)
		}
	}
	if len(names) == 0 {
		return "the scenario"
	}
	return "the user " + strings.Join(names, ", ")
}

// interceptUsers has the points of the calls that the client makes.
func (r *Run) interceptUsers(next cajun.Invoker) cajun.Invoker {
	return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
		switch c.Operation {
		case rpc.WorkflowStatus.String(), rpc.WorkflowWait.String(), rpc.WorkflowResult.String():
			return next(ctx, c, req) // scenarios only observe with these
		}

		o := r.originOf(ctx)
		isWrite := mayWrite(c)
		if c.Method == rpc.TaskMethodName {
			c.Method = "(Schedule, Cancel or the like)"
		}
		method := actorName(c.Kind, c.Key) + "." + c.Method
		if actor.IsEvaluation(ctx) { // the goroutine belongs to the client
			reply, err := next(ctx, c, req)
			o.noteEvaluation()
			if err == nil {
				o.log("watches "+method+", which returns "+show(reply), "")
			}
			return reply, err
		}
		o.exitIfCrashed()
		if isWrite && (o.user == nil || o.user == r.main) { // a read may be a check after Settle
			r.mu.Lock()
			r.resumeFaults()
			r.mu.Unlock()
		}
		o.act(func(u *user) { u.calls++ })
		defer o.act(func(u *user) { u.calls-- })
		who := cmp.Or(escape(o.name), "somebody")
		time.Sleep(r.lag(who, time.Millisecond))
		fault := o.reach(actorPoint(who+" calls ", c.Kind, c.Key, "."+c.Method), offerOfCall(ctx), true)
		reply, err := next(ctx, c, req)
		if fault == timeout {
			<-ctx.Done()
			reply, err = nil, connect.NewError(connect.CodeDeadlineExceeded, "the deadline passed before the reply arrived").WithCause(ctx.Err())
		}
		if err != nil {
			o.log("gets an error from "+method+": "+err.Error(), o.name+" gets an error")
		} else {
			o.log("gets "+show(reply)+" from "+method, o.name+" gets a reply")
		}
		if !actor.IsInside(ctx) { // a crash in Atomically is one before it
			o.mayCrash(actorPoint(who+" has called ", c.Kind, c.Key, "."+c.Method))
		}
		return reply, err
	}
}

// mayWrite reports whether a call can have an effect.
func mayWrite(c cajun.Call) bool {
	if c.Method == rpc.TaskMethodName {
		return c.Level == cajun.ExactlyOnce
	}
	method, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(c.Kind + "." + c.Method))
	if err != nil {
		return true
	}
	options, _ := method.Options().(*descriptorpb.MethodOptions)
	return options.GetIdempotencyLevel() != descriptorpb.MethodOptions_NO_SIDE_EFFECTS
}

// offerOfCall returns the faults of a user's call. One with a short deadline can miss its reply, as after two other faults.
func offerOfCall(ctx context.Context) offer {
	o := offer{main: []faults.Kind{delay, deploy, rollBack}, others: []faults.Kind{slowDeploy, faults.Partition, faults.Link, faults.Store, faults.Clock}}
	if deadline, ok := ctx.Deadline(); ok && time.Until(deadline) <= shortDeadline && !actor.IsInside(ctx) {
		o.main = append(o.main, timeout)
	}
	return o
}

func (o *origin) noteEvaluation() {
	if o.user != nil {
		o.run.mu.Lock()
		defer o.run.mu.Unlock()
		o.user.evaluated = time.Now()
	}
}
