package actor

import (
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/actor/workers"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/stream"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/state"
)

// activation holds the mailbox of one actor and, while the actor is active, its instance. An idle
// activation has no goroutine. The first call wakes a worker, which runs turns until the mailbox is
// empty.
//
// The struct is small because a node can hold millions of idle activations. TestActivationSize
// limits its size.
type activation struct {
	shard *Shard
	self  Self
	mailbox
	background background
	// lock reserves the actor for a transaction that has changed it, until the result of the
	// transaction is known.
	lock *actorLock
	// refused holds the failures of calls whose results the state store will never accept, or is nil. See
	// rememberRefusal.
	refused atomic.Pointer[refusals]
	// streams are the open streams of the actor.
	streams map[*stream.Producer]struct{}

	// actor is the instance, and nil while the actor is not active. durable is its stored part. Only
	// the goroutine that runs the activation uses these two fields.
	actor   any
	durable *durable
	workers.Link
	recovering
}

// recovering is what an actor remembers of failures.
type recovering struct {
	// needsLoad is true if durable must be loaded again before the next turn.
	needsLoad bool
	// inBackground is true while runBackground runs, which itself plans the next background work.
	inBackground bool
	// ranDeadLetter is true if the latest stored task was a dead letter. Other tasks are next.
	ranDeadLetter bool
	// failures counts the failures since the latest successful commit. See retryBackground.
	failures atomic.Int32
	// unsharedTurns is the number of the next turns that must not share a commit. See commitFailure.
	unsharedTurns atomic.Int32
	// deferredMessage is the number of the accepted message whose handler has failed last. Calls do
	// not wait for it until its retry. The field is not part of durable, because that is dropped after
	// a failure.
	deferredMessage uint64
}

func newActivation(s *Shard, key string) *activation {
	a := &activation{shard: s, mailbox: mailbox{lastUsed: s.node.coarseClock.Load()}}
	a.self = Self{kind: s.kind.spec, key: key, owner: a}
	return a
}

// path returns the name of the actor in call chains and error messages.
func (a *activation) path() string { return a.shard.id.Kind + "/" + a.self.key }

// id returns the actor's ID in the cluster.
func (a *activation) id() rpc.ActorID { return rpc.ActorID{Kind: a.shard.id.Kind, Key: a.self.key} }

// wake lets a worker run the activation, unless it is running already. The parameter quick is true
// if the next turn is expected to be quick. The caller holds a.mu.
func (a *activation) wake(quick bool) {
	if a.phase != phaseIdle {
		return
	}
	a.phase = phaseRunning
	a.shard.enter()
	if quick {
		a.shard.node.workers.Share(a)
	} else {
		a.shard.node.workers.Run(a)
	}
}

// markIdle marks the activation as not running, and frees memory that it does not need while it is
// idle. The caller holds a.mu.
func (a *activation) markIdle() {
	a.phase = phaseIdle
	a.lastUsed = a.shard.node.coarseClock.Load()
	if a.background.pending != nil && !a.background.hasWork() {
		a.background.pending = nil
	}
}

// mailbox holds the calls that wait for an actor.
type mailbox struct {
	mu         sync.Mutex
	head, tail *call
	queued     int32
	phase      phase
	departure  departure
	// lastUsed is the end of the last turn on the node's coarse clock.
	lastUsed int64
	current  *call
}

// phase is what an activation does now.
type phase uint8

const (
	phaseIdle    phase = iota // no goroutine runs the activation
	phaseRunning              // a worker or a caller runs a turn, or will soon
	phaseRemoved              // the activation has left memory
)

// departure tells when an actor leaves memory.
type departure uint8

const (
	departNever     departure = iota
	departIfUnused            // when its mailbox is empty, unless another call arrives before
	departWhenEmpty           // as soon as its mailbox is empty
)

// hasQueued reports whether the mailbox contains a call that matches.
func (a *activation) hasQueued(fits func(*call) bool) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.hasQueuedLocked(fits)
}

// hasQueuedLocked is hasQueued for callers that hold a.mu.
func (a *activation) hasQueuedLocked(fits func(*call) bool) bool {
	for c := a.head; c != nil; c = c.next {
		if !c.isWithdrawn() && fits(c) {
			return true
		}
	}
	return false
}

// hasQueuedCalls reports whether calls wait in the mailbox.
func (a *activation) hasQueuedCalls() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.queued > 0
}

// isNeededByOlder reports whether a call of an older transaction waits in the mailbox. The caller
// holds a.mu.
func (a *activation) isNeededByOlder(age transaction.Age) bool {
	return a.hasQueuedLocked(func(c *call) bool {
		t := c.transactionInfo()
		return t != nil && t.Age.Before(age)
	})
}

func (a *activation) stateActor() state.Actor { return state.Actor{Shard: a.shard.id, Key: a.self.key} }

// background is the work of an activation besides the calls in its mailbox: stored tasks, and updates of the
// actor's messages. activation.mu guards it.
type background struct {
	// wanted is true if there may be something to do.
	wanted bool
	// yielded is true if a call from the mailbox was next since then. Calls and background work alternate.
	yielded bool
	// retryPlanned is true while the timer of retryBackground runs. hasFailedAgain is true after another failure in this time.
	// Stored tasks then wait for the timer, because each load of the actor would repeat them without a pause.
	retryPlanned, hasFailedAgain bool
	// loaded is true if the shard's outbox has the actor's messages.
	loaded bool
	// pending is nil while the actor is idle, unless work waits for the actor to be loaded.
	pending *pendingWork
}

// pendingWork has the work that waits for the actor to be loaded.
type pendingWork struct {
	// onLoad is called when the actor is loaded, and updates are then stored.
	onLoad  []func()
	updates []outbox.Update
	// failed has the stored tasks whose results cannot be stored.
	failed []failedTask
	chores []chore
}

// chore is something that an actor does once between its turns, such as to be stored as the present program stores it. fail is
// nil if the actor is loaded, and otherwise the reason why it is not.
type chore func(a *activation, fail *rpc.Failure)

// failedTask is the call of a stored task, with the reason why it counts as failed.
type failedTask struct {
	call *call
	fail *rpc.Failure
}

// work returns the pending work for a change, and allocates it if necessary.
func (b *background) work() *pendingWork {
	if b.pending == nil {
		b.pending = new(pendingWork)
	}
	return b.pending
}

// hasWork reports whether work waits for the actor to be loaded.
func (b *background) hasWork() bool {
	w := b.pending
	return w != nil && len(w.onLoad)+len(w.updates)+len(w.failed)+len(w.chores) > 0
}

// wakeBackground starts the background work of the activation.
func (a *activation) wakeBackground() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.phase != phaseRemoved {
		a.background.wanted = true
		a.wake(false)
	}
}

// retryBackground starts the background work again after a pause, because of a failure that may pass. The pause
// grows with each failure until a commit succeeds. At most one retry is planned at a time. It replaces the
// actor's entry in the agenda, because that entry may come from a turn that was not stored.
func (a *activation) retryBackground() {
	a.shard.agenda.Set(a.self.key, 0)
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.background.retryPlanned {
		a.background.hasFailedAgain = true
		return
	}
	a.background.retryPlanned = true
	time.AfterFunc(recoveryBackoff.Pause(int(a.failures.Add(1)), rand.Float64()), func() {
		a.mu.Lock()
		a.background.retryPlanned, a.background.hasFailedAgain = false, false
		a.mu.Unlock()
		a.shard.addWork(a.self.key, func(*activation) {})
	})
}

// whenStored returns a function for the result of a commit. It calls f after a success, unless f is nil. After a failure, the
// background work begins again later.
func (a *activation) whenStored(f func()) func(error) {
	return func(err error) {
		if err != nil {
			a.retryBackground()
			return
		}
		if a.failures.Store(0); f != nil {
			f()
		}
	}
}

// isRetryPlanned reports whether retryBackground has planned a retry.
func (a *activation) isRetryPlanned() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.background.retryPlanned
}

// wantsBackground reports whether there is background work for this owner of the shard. A shard that moves to another
// owner leaves the work to this owner. a.mu is held.
func (a *activation) wantsBackground() bool {
	return a.background.wanted && a.shard.phase.Load() == shardServing
}

// notifyLoaded calls the functions that wait for the actor to be loaded. The argument loaded is false if the
// actor can never be loaded.
func (a *activation) notifyLoaded(loaded bool) {
	a.mu.Lock()
	w := a.background.work()
	waiting := w.onLoad
	w.onLoad, a.background.loaded = nil, loaded
	a.mu.Unlock()
	for _, f := range waiting {
		f()
	}
}

// refusedCall identifies a call and its repeats. It includes the method and the hash of the
// request, because another call may have the same idempotency key.
type refusedCall struct {
	id           guarantee.CallID
	method, hash string
}

// refusals has the failures of refused calls. The mutex of their activation guards it.
type refusals map[refusedCall]*rpc.Failure

// requestPassivation makes the actor leave memory as soon as its mailbox is empty.
func (a *activation) requestPassivation() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.phase == phaseRemoved {
		return
	}
	a.departure = departWhenEmpty
	a.wake(false)
}

// epoch implements owner.
func (a *activation) epoch() uint64 { return a.shard.epoch }

// logsKeys implements owner.
func (a *activation) logsKeys() bool { return a.shard.node.LogsKeys }

// logger implements owner.
func (a *activation) logger() *slog.Logger { return a.shard.node.Logger }

// leaveUnlessUsed lets the actor leave memory, unless a call arrives before.
func (a *activation) leaveUnlessUsed() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.departure == departNever {
		a.departure = departIfUnused
	}
}

// endStreams cancels the open streams of an actor. A turn that is about to open a stream continues,
// unless the actor leaves memory.
func (a *activation) endStreams(cause error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for p := range a.streams {
		if p.IsOpen() || cause == stream.ErrPassivated {
			p.Cancel(cause)
		}
	}
}

// logFields returns the attributes of log lines about an actor, followed by others. They contain the actor's key only if
// the node is told to log keys, because keys can be personal data.
func (a *activation) logFields(others ...any) []any {
	all := []any{"kind", a.self.Kind(), "shard", a.shard.id.Number, "epoch", a.shard.epoch}
	if a.shard.node.LogsKeys {
		all = append(all, "key", a.self.key)
	}
	return append(all, others...)
}
