package archive

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file answers the requests that change the version or the log of a process.
//
// A run commits only in turns, and makes no attempt before the begin of its step is stored. So during a request, the log is constant, and
// has each step that may have had an effect. The request ends the run, which then commits nothing more.

// replayTimeout bounds the replay of a move, because the calls of the actor wait for it.
const replayTimeout = 3 * time.Second

// findProcess returns the row of a process or of its dead letter, or nil. It brings that into memory with all its steps.
func findProcess(a feature.Actor, c feature.Call) (*statev1.StoredTask, *rpc.Failure) {
	if fail := fetchWithLog(a, c); fail != nil {
		return nil, fail
	}
	row := cmp.Or(a.Journal().Process(c.Sequence), a.Journal().Dead(c.Sequence))
	if row.GetStartedNanos() == 0 || row.GetMessage().GetMethod() == process.NoticeMethod {
		return nil, nil
	}
	return row, nil
}

// moveProcess gives a process the version with which this node starts new ones, if its log fits.
func moveProcess(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
	row, fail := findProcess(a, c)
	if row == nil {
		return fail
	}
	tasks := a.Tasks()
	method := tasks.Processes.Method(row.GetMessage().GetMethod())
	switch {
	case !journal.HasLog(row):
		return rpc.FailedPrecondition("%s", process.NoMoveWithoutVersion)
	case method == nil:
		return rpc.FailedPrecondition("the program of its node lacks this workflow: deploy one that has it")
	case method.StartVersion() == journal.VersionOf(row):
		return nil
	}

	if fail := a.Settle(); fail != nil { // so that large values can be read
		return fail
	}
	version := method.StartVersion()
	log := tasks.Processes.LogOf(tasks.Key, row, maps.Collect(a.Journal().Steps(c.Sequence)))
	err := a.Read(func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, replayTimeout)
		defer cancel()
		return process.Compare(ctx, version, log)
	})
	if d, differs := errors.AsType[*script.Difference](err); differs {
		return rpc.FailedPrecondition("it has stored %s, but version %d %s", d.Stored, version, d.Code)
	}
	if err != nil {
		return rpc.FailedPrecondition("its steps cannot be replayed now: %v", err)
	}

	tasks.Processes.End(tasks.Key, process.ErrLogChanged, c.Sequence)
	w.Changes = []journal.Change{process.Moved(c.Sequence, row, version, a.Journal())}
	w.UseReserve = true
	return nil
}

// rewindProcess drops a step of a process, and the later ones.
func rewindProcess(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
	request := new(adminv1.RewindProcessRequest)
	if err := proto.Unmarshal(c.Payload, request); err != nil {
		return rpc.Unreadable(err)
	}
	row, fail := findProcess(a, c)
	if row == nil {
		return fail
	}
	plan, fail := process.PlanRewind(row, maps.Collect(a.Journal().Steps(c.Sequence)), request.GetStep())
	if fail != nil {
		return fail
	}
	if plan.ID != request.GetPlan() {
		return rpc.FailedPrecondition("the workflow was not rewound, because it has gone on since its steps were listed: repeat the command")
	}

	tasks := a.Tasks()
	tasks.Processes.End(tasks.Key, process.ErrLogChanged, c.Sequence)
	writes := plan.Writes(tasks.Processes, tasks.Key, c.Sequence)
	last := len(writes) - 1
	if fail := submitAll(a, writes[:last]); fail != nil {
		return fail
	}
	w.Changes = append(writes[last], process.Rewound(c.Sequence, row, a.Journal())...)
	w.UseReserve = true
	return nil
}

// PrepareResend rewinds a dead letter in memory to its final error, if it is a process with a log. It stays a dead letter, so a
// request that ends halfway can be repeated.
func PrepareResend(a feature.Actor, number uint64) *rpc.Failure {
	j := a.Journal()
	if !needsRewind(j.Dead(number)) {
		return nil
	}
	plan, fail := process.PlanResend(j.Dead(number), maps.Collect(j.Steps(number)))
	if fail != nil {
		return fail
	}
	tasks := a.Tasks()
	return submitAll(a, plan.Writes(tasks.Processes, tasks.Key, number))
}

// needsRewind reports whether PrepareResend may change a dead letter, which may be nil.
func needsRewind(dead *statev1.StoredTask) bool {
	return journal.HasLog(dead) && dead.GetFailedStep() != ""
}

func submitAll(a feature.Actor, writes [][]journal.Change) *rpc.Failure {
	for _, changes := range writes {
		if fail := a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes, UseReserve: true}); fail != nil {
			return fail
		}
	}
	return nil
}
