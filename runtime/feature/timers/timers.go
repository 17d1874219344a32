// Package timers answers the requests of operators and programs about timers. Package storedtask has the rules.
package timers

import (
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// Requests returns these requests.
func Requests() feature.Requests {
	return feature.Requests{
		link.TaskReadTimer:   {IsOfTimer: true, Read: read},
		link.TaskPauseTimer:  {Name: "pause timer", IsByName: true, IsOfTimer: true, Change: change},
		link.TaskResumeTimer: {Name: "resume timer", IsByName: true, IsOfTimer: true, Change: change},
		link.TaskSkipTimer:   {Name: "skip timer", IsByName: true, IsOfTimer: true, Change: change},
		link.TaskRunTimer:    {Name: "run timer", IsByName: true, IsOfTimer: true, Change: change},
		link.TaskRemoveTimer: {Name: "remove timer", IsByName: true, IsOfTimer: true, Change: remove},

		link.TaskSkipShownTimer:   {Name: "skip timer", IsByName: true, IsOfTimer: true, Change: ifShown(link.TaskSkipTimer, change)},
		link.TaskRunShownTimer:    {Name: "run timer", IsByName: true, IsOfTimer: true, Change: ifShown(link.TaskRunTimer, change)},
		link.TaskRemoveShownTimer: {Name: "remove timer", IsByName: true, IsOfTimer: true, Change: ifShown(link.TaskRemoveTimer, remove)},
	}
}

// read returns the row of a timer as it is stored, without its request and its headers.
func read(a feature.Actor, c feature.Call) (proto.Message, *rpc.Failure) {
	if !a.IsStored() {
		if fail := a.Settle(); fail != nil {
			return nil, fail
		}
	}
	row := a.Journal().TimerNamed(c.Name)
	if row == nil {
		return &statev1.DeadList{Found: new(false)}, nil
	}

	m := row.GetMessage()
	shown := &statev1.StoredTask{Message: &statev1.Message{Method: m.GetMethod(), Calendar: m.GetCalendar()},
		DueNanos: row.GetDueNanos(), EveryNanos: row.GetEveryNanos(), Retry: row.GetRetry(), IsPaused: row.GetIsPaused()}
	answer, err := proto.Marshal(journal.InFormatOf(a.Journal().ClusterVersion(), shown))
	if err != nil {
		return nil, rpc.Unreadable(err)
	}
	return &statev1.DeadList{Found: new(true), Answer: answer}, nil
}

// changeFunc is the type of feature.Request.Change.
type changeFunc = func(feature.Actor, feature.Call, *journal.Write) *rpc.Failure

// ifShown returns a change that is refused unless the timer still has the due time that the operator has seen.
func ifShown(kind link.TaskKind, do changeFunc) changeFunc {
	return func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
		row := a.Journal().TimerNamed(c.Name)
		if row != nil && row.GetDueNanos() != int64(c.Sequence) {
			return rpc.FailedPrecondition("nothing was changed, because the timer has fired, was skipped or was set again since it was "+
				"shown: it is now due at %s", time.Unix(0, row.GetDueNanos()).UTC().Format(time.RFC3339))
		}

		c.Task = link.Task{Kind: kind, Name: c.Name}
		return do(a, c, w)
	}
}

func change(a feature.Actor, c feature.Call, w *journal.Write) (fail *rpc.Failure) {
	w.Changes, fail = a.Tasks().ChangeTimer(c.Task, storedtask.Origin{Sender: c.ID, CallID: c.ID}, 0)
	return fail
}

func remove(a feature.Actor, c feature.Call, w *journal.Write) (fail *rpc.Failure) {
	if a.Journal().TimerNamed(c.Name) != nil {
		w.Changes, fail = a.Tasks().Unschedule(nil, c.Name)
	}
	return fail
}
