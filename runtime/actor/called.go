package actor

import (
	"math"
	"slices"

	"github.com/cajun-go/cajun/runtime/group"
	"github.com/cajun-go/cajun/transaction"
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

// hasStill reports whether an actor has the state that a transaction has read.
func hasStill(d *durable, read transaction.Version) bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	if c, ok := read.Local.(*calledActor); ok {
		return c.durable == d && c.position == d.journal.Position()
	}
	if l := d.activation.lock; l != nil {
		return !l.isLost // the transaction has locked the actor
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
// if the caller knows the version already, or if the actor has no stored state.
func readParts(c *call) []transaction.Part {
	a := c.activation
	if _, known := c.transaction.Version(a.stateActor()); known || a.durable == nil || a.durable.state == nil {
		return nil
	}
	d := a.durable
	d.participant.Lock()
	p := transaction.Part{Commit: d.journal.Check()}
	if d.participant.IsUnstored() {
		p.Commit.Version = math.MaxInt64 // another node must not take a later state with the same number for this one
	}
	d.participant.Unlock()
	if c.isLocal() {
		p.Local = newCalledActor(d)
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
