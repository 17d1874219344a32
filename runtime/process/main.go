package process

import (
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/journal"
	"github.com/cajun-go/cajun/runtime/outbox"
)

// main runs the process until it ends, fails, or only waits, and stores which of them.
func (p *process) main() {
	for {
		r := p.run
		err := r.execute()
		if errors.Is(err, errWaits) && r.late && p.hold < longHold {
			p.hold = longHold
			err = errAgain
		}
		if !errors.Is(err, errAgain) {
			err = r.conclude(err)
		}
		if !errors.Is(err, errAgain) {
			p.leave(errors.Is(err, errWaits))
			if !errors.Is(err, errStopped) || p.Context.Err() == nil {
				p.Wake(p.key) // for the next process, or the next run
			}
			return
		}
		if !p.again(r) {
			p.leave(false)
			p.Wake(p.key)
			return
		}
	}
}

// leave ends the presence of a run. The process stays in memory if it waits.
func (p *process) leave(waits bool) {
	s := p.Processes
	defer s.Places.end() // without the lock
	s.mu.Lock()
	defer s.mu.Unlock()
	p.run.cancel(nil)
	p.metrics.Add(-1, 1)
	if p.run = nil; !waits {
		s.forget(p)
	}
	if s.running--; s.running == 0 && s.isDraining() {
		select {
		case s.idle <- struct{}{}:
		default:
		}
	}
}

// again replaces a run that has ended by the next one. It returns false if the process has ended meanwhile.
func (p *process) again(r *Run) bool {
	r.mu.Lock()
	next := newRun(p, r.row, maps.Clone(r.steps)) // a goroutine of the old run may still read its maps
	next.unsaved = maps.Clone(r.unsaved)
	r.mu.Unlock()
	maps.Copy(next.steps, next.unsaved)
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.ctx.Err() != nil {
		next.cancel(nil)
		return false
	}
	r.cancel(nil)
	p.run, p.waits = next, nil
	return true
}

// conclude stores how a run has ended. It returns errAgain if the process has to run again at once.
func (r *Run) conclude(end error) error {
	if errors.Is(end, errStopped) {
		return end
	}
	for attempt := 1; ; attempt++ {
		var dead *statev1.StoredTask
		if errors.Is(end, errWaits) && len(r.takeUnsaved()) == maxUnsaved {
			if r.commit("", r.rewrite) == nil {
				continue
			}
		}
		err := r.commit("", func(_ context.Context, a Actor, row *statev1.StoredTask) (changes []journal.Change, err error) {
			switch {
			case end == nil:
				changes = r.process.ended(r.process.number, row, r.allSteps(), a.ForgetPast(), false)
			case errors.Is(end, errWaits):
				changes, err = r.sleeps(a, row)
			default:
				changes, dead = r.failed(row, end)
			}
			return changes, err
		})
		switch {
		case err == nil:
			if dead != nil {
				r.process.DeadLetter(dead)
			}
			return end
		case errors.Is(err, errStopped), errors.Is(err, errAgain):
			return err
		}
		r.process.Logger.Warn("the end of a process cannot be stored; trying again", "kind", r.method.Spec.Kind.Name,
			"method", r.method.Spec.Name, "error", err)
		if !sleep.For(r.ctx, backoff.Pause(attempt, rand.Float64())) {
			return errStopped
		}
	}
}

// allSteps returns a copy of the steps.
func (r *Run) allSteps() map[string]*statev1.Step {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.steps)
}

// rewrite returns the row of the process unchanged, to store open waits with it.
func (r *Run) rewrite(_ context.Context, _ Actor, row *statev1.StoredTask) ([]journal.Change, error) {
	return []journal.Change{journal.PutProcess(r.process.number, row)}, nil
}

// sleeps returns the changes after which the process only waits. It returns errAgain if a wait has ended meanwhile.
func (r *Run) sleeps(a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
	if r.mustLook(a) {
		return nil, errAgain
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	next := proto.CloneOf(row)
	next.Retry, next.WaitsNanos = nil, 0
	for name := range r.used {
		s := r.steps[name]
		if waits := r.unsaved[name]; waits != nil {
			s = waits
		}
		switch {
		case s == nil || s.GetEndedNanos() != 0:
		case a.Step(r.process.number, name).GetEndedNanos() != 0:
			r.steps[name] = a.Step(r.process.number, name)
			delete(r.unsaved, name)
			return nil, errAgain
		case next.WaitsNanos == 0 || s.GetDueNanos() < next.WaitsNanos:
			next.WaitsNanos = s.GetDueNanos()
		}
	}
	return []journal.Change{journal.PutProcess(r.process.number, next)}, nil
}

// mustLook reports whether a wait has ended without a result, because that was too large for the turn that has changed the
// state.
func (r *Run) mustLook(a Actor) bool {
	p := r.process
	p.mu.Lock()
	waits := slices.Collect(maps.Values(p.waits))
	p.mu.Unlock()
	return slices.ContainsFunc(waits, func(w *wait) bool {
		ended, ok := p.lookSafely(w, a, p.Clock.Now())
		return ended != nil || !ok
	})
}

// failed returns the changes after a failed run. The process runs again later, or becomes a dead letter, which is returned
// too. The steps of a dead letter stay, so that it can continue.
func (r *Run) failed(row *statev1.StoredTask, cause error) (changes []journal.Change, dead *statev1.StoredTask) {
	p := r.process
	r.method.Metrics.Failed()
	next := outbox.AddTaskFailure(p.Clock, row, &outbox.FailedAttempt{Reason: cause.Error(), Timeout: time.Second})
	next.WaitsNanos = 0
	if final := new(Final); errors.As(cause, &final) {
		next.Retry.RetryNanos, next.FailedStep = 0, final.step
	}
	if !outbox.IsGivenUp(next.GetRetry()) {
		return []journal.Change{journal.PutProcess(p.number, next)}, nil
	}
	next.Since, next.Inbox = p.Clock.Now()/1e6, true
	return []journal.Change{journal.RemoveProcess(p.number), journal.PutDead(p.number, next)}, next
}
