package process

import (
	"context"
	"log/slog"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/seam"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// Config describes a shard to its processes.
type Config struct {
	Shard
	// Kind is the identity of the kind.
	Kind string
	// FirstNumber is where Shard.NextNumber begins under this owner.
	FirstNumber uint64
	// AfterCrash is true if the owner before this one has vanished.
	AfterCrash bool
	// MaxMessage is the maximum size of a request or a reply between nodes.
	MaxMessage int
	// MaxSharedChanges is the result of journal.MaxSharedChanges for the state store.
	MaxSharedChanges int
	// ClusterVersion returns the version whose formats rows may have. nil stands for protocol.Own.
	ClusterVersion func() protocol.Version
	// Method returns the code of a process, or nil if this node does not have the method.
	Method func(name string) *Method
	// Context ends when the node loses the shard.
	Context context.Context
	Clock   attempt.Clock
	// Go runs work in a goroutine that the node waits for. idle follows there unless it is nil, and wakes no actor.
	Go func(work, idle func())
	// Places is shared by all shards of the node.
	Places *Places
	// Barrier is shared by the shards of a home.
	Barrier *Barrier
	Options
	// DeadLetter is called when a process becomes a dead letter.
	DeadLetter func(row *statev1.StoredTask)
	// SearchDeadlock is called when a process may have become part of a deadlock. It does not block.
	SearchDeadlock func(key string, number uint64)
	Logger         *slog.Logger
	Trace          *telemetry.Tracer
}

// Options are the settings of a node for its processes.
type Options struct {
	// Replay makes each process run again from its top after each step, as after a crash. So tests find code that relies on
	// the memory of a run.
	Replay bool
	// OlderVersions has the methods whose processes do not start with their newest version.
	OlderVersions map[MethodName]OlderVersion
	// SkipsWaits lets operators end waits.
	SkipsWaits bool
	// KeepsPast is how long each ended process leaves a record for operators, or 0.
	KeepsPast time.Duration
	// Caller makes the calls of steps to actors. It is a dispatch.Caller.
	Caller any
	// Observer is nil outside of tests. It is an Observer, whose type programs must not see: see "Compile time" in docs/architecture.md.
	Observer any
	// Seam is nil outside of simulations.
	Seam seam.Seam
}

// Processes has the processes of a shard that run, and those that wait while their actor is in memory.
type Processes struct {
	Config
	mu    sync.Mutex
	byKey map[string]map[uint64]*Process
	// queued has the keys of the actors that wait for a place to run a process.
	queued map[string]bool
	// strays counts the functions of steps that have outlived their run, see interrupt.go.
	strays map[processID]int
	// leaking has the processes that have stopped at a step in a goroutine, see refusal.go.
	leaking map[processID]bool
	// shared has the turns that the runs of queues share.
	shared sharedTurns
	// heldBelow is higher than the numbers of all processes that an import has held or brought.
	heldBelow atomic.Uint64
	// draining is closed when the shard is about to move. No step begins after that.
	draining chan struct{}
	drain    sync.Once
	// attempts counts those of all steps.
	attempts atomic.Uint64
	// running counts the runs. idle gets a token when the last one ends while the shard drains.
	running int
	idle    chan struct{}
}

// New returns the processes of a shard.
func New(c Config) *Processes {
	return &Processes{Config: c, byKey: make(map[string]map[uint64]*Process), queued: make(map[string]bool),
		strays: make(map[processID]int), leaking: make(map[processID]bool), draining: make(chan struct{}), idle: make(chan struct{}, 1)}
}

// Process is a process in memory.
type Process struct {
	*Processes
	Key    string
	Number uint64
	// run is nil while the process only waits.
	run     *Run
	metrics *telemetry.ProcessCounters
	// conditions has what the process waits for, by the name of the step.
	conditions map[string]*Condition
	// hasEndedWait is true if another turn has ended a wait since the driver has last asked. The run is woken only when the actor is free.
	hasEndedWait atomic.Bool
	// arrivals has the answers of children for the present run. isCancelled is true after NoteCancelled.
	arrivals    map[string]*statev1.Step
	isCancelled bool
	parking     parking
}

// LookAgain is how often a node looks whether it has the method of a process or a queue. The first owner with that method may come
// with an update.
const LookAgain = time.Minute

// Queues are those of an actor.
type Queues interface {
	// Admit is asked right before a run begins, or an attempt that a run has asked for. If it refuses, the process stays due.
	Admit(method string, number uint64) bool
	// Granted returns how many attempts the rate of a method allows now, and false if it has none.
	Granted(method string) (attempts int, hasRate bool)
}

// Start starts the processes of an actor that are due. Of each method, one runs at a time, or as many as its queue has at once.
// It returns the time at which the next one is due, or 0. The caller holds the lock of j, which has the complete logs of
// those that are due. If begin is not nil, the caller must call it when everything in j is stored, or with the error if that fails. No
// process has an effect before that. isEarly is true if one has begun already, and is about to take a turn with its first entries, see
// beginsEarly.
func (s *Processes) Start(key string, j *journal.Actor, now int64, queues Queues) (next int64, begin func(error), isEarly bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var ready []func(error)
	inMemory := s.byKey[key]
	running := make(map[string]int) // only of the methods with a process that is due
	awaitsNotice := HasCancelNotice(j, nil)
	uncounted := make(map[string]int) // the runs that will ask the rate of their queue
	for number, row := range j.NextProcesses {
		p := inMemory[number]
		if p != nil && p.run != nil && p.run.needsNothing(row) {
			continue
		}

		at := j.ProcessDue(row)
		method := row.GetMessage().GetMethod()
		isDue := at <= now && (p == nil || p.run == nil)
		if _, isCounted := running[method]; isDue && !isCounted {
			running[method] = s.countRuns(key, method, j)
		}
		hasCode := isDue && s.HasCode(number, row, j)
		if isDue && !hasCode && s.Seam != nil && s.Method(method) != nil {
			s.Seam.LacksVersion(s.Kind, key, method, journal.VersionOf(row))
		}
		canRun := hasCode && s.strays[processID{key, number}] == 0 && !s.wouldLeak(processID{key, number}, row)
		granted, asksLater := 0, false
		if canRun && !j.PassesQueue(row) {
			granted, asksLater = queues.Granted(method)
		}

		switch {
		case method == NoticeMethod:
		case p != nil && p.run != nil && row.GetMessage().GetCancelledNanos() != 0 && !p.isCancelled:
			ready = append(ready, func(err error) {
				if err == nil {
					s.NoteCancelled(key, number)
				}
			})
			fallthrough
		case p != nil && p.run != nil:
			if run := p.run; run.HasWaited.Load() { // it may have ended when everything is stored
				ready = append(ready, func(err error) {
					if err == nil {
						run.noteRetried(row.GetRetriedNanos())
					}
					run.WakeWaits()
				})
			}
			switch opens := j.Queue(method).Opens(); {
			case p.run.Admission.Load() != asked:
			case max(at, opens) <= now && queues.Admit(method, number):
				p.run.isCounted = true
				ready = append(ready, p.run.admitRetry())
			case next == 0 || max(at, opens, now) < next:
				next = max(at, opens, now)
			}
			if p.run.AsksQueue && !p.run.isCounted {
				uncounted[method]++
			}
		case s.IsDraining(), awaitsNotice: // the job of the notice wakes the actor
		case at <= now && attempt.LacksMark(row.GetRetry()): // a suspect of a crash waits until its actor has stored the mark
		case at <= now && running[method] >= j.Queue(method).AtOnce(): // a dead letter has come back, and the end of a run wakes the actor
		case asksLater && uncounted[method] > 0 && granted <= uncounted[method]: // these runs wake the actor
		case asksLater && granted == 0 && !s.queued[key]:
			next = now
		case canRun && !asksLater && !s.queued[key] && !j.PassesQueue(row) && !queues.Admit(method, number):
			next = now
		case at <= now && (!canRun || !s.takePlace(key)):
			at = now + int64(LookAgain)
			fallthrough
		case at > now:
			if next == 0 || at < next {
				next = at
			}
		default:
			running[method]++
			if asksLater {
				uncounted[method]++
			}
			whenStored, hasBegun := s.prepare(key, number, row, j, asksLater)
			ready = append(ready, whenStored)
			isEarly = isEarly || hasBegun
		}
	}
	for number, p := range s.byKey[key] {
		if p.run == nil && j.Process(number) == nil {
			s.forget(p)
		}
	}
	if ready == nil {
		return next, nil, false
	}
	return next, func(err error) {
		for _, f := range ready {
			f(err)
		}
	}, isEarly
}

// needsNothing reports whether Start has nothing to tell a run whose process has this row. That holds for most runs of a busy queue.
func (r *Run) needsNothing(row *statev1.StoredTask) bool {
	return row.GetMessage().GetCancelledNanos() == 0 && !r.HasWaited.Load() && !r.AsksQueue && r.Admission.Load() != asked
}

// countRuns returns how many stored processes of a method run at an actor. s.mu is held.
func (s *Processes) countRuns(key, method string, j *journal.Actor) (n int) {
	all := s.byKey[key]
	for _, number := range j.InStartOrder(method) {
		if p := all[number]; p != nil && p.run != nil {
			n++
		}
	}
	return n
}

// Runs reports whether a process runs.
func (s *Processes) Runs(key string, number uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.byKey[key][number]
	return p != nil && p.run != nil
}

// AtWork returns the keys of the actors with a process of a queue that runs, and does not only wait.
func (s *Processes) AtWork() (keys []string) {
	s.eachRun(func(r *Run) {
		r.Mu.Lock()
		defer r.Mu.Unlock()
		if r.Method.Spec.Options.Queue != nil {
			keys = append(keys, r.Process.Key)
		}
	})
	return keys
}

// takePlace returns false if too many processes run on the node. The actor is woken when one of them has ended. s.mu is held.
func (s *Processes) takePlace(key string) bool {
	if s.queued[key] {
		return false
	}
	free := s.Places.run(func() {
		s.mu.Lock()
		delete(s.queued, key)
		s.mu.Unlock()
		if s.Context.Err() == nil {
			s.Wake(key)
		}
	})
	if !free {
		s.queued[key] = true
	}
	return free
}

// prepare makes the next run of a process, and returns the function for the result of the commit of j. That begins the run, unless it has
// begun early. s.mu is held.
func (s *Processes) prepare(key string, number uint64, row *statev1.StoredTask, j *journal.Actor, asksQueue bool) (_ func(error), isEarly bool) {
	invariant.Check(j.HasCompleteLog(number), "a run has all steps of its process")

	var r *Run
	p := s.byKey[key][number]
	if p != nil {
		r = p.resumingRun(row, j)
	}
	if r == nil {
		steps := maps.Collect(j.Steps(number))
		if p == nil {
			p = s.add(key, number, row, steps)
		}
		isEarly = s.beginsEarly(row, steps)
		r = p.newRun(row, steps)
	}
	r.HasPassedQueue = j.PassesQueue(row)
	r.AsksQueue = asksQueue
	r.sharesTurns = j.Queue(row.GetMessage().GetMethod()).AtOnce() > 1
	p.run = r
	delete(s.leaking, processID{key, number})
	p.metrics.Add(1, -1)
	s.running++

	if isEarly {
		s.Go(p.runAndConclude, r.driver.awaitParked)
		return func(err error) {
			if err != nil { // the actor is loaded again only after this, so no turn of the run stores anything
				r.cancel(err)
			}
		}, true
	}
	return func(err error) {
		if err != nil {
			p.leave(false, false)
			return
		}
		s.Go(p.runAndConclude, r.driver.awaitParked)
	}, false
}

// beginsEarly reports whether the code of a process runs before its start is stored, so that its first entries can share that commit. It has
// no effect until these are stored, and they come after the start.
//
// The code could crash the node, and that would leave no trace. So it waits after a crash, and if it has the mark of a suspect.
func (s *Processes) beginsEarly(row *statev1.StoredTask, steps map[string]*statev1.Step) bool {
	m := row.GetMessage()
	if !journal.HasLog(row) || len(steps) > 0 || s.AfterCrash {
		return false
	}
	_, isLarge := collection.ValueIn(m.GetPayload()) // it is read from the store
	return row.GetRetry() == nil && m.GetCancelledNanos() == 0 && !isLarge
}

// add puts a process that does not run into memory. s.mu is held.
func (s *Processes) add(key string, number uint64, row *statev1.StoredTask, steps map[string]*statev1.Step) *Process {
	p := &Process{Processes: s, Key: key, Number: number, conditions: openConditions(row, steps)}
	if m := s.Method(row.GetMessage().GetMethod()); m != nil {
		p.metrics = m.Metrics
	}
	p.metrics.Add(0, 1)
	if s.byKey[key] == nil {
		s.byKey[key] = make(map[uint64]*Process)
	}
	s.byKey[key][number] = p
	return p
}

// present returns a process of an actor, and puts it into memory if it is not there.
func (s *Processes) present(key string, number uint64, a Actor) *Process {
	s.mu.Lock()
	p := s.byKey[key][number]
	s.mu.Unlock()
	if p != nil {
		return p
	}
	row := a.Process(number)
	steps := a.Steps(number) // without s.mu, which Start takes under the lock of the journal
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.byKey[key][number]; p != nil {
		return p
	}
	return s.add(key, number, row, steps)
}

// forget removes a process from memory. s.mu is held.
func (s *Processes) forget(p *Process) {
	if s.byKey[p.Key][p.Number] != p {
		return
	}
	p.metrics.Add(0, -1)
	delete(s.byKey[p.Key], p.Number)
	if len(s.byKey[p.Key]) == 0 {
		delete(s.byKey, p.Key)
	}
	p.dropKept()
	p.releaseParked()
}

// End ends the runs of processes that are not stored any more, and their steps. cause is the reason for the code.
func (s *Processes) End(key string, cause error, numbers ...uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, number := range numbers {
		delete(s.leaking, processID{key, number})
		switch p := s.byKey[key][number]; {
		case p == nil:
		case p.run == nil:
			s.forget(p)
		default:
			p.run.cancel(cause)
		}
	}
}

// Forget removes the waiting processes of an actor that leaves memory.
func (s *Processes) Forget(key string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.byKey[key] {
		if p.run == nil {
			s.forget(p)
		}
	}
}

// Rearm makes the runs that wait look at the clock, because the cluster's time has jumped.
func (s *Processes) Rearm() { s.eachRun((*Run).WakeWaits) }

// eachRun calls f for each run, while it holds s.mu.
func (s *Processes) eachRun(f func(*Run)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, all := range s.byKey {
		for _, p := range all {
			if p.run != nil {
				f(p.run)
			}
		}
	}
}

// Running returns the begins of the steps of an actor that run now, by the number of their process and their name.
func (s *Processes) Running(key string) map[uint64]map[string]int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	running := make(map[uint64]map[string]int64)
	for number, p := range s.byKey[key] {
		if r := p.run; r != nil {
			r.Mu.Lock()
			running[number] = make(map[string]int64)
			for _, s := range r.driver.open {
				if s.Row != nil {
					running[number][s.Name] = s.Row.GetBeganNanos()
				}
			}
			r.Mu.Unlock()
		}
	}
	return running
}

// SlowStep is a step that runs, and does not only wait.
type SlowStep struct {
	Key, Method, Name string
	// Since is the begin, in nanoseconds of the cluster's time.
	Since int64
}

// Slow returns the steps that have run for longer than d.
func (s *Processes) Slow(d time.Duration) (all []SlowStep) {
	before := s.Clock.Now() - int64(d)
	s.eachRun(func(r *Run) {
		r.Mu.Lock()
		defer r.Mu.Unlock()
		for _, step := range r.driver.open {
			if step.IsWorking && IsAttempted(step.Row.GetKind()) && step.Began < before {
				all = append(all, SlowStep{r.Process.Key, r.Method.Spec.Name, step.Name, step.Began})
			}
		}
	})
	return all
}
