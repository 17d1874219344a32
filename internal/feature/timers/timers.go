// Package timers answers the requests of operators and programs about timers. Package storedtask has the rules.
package timers

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/feature"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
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
	answer, err := proto.Marshal(&statev1.StoredTask{Message: &statev1.Message{Method: m.GetMethod(), Calendar: m.GetCalendar()},
		DueNanos: row.GetDueNanos(), EveryNanos: row.GetEveryNanos(), Retry: row.GetRetry()})
	if err != nil {
		return nil, rpc.Unreadable(err)
	}
	return &statev1.DeadList{Found: new(true), Answer: answer}, nil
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
