package queue

import (
	"slices"
	"sync/atomic"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/feature/queue/rate"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file decides which element runs next, and whether the rate lets it begin.

// postEvery is the number of attempts after which a busy queue posts its status at the latest, and postAfter the time.
const postEvery, postAfter = 64, 100 * time.Millisecond

// Queues is what an actor in memory knows about its queues, besides their rows. Only the goroutine of its activation uses it.
type Queues struct {
	actor     feature.Actor
	starter   Starter
	kind      *Kind
	statuses  *Statuses
	ownership *Ownership
	meters    map[string]*rate.Meter
	// stored is the number up to which the elements in the fronts are stored, and all that were added before storedAt are stored somewhere.
	// isAwaited is true while a commit is to raise both.
	stored    atomic.Uint64
	storedAt  atomic.Int64
	isAwaited atomic.Bool
	// requests counts the changes by operators, and storedRequests those that are stored. The same commit raises it.
	requests       uint64
	storedRequests atomic.Uint64
	// taken counts the elements that were taken from backlogs, up to maxReadAhead.
	taken int
	// runs counts the attempts of each method since the time posted, and allRuns those of all.
	runs    map[string]int
	allRuns int
	posted  int64
}

// New returns the queues of an actor of this kind. The statuses and the ownership are those of its shard.
func New(a feature.Actor, s Starter, k *Kind, statuses *Statuses, ownership *Ownership) *Queues {
	return &Queues{actor: a, starter: s, kind: k, statuses: statuses, ownership: ownership,
		meters: make(map[string]*rate.Meter), runs: make(map[string]int)}
}

// Next returns the next element of a queue, if one is due. Otherwise next is the time of one, or 0.
func (qs *Queues) Next(q *journal.Queue, now int64) (number uint64, row *statev1.StoredTask, next int64) {
	number, row, next = qs.actor.Journal().NextInQueue(q, now)
	switch rules := qs.kind.rulesOf(q.Method); {
	case row == nil:
		return 0, nil, next
	case rules == nil:
		return 0, nil, now + int64(process.LookAgain)
	case rules.GetIsProcess() || qs.isStored(number, row): // the start of a process has no effect outside
		return number, row, 0
	}
	return 0, nil, 0
}

// NoteRequest is called before the change of an operator is submitted. No handler of an element runs until it is stored, because the change
// may be what lets the element run, and its commit may fail.
func (qs *Queues) NoteRequest() { qs.requests++ }

// isStored reports whether an element is stored, and so are the changes by operators. Otherwise the actor is woken when they are. After a
// crash, the element also has to be stored in the front, or else the next crash of its handler would leave no trace.
func (qs *Queues) isStored(number uint64, row *statev1.StoredTask) bool {
	a := qs.actor
	out := a.Tasks().Outbox
	if qs.isAwaited.CompareAndSwap(false, true) {
		last := out.Sequencer.Last()
		now := a.Now()
		requests := qs.requests
		raise := func(err error) {
			if err == nil {
				qs.stored.Store(last)
				qs.storedAt.Store(now)
				qs.storedRequests.Store(requests)
			}
			qs.isAwaited.Store(false)
		}
		if a.IsStored() {
			raise(nil)
		} else {
			a.WakeWhenStored(raise)
		}
	}

	if qs.storedRequests.Load() != qs.requests {
		return false
	}
	return number <= qs.stored.Load() || (row.GetAddedNanos() < qs.storedAt.Load() && !out.AfterCrash)
}

// Begin reports whether the turn of an element from Next may run now. Then the caller has to call End after it. runsHandler is false if the
// turn only starts a process, or fails at once. After a failure, the actor has to be loaded again.
func (qs *Queues) Begin(task storedtask.Attempt, runsHandler bool) (mayRun bool, fail *rpc.Failure) {
	if !runsHandler {
		return true, nil
	}

	if meter := qs.meter(task.Method); meter != nil {
		hasBegun := meter.Begin(task.Inbox, qs.timeFor(meter))
		if !hasBegun {
			if fail := qs.grant(task.Method, meter, task.Inbox); fail != nil {
				return false, fail
			}
			hasBegun = meter.Begin(task.Inbox, qs.timeFor(meter))
		}
		if !hasBegun {
			return false, nil
		}
	}

	qs.countRun(task.Method)
	return true, nil
}

// End ends the attempt of a handler. It needs no lock.
func (qs *Queues) End(task storedtask.Attempt) {
	if meter := qs.meters[task.Method]; meter != nil {
		meter.End(task.Inbox, qs.timeFor(meter))
	}
}

// meter returns the meter of a queue, or nil if it has no rate.
func (qs *Queues) meter(method string) *rate.Meter {
	j := qs.actor.Journal()
	q := j.Queue(method)
	rules := qs.kind.byName[method].rulesAt(j)
	if q == nil || rules.GetRateCount() == 0 {
		return nil
	}
	if qs.meters[method] == nil {
		owner := qs.ownership.owner(qs.actor.NowAndCorrected())
		qs.meters[method] = rate.New(rules, q.GetRuns(), owner)
	}
	qs.meters[method].Follow(rules)
	return qs.meters[method]
}

// timeFor returns the time to pass to a meter, after telling it about the corrections of the clock up to that time.
func (qs *Queues) timeFor(meter *rate.Meter) int64 {
	now, corrected := qs.actor.NowAndCorrected()
	meter.Correct(corrected)
	return now
}

// ForgetRuns is for a deletion of the actor that has removed the counts of its rates. It needs no lock.
func (qs *Queues) ForgetRuns() { clear(qs.meters) }

// grant lets a meter allow the attempts of some elements that are due, as far as the rate does, and waits until all writes are stored. If the
// rate allows none, the queue closes until it does.
func (qs *Queues) grant(method string, meter *rate.Meter, due ...uint64) *rpc.Failure {
	a := qs.actor
	j := qs.actor.Journal()
	began := time.Now()
	now := qs.timeFor(meter)
	if meter.Granted(now) < len(due) {
		q := j.Queue(method)
		row := q.Edit()
		isOpen := meter.Grant(row, now, len(due), q.Waiting()+uint64(len(j.InStartOrder(method))))
		if !isOpen {
			for _, change := range (tasks{a.Tasks()}).unmark(due) {
				a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{change}})
			}
		}
		a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{journal.PutQueue(method, row)}})
		if !isOpen {
			return nil
		}
	}
	fail := a.Settle()
	meter.Stored(time.Since(began))
	return fail
}

// GrantProcesses prepares the runs of the processes with a rate that are due. They can then begin without a wait for a commit. After a
// failure, the actor has to be loaded again.
func (qs *Queues) GrantProcesses(now int64) *rpc.Failure {
	j := qs.actor.Journal()
	r := qs.actor.Tasks()
	runs := func(number uint64) bool { return r.Processes.Runs(r.Key, number) }
	due := make(map[string][]uint64)
	for _, q := range j.Queues() {
		meter := qs.meter(q.Method)
		startOrder := j.InStartOrder(q.Method)
		if meter == nil {
			continue
		}
		meter.EndUnless(runs, qs.timeFor(meter))
		for _, number := range startOrder[:min(len(startOrder), q.AtOnce())] {
			row := j.Process(number)
			if max(j.ProcessDue(row), q.Opens()) <= now && (!j.PassesQueue(row) || runs(number)) && r.Processes.NeedsAdmission(r.Key, number) {
				due[q.Method] = append(due[q.Method], number)
			}
		}
	}
	for method, numbers := range due {
		if fail := qs.grant(method, qs.meters[method], numbers...); fail != nil {
			return fail
		}
	}
	return nil
}

// Granted returns how many attempts of a method can begin without another grant, and false if it has no rate.
func (qs *Queues) Granted(method string) (attempts int, hasRate bool) {
	if qs.actor.Journal().Queue(method) == nil {
		return 0, false
	}
	meter := qs.meter(method)
	if meter == nil {
		return 0, false
	}
	return meter.Granted(qs.timeFor(meter)), true
}

// BeginProcess counts the run of a process, and reports whether it may begin.
func (qs *Queues) BeginProcess(method string, number uint64) bool {
	if qs.actor.Journal().Queue(method) == nil {
		return true
	}
	// A run begins when all writes are stored, and that could be after the end of its grant.
	if meter := qs.meter(method); meter != nil {
		if !qs.actor.IsStored() {
			return false
		}
		if hasBegun := meter.Begin(number, qs.timeFor(meter)); !hasBegun {
			return false
		}
	}
	qs.countRun(method)
	return true
}

func (qs *Queues) countRun(method string) {
	qs.kind.byName[method].Runs.Add(1)
	qs.runs[method]++
	qs.allRuns++
}

// Post publishes the status of the queues for operators. While the actor is busy, it does that only now and then.
func (qs *Queues) Post(now int64, isBusy bool) {
	if isBusy && qs.allRuns < postEvery && now-qs.posted < int64(postAfter) {
		return
	}
	j := qs.actor.Journal()
	key := qs.actor.Tasks().Key
	for _, q := range j.Queues() {
		qs.statuses.post(key, qs.kind.statusOf(j, q, now), qs.runs[q.Method])
	}
	clear(qs.runs)
	qs.allRuns = 0
	qs.posted = now
}

// Unpost returns a function that withdraws the statuses of the present queues. Call that when their rows are removed.
func (qs *Queues) Unpost() func() {
	key := qs.actor.Tasks().Key
	queues := slices.Clone(qs.actor.Journal().Queues())
	return func() {
		for _, q := range queues {
			qs.statuses.post(key, &statev1.QueueStatus{Method: q.Method}, 0)
		}
	}
}

// unmark returns the changes that take back the marks of some elements and processes, because the rate lets them wait. Otherwise a crash
// in that time would count as their failure. A process that runs keeps its mark, because only a retry of it waits.
func (r tasks) unmark(numbers []uint64) (changes []journal.Change) {
	for _, number := range numbers {
		row := r.Journal.Front(number)
		put := journal.PutFront
		if row == nil {
			row = r.Journal.Process(number)
			put = journal.PutProcess
		}
		if t := row.GetRetry(); attempt.IsMarked(t) && !r.Outbox.HasCrashed(t) && !r.Processes.Runs(r.Key, number) {
			changes = append(changes, put(number, attempt.WithRetry(row, attempt.Unmarked(t))))
		}
	}
	return changes
}
