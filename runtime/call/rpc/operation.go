package rpc

import (
	"strconv"

	"github.com/cajun-go/cajun/link"
)

// Operation is a request of a Pid about a workflow, a timer or a queue. It passes the interceptors, although it runs no handler. Only
// the methods of the public API set one, so the requests of the engine and of operators have none.
//
// Nodes send and store the numbers: add new ones at the end.
type Operation uint32

const (
	NoOperation Operation = iota
	WorkflowCancel
	WorkflowStatus
	WorkflowWait
	WorkflowResult
	TimerSchedule
	TimerUnschedule
	TimerStatus
	TimerPause
	TimerResume
	TimerSkip
	TimerTrigger
	QueueStatus
	QueueLimits
	QueueSetLimits
	QueuePause
	QueueResume
	QueueRetry
	QueueSkip
	QueueClear
	// CallReplay is a call whose idempotency key has a stored reply. The actor's node notices that, so no task has this number.
	CallReplay
)

// operations is immutable. SetLimits has no task of its own, because it never leaves its turn.
var operations = [...]struct {
	name string
	task link.TaskKind
}{
	WorkflowCancel:  {"Workflow.Cancel", link.TaskChildRequest},
	WorkflowStatus:  {"Workflow.Status", link.TaskReadProcess},
	WorkflowWait:    {"Workflow.Wait", link.TaskReadProcess},
	WorkflowResult:  {"Workflow.Result", link.TaskReadProcess},
	TimerSchedule:   {"Timer.Schedule", link.TaskSchedule},
	TimerUnschedule: {"Timer.Unschedule", link.TaskUnschedule},
	TimerStatus:     {"Timer.Status", link.TaskReadTimer},
	TimerPause:      {"Timer.Pause", link.TaskPauseTimer},
	TimerResume:     {"Timer.Resume", link.TaskResumeTimer},
	TimerSkip:       {"Timer.Skip", link.TaskSkipTimer},
	TimerTrigger:    {"Timer.Trigger", link.TaskRunTimer},
	QueueStatus:     {"Queue.Status", link.TaskReadQueue},
	QueueLimits:     {"Queue.Limits", link.TaskReadQueue},
	QueueSetLimits:  {name: "Queue.SetLimits"},
	QueuePause:      {"Queue.Pause", link.TaskPauseQueue},
	QueueResume:     {"Queue.Resume", link.TaskResumeQueue},
	QueueRetry:      {"Queue.Retry", link.TaskRetryQueue},
	QueueSkip:       {"Queue.Skip", link.TaskSkipInQueue},
	QueueClear:      {"Queue.Clear", link.TaskClearQueue},
	CallReplay:      {name: "Call.Replay"},
}

// OperationOf returns the operation that a task stands for, or NoOperation.
func OperationOf(task link.Task) Operation { return Operation(task.Operation) }

// String returns the name that interceptors get. It is empty only for NoOperation.
func (o Operation) String() string {
	if o >= Operation(len(operations)) { // of a later release
		return "Operation(" + strconv.FormatUint(uint64(o), 10) + ")"
	}
	return operations[o].name
}

// Task returns the task of the operation, with this Name.
func (o Operation) Task(name string) link.Task {
	return link.Task{Kind: operations[o].task, Name: name, Operation: uint32(o)}
}
