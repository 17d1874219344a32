package actor

import (
	"errors"
	"fmt"
	"hash/maphash"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/group"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file is the side of the root, which is the coordinator. It adds the participants to the commit of its turn. See transaction.go.

// rootTransaction is a transaction that this node stores. If it has changed actors on other nodes, they stay locked until
// the commit is stored. Until then, later turns of the root share the transaction.
type rootTransaction struct {
	transaction.Info
	// began is the time before the first call.
	began time.Time
	// view has the changes of other nodes that ended turns have added. running is the scope of the running turn, or
	// nil. The lock of the root's group guards both. Scope.isShared and rootTransaction.end say why they read view without it.
	view    transaction.View
	running *Scope
	// turns counts the turns that have begun with this transaction.
	turns uint32
	// complete is true for a delegated commit (storeRequest). Later turns cannot share it, because the
	// coordinator tells the other actors which of their changes are stored.
	complete bool
	// ended is true once the flush of its commit has begun. A turn that still belongs to the transaction is retried.
	ended bool
	// isNeeded is true if another transaction waits for an actor of this one. Then no further turn shares it.
	isNeeded atomic.Bool
}

// inUse reports whether a running turn can still add changes to the transaction. A turn that will
// be retried cannot. Only the methods of group.Owner call it, so the root's group is locked.
func (r *rootTransaction) inUse() bool {
	return r != nil && r.running != nil && r.running.owner.retried() == nil
}

// isTooOld reports whether an actor that the transaction has read may have been removed from the store meanwhile. Its
// versions then start again, so the store would not notice that the actor has changed.
func (r *rootTransaction) isTooOld() bool {
	return r != nil && time.Since(r.began) > guarantee.MaxCallTime
}

// viewWith returns the view of a transaction of this root after a turn with these parts. The caller holds d.participant.
func (d *durable) viewWith(r *rootTransaction, parts []transaction.Part, limits state.Limits) (transaction.View, error) {
	d.participant.AssertLocked()
	view := r.view.Clone()
	err := view.Add(parts, limits)
	return view, err
}

// joining adds the parts of other nodes to the commit of a turn. It implements group.Joiner.
type joining struct {
	*durable
	scope *Scope
	parts []transaction.Part
	view  transaction.View
}

// isShared reports whether the commit of the turn has parts of other nodes, from this turn or from earlier ones.
func (j *joining) isShared() bool { return len(j.parts) > 0 || j.scope.isShared() }

// Join implements group.Joiner. The caller holds j.participant.
func (j *joining) Join() (with []state.Commit, err error) {
	j.participant.AssertLocked()
	root := j.scope.root
	if !j.isShared() {
		return nil, nil
	}
	if root.isTooOld() {
		return nil, errTooOld
	}
	if root.complete {
		return nil, root.view.Add(j.parts, j.scope.node.transactionLimits())
	}

	hasOtherTransaction := j.root != nil && j.root != root
	if root.ended || hasOtherTransaction {
		return nil, errors.New("the turns before this one were stored")
	}
	j.view, err = j.viewWith(root, j.parts, j.scope.node.transactionLimits())
	if err != nil {
		return nil, fmt.Errorf("it leaves no room for the turns before it: %w", err)
	}
	return j.view.Commits(), nil
}

// Staged implements group.Joiner. The caller holds j.participant.
func (j *joining) Staged() {
	j.participant.AssertLocked()
	root := j.scope.root
	root.running = nil
	j.scope.isStaged = true
	if !j.isShared() {
		return
	}

	if !root.complete {
		invariant.Check(!root.ended, "no turn joins a transaction whose flush has begun")
		root.view = j.view
	}
	if root.complete || j.root == nil { // otherwise an earlier turn has arranged the decision
		j.participant.After(func(err error) { root.end(j.scope.node, err) })
	}
	if !root.complete {
		j.root = root
	}
}

// commitsWith returns the commits of actors on other nodes that are stored together with a turn with these
// parts.
func (d *durable) commitsWith(s *Scope, parts []transaction.Part) []state.Commit {
	remote := remoteParts(parts)
	if len(remote) == 0 && !s.isShared() {
		return nil
	}

	d.participant.Lock()
	defer d.participant.Unlock()
	unlimited := state.Limits{Commits: math.MaxInt, Rows: math.MaxInt, Bytes: math.MaxInt, CollectionRows: math.MaxInt}
	view, _ := d.viewWith(s.root, remote, unlimited)
	return view.Commits()
}

// isStored reports whether the root has to store the changes of the handler's calls.
func (s *Scope) isStored() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return mustStore(s.view.SharedParts())
}

// checkReads returns a failure if a turn that has failed must run again, because it may have seen only a part of another
// transaction, or changes that are never stored. It waits for the state store. The handler has returned. Errors that are replies
// need no such check, because they wait for the same commit. Neither do called actors, whose root checks their versions.
func (c *call) checkReads() *rpc.Failure {
	a := c.activation
	if retry := c.turn().retried(); retry != nil || c.transaction != nil {
		return retry
	}
	if s := c.scope(); s != nil {
		if fail := c.stageReads(s); fail != nil {
			return fail
		}
	}
	if a.durable == nil {
		return nil
	}

	err := a.durable.settle()
	switch {
	case isOutdated(err):
		return earlierTurnConflicted()
	case err != nil:
		return earlierTurnFailed()
	}
	return nil
}

// stageReads makes the next commit of the root compare the versions that its failed handler has read.
func (c *call) stageReads(s *Scope) *rpc.Failure {
	if s.hasStorer() {
		return s.retryWithoutStorer("its failure may depend on changes that are not stored")
	}

	a := c.activation
	parts := s.close(true)
	if len(parts) == 0 {
		return nil
	}
	needsValidation := mustStore(parts) || (a.durable != nil && a.durable.hasPending())
	if !needsValidation {
		return nil
	}

	if fail := a.load(); fail != nil {
		return retryTransaction("%s cannot be loaded", a.self.Kind())
	}
	d := a.durable
	c.turn().effect.durable = d
	fail := d.stage(&journal.Write{Cause: journal.ByRefusal}, s, parts, nil)
	if fail == nil {
		s.afterStaging(parts)
	}
	return fail
}

// afterStaging frees the called actors of this node after the staging of the root's turn.
func (s *Scope) afterStaging(parts []transaction.Part) {
	d := decisionOf(parts)
	remote := s.isShared()
	for _, p := range parts {
		c, ok := p.Local.(*calledActor)
		remote = remote || !ok
		if ok && c.lock != nil {
			c.lock.decide(d)
		}
	}
	if !remote { // otherwise rootTransaction.end decides after the commit
		s.node.Decide(s.ID, d)
	}
}

// calledActor is the part of an actor in a transaction whose handlers run on the same node. The root hands the actor
// over together with its own turn. It implements transaction.Local.
type calledActor struct {
	*durable
	// position is that of the state that the call has seen. isUnstored is true if this state was not stored then.
	position   uint64
	isUnstored bool
	// lock is nil if the transaction has not locked the actor. write is the number of its latest write.
	lock  *actorLock
	write int
	// after gets the result of the commit, and may be nil.
	after func(error)
}

// newCalledActor describes the present state of an actor for its transaction.
func newCalledActor(d *durable) *calledActor {
	d.participant.Lock()
	defer d.participant.Unlock()

	// The handler may have seen a change whose commit has failed meanwhile.
	isUnstored := d.participant.IsUnstored() || d.participant.Err() != nil
	c := &calledActor{durable: d, position: d.journal.Position(), isUnstored: isUnstored, lock: d.activation.lock}
	if c.lock != nil {
		c.write = c.lock.present
		c.after = c.lock.afterStored()
	}
	return c
}

// describeLocally adds to the actor's part what a transaction of this node needs to know about its present state.
func (d *durable) describeLocally(p *transaction.Part) {
	c := newCalledActor(d)
	p.Local = c
	p.Mark = d.mark(c.position)
}

// mark returns a number for the state at a position of the actor's journal. It differs from those of other positions, of other
// loads and of other nodes, and is not 0. It needs no lock, because the number of a journal never changes.
func (d *durable) mark(position uint64) uint64 {
	return maphash.Comparable(d.activation.shard.node.marks, [2]uint64{d.journal.Number(), position}) | 1
}

// hasStill reports whether the actor has the state that a transaction has read. A lock proves nothing, because a late call of
// the transaction may have taken it after the read. d may be nil.
func (d *durable) hasStill(read transaction.Version) bool {
	if d == nil {
		return true // the actor has no state, and no turn of it is unstored
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	if read.Mark != 0 {
		return read.Mark == d.mark(d.journal.Position())
	}
	return read.Number == d.journal.Check().Version && d.journal.Waiting() == 0
}

// remoteParts returns the parts whose commits the root has to store, because their actors are not staged with it.
func remoteParts(parts []transaction.Part) (remote []transaction.Part) {
	for i := range parts {
		if parts[i].Local == nil {
			remote = append(remote, parts[i])
		}
	}
	return remote
}

// calledParts returns the parts of the actors that are staged with the root.
func calledParts(parts []transaction.Part) (called []group.Called) {
	for i := range parts {
		p := &parts[i]
		c, ok := p.Local.(*calledActor)
		if !ok {
			continue
		}
		part := group.Called{Participant: c.participant, Position: c.position, IsLocked: c.lock != nil}
		if p.Writes() {
			part.Commit = p.ID[:]
			part.Staged = c.staged
			part.After = c.after
		}
		called = append(called, part)
	}
	return called
}

// staged notes that the latest write belongs to the transaction. The caller holds the lock of the group.
func (c *calledActor) staged() {
	c.participant.AssertLocked()
	c.lock.isStaged = true
	c.lock.stored = c.write
}

// readParts returns the version of an actor that the call has read and not changed. It returns nil
// if the caller knows the version already, or if the call has read nothing that is stored: neither a state nor the replies of
// idempotency keys. It locks the actor if the transaction locks what it reads, also after an error of the handler.
func (c *call) readParts() []transaction.Part {
	a := c.activation
	if _, known := c.transaction.Relies.Of(a.stateActor()); known {
		return nil
	}
	hasReadStored := a.durable != nil && (a.durable.state != nil || c.isDeduplicated)
	if !hasReadStored {
		return nil
	}

	if c.transaction.LockReads {
		a.lockFor(c.transaction.Info, c.transaction.Place)
	}

	d := a.durable
	d.participant.Lock()
	p := transaction.Part{Commit: d.journal.Check()}
	if d.participant.IsUnstored() {
		p.Commit.Version = math.MaxInt64 // another node must not take a later state with the same number for this one
	}
	d.participant.Unlock()

	if c.isLocal() {
		d.describeLocally(&p)
	}
	return []transaction.Part{p}
}

// mustStore reports whether a turn with these parts must be stored although its own actor has not
// changed. This is necessary if another actor has changed, or if the turn has read several actors, or a change that is
// not stored.
// The version of a single actor that was only read needs no check, because the root cannot have
// changed meanwhile. The caller must handle one exception: earlier turns that still wait for their
// commit.
func mustStore(parts []transaction.Part) bool {
	return len(parts) > 1 || slices.ContainsFunc(parts, func(p transaction.Part) bool {
		c, ok := p.Local.(*calledActor)
		return p.Writes() || (ok && c.isUnstored)
	})
}
