package actor

import (
	"bytes"
	"fmt"
	"sync/atomic"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/actor/statefield"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/group"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/queue"
)

// durable is the stored part of an actor in memory.
type durable struct {
	activation *activation
	journal    *journal.Actor
	// state is the message that the handlers change in place. It is nil if the kind has no state. base
	// is the encoded state before the present turn.
	state proto.Message
	base  []byte
	// activated is the change of the state by the constructor, or nil.
	activated *activatedState
	fitting
	// participant stores the turns of the actor. Its lock guards journal, whose methods assert that.
	participant *group.Participant
	// root is the coordinator's state for a transaction of staged turns that have changed actors on other nodes, or nil. participant
	// guards it.
	root *rootTransaction
	// reply waits for the commit of the present turn. It is nil if the turn was not staged.
	reply *group.DeferredReply
	// deletes is true if a turn has deleted the actor. The instance in memory then began with an empty state.
	deletes bool
	// isShared is true if a turn or a hook has left memory in two places of the state. See endSharing.
	isShared bool
	// mayFail is true if the handler of a stored task may have failed. isFailing is true if one has failed, or if the shard
	// lists one. participant guards both.
	mayFail, isFailing bool
	// areWaitsSettled is false while the state may have ended waits whose results are not stored. See settleWaits.
	areWaitsSettled bool
	// expectsEntries is true if a process has begun early, until the actor has no more work. See closeGroup.
	expectsEntries bool
	// flags says which sorts of tasks the actor has. They share a field, so that idle actors stay small.
	flags atomic.Uint32
	// holders are the fields in which the instance keeps state.
	holders statefield.Holders
	// reservations counts the commits that have room in the node's memory. See reserveForCommit.
	reservations atomic.Int32
	// accepted is the number of the first accepted message that no handler has run for, or 0.
	accepted atomic.Uint64
	// hold is the pause after an import, as the journal has it.
	hold atomic.Pointer[statev1.Hold]
	// queueing is nil until the actor has worked on a queue.
	queueing *queue.Queues
	// rests is nil until a job has had to rest. It is a pointer, so that idle actors stay small. participant guards it.
	rests *[]rest
	// suspects is nil unless crashes concern the processes of the actor, or its messages to other actors.
	suspects *suspects
}

// activatedState is a change of the state by the constructor of the actor, for example because the program has moved a
// value to another field. journal.Cause decides which writes store the change.
type activatedState struct{ before, after []byte }

// storedState returns the stored state as the present instance of the actor would have it after its activation.
func (d *durable) storedState() []byte {
	d.participant.Lock()
	stored := d.journal.State()
	d.participant.Unlock()

	if d.activated != nil && bytes.Equal(stored, d.activated.before) {
		return d.activated.after
	}
	return stored
}

// isActivationUnstored reports whether no turn has stored the change of the activation yet.
func (d *durable) isActivationUnstored() bool {
	return d.activated != nil && bytes.Equal(d.latestState(), d.activated.before)
}

// latestState returns the state after the latest turn that the journal knows.
func (d *durable) latestState() []byte {
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.journal.Latest()
}

// inheritRows takes the cached rows of an earlier load of the actor, if they are still valid.
func (d *durable) inheritRows(old *durable) {
	d.participant.Lock()
	defer d.participant.Unlock()
	d.journal.InheritRows(old.journal) // old stages nothing any more, so it needs no lock
}

// releaseRows frees the cached rows of a load that is not used any more.
func (d *durable) releaseRows() {
	d.participant.Lock()
	defer d.participant.Unlock()
	d.journal.ReleaseRows()
}

// rebase makes the state after the activation the one that a failed turn goes back to. It returns a
// failure if this state cannot be stored.
func (d *durable) rebase() *rpc.Failure {
	b, _, err := d.encode()
	if err == nil && !bytes.Equal(b, d.base) {
		err = d.activation.shard.kind.checkNesting(b)
		if err == nil {
			err = d.checkState(b)
		}
	}
	if err != nil {
		return rpc.Refuse(connect.CodeInternal,
			"%s could not be activated, because the state that its activation leaves cannot be stored: %v",
			d.activation.self.Kind(), err)
	}

	if !bytes.Equal(b, d.base) {
		d.activation.noteSize(b)
		before := d.base
		if d.activated != nil && bytes.Equal(before, d.activated.after) { // the change of an earlier instance may not be stored yet
			before = d.activated.before
		}
		d.activated = &activatedState{before: before, after: b}
		d.base = b // an equal state would be a further copy, because the journal has the old one
	}
	return nil
}

// checkState returns an error if no handler could store this state.
func (d *durable) checkState(encoded []byte) error {
	w := journal.Write{Cause: journal.ByHandler}
	w.SetState(encoded)
	d.participant.Lock()
	defer d.participant.Unlock()
	if d.participant.Err() != nil {
		return nil // the next write finds the failure
	}
	return d.journal.CheckSize(w)
}

// isChanged reports whether the present turn has changed the state.
func (d *durable) isChanged() bool {
	if d.state == nil {
		return false
	}
	encoded, _, err := d.encode()
	return err != nil || !bytes.Equal(encoded, d.base)
}

// presentState returns the encoded state in memory, or nil if it has no encoding. d may be nil.
func (d *durable) presentState() []byte {
	if d == nil || d.state == nil {
		return nil
	}
	encoded, _, _ := d.encode()
	return encoded
}

// These are the bits of durable.flags.
const (
	flagSends = 1 << iota
	flagProcesses
	flagQueues
)

// sends reports whether the actor has stored messages to other actors.
func (d *durable) sends() bool { return d.flags.Load()&flagSends != 0 }

// hasProcesses reports whether the actor has processes.
func (d *durable) hasProcesses() bool { return d.flags.Load()&flagProcesses != 0 }

// hasQueues reports whether the actor has the row of a queue.
func (d *durable) hasQueues() bool { return d.flags.Load()&flagQueues != 0 }

// updateFlags updates flags, accepted and hold, which calls read without a lock, the time of the lazy jobs, and the budget. The caller holds
// d.participant, as the journal asserts. Only the load needs no lock, see group.Participant.GuardJournal.
func (d *durable) updateFlags() {
	var flags uint32
	counts := d.journal.Counts()
	if counts.Outbox > 0 {
		flags |= flagSends
	}
	if counts.Processes > 0 {
		flags |= flagProcesses
	}
	if len(d.journal.Queues()) > 0 {
		flags |= flagQueues
	}

	d.flags.Store(flags)
	d.accepted.Store(d.journal.Unhandled())
	d.hold.Store(d.journal.Hold())
	d.planLazyJobs()
	d.activation.countMessages(d.journal.MessageBytes().Kept)
}

// hasPending reports whether replies have to wait for a commit.
func (d *durable) hasPending() bool {
	if !d.participant.IsPending() {
		return false
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.participant.IsUnstored()
}

// mustStoreUse reports whether a write without changes must be stored, because the stored time of the latest use is too
// old. This concerns only kinds with a ttl.
func (d *durable) mustStoreUse(w *journal.Write) bool {
	if d.activation.shard.kind.ttl == 0 {
		return false
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	isStoredAnyway := d.isWriteBehind() && d.journal.Waiting() > 0 // the next flush stores its own time
	return !isStoredAnyway && d.journal.MustStoreUse(*w)
}

// encodeState encodes the state of an actor. Equal states have equal encodings. A panic of protobuf
// becomes an error, because a goroutine of the handler may still change the state.
func encodeState(m proto.Message) (b []byte, err error) {
	defer func() {
		if p := recover(); p != nil {
			b = nil
			err = fmt.Errorf("protobuf panicked: %v", p)
		}
	}()
	return proto.MarshalOptions{Deterministic: true}.Marshal(m)
}

// changesState reports whether a write stores another state than the latest one.
func (d *durable) changesState(w *journal.Write) bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	return !bytes.Equal(d.journal.StateAfter(w), d.journal.Latest())
}

// exists reports whether the actor exists before the present turn.
func (d *durable) exists() bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.journal.Exists()
}

// hasData reports whether the actor has something that only a deletion or its ttl removes.
func (d *durable) hasData() bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.journal.HasData()
}
