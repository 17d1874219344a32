package actor

import (
	"errors"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file runs the jobs of an actor. It owns what they have in common: the rest between two steps, the pause after a failed one, and
// the time at which the actor is woken for the next one.

// rest is what the runner remembers about a job of an actor.
type rest struct {
	// until is the end of the rest or the pause in Unix nanoseconds. It is 0 if the latest step needs none.
	until atomic.Int64
	// failures counts the steps that have failed in a row.
	failures int
}

// untilStored is the end of the rest while the commit of a step is on its way. That commit wakes the actor.
const untilStored = math.MaxInt64

// restEnd returns the end of the rest of a job. The caller holds d.participant, unless d is new.
func (d *durable) restEnd(job int) int64 {
	if d.rests == nil { // always true during the load, when no other goroutine knows d
		return 0
	}
	d.participant.AssertLocked()
	return (*d.rests)[job].until.Load()
}

// restOf returns the rest of a job for a change. The caller holds d.participant.
func (d *durable) restOf(job int) *rest {
	d.participant.AssertLocked()

	if d.rests == nil {
		d.rests = new(make([]rest, len(d.activation.shard.kind.jobs)))
	}
	return &(*d.rests)[job]
}

// runJobs makes one step of each job that is due and of one of these sorts. It reports whether any was.
func (d *durable) runJobs(sorts ...feature.Sort) (wasDue bool) {
	now := d.activation.shard.node.Clock.Now()
	d.participant.Lock()
	defer d.participant.Unlock()

	jobs := d.activation.shard.kind.jobs
	for i := range jobs {
		job := &jobs[i]
		if !slices.Contains(sorts, job.Sort) {
			continue
		}
		if from := job.Due(d.journal).From; from != 0 && max(from, d.restEnd(i)) <= now {
			wasDue = true
			d.runStep(i, job)
		}
	}
	return wasDue
}

// runStep makes one step of the i-th job. The caller holds d.participant.
func (d *durable) runStep(i int, job *feature.Job) {
	d.participant.AssertLocked()

	a := d.activation
	l := (*locked)(d)
	began := time.Now()
	if job.Sort != feature.Urgent {
		d.restOf(i).until.Store(untilStored)
	}
	err := job.Step(l)
	if err == nil && d.rests == nil { // most actors with queues never need the memory
		return
	}

	r := d.restOf(i)
	switch pause, isPause := errors.AsType[feature.Pause](err); {
	case isPause:
		r.until.Store(l.Now() + int64(pause))
	case err != nil:
		a.warnOfRead(err, "background work cannot read the state store; trying again later", "job", job.Name)
		if !isFenced(err) && a.shard.ctx.Err() == nil {
			a.shard.node.Stalled.NoteFailure(stall.Task{Work: stall.ActorUpkeep, Subject: a.shard.kind.Spec().Name + ": " + job.Name}, err)
		}
		r.failures++
		r.until.Store(l.Now() + int64(recoveryBackoff.Pause(r.failures)))
	case job.Sort == feature.Urgent:
		r.failures = 0
		r.until.Store(0)
	default:
		r.failures = 0
		d.afterCommit(func(err error) {
			r.until.Store(l.Now() + int64(time.Since(began)))
			if err == nil {
				a.wakeBackground()
			}
		})
	}
}

// jobsDue returns when the actor has to be woken for a job of these sorts, or 0. The caller holds d.participant, unless d is new.
func (d *durable) jobsDue(sorts ...feature.Sort) (next int64) {
	jobs := d.activation.shard.kind.jobs
	for i := range jobs {
		rest := d.restEnd(i)
		if rest == untilStored || !slices.Contains(sorts, jobs[i].Sort) {
			continue
		}
		switch due := jobs[i].Due(d.journal); {
		case rest != 0 && due.From != 0 && due.From <= rest: // it has begun, and goes on
			next = storedtask.Earliest(next, rest)
		case due.Latest != 0:
			next = storedtask.Earliest(next, max(due.Latest, rest))
		}
	}
	return next
}

// planLazyJobs lets the shard's agenda wake the actor for them, because their times change without a wake-up. The caller holds
// d.participant, unless d is new.
func (d *durable) planLazyJobs() {
	if at := d.jobsDue(feature.Lazy); at != 0 {
		d.activation.shard.agenda.Advance(d.activation.self.key, at)
	}
}

// latestWake returns when the stored agenda has to wake an actor of the kind for a job, or 0. So each job goes on after a move or a crash.
func (k *Hosted) latestWake(j *journal.Actor) (next int64) {
	for i := range k.jobs {
		if k.jobs[i].Sort != feature.Urgent {
			next = storedtask.Earliest(next, k.jobs[i].Due(j).Latest)
		}
	}
	return next
}
