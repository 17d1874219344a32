package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/runtime/actor/admission"
)

// This file lets timers, accepted messages and steps wait until the node has room for them. They are never refused.

// maxWaitingTasks is the number of a kind's actors whose tasks wait for an admission or for room in memory, from which its agendas
// load no further actors.
const maxWaitingTasks = 256

// waitingTask is the place of an actor's next stored task in a lane. It implements admission.Owner.
type waitingTask struct {
	activation *activation
	entry      *admission.Entry
	// stop keeps the end of the shard from giving up the place. It returns false if that has happened.
	stop func() bool
}

// Decided implements admission.Owner.
func (w *waitingTask) Decided() { w.activation.wakeBackground() }

// admitTask returns an admitted entry for the call of a stored task. Without one, the actor's background work begins again when there is one.
func (a *activation) admitTask(c *call) *admission.Entry {
	a.mu.Lock()
	defer a.mu.Unlock()
	pending := a.background.work()
	if pending.task != nil {
		return nil
	}

	w := &waitingTask{activation: a}
	w.entry = c.method.lane.Enter(admission.Work{Arrived: time.Now()}, w)
	if !w.entry.Waits() {
		return w.entry
	}

	pending.task = w
	waiting := &a.shard.kind.waitingTasks
	waiting.Add(1)
	w.stop = context.AfterFunc(a.shard.ctx, func() {
		waiting.Add(-1)
		w.entry.Leave()
	})
	return nil
}

// takeTaskEntry returns the entry for which the actor has waited, if that is admitted now. The caller has to leave it.
func (a *activation) takeTaskEntry() *admission.Entry {
	a.mu.Lock()
	defer a.mu.Unlock()
	pending := a.background.pending
	if pending == nil || pending.task == nil || pending.task.entry.Waits() {
		return nil
	}
	w := pending.task
	pending.task = nil
	if w.stop() {
		a.shard.kind.waitingTasks.Add(-1)
	}
	return w.entry
}

// admitStep waits until the lane admits a step of a process, or ctx ends. Call the result after the step.
func admitStep(ctx context.Context, lane *admission.Lane) (end func()) {
	e := lane.Wait(ctx, admission.Work{Arrived: time.Now()})
	began := e.BeginHandler()
	return func() {
		e.EndHandler(began)
		e.Leave()
	}
}
