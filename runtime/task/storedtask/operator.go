package storedtask

import (
	"cmp"
	"errors"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file has the changes that operators ask for. There are none if the actor has no such task. The function then is nil, or
// gets the result of the commit.

// ErrNotStaged is the result of a turn that never reaches the store.
var ErrNotStaged = errors.New("the turn was not staged")

// ifStored returns a function for the result of a commit, which calls do after a success.
func ifStored(do func()) func(error) {
	return func(err error) {
		if err == nil {
			do()
		}
	}
}

// ChangeProcess cancels or retries a process, allows its steps, or ends its wait.
func (r Rules) ChangeProcess(task link.Task) (changes []journal.Change, then func(error), fail *rpc.Failure) {
	j := r.Journal
	number := task.Sequence
	row := j.Process(number)
	dead := j.Dead(number)
	switch {
	case row == nil && dead.GetStartedNanos() == 0, row.GetMessage().GetMethod() == process.NoticeMethod:
	case task.Kind == link.TaskAllowSteps:
		changes, fail = r.Processes.Allow(number, cmp.Or(row, dead), j)
	case task.Kind == link.TaskCompensateProcess:
		changes = r.Processes.Compensate(number, cmp.Or(row, dead), j)
		then = ifStored(func() { r.Processes.NoteCancelled(r.Key, number) })
	case row == nil && task.Kind == link.TaskCancelProcess:
		changes, then = r.cancelProcess(number, dead)
		changes = append(changes, journal.RemoveDead(number))
	case row == nil && task.Kind == link.TaskRetryProcess:
		changes = append(process.Continue(number, dead, j), journal.RemoveDead(number))
	case row == nil:
		fail = rpc.FailedPrecondition("the process %d does not wait, because it is a dead letter", number)
	case task.Kind == link.TaskCancelProcess:
		changes, then = r.cancelProcess(number, row)
	case task.Kind == link.TaskRetryProcess:
		changes, fail = r.Processes.Retry(number, row, j)
	default:
		changes, fail = r.Processes.SkipWait(number, row, j)
	}
	return changes, then, fail
}

// cancelProcess ends a process or its dead letter.
func (r Rules) cancelProcess(number uint64, row *statev1.StoredTask) (changes []journal.Change, then func(error)) {
	changes, stored := r.Processes.Cancel(r.Key, number, row, r.Journal)
	return changes, ifStored(stored)
}

// Reply encodes the reply to a request of an operator. It has no dead letters.
func Reply(list *statev1.DeadList) []byte {
	reply, err := proto.Marshal(list)
	if err != nil {
		panic(err) // the other fields are numbers
	}
	return reply
}
