package actor

import (
	"hash/maphash"
	"math"
	"slices"

	"github.com/cajun-go/cajun/internal/commit/group"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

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
		c.write, c.after = c.lock.present, c.lock.afterStored()
	}
	return c
}

// describeLocally adds to the actor's part what a transaction of this node needs to know about its present state.
func (d *durable) describeLocally(p *transaction.Part) {
	c := newCalledActor(d)
	p.Local, p.Mark = c, d.mark(c.position)
}

// mark returns a number for the state at a position of the actor's journal. It differs from those of other positions, of other
// loads and of other nodes, and is not 0.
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

// remoteParts returns the parts whose commits the root has to store, because their actors are not handed over with it.
func remoteParts(parts []transaction.Part) (remote []transaction.Part) {
	for i := range parts {
		if parts[i].Local == nil {
			remote = append(remote, parts[i])
		}
	}
	return remote
}

// calledParts returns the parts of the actors that are handed over with the root.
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
			part.Staged, part.After = c.staged, c.after
		}
		called = append(called, part)
	}
	return called
}

// staged notes that the latest write belongs to the transaction. The caller holds the lock of the group.
func (c *calledActor) staged() { c.lock.isStaged, c.lock.stored = true, c.write }

// readParts returns the version of an actor that the call has read and not changed. It returns nil
// if the caller knows the version already, or if the actor has no stored state. It locks the actor if the transaction locks what
// it reads, also after an error of the handler.
func (c *call) readParts() []transaction.Part {
	a := c.activation
	if _, known := c.transaction.Version(a.stateActor()); known || a.durable == nil || a.durable.state == nil {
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
		return p.Writes() || ok && c.isUnstored
	})
}
