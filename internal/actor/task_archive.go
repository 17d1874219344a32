package actor

import (
	"errors"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
)

// This file has the turns that read the archive of an actor: its dead letters that are given up, and its ended processes.

// changeDead adds the changes and the reply to the turn of a request that resends or discards dead letters. after must get the result of
// the commit.
func (d *durable) changeDead(c *call, turn *journal.Write) (after func(error), fail *rpc.Failure) {
	further := new(statev1.DeadNumbers)
	request, _ := c.req.(*statev1.Message)
	if err := proto.Unmarshal(request.GetPayload(), further); err != nil {
		return nil, rpc.Unreadable(err)
	}
	numbers := append([]uint64{c.task.Sequence}, further.GetNumbers()...)
	if d.activation.shard.kind.history != nil { // an entry of the history names one dead letter
		numbers = numbers[:1]
	}
	if numbers = numbers[:min(len(numbers), storedtask.MaxDeadChanges)]; !isAscending(numbers) {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the numbers of the dead letters do not ascend")
	}
	archived, fail := d.readArchived(numbers)
	if fail != nil {
		return nil, fail
	}
	// A process has a turn of its own, because it may have many steps.
	if i := slices.IndexFunc(numbers, func(n uint64) bool { return archived[n].GetIsArchived() }); i > 0 {
		numbers = numbers[:i]
	} else if i == 0 {
		if fail := d.fetchProcess(archived[numbers[0]], c.task.Kind); fail != nil {
			return nil, fail
		}
		numbers, archived = numbers[:1], nil
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	result, fail := d.tasks().ChangeDeadLetters(c.task.Kind, numbers, archived)
	if fail != nil {
		return nil, fail
	}
	turn.Changes = result.Changes
	turn.Reply.Payload = encodeDeadList(&statev1.DeadList{Found: new(result.Found > 0), Done: uint32(result.Done), Changed: uint32(result.Found)})
	return result.After, nil
}

func isAscending(numbers []uint64) bool {
	return slices.IsSorted(numbers) && len(slices.Compact(slices.Clone(numbers))) == len(numbers)
}

// readArchived returns those of the dead letters with these numbers that are in the archive.
func (d *durable) readArchived(numbers []uint64) (map[uint64]*statev1.StoredTask, *rpc.Failure) {
	d.participant.Lock()
	others := slices.DeleteFunc(slices.Clone(numbers), func(n uint64) bool { return d.journal.Dead(n) != nil })
	isEmpty := d.journal.Counts().Archived == 0
	d.participant.Unlock()
	if isEmpty || len(others) == 0 {
		return nil, nil
	}
	if fail := d.settleForRead(); fail != nil {
		return nil, fail
	}
	found, err := d.journal.ReadArchived(d.activation.shard.ctx, others)
	return found, d.activation.unreadArchive(err)
}

// archiveProcesses makes room for new processes, if the actor has many that are dead letters.
func (d *durable) archiveProcesses() {
	d.participant.Lock()
	changes := d.journal.ArchiveProcesses()
	d.participant.Unlock()
	if changes != nil {
		d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes, Wakes: true})
	}
}

// fetchRequested is fetchProcess for a request that may name a process in the archive.
func (d *durable) fetchRequested(task link.Task) *rpc.Failure {
	if !task.Kind.ChangesProcess() {
		return nil
	}
	archived, fail := d.readArchived([]uint64{task.Sequence})
	if row := archived[task.Sequence]; row.GetIsArchived() {
		return d.fetchProcess(row, task.Kind)
	}
	return fail
}

// fetchProcess brings a dead process from the archive into memory, for a request of this kind. An operator may resend millions at once, so
// these leave room for new processes and their steps. The request is repeated meanwhile.
func (d *durable) fetchProcess(row *statev1.StoredTask, kind link.TaskKind) *rpc.Failure {
	a := d.activation
	change, bytes, err := d.journal.FetchProcess(a.shard.ctx, row)
	if err != nil {
		return a.unreadArchive(err)
	}
	d.participant.Lock()
	have := d.journal.Counts()
	d.participant.Unlock()
	isFull := have.Processes >= MaxProcesses-2*journal.HeldDeadProcesses || have.Processes > 0 && have.Bytes+bytes > storedtask.MaxPending/4*3
	if isFull && kind != link.TaskDiscard && kind != link.TaskCancelProcess {
		fail := rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES, "the process does not continue, because %s has %d other processes with %d bytes: "+
			"try again when some have ended", a.self.Kind(), have.Processes, have.Bytes)
		fail.Retryable = true
		return fail
	}
	return d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{change}, Wakes: true})
}

// settleForRead stores all turns, so that a read of the store sees them.
func (d *durable) settleForRead() *rpc.Failure {
	if err := d.settle(); err != nil {
		return undoneBy(err)
	}
	return nil
}

// unreadArchive returns the failure of a request after a read of the archive, or nil. The failure is not stored.
func (a *activation) unreadArchive(err error) *rpc.Failure {
	if err == nil {
		return nil
	}
	if _, isFenced := errors.AsType[*state.FencedError](err); isFenced {
		a.shard.node.Fenced(a.shard.id, a.shard.epoch)
	}
	if errors.Is(err, journal.ErrCorrupt) {
		return rpc.Refuse(connect.CodeDataLoss, "%v", err).WithCause(err)
	}
	return rpc.Unavailable("the dead letters cannot be read now: %v", err).WithCause(err)
}

// forgetPast makes one step of the search for old records of ended processes, if that is due. It returns when the actor has to look
// again, or 0.
func (d *durable) forgetPast() (next int64) {
	a := d.activation
	now := a.shard.node.Clock.Now()
	d.participant.Lock()
	q, isDue := d.journal.PastSearch(now)
	next = d.journal.PastWake()
	d.participant.Unlock()
	if !isDue {
		return next
	}
	if d.forgetsPast.Load() { // the end of the commit wakes the actor
		return 0
	}
	a.shard.node.workers.Yield(a)
	page, err := d.journal.ReadRows(a.shard.ctx, q)
	if a.unreadArchive(err) != nil {
		a.shard.node.Logger.Debug("the records of ended processes cannot be read; trying again later", a.logFields("error", err)...)
		return now + int64(recoveryBackoff.Longest)
	}
	d.participant.Lock()
	changes := d.journal.ForgetArchived(page, now)
	d.participant.Unlock()
	d.forgetsPast.Store(true)
	w := journal.Write{Cause: journal.ByUpkeep, Changes: changes, Wakes: true}
	w.Then(func(error) { d.forgetsPast.Store(false) })
	d.submit(w)
	return 0
}
