package process

import (
	"cmp"
	"container/heap"
	"context"
	"slices"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file has the open steps of a run, and decides what each one needs next.

// stage says what an open step needs.
type stage uint8

const (
	// waiting means that it waits for a time, the actor or a child.
	waiting stage = iota
	// queued means that it is in one of the lists of the agenda.
	queued
	// running means that the function of a Step runs.
	running
	// ended means that it has a result, or is over because it is cancelled.
	ended
)

// progress is what the driver knows about a step without an end in the log. Only it uses the fields without a comment about that.
type progress struct {
	// of is the step in the script.
	of    *script.Step
	stage stage
	// wakesAt is the time of its valid timer, or 0.
	wakesAt int64

	// result is the row with which the step ends. isStored is true if the store has it.
	result   *statev1.Step
	isStored bool
	// isRetry is true if its next attempt follows a failure or a pause in this run.
	isRetry bool
	// condition is nil until a Wait has had its first look.
	condition *Condition

	// The driver sets these before an attempt, which reads them. isBeside is true for a retry that admitRetries has let begin.
	isCompensation bool
	isBeside       bool
	ctx            context.Context
	cancel         context.CancelCauseFunc
	compensating   Compensating

	// isLost is true if its branch is cancelled. isShielded is true if it goes on all the same, because its child has to end.
	isLost, isShielded atomic.Bool
	// skipsAttempt is true if the cancellation does not wait for the attempt. changed is closed when that changes. Run.Mu guards both.
	skipsAttempt bool
	changed      chan struct{}
}

func (s *Step) work() *work { return s.of.Work.(*work) }

// Context ends with the run, and when the branch is cancelled.
func (s *Step) Context() context.Context { return s.ctx }

// IsLost reports whether the branch is cancelled. It knows of the cancellation of the process before the script does.
func (s *Step) IsLost() bool {
	isCancelled := !s.isCompensation && s.Run.isCodeCancelled.Load()
	return (s.isLost.Load() || isCancelled) && !s.isShielded.Load()
}

// IsCompensation reports whether the branch follows a cancellation or an error, so that nothing cancels it.
func (s *Step) IsCompensation() bool { return s.isCompensation || s.isShielded.Load() }

// IsAwaited reports whether the cancellation of the branch waits for the function of the step. The channel is closed when the answer may
// change.
func (s *Step) IsAwaited() (bool, <-chan struct{}) {
	s.Run.Mu.Lock()
	defer s.Run.Mu.Unlock()
	if s.changed == nil {
		s.changed = make(chan struct{})
	}
	return !s.skipsAttempt, s.changed
}

// newStep returns the state of a step that is open in the script.
func newStep(r *Run, of *script.Step) *Step {
	w := of.Work.(*work)
	s := &Step{Run: r, Name: of.Name, Kind: of.Row.GetKind(), Options: w.options, ResultType: w.result.Type, Row: of.Row,
		progress: progress{of: of, isCompensation: of.Row.GetIsCompensation(), ctx: r.RootContext}}
	if s.isCompensation {
		s.ctx = r.CodeContext()
	}
	return s
}

// newCondition returns the condition of a Wait.
func (s *Step) newCondition() *Condition {
	r, check := s.Run, s.work().check
	return s.NewCondition(func(actor any) ([]byte, bool, error) {
		var hasEnded bool
		value, err := callStep(r, func() (value []byte, err error) {
			value, hasEnded, err = check(actor)
			return value, err
		})
		return value, hasEnded, err
	})
}

// callStep runs the function that the code has given to a step. Its result does not count after a refusal, because it may have ignored the error
// of a step inside of it.
func callStep(r *Run, f func() ([]byte, error)) (value []byte, _ error) {
	err := script.CallStep(func() (err error) {
		value, err = f()
		return err
	})
	return value, cmp.Or(r.Refusal(), err)
}

func (s *Step) setRow(row *statev1.Step) {
	s.Run.Mu.Lock()
	defer s.Run.Mu.Unlock()
	s.Row = row
}

// hasChild reports whether the step is an Await whose child may run.
func (s *Step) hasChild() bool { return s.Row.GetChild() != nil && !s.Row.GetChild().GetIsPostponed() }

// lose notes that the branch of the step is cancelled, and ends its attempt.
func (s *Step) lose(isAwaited bool) {
	s.Run.Mu.Lock()
	s.skipsAttempt = !isAwaited
	if s.changed != nil {
		close(s.changed)
		s.changed = nil
	}
	s.Run.Mu.Unlock()

	s.isLost.Store(true)
	if s.stage == running {
		s.cancel(ErrNotNeeded)
	}
}

// agenda has the steps that need something from the driver. A step in a list that is not queued any more has been cancelled.
type agenda struct {
	// results have ended. failures have an attempt whose failure has to be stored.
	results  []*Step
	failures []stepOutcome
	// looks are Waits that have to look at the actor. children are Awaits that have to start their child, or to ask it.
	looks, children []*Step
	// attempts are Steps and Turns that can begin. besides are retries, which can do so only beside a running attempt.
	attempts, besides []*Step
	timers            timers
}

// take empties a list, and returns its steps that are still queued. They are waiting then.
func take(list *[]*Step) []*Step {
	steps := slices.DeleteFunc(*list, func(s *Step) bool { return s.stage != queued })
	*list = nil
	for _, s := range steps {
		s.stage = waiting
	}
	return steps
}

// takeChanged adds the steps that the script has begun to the agenda, and ends those that it has cancelled.
func (d *driver) takeChanged() {
	for _, of := range d.pass.TakeChanged() {
		s := d.open[of.Name]
		if s == nil {
			s = newStep(d.Run, of)
			d.add(s)
		}
		s.of = of
		if of.IsLost() {
			s.lose(d.pass.IsAwaited(of))
		}
		d.schedule(s)
	}
}

func (d *driver) add(s *Step) {
	if s.Kind == statev1.Step_KIND_WAIT {
		if d.waits == nil {
			d.waits = make(map[string]*Step)
		}
		d.waits[s.Name] = s
	}
	d.Mu.Lock()
	defer d.Mu.Unlock()
	d.open[s.Name] = s
	s.IsWaiting = !IsAttempted(s.Kind)
	if s.IsWaiting {
		d.HasWaited.Store(true)
	}
}

// remove forgets a step that ends in the script.
func (d *driver) remove(s *Step) {
	if s.Kind == statev1.Step_KIND_WAIT {
		delete(d.waits, s.Name)
		d.Process.Unregister(s.Name)
	}
	d.Mu.Lock()
	defer d.Mu.Unlock()
	delete(d.open, s.Name)
	delete(d.Plans, s.Name)
	d.HasProgressed = true
	d.Latest = max(d.Latest, s.result.GetEndedNanos())
}

// schedule puts a step where its row says. It is called after each change of a step, and may be called more often.
func (d *driver) schedule(s *Step) {
	if s.stage == running || s.stage == ended {
		return
	}
	s.wakesAt = 0
	isLost := s.isLost.Load()

	switch {
	case s.Row.GetEndedNanos() != 0:
		d.setResult(s, s.Row, true)
	case isLost && !s.hasChild():
		d.setResult(s, nil, false)
	case s.stage == queued:
	case isLost && !s.Row.GetIsCancelled():
		s.enqueue(&d.children)
	case s.Kind == statev1.Step_KIND_WAIT && s.condition == nil:
		s.enqueue(&d.looks)
	default:
		s.isShielded.Store(isLost)
		d.scheduleAtDue(s)
	}
}

// scheduleAtDue is schedule for a step whose next event has a time.
func (d *driver) scheduleAtDue(s *Step) {
	due := s.Row.GetDueNanos()
	d.Mu.Lock()
	plan := d.Plans[s.Name]
	if plan != nil {
		due = d.DueOf(plan)
	}
	d.Mu.Unlock()

	hasNoRetryLeft := plan != nil && due == 0
	isHurried := plan != nil && due == plan.GetFailedNanos()
	switch {
	case hasNoRetryLeft:
		s.isRetry = true
	case due > d.Process.Clock.Now() && !isHurried:
		s.isRetry = plan != nil
		s.wakesAt = due
		heap.Push(&d.timers, timer{due, s})
	case s.Kind == statev1.Step_KIND_SLEEP:
		d.setResult(s, s.Ended(nil, nil), false)
	case s.Kind == statev1.Step_KIND_WAIT:
		s.enqueue(&d.looks)
	case s.isRetry && plan != nil:
		s.enqueue(&d.besides)
	default:
		d.enqueueAttempt(s)
	}
}

func (d *driver) enqueueAttempt(s *Step) {
	if s.Kind == statev1.Step_KIND_CALL {
		s.enqueue(&d.children)
	} else {
		s.enqueue(&d.attempts)
	}
}

func (s *Step) enqueue(list *[]*Step) {
	s.stage = queued
	*list = append(*list, s)
}

// setResult lets a step end with a row, which is nil for a lost step.
//
// A step gets no new result once the process is cancelled. Results come before the cancellation in the script, so the code could return
// without its compensations. The step stays open, and ends when the script has cancelled it.
func (d *driver) setResult(s *Step, row *statev1.Step, isStored bool) {
	awaitsCancellation := s.IsLost() && !s.isLost.Load()
	if awaitsCancellation && !isStored {
		return
	}
	s.stage = ended
	s.result, s.isStored = row, isStored
	d.results = append(d.results, s)
}

// resultTime returns the time that orders the results which are there at once.
func (s *Step) resultTime() int64 {
	if s.Kind == statev1.Step_KIND_SLEEP || s.result.GetElapsed() {
		return s.Row.GetDueNanos()
	}
	return s.result.GetEndedNanos()
}

// cutUnlessCertain replaces the result of a lost step by its cancellation. A stored Turn and the answer of a child stay, because their effects
// are certain, and the code may add the compensation after them.
func (s *Step) cutUnlessCertain(now int64) {
	hasEffect := s.Kind == statev1.Step_KIND_TURN || s.Kind == statev1.Step_KIND_CALL
	if hasEffect && s.isStored {
		return
	}
	row := proto.CloneOf(s.Row)
	row.Value, row.Failure, row.Retry = nil, nil, nil
	row.ResultMessages, row.ResultNumbers = nil, nil
	row.IsCancelled, row.EndedNanos = true, now
	s.result, s.isStored = row, false
}

// timer is a time at which a step is scheduled again. It is outdated unless the step has it as wakesAt.
type timer struct {
	at   int64
	step *Step
}

// timers implements heap.Interface.
type timers []timer

func (t timers) Len() int           { return len(t) }
func (t timers) Less(i, j int) bool { return t[i].at < t[j].at }
func (t timers) Swap(i, j int)      { t[i], t[j] = t[j], t[i] }
func (t *timers) Push(x any)        { *t = append(*t, x.(timer)) }

func (t *timers) Pop() any {
	last := (*t)[len(*t)-1]
	*t = (*t)[:len(*t)-1]
	return last
}

// next returns the time of the first valid timer, or 0.
func (t *timers) next() int64 {
	for len(*t) > 0 {
		if first := (*t)[0]; first.step.wakesAt == first.at {
			return first.at
		}
		heap.Pop(t)
	}
	return 0
}

// takeDue schedules the steps whose time has come.
func (d *driver) takeDue() {
	if len(d.timers) == 0 {
		return
	}
	now := d.Process.Clock.Now()
	for at := d.timers.next(); at != 0 && at <= now; at = d.timers.next() {
		d.schedule(heap.Pop(&d.timers).(timer).step)
	}
}

// takeAnswers gives the Awaits the rows in which the actor has stored the answers of their children.
func (d *driver) takeAnswers() {
	for name, row := range d.TakeArrivals() {
		s := d.open[name]
		isCurrent := s != nil && s.stage != ended && s.Row.GetChild().GetStartedNanos() == row.GetChild().GetStartedNanos()
		if isCurrent {
			s.setRow(row)
			d.schedule(s)
		}
	}
}
