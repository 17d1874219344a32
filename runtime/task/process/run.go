package process

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// Run is one run of a process. The next run begins at the top, and skips the steps that have a result.
type Run struct {
	Process *Process
	Method  *Method
	// Row is that of the process at the begin of the run.
	Row *statev1.StoredTask
	// driver is nil if the node lacks the method.
	driver *driver

	// Context ends when the node loses the actor, or when the shard has to move.
	Context context.Context
	cancel  context.CancelCauseFunc
	// RootContext is that of the method's branch. It ends with CodeContext, and with CancelCode, which also sets isCodeCancelled.
	RootContext     context.Context
	endRoot         context.CancelCauseFunc
	isCodeCancelled atomic.Bool
	code            codeContext

	Admission Admission
	// AsksQueue is true if the run has begun without the rate of its queue, and has to ask before its first attempt. So it can store
	// the begin of that step first. isCounted is true after the first answer, and Processes.mu guards it.
	AsksQueue, isCounted bool
	// hasFailedActivation is true after the constructor or OnActivate has failed for a turn of the run.
	hasFailedActivation atomic.Bool
	// sharesTurns is true if the process has a version, and its queue runs several at once. See shared.go.
	sharesTurns bool
	// refusal has the first argument of Refuse.
	refusal atomic.Pointer[error]
	// causesSince is the result of journal.CausesSince for the steps that were stored before the run.
	causesSince int64
	// Search is set in a run that only finds the conditions of waits. It runs no step, and stores nothing.
	Search *Search
	// HasWaited is true after a wait has begun. Until then, nobody needs to call WakeWaits.
	HasWaited atomic.Bool
	// Nudged makes the driver look at the run again.
	Nudged chan struct{}

	// Mu guards the other fields. The driver also uses it for its own.
	Mu sync.Mutex
	retries
	// blockedCalls counts the functions of steps that are between BeginCall and its end.
	blockedCalls int
	// Latest is the latest begin or end of a step. Each one is later, also if the clock stands still.
	Latest int64
	// Changed grows when the waits have to look again.
	Changed uint64
	// HasProgressed is true if a step has stored its result since Row was read, so that its failures are outdated.
	HasProgressed bool
	// HasPassedQueue is true if the run has begun without its queue, so that it must make no attempt.
	HasPassedQueue bool
	// Ending is how the process ends after ErrDone.
	Ending Ending
	// Over is the reason why the run has ended.
	Over error
}

var (
	// ErrAgain is in the end of a run that another one follows at once.
	ErrAgain = errors.New("the process runs again")
	// ErrWaits ends a run that only waits.
	ErrWaits = errors.New("the process waits")
	// ErrStopped ends a run because the shard moves, or because the process has ended meanwhile.
	ErrStopped = errors.New("the process does not run here any more")
	// ErrYields ends a run that goes on after its waits. The next one begins when the queue of the process allows it.
	ErrYields = errors.New("the process waits for its queue")
	// ErrDone ends a run that has its Ending.
	ErrDone = errors.New("the process has ended")
)

// newRun returns a run. It has no driver if the node lacks the method.
func (p *Process) newRun(row *statev1.StoredTask, steps map[string]*statev1.Step) *Run {
	r := p.newRunOf(p.Method(row.GetMessage().GetMethod()), row, steps)
	if r.Method != nil {
		version, _ := r.Method.VersionFor(row, len(steps) > 0)
		r.driver = newDriver(r, version, steps)
	}
	return r
}

// newRunOf returns a run without a driver.
func (p *Process) newRunOf(m *Method, row *statev1.StoredTask, steps map[string]*statev1.Step) *Run {
	r := &Run{
		Process: p,
		Method:  m,
		Row:     row,
		Nudged:  make(chan struct{}, 1),
		Latest:  max(row.GetAllowedNanos(), row.GetWaivedNanos(), row.GetRetriedNanos(), row.GetRestartedNanos()),
	}
	r.causesSince = journal.CausesSince(steps)
	for _, s := range steps {
		r.Latest = max(r.Latest, PlaceOf(s), ReturnOf(s), s.GetRetry().GetFailedNanos())
	}
	r.retries = retriesOf(row, steps)

	r.Context, r.cancel = context.WithCancelCause(p.Context)
	r.RootContext, r.endRoot = context.WithCancelCause(r.Context)
	if row.GetMessage().GetCancelledNanos() != 0 {
		r.CancelCode()
	}
	return r
}

// codeContext is the context of Run.CodeContext. Most runs never need it.
type codeContext struct {
	mu       sync.Mutex
	ctx      context.Context
	cancel   context.CancelFunc
	hasEnded bool
}

// CodeContext returns a context that ends with Context, and with EndCode.
func (r *Run) CodeContext() context.Context {
	c := &r.code
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ctx == nil {
		c.ctx, c.cancel = context.WithCancel(r.Context)
	}
	if c.hasEnded {
		c.cancel()
	}
	return c.ctx
}

// EndCode ends the contexts of all steps. The driver calls it at a mistake of the code, and before Execute returns.
func (r *Run) EndCode() {
	c := &r.code
	c.mu.Lock()
	defer c.mu.Unlock()
	c.hasEnded = true
	if c.ctx != nil {
		c.cancel()
	}
	r.endRoot(nil)
}

// CancelCode cancels the method's branch.
func (r *Run) CancelCode() {
	r.isCodeCancelled.Store(true)
	r.endRoot(errCancelled)
	r.Nudge()
}

// Started returns the time at which the process was started, or the due time of its timer. It is the same in all runs.
func (r *Run) Started() time.Time { return time.Unix(0, r.Row.GetStartedNanos()) }

// DecodeRequest returns the request of the process. An error is the reason why the run must end.
func (r *Run) DecodeRequest() (proto.Message, error) {
	encoded, err := r.request()
	if err != nil {
		return nil, err
	}
	req := r.Method.Spec.Request().New().Interface()
	if fail := rpc.DecodeStoredRequest(r.Method.Spec, encoded, req); fail != nil {
		return nil, &script.Difference{Stored: "a request", Code: "cannot read it (" + fail.Message + ")"}
	}
	return req, nil
}

// Panicked logs a recovered panic with the stack of the caller, and returns it as an error.
func (r *Run) Panicked(cause any) error {
	r.Process.Logger.Error("a workflow panicked", "kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name, "panic", cause,
		"stack", string(debug.Stack()))
	return fmt.Errorf("the process panicked: %v", cause)
}

// Finish ends the run with an error, unless it has ended before.
func (r *Run) Finish(err error) {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.FinishLocked(err)
}

// FinishLocked is Finish. r.Mu is held.
func (r *Run) FinishLocked(err error) {
	if r.Over == nil {
		r.Over = err
		r.Nudge()
	}
}

// Refuse ends the run, because its code has got a wrong answer or an error in the place of a step. Nothing that the code returns after
// that may be stored.
func (r *Run) Refuse(mistake error) {
	r.refusal.CompareAndSwap(nil, &mistake)
	r.Finish(mistake)
}

// Refusal returns the reason of Refuse, or nil. It also has one that came after the end of the run, in a condition.
func (r *Run) Refusal() error {
	if err := r.refusal.Load(); err != nil {
		return *err
	}
	return nil
}

// HasEnded reports whether Finish has been called.
func (r *Run) HasEnded() bool {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	return r.Over != nil
}

// Nudge makes the driver look at the run again.
func (r *Run) Nudge() {
	select {
	case r.Nudged <- struct{}{}:
	default:
	}
}

// NextTime returns the time for the begin or the end of a step. r.Mu is held.
func (r *Run) NextTime() int64 {
	r.Latest = max(r.Latest+1, r.Process.Clock.Now())
	return r.Latest
}

// WakeWaits makes the waits of the run look again.
func (r *Run) WakeWaits() {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.WakeWaitsLocked()
}

// WakeWaitsLocked is WakeWaits. r.Mu is held.
func (r *Run) WakeWaitsLocked() {
	r.Changed++
	r.Nudge()
}
