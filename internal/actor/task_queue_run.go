package actor

import (
	"sync/atomic"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/internal/task/rate"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file runs the elements of an actor's queues, between its calls:
//
//  1. keepUpQueues moves elements from the backlog to the front.
//  2. nextInQueues makes the call of the next element. From there on, it is an accepted message. Its handler may start a process.
//  3. runElement and grantProcesses let a run begin if the rate allows it.
//  4. postQueues tells operators.

// maxReadAhead is the number of elements that one read of a backlog returns at most. The first reads of an actor are shorter.
const maxReadAhead = 512

// postEvery is the number of runs after which a busy queue posts its status at the latest, and postAfter the time.
const postEvery, postAfter = 64, 100 * time.Millisecond

// queueing is what an actor in memory knows about its queues, besides their rows. Only the goroutine of the activation uses it.
type queueing struct {
	meters map[string]*rate.Meter
	// latest is the method whose queue has had the latest turn. wasLatest is true if no other task has run since then.
	latest    string
	wasLatest bool
	// stored is the number up to which the elements in the fronts are stored, and all that were added before storedAt are stored somewhere.
	// isAwaited is true while a commit is to raise both.
	stored    atomic.Uint64
	storedAt  atomic.Int64
	isAwaited atomic.Bool
	// unreadUntil is the end of the pause after a failed read of a backlog.
	unreadUntil int64
	// taken counts the elements that were taken from backlogs, up to maxReadAhead.
	taken int
	// runs counts the runs of each method since the time posted.
	runs   map[string]int
	posted int64
}

// queues returns the actor's queueing, and allocates it if necessary.
func (d *durable) queues() *queueing {
	if d.queueing == nil {
		d.queueing = &queueing{meters: make(map[string]*rate.Meter), runs: make(map[string]int)}
	}
	return d.queueing
}

// keepUpQueues makes the steps of the upkeep of the queues that are due. It returns when the actor has to look again, or 0.
func (d *durable) keepUpQueues() (next int64) {
	if d.adoptProcesses(); !d.hasQueues.Load() {
		return 0
	}
	a, qs := d.activation, d.queues()
	for i := 0; ; i++ {
		d.participant.Lock()
		all := d.journal.Queues()
		if i >= len(all) {
			d.participant.Unlock()
			return next
		}
		q := all[i]
		var rules *statev1.QueueRules
		if m := a.shard.kind.methods[q.Method]; m != nil {
			rules = m.queueRules
		}
		changes := d.tasks().KeepUpQueue(q, rules)
		var row *statev1.Queue
		wanted := q.Wants(a.shard.outbox.AfterCrash) // see isStored
		if changes == nil && wanted > 0 {
			row = q.Edit()
		}
		d.participant.Unlock()
		if changes != nil {
			d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes, Wakes: true})
		} else if row != nil && !d.refill(q.Method, row, wanted) {
			next = qs.unreadUntil
		}
	}
}

// adoptProcesses stores the queues of the methods that have got the option after their processes have started. So the rules apply to
// these, too.
func (d *durable) adoptProcesses() {
	a := d.activation
	if !a.shard.kind.HasQueues() || !d.hasProcesses.Load() {
		return
	}
	var changes []journal.Change
	d.participant.Lock()
	for _, m := range a.shard.kind.queued {
		for _, name := range m.names {
			if len(d.journal.Line(name)) > 0 && d.journal.Queue(name) == nil {
				changes = append(changes, journal.PutQueue(name, &statev1.Queue{Rules: m.queueRules}))
			}
		}
	}
	d.participant.Unlock()
	if changes != nil {
		d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes})
	}
}

// refill moves elements from a backlog to the front, and reports whether the backlog could be read.
func (d *durable) refill(method string, row *statev1.Queue, elements int) bool {
	a, qs := d.activation, d.queues()
	clock := a.shard.node.Clock
	if clock.Now() < qs.unreadUntil {
		return false
	}
	rows := d.beginRows()
	changes, err := d.tasks().Refill(a.shard.ctx, rows, method, row,
		collection.Step{Elements: elements, Bytes: journal.FrontStepBytes, Ahead: min(max(qs.taken, journal.FrontStep), maxReadAhead)})
	if err != nil {
		a.unreadRows(err)
		qs.unreadUntil = clock.Now() + int64(recoveryBackoff.Pause(int(a.failures.Add(1))))
		return false
	}
	qs.taken = min(qs.taken+elements, maxReadAhead)
	d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes, Rows: rows.Changes(), Wakes: true})
	return true
}

// nextInQueues returns the call of the next element that is due. The queues take turns. If there is none, it returns the time of the
// next one, or 0. The caller holds d.participant.
func (d *durable) nextInQueues(now int64) (c *call, next int64) {
	all := d.journal.Queues()
	first := 0
	for first < len(all) && all[first].Method <= d.queues().latest {
		first++
	}
	for i := range all {
		q := all[(first+i)%len(all)]
		number, row, wait := d.journal.NextInQueue(q, now)
		switch m := d.activation.shard.kind.methods[q.Method]; {
		case row == nil:
			next = storedtask.Earliest(next, wait)
		case m == nil || m.queueRules == nil:
			next = storedtask.Earliest(next, now+int64(process.LookAgain))
		case m.process != nil || d.isStored(number, row): // the start of a process has no effect outside
			c = d.taskCall(originMessage, storedtask.RunOf(number, row), row)
			c.isElement = true
			return c, 0
		}
	}
	return nil, next
}

// isStored reports whether an element is stored. Otherwise the actor is woken when it is. Before that, the turn that has added the
// element may still be undone. After a crash, the element also has to be stored in the front, or else the next crash of its handler
// would leave no trace. The caller holds d.participant.
func (d *durable) isStored(number uint64, row *statev1.StoredTask) bool {
	a, qs := d.activation, d.queues()
	if qs.isAwaited.CompareAndSwap(false, true) {
		last, now := a.shard.outbox.Sequencer.Last(), a.shard.node.Clock.Now()
		raise := func(err error) {
			if err == nil {
				qs.stored.Store(last)
				qs.storedAt.Store(now)
			}
			qs.isAwaited.Store(false)
		}
		if !d.participant.After(func(err error) { raise(err); a.wakeBackground() }) {
			raise(d.participant.Err())
		}
	}
	return number <= qs.stored.Load() || row.GetAddedNanos() < qs.storedAt.Load() && !a.shard.outbox.AfterCrash
}

// meter returns the meter of a queue, or nil if it has no rate. The caller holds d.participant.
func (d *durable) meter(method string) *rate.Meter {
	q, m := d.journal.Queue(method), d.activation.shard.kind.methods[method]
	if q == nil || m == nil || m.queueRules.GetRateCount() == 0 {
		return nil
	}
	meters := d.queues().meters
	if meters[method] == nil {
		meters[method] = rate.New(m.queueRules, q.GetRuns())
	}
	return meters[method]
}

// grant lets a meter allow the runs of some elements that are due, as far as the rate does, and waits until all turns are stored. If the
// rate allows none, the queue closes until it does.
func (d *durable) grant(method string, meter *rate.Meter, due ...uint64) taskResult {
	a := d.activation
	began, now := time.Now(), a.shard.node.Clock.Now()
	if meter.Granted(now) < len(due) {
		d.participant.Lock()
		q := d.journal.Queue(method)
		row := q.Edit()
		isOpen := meter.Grant(row, now, len(due), q.Waiting()+uint64(len(d.journal.Line(method))))
		var unmarked []journal.Change
		if !isOpen {
			unmarked = d.tasks().Unmark(due)
		}
		d.participant.Unlock()
		for _, change := range unmarked {
			d.submitUpkeep(change)
		}
		if d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{journal.PutQueue(method, row)}}); !isOpen {
			return taskChanged
		}
	}
	result := d.settled()
	meter.Stored(time.Since(began))
	return result
}

// runElement runs the turn of an element of a queue, unless the rate holds it back.
func (d *durable) runElement(c *call) taskResult {
	a, qs := d.activation, d.queues()
	method, number, clock := c.storedTask.Method, c.storedTask.Inbox, a.shard.node.Clock
	qs.latest = method
	if c.loadFailure == nil && c.method.process == nil {
		d.participant.Lock()
		meter := d.meter(method)
		d.participant.Unlock()
		if meter != nil && !meter.Begin(number, clock.Now()) {
			timeout := time.Until(c.turn.deadline)
			if result := d.grant(method, meter, number); result == taskDelayed || !meter.Begin(number, clock.Now()) {
				return result
			}
			c.turn.deadline = time.Now().Add(timeout)
		}
		if d.countRun(method); meter != nil {
			defer func() { meter.End(number, clock.Now()) }()
		}
	}
	if a.runTask(c) {
		return taskChanged
	}
	return taskDelayed
}

// grantProcesses prepares the runs of the processes with a rate that are due. They can then begin without a wait for a commit. It returns
// false if the actor has to be loaded again.
func (d *durable) grantProcesses(now int64) bool {
	if !d.hasQueues.Load() {
		return true
	}
	a := d.activation
	runs := func(number uint64) bool { return a.shard.processes.Runs(a.self.key, number) }
	due := make(map[string][]uint64)
	d.participant.Lock()
	for _, q := range d.journal.Queues() {
		meter, line := d.meter(q.Method), d.journal.Line(q.Method)
		if meter == nil {
			continue
		}
		meter.EndUnless(runs, now)
		for _, number := range line[:min(len(line), q.AtOnce())] {
			if d.journal.ProcessDue(d.journal.Process(number)) <= now && !runs(number) {
				due[q.Method] = append(due[q.Method], number)
			}
		}
	}
	d.participant.Unlock()
	for method, numbers := range due {
		if d.grant(method, d.queues().meters[method], numbers...) == taskDelayed {
			return false
		}
	}
	return true
}

// admitProcess counts the run of a process, and reports whether it may begin. The caller holds d.participant.
func (d *durable) admitProcess(method string, number uint64) bool {
	if d.journal.Queue(method) == nil {
		return true
	}
	a := d.activation
	// A run begins when all turns are stored, and that could be after the end of its grant.
	if meter := d.meter(method); meter != nil && (d.participant.IsUnstored() || !meter.Begin(number, a.shard.node.Clock.Now())) {
		return false
	}
	d.countRun(method)
	return true
}

func (d *durable) countRun(method string) {
	d.activation.shard.kind.methods[method].queueRuns.Add(1)
	d.queues().runs[method]++
}

// postQueues posts the status of the actor's queues. While the actor is busy, it does that only now and then. The caller holds
// d.participant.
func (d *durable) postQueues(now int64, isBusy bool) {
	if !d.hasQueues.Load() {
		return
	}
	a, qs := d.activation, d.queues()
	if isBusy && qs.runs[qs.latest] < postEvery && now-qs.posted < int64(postAfter) {
		return
	}
	for _, q := range d.journal.Queues() {
		a.shard.queues.Post(a.self.key, storedtask.StatusOf(d.journal, q, now), qs.runs[q.Method])
	}
	clear(qs.runs)
	qs.posted = now
}

// QueuesAtWork returns the actors with a process of a queue that runs now, for tests. The store does not show such a process as due while
// its queue lets no further run begin.
func (sys *System) QueuesAtWork() (actors []state.Actor) {
	for _, k := range sys.Kinds {
		if !k.HasQueues() {
			continue
		}
		for s := range k.served {
			for _, key := range s.processes.AtWork() {
				actors = append(actors, state.Actor{Shard: s.id, Key: key})
			}
		}
	}
	return actors
}
