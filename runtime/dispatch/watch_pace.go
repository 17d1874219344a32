package dispatch

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/actor/slots"
)

// This file decides when the evaluations of feeds begin. Under load, readers get fewer results, so that writers go on.

const (
	// The feeds of a busy actor begin their evaluations at common ticks. So the readers of a log get the same page, and share the next feed.
	// Each reader adds tickPerReader to the time between ticks, which bounds the processor time for one actor. It is about twice
	// what a result costs a gateway, and ten times what it costs to wake a reader in Go.
	firstTick, tickPerReader = 10 * time.Millisecond, 60 * time.Microsecond
	// maxEvaluations and maxEvaluationsPerActor bound the evaluations of a node at the same time. After slowEvaluation, an evaluation counts only
	// for its actor, so that a node that hangs does not stop the watches of the others.
	maxEvaluations, maxEvaluationsPerActor = 64, 16
	slowEvaluation                         = 100 * time.Millisecond
	// After an evaluation with locks, no evaluation of the node locks actors for lockRest times as long. A feed that has waited lockPatience for that
	// tries an evaluation without locks again.
	lockRest, lockPatience = 9, time.Second
	// longWait is the wait at actors or nodes from which an evaluation counts them as overloaded. The next evaluation then begins as much later.
	longWait = 50 * time.Millisecond
	// maxRest bounds both rests.
	maxRest = 2 * time.Second
)

// evaluationSlots has a token for each evaluation of a node, and one for the evaluation that locks its actors.
type evaluationSlots struct{ running, locking slots.Slots }

func newEvaluationSlots() evaluationSlots {
	return evaluationSlots{running: make(slots.Slots, maxEvaluations), locking: make(slots.Slots, 1)}
}

type pacerID struct{ kind, key string }

// pacer paces the evaluations of the feeds that call one actor.
type pacer struct {
	id      pacerID
	readers atomic.Int64
	running slots.Slots

	mu sync.Mutex
	// tick is the latest or the next one. No tick comes before restsUntil.
	tick, restsUntil time.Time
}

// pacerOf returns the pacer of an actor. The caller holds w.mu.
func (w *watches) pacerOf(p Pid) *pacer {
	invariant.Held(&w.mu)

	id := pacerID{p.kind.Name, p.key}
	if w.pacers[id] == nil {
		w.pacers[id] = &pacer{id: id, running: make(slots.Slots, maxEvaluationsPerActor)}
	}
	return w.pacers[id]
}

// untilTick returns the time until the next tick. That is 0 for a quiet actor.
func (p *pacer) untilTick() time.Duration {
	now := time.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.tick.After(now) {
		next := p.tick.Add(firstTick + time.Duration(p.readers.Load())*tickPerReader)
		p.tick = now.Add(max(0, next.Sub(now), p.restsUntil.Sub(now)))
	}
	return p.tick.Sub(now)
}

// rest delays the next tick.
func (p *pacer) rest(d time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.restsUntil = time.Now().Add(min(d, maxRest))
}

// evaluationSlot is the permission for one evaluation.
type evaluationSlot struct {
	*feed
	// locks is true if the evaluation may lock its actors.
	locks bool
	began time.Time
	// slow releases the node's token of an evaluation without locks.
	slow *time.Timer
}

// enter waits until an evaluation may begin. It returns false if ctx ends first. Otherwise the caller has to leave the slot.
func (f *feed) enter(ctx context.Context, wantsLocks bool) (evaluationSlot, bool) {
	if pause := f.pacer.untilTick(); (pause > 0 && !sleep.For(ctx, pause)) || ctx.Err() != nil {
		return evaluationSlot{}, false
	}
	if wantsLocks {
		patient, cancel := context.WithTimeout(ctx, lockPatience)
		defer cancel()
		if f.watches.locking.Take(patient) {
			return evaluationSlot{feed: f, locks: true, began: time.Now()}, true
		}
	}
	if !f.pacer.running.Take(ctx) {
		return evaluationSlot{}, false
	}
	if !f.watches.running.Take(ctx) {
		f.pacer.running.Release()
		return evaluationSlot{}, false
	}
	return evaluationSlot{feed: f, slow: time.AfterFunc(slowEvaluation, f.watches.running.Release)}, true
}

// leave ends an evaluation with this result.
func (s evaluationSlot) leave(r actor.WatchResult) {
	if wait := max(r.Waited, r.NodeWait); wait >= longWait {
		s.pacer.rest(wait)
	}
	if s.locks {
		time.AfterFunc(min(lockRest*time.Since(s.began), maxRest), s.watches.locking.Release)
		return
	}
	s.pacer.running.Release()
	switch {
	case !s.slow.Stop():
	case r.NodeWait >= longWait: // the feeds of many different actors have to slow down, too
		s.slow.Reset(min(r.NodeWait/8, slowEvaluation))
	default:
		s.watches.running.Release()
	}
}
