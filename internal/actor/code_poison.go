package actor

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/base/invariant"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file gives up stored work whose code is abandoned again and again, or by an operator: a message, an element of a queue, a timer, or a
// process. Each attempt blocks its actor for minutes and leaves a goroutine behind, so it must not be retried for a day.
//
// Nobody waits for the result of a turn for minutes. The sender of a message and a process repeat their request meanwhile, and do not
// listen between two repeats. So the failure of their abandoned attempt goes to the next repeat, which does not run the code.

const (
	// maxAbandonedAttempts is the number of abandoned attempts on one node, without a success between them, after which work is given up.
	maxAbandonedAttempts = 3
	// maxAbandonedWork bounds how much work a node remembers. Only its retry policy limits work that is forgotten.
	maxAbandonedWork = 4096
)

// workID identifies stored work in all its attempts. The ticks of a timer are the same work.
type workID struct {
	actor rpc.ActorID
	// One of these fields is set.
	callID, timer string
	step          process.CodeID
}

// abandonedAttempts has the work with abandoned attempts.
type abandonedAttempts struct {
	// hasAny spares other work the lock.
	hasAny atomic.Bool
	mu     sync.Mutex
	of     map[workID]*abandonedWork
}

type abandonedWork struct {
	attempts int
	// untold is the failure of the latest attempt if a repeat has to get it, and otherwise nil.
	untold *rpc.Failure
}

// count counts an attempt whose code had the guard g, and decides whether it was the last one. It returns the failure of the turn. If the
// work is repeated, that only asks for the next repeat.
func (all *abandonedAttempts) count(id workID, g *guard, fail *rpc.Failure, isRepeated bool) *rpc.Failure {
	all.mu.Lock()
	defer all.mu.Unlock()
	w := all.add(id)
	w.attempts++

	switch {
	case g.isAbandonedByOperator():
		fail = rpc.AbandonedForGood("given up, because an operator has passivated the actor: " + fail.Message)
	case w.attempts >= maxAbandonedAttempts:
		fail = rpc.AbandonedForGood(fmt.Sprintf("given up after %d abandoned attempts: %s", w.attempts, fail.Message))
	}
	if !isRepeated {
		return fail
	}

	w.untold = fail
	return rpc.Lost("%s", fail.Message)
}

// add returns the entry of some work, which it creates if necessary. The caller holds all.mu.
func (all *abandonedAttempts) add(id workID) *abandonedWork {
	invariant.Held(&all.mu)

	if w := all.of[id]; w != nil {
		return w
	}

	if all.of == nil {
		all.of = make(map[workID]*abandonedWork)
	}
	for other := range all.of {
		if len(all.of) < maxAbandonedWork {
			break
		}
		delete(all.of, other)
	}

	w := new(abandonedWork)
	all.of[id] = w
	all.hasAny.Store(true)
	return w
}

// forget removes the count of work whose code has returned.
func (all *abandonedAttempts) forget(id workID) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.of, id)
	all.hasAny.Store(len(all.of) > 0)
}

// takeUntold returns the failure that the next repeat of some work has to get, or nil. It returns each failure once.
func (all *abandonedAttempts) takeUntold(id workID) *rpc.Failure {
	all.mu.Lock()
	defer all.mu.Unlock()
	w := all.of[id]
	if w == nil {
		return nil
	}

	fail := w.untold
	w.untold = nil
	return fail
}

// awaitsGivingUp reports whether the next repeat of some work gives it up.
func (all *abandonedAttempts) awaitsGivingUp(id workID) bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	w := all.of[id]
	return w != nil && w.untold != nil && w.untold.IsAbandonedForGood()
}

// workID identifies the message, the element or the timer of the call.
func (c *call) workID() workID {
	if c.origin == originTimer {
		return workID{actor: c.activation.id(), timer: c.storedTask.Timer}
	}
	return workID{actor: c.activation.id(), callID: c.idString()}
}

// countAttempt notes how the attempt of a message, an element or a timer has ended, and returns its failure. fail is nil after a success.
func (c *call) countAttempt(fail *rpc.Failure) *rpc.Failure {
	all := &c.activation.shard.node.watchdog.attempts
	switch {
	case fail != nil && c.guard.isAbandoned():
		return all.count(c.workID(), &c.guard, fail, c.isMessage)
	case fail == nil && all.hasAny.Load():
		all.forget(c.workID())
	}
	return fail
}

// untoldFailure returns the failure of an abandoned attempt that the sender of this message has not got yet, or nil. The receiver of a
// SendAll may have stored the message meanwhile, and then gets the failure itself.
func (c *call) untoldFailure() *rpc.Failure {
	all := &c.activation.shard.node.watchdog.attempts
	if !all.hasAny.Load() || !c.durableOneWay() {
		return nil
	}
	return all.takeUntold(c.workID())
}

// runCounted is runAside for code of a process. If the code is abandoned in a turn of the process, that turn has to run again.
func (a *processActor) runCounted(step process.CodeID, run *asideRun, f func()) *rpc.Failure {
	all := &a.activation.shard.node.watchdog.attempts
	id := workID{actor: a.activation.id(), step: step}
	fail := a.activation.runAside(run, f)
	if fail == nil {
		if all.hasAny.Load() {
			all.forget(id)
		}
		return nil
	}

	fail = all.count(id, run.guard, fail, true)
	if a.turn != nil {
		a.turn.endAbandoned(fail)
	}
	return fail
}

// earlierAbandonment returns an error if code of a process must not run now, because its previous attempt was abandoned.
func (a *processActor) earlierAbandonment(step process.CodeID) error {
	all := &a.activation.shard.node.watchdog.attempts
	id := workID{actor: a.activation.id(), step: step}
	if !all.hasAny.Load() {
		return nil
	}

	if a.turn == nil { // the turn of another call checks a condition, and cannot store a failure of the process
		if all.awaitsGivingUp(id) {
			return errors.New("the condition was abandoned")
		}
		return nil
	}

	fail := all.takeUntold(id)
	if fail != nil && fail.IsAbandonedForGood() {
		return process.Mistake("%w", fail.Err())
	}
	return fail.Err()
}
