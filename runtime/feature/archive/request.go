package archive

import (
	"context"
	"errors"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file answers the requests of operators that may name something in the archive.

// Requests returns the requests about dead letters and processes. An entry of a history names one dead letter, so a write of a kind
// with a history changes only one.
func Requests(hasHistory bool) feature.Requests {
	most := storedtask.MaxDeadChanges
	if hasHistory {
		most = 1
	}
	changeSome := func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure { return changeDead(a, c, w, most) }
	return feature.Requests{
		link.TaskReadProcess:       {Read: readProcess},
		link.TaskResend:            {Name: "resend dead letter", Change: changeSome},
		link.TaskDiscard:           {Name: "discard dead letter", Change: changeSome},
		link.TaskCancelProcess:     {Name: "cancel process", Change: changeProcess},
		link.TaskCompensateProcess: {Name: "compensate process", Change: changeProcess},
		link.TaskRetryProcess:      {Name: "retry process", Change: changeProcess},
		link.TaskSkipWait:          {Name: "skip wait of process", Change: changeProcess},
		link.TaskAllowSteps:        {Name: "allow steps of process", Change: changeProcess},
		link.TaskMoveProcess:       {Name: "move process", Change: moveProcess},
		link.TaskRewindProcess:     {Name: "rewind process", Change: rewindProcess},
	}
}

// changeDead resends or discards the first dead letters of a request, at most so many.
func changeDead(a feature.Actor, c feature.Call, w *journal.Write, most int) *rpc.Failure {
	further := new(statev1.DeadNumbers)
	if err := proto.Unmarshal(c.Payload, further); err != nil {
		return rpc.Unreadable(err)
	}
	numbers := append([]uint64{c.Sequence}, further.GetNumbers()...)
	numbers = numbers[:min(len(numbers), most)]
	if !isAscending(numbers) {
		return rpc.Refuse(connect.CodeInvalidArgument, "the numbers of the dead letters do not ascend")
	}
	archived, fail := read(a, numbers)
	if fail != nil {
		return fail
	}
	// A process has a write of its own, because it may have many steps.
	if i := slices.IndexFunc(numbers, func(n uint64) bool { return archived[n].GetIsArchived() }); i > 0 {
		numbers = numbers[:i]
	} else if i == 0 {
		if fail := fetchProcess(a, archived[numbers[0]], c.Kind); fail != nil {
			return fail
		}
		numbers = numbers[:1]
		archived = nil
	}
	for _, number := range numbers { // a process that has died of crashes may have unread steps
		if err := a.Journal().CompleteLog(number, a.Read); err != nil {
			return unread(err)
		}
	}
	if c.Kind == link.TaskResend {
		i := slices.IndexFunc(numbers, func(n uint64) bool { return needsRewind(a.Journal().Dead(n)) })
		if i >= 0 {
			numbers = numbers[:max(i, 1)]
		}
		if fail := PrepareResend(a, numbers[0]); fail != nil {
			return fail
		}
	}
	result, fail := a.Tasks().ChangeDeadLetters(c.Kind, numbers, archived)
	if fail != nil {
		return fail
	}
	w.Changes = result.Changes
	w.UseReserve = true
	w.Reply.Payload = storedtask.Reply(&statev1.DeadList{Found: new(result.Found > 0), Done: uint32(result.Done), Changed: uint32(result.Found)})
	w.Then(result.After)
	return nil
}

func isAscending(numbers []uint64) bool {
	return slices.IsSorted(numbers) && len(slices.Compact(slices.Clone(numbers))) == len(numbers)
}

func changeProcess(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
	if fail := fetchWithLog(a, c); fail != nil {
		return fail
	}
	if c.Kind == link.TaskRetryProcess {
		if fail := PrepareResend(a, c.Sequence); fail != nil {
			return fail
		}
	}
	changes, then, fail := a.Tasks().ChangeProcess(c.Task)
	w.Changes = changes
	w.UseReserve = true
	w.Then(then)
	return fail
}

// fetchWithLog brings the process of a request into memory with all its steps.
func fetchWithLog(a feature.Actor, c feature.Call) *rpc.Failure {
	if err := a.Journal().CompleteLog(c.Sequence, a.Read); err != nil {
		return unread(err)
	}
	return fetchIfArchived(a, c.Sequence, c.Kind)
}

// FetchForAnswer brings a process into memory if it is in the archive, so that the answer of its child can be stored.
func FetchForAnswer(a feature.Actor, number uint64) *rpc.Failure {
	return fetchIfArchived(a, number, link.TaskAnswer)
}

func fetchIfArchived(a feature.Actor, number uint64, kind link.TaskKind) *rpc.Failure {
	archived, fail := read(a, []uint64{number})
	if row := archived[number]; row.GetIsArchived() {
		return fetchProcess(a, row, kind)
	}
	return fail
}

// read returns those of the dead letters with these numbers that are in the archive.
func read(a feature.Actor, numbers []uint64) (found map[uint64]*statev1.StoredTask, _ *rpc.Failure) {
	j := a.Journal()
	others := slices.DeleteFunc(slices.Clone(numbers), func(n uint64) bool { return j.Dead(n) != nil })
	if j.Counts().Archived == 0 || len(others) == 0 {
		return nil, nil
	}
	if fail := a.Settle(); fail != nil { // so that the read sees all writes
		return nil, fail
	}
	err := a.Read(func(ctx context.Context) (err error) { found, err = j.ReadArchived(ctx, others); return err })
	return found, unread(err)
}

// fetchProcess brings a dead process from the archive into memory, for a request of this kind. An operator may resend millions at once, so
// these leave room for new processes and their steps. The request is repeated meanwhile.
func fetchProcess(a feature.Actor, row *statev1.StoredTask, kind link.TaskKind) *rpc.Failure {
	j := a.Journal()
	var change journal.Change
	var bytes int
	if err := a.Read(func(ctx context.Context) (err error) { change, bytes, err = j.FetchProcess(ctx, row); return err }); err != nil {
		return unread(err)
	}
	have := j.Counts()
	isFull := have.Processes >= storedtask.MaxProcesses-2*journal.ResidentDeadProcesses || (have.Processes > 0 && have.Bytes+bytes > storedtask.MaxPending/4*3)
	if isFull && kind != link.TaskDiscard && kind != link.TaskCancelProcess && kind != link.TaskAnswer {
		fail := rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES, "the process does not continue, because %s has %d other processes with %d bytes: "+
			"try again when some have ended", a.Tasks().Kind, have.Processes, have.Bytes)
		fail.Retryable = true
		return fail
	}
	return a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{change}, Wakes: true})
}

// unread returns the failure of a request after a read of the archive, or nil. The failure is not stored.
func unread(err error) *rpc.Failure {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, journal.ErrCorrupt):
		return rpc.Refuse(connect.CodeDataLoss, "%v", err).WithCause(err)
	}
	return rpc.Unavailable("the dead letters or steps cannot be read now: %v", err).WithCause(err)
}
