package actor

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/group"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file locks a participant for a transaction, until the coordinator has decided. See transaction.go.

const (
	// inquireAfter is how long an actor stays locked before its node asks the root for the decision.
	// While an older transaction waits for the actor, this time is inquireEarly.
	inquireAfter = time.Second
	inquireEarly = 10 * time.Millisecond
	// inquiryTimeout bounds the wait for the answer.
	inquiryTimeout = 2 * time.Second
)

// actorLock reserves an actor for one transaction until the decision of its root. It is no mutex: the calls of others wait in the mailbox.
type actorLock struct {
	transaction.Info
	activation *activation
	began      time.Time
	// writes are the prepared commits in the order of their calls. The actor's state contains the
	// commit with the number present, counted from 1. For the stored state, present is 0. Only the
	// activation's goroutine uses these fields.
	writes  []preparedWrite
	present int
	// firstWrite is the memory of writes while there is only one.
	firstWrite [1]preparedWrite
	// hasWrites is true if writes is not empty. Other goroutines read it.
	hasWrites atomic.Bool
	// latest is the place of the latest call that has reached the actor. See activation.follow.
	latest transaction.Place
	// base is the state before the first write.
	base []byte
	// isSent is true if another node has got a prepared commit.
	isSent bool
	// ended is nil, or called after the end of the lock. It passes the actor's room in memory on to the commit.
	ended func()
	// root is set if the transaction has a storer, and the actor is the root. See transaction_storer.go.
	root *remoteRoot
	// isStaged is true after the staging on this node, and stored is the number of the write that belongs to the
	// transaction. The lock of the actor's group guards both. They are final once settle has ended the prepared commits in the journal,
	// because the staging needs one of those.
	isStaged bool
	stored   int

	// decision is nil until the root has decided. contended is true if an older transaction waits for
	// the actor. The activation's mutex guards decision, contended and timer. See decisionWithoutMutex for the exception.
	decision  *transaction.Decision
	contended bool
	timer     *time.Timer
	// leftWaits is set by settleWaits for the running handler.
	leftWaits leftWaits
}

// preparedWrite is the change of one call.
type preparedWrite struct {
	id transaction.CommitID
	// previous is the number of the write that this one is based on, or 0.
	previous int
	// place is that of the call.
	place transaction.Place
	// of is the stored part of the actor that has prepared the commit. The actor may have been loaded again since.
	of *durable
	// isAtStorer is true if the commit stays on this node, because that is the storer. See transaction_storer.go.
	isAtStorer bool
	effect     *effects
	// state is the encoded state that the write stores, and base is durable.base after it.
	state, base []byte
	// after gets the result of the commit. It is nil if the write changes only the state.
	after func(error)
	// preview describes this write and those that it is based on, if the transaction is a preview.
	preview *linkv1.ShownPart
}

// admits reports whether a call belongs to the transaction.
func (l *actorLock) admits(c *call) bool {
	return c.transactionInfo() != nil && c.transactionInfo().ID == l.ID
}

// defersResult reports whether the result of the call has to wait for the storer. l may be nil.
func (l *actorLock) defersResult(c *call) bool { return l != nil && l.root != nil && l.root.call == c }

// isAtStorer reports whether the actor's state contains a write for which this node is the storer. l may be nil.
func (l *actorLock) isAtStorer() bool {
	return l != nil && l.present > 0 && l.writes[l.present-1].isAtStorer
}

// chain returns the number of a write, and the numbers of all writes that it is based on.
func (l *actorLock) chain(n int) (numbers []int) {
	for ; n > 0; n = l.writes[n-1].previous {
		numbers = append(numbers, n)
	}
	return numbers
}

// commitID returns the ID of the n-th prepared commit, or nil for 0.
func (l *actorLock) commitID(n int) []byte {
	if n == 0 {
		return nil
	}
	return l.writes[n-1].id[:]
}

// numberOf returns the number of the write with one of the IDs, or 0.
func (l *actorLock) numberOf(ids ...transaction.CommitID) int {
	return 1 + slices.IndexFunc(l.writes, func(w preparedWrite) bool { return slices.Contains(ids, w.id) })
}

// lockFor locks the actor for the call of a transaction at this place, unless it is locked already.
func (a *activation) lockFor(info transaction.Info, place transaction.Place) *actorLock {
	if a.lock != nil {
		invariant.Check(a.lock.ID == info.ID, "only one transaction locks an actor")
		return a.lock
	}

	l := &actorLock{Info: info, activation: a, latest: place, began: time.Now()}
	l.writes = l.firstWrite[:0]
	if a.durable != nil {
		l.base = a.durable.base
	}
	a.shard.enter() // a drain waits for the decision
	decided := a.shard.node.transactions.AddLock(info.ID, l)

	a.mu.Lock()
	defer a.mu.Unlock()
	if decided == nil && a.shard.phase.Load() == shardGone {
		decided = new(transaction.Decision)
	}
	if decided != nil {
		l.decision = decided
	}
	a.lock = l
	l.timer = time.AfterFunc(inquireAfter, l.inquire)
	if a.isNeededByOlder(info.Age) { // woundYounger ran before the lock existed
		l.contend()
	}
	return l
}

// lockWith locks the actor for a transaction that makes this change, and returns its part.
func (d *durable) lockWith(info transaction.Info, place transaction.Place, turn *encodedTurn, e *effects) (
	*actorLock, transaction.Part, *rpc.Failure,
) {
	after := d.finish(&turn.Write)
	d.participant.Lock()
	p, err := d.participant.Journal.Prepare(turn.Write)
	state := d.journal.Latest()
	d.participant.Unlock()
	if err != nil {
		return nil, transaction.Part{}, notCommitted(err)
	}

	l := d.activation.lockFor(info, place)
	id := transaction.CommitID(p.ID)
	l.writes = append(l.writes, preparedWrite{id: id, previous: l.present, place: place, of: d, effect: e,
		state: state, base: turn.base, after: after})
	l.present = len(l.writes)
	d.base = turn.base
	l.hasWrites.Store(true)
	return l, transaction.Part{ID: id, Commit: p.Commit}, nil
}

// decide stores the decision and wakes the actor.
func (l *actorLock) decide(d transaction.Decision) {
	a := l.activation
	a.mu.Lock()
	defer a.mu.Unlock()
	if l.decision == nil {
		l.decision = new(d)
		a.wake(false)
	}
}

// contend marks that an older transaction waits for the actor, so that the node soon asks for the
// decision. The caller holds a.mu.
func (l *actorLock) contend() {
	invariant.Held(&l.activation.mu)
	if !l.contended && l.decision == nil {
		l.contended = true
		l.timer.Reset(inquireEarly)
	}
}

// inquire asks for the decision, because the actor has waited for it too long.
func (l *actorLock) inquire() {
	a := l.activation
	n := a.shard.node
	n.Tasks.Go(func() {
		a.mu.Lock()
		contended := l.contended
		decided := l.decision != nil
		a.mu.Unlock()
		if decided || a.shard.ctx.Err() != nil {
			return
		}

		ctx, cancel := context.WithTimeout(a.shard.ctx, inquiryTimeout)
		defer cancel()
		d, err := n.inquire(ctx, l.ID, contended)
		isUndecided := err == nil && d.Open
		if isUndecided && a.shard.phase.Load() == shardServing {
			n.Logger.Debug("an actor is locked by a transaction that is not decided", a.logFields("root", l.Root)...)
			a.mu.Lock()
			l.timer.Reset(inquireAfter)
			a.mu.Unlock()
			return
		}

		// The coordinator does not answer, or the shard cannot wait for it. So the state store has to tell the result.
		if err != nil || d.Open {
			d = transaction.Decision{Unknown: true}
		}
		n.Decide(l.ID, d)
		l.decide(d) // end may have discarded an earlier decision
	})
}

// afterStored returns a function for the result of the commit with the present write, or nil if nothing waits for it.
func (l *actorLock) afterStored() func(error) {
	var told []func(error)
	for _, n := range slices.Backward(l.chain(l.present)) {
		if f := l.writes[n-1].after; f != nil {
			told = append(told, f)
		}
	}
	if told == nil {
		return nil
	}

	turns := l.presentEffects()
	return func(err error) {
		if err == nil {
			deliverLatest(turns)
		}
		for _, f := range told {
			f(err)
		}
	}
}

// remoteRoot is the call of a root whose transaction has a storer. Its result waits for the decision.
type remoteRoot struct {
	call   *call
	answer func(group.CommitResult)
	// refusal is set before the decision if the store has refused a statement of the transaction.
	refusal atomic.Pointer[rpc.Failure]
}

// end sends the result, or runs the root again.
func (r *remoteRoot) end(err error) {
	if r == nil {
		return
	}
	if fail := r.refusal.Load(); fail != nil {
		err = &journal.Error{Outcome: guarantee.NotCommitted, Err: refusedAtStorer{fail}}
	}
	r.answer(group.CommitResult{Err: err})
}

// woundYounger lets a new call of an older transaction run first. A younger transaction that has
// locked the actor, or whose turn runs, is undone and retried. This rule is called wound-wait, and
// prevents deadlocks between transactions. The handler of a call that the same transaction has given up is interrupted, too.
func (a *activation) woundYounger(c *call) {
	older := c.transactionInfo()
	a.mu.Lock()
	isLockedByOther := a.lock != nil && !a.lock.admits(c)
	if isLockedByOther && older.Age.Before(a.lock.Age) {
		a.lock.contend()
	}
	running := a.current
	a.mu.Unlock()
	if running == nil || running == c {
		return
	}

	s := running.scope()
	runsYounger := s != nil && s.ID != older.ID && older.Age.Before(s.Age)
	if runsYounger {
		running.turn().retry(retryTransaction("an older transaction needs %s", a.self.Kind()))
	} else if c.overtakes(running) {
		running.turn().retry(retryTransaction("a later call of the transaction needs %s", a.self.Kind()))
	}
}

// overtakes reports whether c shows that nobody waits for another call of its actor: both belong to one transaction, and c is
// later, or belongs to a later attempt.
func (c *call) overtakes(other *call) bool {
	mine := c.transactionInfo()
	theirs := other.transaction
	switch {
	case mine == nil || theirs == nil || mine.Age != theirs.Age:
		return false
	case mine.ID != theirs.ID:
		return mine.ID.Number > theirs.ID.Number
	}
	return c.stores != nil || (theirs.Place.Before(c.transaction.Place) && !c.isRepeatOf(other))
}

// isNeededByOlder reports whether a call of an older transaction waits in the mailbox. The caller
// holds a.mu.
func (a *activation) isNeededByOlder(age transaction.Age) bool {
	invariant.Held(&a.mu)
	return a.hasQueuedLocked(func(c *call) bool {
		t := c.transactionInfo()
		return t != nil && t.Age.Before(age) && !t.IsWatchWithoutLocks()
	})
}

// endLostLock ends the lock of an actor whose shard this node has lost. The next owner does not
// need the decision, because it reads the state store.
func (a *activation) endLostLock() {
	a.mu.Lock()
	l := a.lock
	a.mu.Unlock()
	if l != nil {
		l.decide(transaction.Decision{})
	}
}

// presentEffects is effectsUpTo for the present write. l may be nil.
func (l *actorLock) presentEffects() []*effects {
	if l == nil {
		return nil
	}
	return l.effectsUpTo(l.present)
}

// effectsUpTo returns the effects with changes of a write, and of those that it is based on, in the order of their turns.
func (l *actorLock) effectsUpTo(n int) (turns []*effects) {
	for ; n > 0; n = l.writes[n-1].previous {
		if e := l.writes[n-1].effect; e != nil && len(e.changes) > 0 {
			turns = append(turns, e)
		}
	}
	slices.Reverse(turns)
	return turns
}
