package storedtask

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file decides what the deletion of an actor does to its tasks. It ends timers and running processes, and removes the dead letters that are
// given up. Messages outside of queues stay as long as they are no dead letters.

// Keep says what else a deletion leaves.
type Keep uint8

const (
	// KeepNothing is for an actor that is deleted with the receivers of its messages.
	KeepNothing Keep = iota
	// KeepSent leaves the messages to other actors that are still retried.
	KeepSent
	// KeepAccepted also leaves the actor's own messages that are retried, the elements of its queues that have not begun, and the processes that
	// wait for an earlier one.
	KeepAccepted
	// KeepAll is for the ttl. It only ends an actor without work, and the records of its processes and queues end by their own rules.
	KeepAll
)

// maxKept and maxKeptBytes bound the dead letters and processes that a deletion leaves. Its commit removes all, and puts these again.
const maxKept, maxKeptBytes = MaxSends / 2, 4 * journal.MaxItem

// MaxCleared bounds the rows of the archive that a deletion removes. Its commit has a time limit, and carries the writes of other actors, too.
const MaxCleared = 500_000

// MayClear refuses the deletion of an actor whose archive is too large.
func (r Rules) MayClear(archive journal.ArchiveSize) *rpc.Failure {
	if archive.Dead+archive.Past <= MaxCleared {
		return nil
	}
	return rpc.FailedPrecondition(`%s is not deleted, because one commit can remove only %d dead letters, steps and records of ended processes. `+
		`It has at least %d dead letters and steps, which "cajun dead discard" removes, and %d records, which leave after the time of `+
		"cajun.WithProcessHistory: delete it afterwards, or shorten that time", r.Kind, MaxCleared, archive.Dead, archive.Past)
}

// Cleared is what a deletion has removed.
type Cleared struct {
	// Numbers has the dead letters that their receivers may still remember.
	Numbers []outbox.Reservation
	// Processes has the numbers of the processes. Their code may still run.
	Processes []uint64
	// Unhandled counts the dead letters, and the processes that had not begun.
	Unhandled int
}

// MayDelete reports whether a turn with these changes deletes its actor when its handler asks for that. It is refused while a cancelled or failed
// process has yet to end, other than the one that it compensates. isInArchive is true if the archive has such a process.
//
// Compensations would refuse each other for ever. So their turns succeed, and leave the deletion to their process.DeletionStep. That one
// leaves it to another process which has yet to pass its own, or which waits for its turn. The turn has to store more for that.
func (r Rules) MayDelete(turn Attempt, changes []journal.Change, isInArchive bool) (deletes bool, more []journal.Change, _ *rpc.Failure) {
	if _, _, fail := r.divide(nil, KeepAccepted); fail != nil {
		return false, nil, fail
	}
	own := cmp.Or(turn.Compensates, new(process.Compensating))
	isLast := own.Process != 0 && turn.Step == process.DeletionStep
	hasOthers := isInArchive || process.HasCancelNotice(r.Journal, nil) || slices.ContainsFunc(changes, journal.Change.AddsCancellation)
	for number, row := range r.Journal.CompensatingProcesses {
		if number == own.Process {
			continue
		}
		hasOthers = true
		if isLast && process.OwesDeletion(row, r.Journal.Steps(number)) {
			return false, nil, nil
		}
	}
	if isLast {
		more = r.passDeletionOn(own.Process)
		if more != nil {
			return false, more, nil
		}
	}
	switch {
	case !hasOthers && !own.HasMore:
		return true, nil, nil
	case !isLast && (own.IsEnding || r.Journal.Process(own.Process).GetMessage().GetCancelledNanos() != 0):
		return false, nil, nil
	case own.HasMore:
		return false, nil, rpc.FailedPrecondition("%s is not deleted, because only a branch has ended, and its process could lose other compensations: "+
			"delete it after First or All has returned, or in a compensation outside of branches. To end this process, cancel it with its compensations", r.Kind)
	case own.Process != 0:
		return false, nil, rpc.FailedPrecondition("%s is not deleted, because another process would lose its compensations: a retry of "+
			"the Turn deletes it after that process. If that process is a dead letter, resend or discard it", r.Kind)
	}
	return false, nil, rpc.FailedPrecondition("%s is not deleted, because a cancelled or failed process would lose its compensations: delete it in a later call "+
		"after the end of the process or of its dead letter, or in a Turn of its last compensation. Other processes end at once with a deletion", r.Kind)
}

// passDeletionOn returns the change that leaves the deletion to the last cancelled process that waits behind this one, or nil. Otherwise
// both would wait for each other. A process that runs is no choice, because it has read its row already.
func (r Rules) passDeletionOn(from uint64) []journal.Change {
	method := r.Journal.Process(from).GetMessage().GetMethod()
	startOrder := r.Journal.InStartOrder(method)
	for _, number := range slices.Backward(startOrder[min(len(startOrder), r.Journal.Queue(method).AtOnce()):]) {
		row := r.Journal.Process(number)
		if journal.MustCompensate(row) && !r.Processes.Runs(r.Key, number) && r.Journal.Step(number, process.DeletionStep) == nil {
			row = proto.CloneOf(row)
			row.Message.InheritsDeletion = true
			return []journal.Change{journal.PutProcess(number, row)}
		}
	}
	return nil
}

// Clear adds the removal of the tasks to the turn that deletes the actor.
func (r Rules) Clear(turn *journal.Write, keep Keep) (Cleared, *rpc.Failure) {
	if keep == KeepAll {
		turn.DeleteActor(false)
		r.dropOwnLimits(turn)
		r.dropResults(turn)
		return Cleared{}, nil
	}
	kept, cleared, fail := r.divide(turn.Changes, keep)
	if fail != nil {
		return cleared, fail
	}
	turn.DeleteActor(!r.Journal.IsClear())
	turn.Changes = append(slices.DeleteFunc(slices.Clone(turn.Changes), journal.Change.IsCleared), kept...)
	r.dropOwnLimits(turn)
	if keep == KeepAccepted {
		turn.Changes, fail = r.cancelTicks(turn.Changes, allTimers, nil)
		return cleared, fail
	}
	r.DropQueues(turn, func(_ string, row *statev1.Queue) bool {
		row.Paused = false
		row.HeldNanos = 0
		row.RatedNanos = 0
		row.Runs = nil
		return true
	})
	return cleared, nil
}

// divide returns the changes that put the dead letters and processes again which stay, and describes the others. The turn has ended
// those that it has changed.
func (r Rules) divide(changes []journal.Change, keep Keep) (kept []journal.Change, cleared Cleared, _ *rpc.Failure) {
	var notices process.Notices
	bytes := 0
	cleared.Unhandled = r.Journal.Counts().Archived
	for number, row := range r.Journal.DeadLetters {
		put := journal.PutDead(number, row)
		switch isRetried := row.GetRetry().GetRetryNanos() != 0 && row.GetStartedNanos() == 0; {
		case row.GetStartedNanos() == 0 && slices.ContainsFunc(changes, put.IsAboutSame):
		case isRetried && ((keep >= KeepSent && !row.GetInbox()) || (keep == KeepAccepted && !isOfTimer(row, allTimers))):
			kept, bytes = append(kept, put), bytes+proto.Size(row)
		default:
			cleared.Unhandled++
			r.Processes.NoteDeleted(r.Key, number, row, r.Journal, &notices)
			if to, _ := r.Outbox.Shard.Receiver(row.GetMessage()); journal.KeepsNumber(row) {
				cleared.Numbers = append(cleared.Numbers, outbox.Reservation{To: to, Sequence: number})
			}
		}
	}
	isNext := make(map[uint64]bool) // without a queue, nothing delays the next process, so only timing tells whether it has begun
	for number, row := range r.Journal.NextProcesses {
		isNext[number] = r.Journal.Queue(row.GetMessage().GetMethod()) == nil
	}
	for number, row := range r.Journal.Processes {
		isDropped := slices.ContainsFunc(changes, func(c journal.Change) bool { return c.EndsProcess() && c.IsAboutSame(journal.RemoveProcess(number)) })
		waits := !r.HasBegun(number, row) && !isOfTimer(row, allTimers) && !isDropped && row.GetMessage().GetMethod() != process.NoticeMethod
		if waits && !isNext[number] && keep == KeepAccepted {
			kept, bytes = append(kept, journal.PutProcess(number, row)), bytes+proto.Size(row)
			continue
		}
		if !isDropped {
			r.Processes.NoteDeleted(r.Key, number, row, r.Journal, &notices)
		}
		cleared.Processes = append(cleared.Processes, number)
		if waits {
			cleared.Unhandled++
		}
	}
	if len(kept) > maxKept || bytes > maxKeptBytes {
		return nil, cleared, rpc.FailedPrecondition("%s is not deleted, because %d of its messages with %d bytes are retried or wait "+
			"to run, and a deletion can keep only %d with %d bytes: delete it later, or first discard its dead letters, or "+
			"end its waiting workflows with \"cajun processes cancel\", which runs compensations only with --compensate",
			r.Kind, len(kept), bytes, maxKept, maxKeptBytes)
	}
	posted := slices.DeleteFunc(slices.Clone(changes), func(c journal.Change) bool { return !c.PostsNotices() })
	return slices.Concat(kept, posted, r.Processes.Post(notices)), cleared, nil
}

// HasBegun reports whether the code of a process runs, or has left a trace. A cancellation or failure counts as one, because compensations must follow.
func (r Rules) HasBegun(number uint64, row *statev1.StoredTask) bool {
	for range r.Journal.Steps(number) {
		return true
	}
	hasTrace := row.GetMayHaveBegun() || row.GetRetry().GetReason() != "" || row.GetWaitsNanos() != 0 || row.GetMessage().GetContinuations() > 0
	return hasTrace || journal.MustCompensate(row) || r.Processes.Runs(r.Key, number)
}
