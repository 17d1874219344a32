// Package timers answers the requests of operators about timers. Package storedtask has the rules.
package timers

import (
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/feature"
	"github.com/cajun-go/cajun/link"
)

// Requests returns these requests.
func Requests() feature.Requests {
	return feature.Requests{
		link.TaskPauseTimer:  {Name: "pause timer", IsByName: true, Change: change},
		link.TaskResumeTimer: {Name: "resume timer", IsByName: true, Change: change},
		link.TaskSkipTimer:   {Name: "skip timer", IsByName: true, Change: change},
		link.TaskRunTimer:    {Name: "run timer", IsByName: true, Change: change},
	}
}

func change(a feature.Actor, c feature.Call, w *journal.Write) (fail *rpc.Failure) {
	w.Changes, fail = a.Tasks().ChangeTimer(c.Task, c.ID)
	return fail
}
