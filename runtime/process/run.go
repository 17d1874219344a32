package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/journal"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/runtime/telemetry"
)

const (
	// MaxName is the maximum length of a step's name in bytes. MaxStored is the maximum number of steps of a process.
	MaxName, MaxStored = 256, 10_000
	// MaxResult is the maximum size of a step's result in bytes.
	MaxResult = journal.MaxItem - 1<<10
	// DefaultTimeout is the timeout of a step if the method declares none.
	DefaultTimeout = 5 * time.Minute
)

// Method is the code of a process.
type Method struct {
	Spec *rpc.Method
	Run  func(r *Run, req proto.Message) error
	// Metrics is nil without metrics.
	Metrics *telemetry.ProcessCounters
}

// Run is one run of a process. The next run begins at the top, and skips the steps that have a result.
type Run struct {
	process *process
	method  *Method
	row     *statev1.StoredTask
	// ctx ends when the node loses the actor, or when the shard has to move.
	ctx    context.Context
	cancel context.CancelCauseFunc
	// turns is the number of the turns that run code of the process.
	turns atomic.Int32

	mu sync.Mutex
	// steps has the steps that are stored, and used the names that this run has used.
	steps map[string]*statev1.Step
	used  map[string]bool
	// unsaved has ended sleeps, and waits that go on. The next commit of the process stores them.
	unsaved map[string]*statev1.Step
	// active has the steps that run, with their begins, and resting counts those among them that only wait. The last step has
	// begun or ended at the time since.
	active  map[string]int64
	resting int
	since   time.Time
	// latest is the begin of the latest step. Each step begins later, also if the clock stands still, because operators see
	// the steps in this order.
	latest int64
	// changed is closed when the waits have to look again.
	changed chan struct{}
	// over is the reason why the run has ended, and closed is closed then. late is true if a step could not begin after that.
	over   error
	closed chan struct{}
	late   bool
	// hold is how long the run stays in memory while it only waits.
	hold time.Duration
}

var (
	// errWaits ends a run that only waits.
	errWaits = errors.New("the process waits")
	// errAgain ends a run because another one follows at once.
	errAgain = errors.New("the process runs again")
	// errStopped ends a run because the shard moves, or because the process has ended meanwhile.
	errStopped = errors.New("the process does not run here any more")
)

func newRun(p *process, row *statev1.StoredTask, steps map[string]*statev1.Step) *Run {
	r := &Run{process: p, method: p.Method(row.GetMessage().GetMethod()), row: row, steps: steps, used: make(map[string]bool),
		active:  make(map[string]int64),
		unsaved: make(map[string]*statev1.Step), changed: make(chan struct{}), closed: make(chan struct{}), since: time.Now(),
		hold: max(p.hold, shortHold)}
	r.ctx, r.cancel = context.WithCancelCause(p.Context)
	return r
}

// Key returns the key of the actor.
func (r *Run) Key() string { return r.process.key }

// Started returns the time at which the process was started, or the due time of its timer. It is the same in all runs.
func (r *Run) Started() time.Time { return time.Unix(0, r.row.GetStartedNanos()) }

// execute runs the code of the process in a goroutine of its own, because the end of a run ends this goroutine.
func (r *Run) execute() error {
	ended := make(chan struct{})
	var result error
	returned := false
	go func() {
		defer close(ended)
		defer func() {
			if cause := recover(); cause != nil {
				r.finish(r.panicked(cause))
			}
		}()
		req := r.method.Spec.Request().New().Interface()
		if result = proto.Unmarshal(r.row.GetMessage().GetPayload(), req); result == nil {
			result = r.method.Run(r, req)
		}
		returned = true
	}()
	select {
	case <-ended:
	case <-r.ctx.Done():
		select {
		case <-ended:
		case <-time.After(lateTime): // the code ignores the end of its context
		}
		return errStopped
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.over != nil:
		return r.over // the code may have ended with another result, because one of its goroutines has ended
	case !returned:
		return errors.New("the process has called runtime.Goexit: return an error instead")
	case len(r.active) > 0:
		return Mistake("the process has returned while its steps run: wait for its goroutines")
	}
	return result
}

func (r *Run) panicked(cause any) error {
	r.process.Logger.Error("a process panicked", "kind", r.method.Spec.Kind.Name, "method", r.method.Spec.Name, "panic", cause,
		"stack", string(debug.Stack()))
	return fmt.Errorf("the process panicked: %v", cause)
}

// finish ends the run with an error, unless it has ended before.
func (r *Run) finish(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.finishLocked(err)
}

func (r *Run) finishLocked(err error) {
	if r.over == nil {
		r.over = err
		close(r.closed)
	}
}

// Exit ends the run with an error, and the goroutine that calls it.
func (r *Run) Exit(err error) {
	r.finish(err)
	runtime.Goexit()
}

// exitIfOver ends the goroutine if the run has ended, for example because a turn has begun a step.
func (r *Run) exitIfOver() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.over != nil {
		runtime.Goexit()
	}
}

// begin returns the stored step with this name, or nil, and the time at which the step begins. If the step has not ended, it
// runs until end. After the end of the run, begin ends the goroutine. So nothing begins in functions that the process has
// deferred.
func (r *Run) begin(name string) (stored *statev1.Step, began int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	stored = r.steps[name]
	if r.over != nil || r.ctx.Err() != nil {
		r.late = r.late || stored.GetEndedNanos() == 0
		runtime.Goexit()
	}
	if err := r.checkName(name); err != nil {
		r.finishLocked(err)
		runtime.Goexit()
	}
	r.used[name], r.latest = true, max(r.latest, stored.GetBeganNanos())
	if stored.GetEndedNanos() != 0 {
		return stored, stored.GetBeganNanos()
	}
	if r.process.isDraining() {
		r.finishLocked(errStopped)
		runtime.Goexit()
	}
	r.latest = max(r.latest+1, r.process.Clock.Now())
	r.active[name], r.since = r.latest, time.Now()
	return stored, r.latest
}

// checkName returns an error if no step with this name may begin now. r.mu is held.
func (r *Run) checkName(name string) error {
	switch {
	case r.turns.Load() > 0 && isTurn():
		return Mistake("the step %q begins inside of a turn, which would wait for itself: begin it after the turn", name)
	case name == "" || len(name) > MaxName || !utf8.ValidString(name):
		return Mistake("the name of a step is %.300q: use 1 to %d bytes of UTF-8", name, MaxName)
	case r.used[name]:
		return Mistake("two steps have the name %q: give each step a name of its own, in loops with a number", name)
	case r.steps[name] == nil && r.isFull():
		return Mistake("the process has %d steps, and no more are stored: let the last turn send a message that starts the "+
			"next process", MaxStored)
	}
	return nil
}

// isFull reports whether the process has its maximum number of steps, with those that run. r.mu is held.
func (r *Run) isFull() bool {
	all := len(r.steps) + len(r.active)
	if all < MaxStored {
		return false
	}
	for name := range r.active {
		if r.steps[name] != nil { // a stored wait goes on
			all--
		}
	}
	return all >= MaxStored
}

// end stores in memory that a step has ended. In a replay, the run ends too.
func (r *Run) end(name string, s *statev1.Step) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.steps[name] = s
	r.since = time.Now()
	if delete(r.active, name); r.process.Replay && len(r.active) == 0 && r.over == nil {
		r.finishLocked(errAgain)
		runtime.Goexit()
	}
}

// Step runs f beside the actor, and stores its result. The key is the same in all runs.
func (r *Run) Step(name string, f func(ctx context.Context, key string) ([]byte, error)) ([]byte, error) {
	s, began := r.begin(name)
	if s.GetEndedNanos() != 0 {
		return resultOf(name, s)
	}
	s = &statev1.Step{Kind: statev1.Step_KIND_STEP, BeganNanos: began}
	value, err := r.call(name, f)
	r.setResult(name, s, value, err)
	r.store(name, s)
	r.end(name, s)
	return resultOf(name, s)
}

// call runs the function of a step, when there is a place for it.
func (r *Run) call(name string, f func(context.Context, string) ([]byte, error)) (value []byte, err error) {
	select {
	case r.process.Places.steps <- struct{}{}:
		defer func() { <-r.process.Places.steps }()
	case <-r.ctx.Done():
		r.Exit(errStopped)
	}
	timeout := cmp.Or(time.Duration(r.row.GetMessage().GetTimeoutNanos()), DefaultTimeout)
	ctx, cancel := context.WithTimeout(r.ctx, timeout)
	defer cancel()
	defer func() {
		if cause := recover(); cause != nil { // perhaps in a goroutine of the process, which would end the program
			value, err = nil, r.panicked(cause)
		}
	}()
	began, key, m := time.Now(), r.process.Identify(r.process.key, r.process.number, name), r.method.Spec
	ctx, span := r.process.Trace.StartTurn(ctx, telemetry.Subject{Kind: m.Kind.Name, Method: m.Name, Key: r.process.key, ID: key,
		Step: name, OneWay: true}, r.row.GetMessage().GetHeaders(), true, true)
	defer func() {
		r.method.Metrics.Step(time.Since(began))
		span.EndWith(err)
	}()
	return f(ctx, key)
}

// setResult writes the result into a step. An error that is not final ends the run.
func (r *Run) setResult(name string, s *statev1.Step, value []byte, err error) {
	final := new(Final)
	switch {
	case err != nil && (r.ctx.Err() != nil || errors.Is(err, errStopped)):
		r.Exit(errStopped)
	case errors.As(err, &final) && final.mistake:
		r.Exit(fmt.Errorf("%s: %w", name, err))
	case final.err != nil:
		s.Failure = storedFailure(err)
	case err != nil:
		r.Exit(fmt.Errorf("%s: %w", name, err))
	case len(value) > MaxResult:
		r.Exit(tooLarge(name, value))
	}
	s.Value, s.EndedNanos = value, max(s.GetBeganNanos(), r.process.Clock.Now())
}

func tooLarge(name string, value []byte) error {
	return Mistake("the result of the step %q has %d bytes, at most %d are stored: return where the data are", name,
		len(value), MaxResult)
}

// Turn runs f in a turn of the actor. The changes and the result are stored together.
func (r *Run) Turn(name string, f func(ctx context.Context, actor any) ([]byte, error)) ([]byte, error) {
	s, began := r.begin(name)
	if s.GetEndedNanos() != 0 {
		return resultOf(name, s)
	}
	err := r.commit(name, func(ctx context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		if s = a.Step(r.process.number, name); s.GetEndedNanos() != 0 {
			return nil, nil // an earlier attempt was stored, although its commit has reported nothing
		}
		var value []byte
		var err error
		if inTurn(&r.turns, func() { value, err = f(ctx, a.Instance()) }); err != nil {
			return nil, err
		}
		if len(value) > MaxResult {
			return nil, tooLarge(name, value)
		}
		s = &statev1.Step{Kind: statev1.Step_KIND_TURN, Value: value, BeganNanos: began, EndedNanos: max(began, r.process.Clock.Now())}
		return r.progress(a, row, name, s)
	})
	r.exitIfOver()
	switch {
	case errors.Is(err, errStopped):
		r.Exit(errStopped) // the turn may still run, and write s
	case err != nil:
		s = &statev1.Step{Kind: statev1.Step_KIND_TURN, BeganNanos: began}
		r.setResult(name, s, nil, err)
		r.store(name, s)
	}
	r.end(name, s)
	return resultOf(name, s)
}

// store stores a step without a change of the actor. It returns when the step is stored, also after an outage.
func (r *Run) store(name string, s *statev1.Step) {
	for attempt := 1; ; attempt++ {
		err := r.commit("", func(_ context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
			return r.progress(a, row, name, s)
		})
		final := new(Final)
		switch {
		case err == nil:
			return
		case errors.Is(err, errStopped):
			r.Exit(errStopped)
		case errors.As(err, &final):
			r.Exit(err)
		}
		r.process.Logger.Warn("the result of a step cannot be stored; trying again", "kind", r.method.Spec.Kind.Name,
			"method", r.method.Spec.Name, "error", err)
		if !sleep.For(r.ctx, backoff.Pause(attempt, rand.Float64())) {
			r.Exit(errStopped)
		}
	}
}

// progress returns the changes that store a step. They also forget the failures of earlier runs. It returns an error if the
// actor has no room for the step.
func (r *Run) progress(a Actor, row *statev1.StoredTask, name string, s *statev1.Step) ([]journal.Change, error) {
	if err := a.Room(proto.Size(s)); err != nil {
		return nil, Mistake("the result of the step %q cannot be stored: %w", name, err)
	}
	changes := []journal.Change{journal.PutStep(r.process.number, name, &statev1.StoredTask{Step: s})}
	if row.GetRetry() == nil && row.GetWaitsNanos() == 0 {
		return changes, nil
	}
	next := proto.CloneOf(row)
	next.Retry, next.WaitsNanos = nil, 0
	return append(changes, journal.PutProcess(r.process.number, next)), nil
}

// backoff is the backoff of commits that fail for reasons that may pass.
var backoff = guarantee.RetryPolicy{InitialBackoff: 20 * time.Millisecond, MaxBackoff: 5 * time.Second}

// maxUnsaved bounds how many ended sleeps and open waits a commit stores besides its step.
const maxUnsaved = 32

// commit runs f in a turn of the actor with the row of the process, and returns after the changes that f returns are stored.
// It returns the error of f, or the reason why the turn cannot be stored. After other failures, the turn runs again.
func (r *Run) commit(step string, f func(context.Context, Actor, *statev1.StoredTask) ([]journal.Change, error)) error {
	p := r.process
	for attempt := 1; ; attempt++ {
		var answer error
		unsaved, stores := r.takeUnsaved(), false
		t := TurnWork{Step: step}
		if step != "" {
			t.ID = p.Identify(p.key, p.number, step)
		}
		t.Run = func(ctx context.Context, a Actor) error {
			row := a.Process(p.number)
			if answer = errStopped; row == nil { // the actor was deleted, or an operator has ended the process
				return answer
			}
			var changes []journal.Change
			changes, answer = f(ctx, a, row)
			if stores = answer == nil && len(changes) > 0; stores {
				more := slices.DeleteFunc(r.stepChanges(a, unsaved), func(c journal.Change) bool {
					return slices.ContainsFunc(changes, c.IsAboutSame) // an open wait that has just ended
				})
				answer = a.Store(append(changes, more...)...)
			}
			return answer
		}
		select {
		case p.Places.turns <- struct{}{}:
		case <-r.ctx.Done():
			return errStopped
		}
		fail := p.Shard.Turn(r.ctx, p.key, r.row.GetMessage(), t)
		<-p.Places.turns
		switch {
		case fail == nil && stores:
			r.forgetUnsaved(unsaved)
			return nil
		case fail == nil:
			return nil
		case r.ctx.Err() != nil:
			return errStopped
		case answer != nil && fail.IsAnswer():
			return answer
		case fail.Final: // for example, because the turn is too large
			return Mistake("the turn cannot be stored: %w", fail.Err())
		case !fail.Retryable && !fail.RetryTransaction && fail.Outcome != guarantee.MaybeExecuted:
			return fail.Err()
		}
		if !sleep.For(r.ctx, backoff.Pause(attempt, rand.Float64())) {
			return errStopped
		}
	}
}

// takeUnsaved returns steps that the next commit stores.
func (r *Run) takeUnsaved() map[string]*statev1.Step {
	r.mu.Lock()
	defer r.mu.Unlock()
	taken := make(map[string]*statev1.Step)
	for name, s := range r.unsaved {
		if len(taken) < maxUnsaved {
			taken[name] = s
		}
	}
	return taken
}

// forgetUnsaved removes steps that are stored now.
func (r *Run) forgetUnsaved(saved map[string]*statev1.Step) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for name, s := range saved {
		if r.unsaved[name] == s {
			r.steps[name] = s
			delete(r.unsaved, name)
		}
	}
}

// stepChanges returns the changes that store steps, except for those that have ended meanwhile.
func (r *Run) stepChanges(a Actor, steps map[string]*statev1.Step) (changes []journal.Change) {
	for name, s := range steps {
		if a.Step(r.process.number, name).GetEndedNanos() == 0 {
			changes = append(changes, journal.PutStep(r.process.number, name, &statev1.StoredTask{Step: s}))
		}
	}
	return changes
}
