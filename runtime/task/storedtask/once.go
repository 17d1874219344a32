package storedtask

import (
	"iter"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file decides which starts the option once drops, and which process of a method a program means. It needs only the rows in memory.

// Earlier returns the process because of which a start of a method is dropped, or 0. isCancelled is true if that start is cancelled.
//
// A cancelled process cannot do the work of a later start, so ONCE_WHILE_OPEN lets that wait for its end. Nothing waits for a dead letter,
// whose compensations could then take back the work of a later process.
func (r Rules) Earlier(method string, isCancelled bool) uint64 {
	m := r.Processes.Method(method)
	if !m.IsOnce() {
		return 0
	}

	isEver := m.Spec.Options.Once == rpc.OnceEver
	for number, row := range r.open(method) {
		isLeaving := row.GetMessage().GetCancelledNanos() != 0 || r.willCancel(nil, number, row)
		isDead := r.Journal.Dead(number) != nil
		if isEver || isCancelled || isDead || !isLeaving {
			return number
		}
	}
	if isEver {
		return r.result(method).GetResult().GetNumber()
	}
	return 0
}

// BlocksStarts reports whether Earlier needs a dead process, so that it has to stay in memory.
func (r Rules) BlocksStarts(dead *statev1.StoredTask) bool {
	return r.Processes.Method(dead.GetMessage().GetMethod()).IsOnce()
}

// open returns the processes of a method that have not ended, and then its dead letters in memory.
func (r Rules) open(method string) iter.Seq2[uint64, *statev1.StoredTask] {
	return func(yield func(uint64, *statev1.StoredTask) bool) {
		for _, number := range r.inStartOrder(method) {
			if row := r.Journal.Process(number); row.GetStartedNanos() != 0 && !yield(number, row) {
				return
			}
		}
		r.dead(method)(yield)
	}
}

// dead returns the processes of a method that are dead letters in memory.
func (r Rules) dead(method string) iter.Seq2[uint64, *statev1.StoredTask] {
	return func(yield func(uint64, *statev1.StoredTask) bool) {
		for number, row := range r.Journal.DeadLetters {
			isOwn := row.GetStartedNanos() != 0 && r.IsSameMethod(row.GetMessage().GetMethod(), method)
			if isOwn && !yield(number, row) {
				return
			}
		}
	}
}

// inStartOrder returns the numbers of the processes of a method, under all its names. The caller must not modify the list.
func (r Rules) inStartOrder(method string) []uint64 {
	numbers := r.Journal.InStartOrder(method)
	for name := range r.Identities {
		if name == method || !r.IsSameMethod(name, method) {
			continue
		}
		if others := r.Journal.InStartOrder(name); len(others) > 0 {
			numbers = slices.Concat(numbers, others)
			slices.Sort(numbers)
		}
	}
	return numbers
}

// latestOpen returns the highest number in open, or 0.
func (r Rules) latestOpen(method string) (latest uint64) {
	for _, number := range slices.Backward(r.inStartOrder(method)) {
		if r.Journal.Process(number).GetStartedNanos() != 0 {
			latest = number
			break
		}
	}
	for number := range r.dead(method) {
		latest = max(latest, number)
	}
	return latest
}

// result returns the row with the latest result of a method, or nil. After a rename, each name can have one.
func (r Rules) result(method string) (latest *statev1.StoredTask) {
	if !r.Processes.Method(method).IsOnce() { // a result from the time of the option is outdated
		return nil
	}
	for name, row := range r.Journal.Results() {
		if r.IsSameMethod(name, method) && row.GetResult().GetNumber() > latest.GetResult().GetNumber() {
			latest = row
		}
	}
	return latest
}

// dropResults adds the removal of all results to a write.
func (r Rules) dropResults(w *journal.Write) {
	for method := range r.Journal.Results() {
		w.Change(journal.RemoveResult(method))
	}
}

// LatestProcess describes the process of a method that has started last, as far as the rows in memory tell. A start that is accepted counts,
// unless it is surplus. So does one in pending, which has the changes of the present turn.
func (r Rules) LatestProcess(method string, pending []journal.Change) *statev1.ProcessStatus {
	if r.hasStart(method, pending) && r.Earlier(method, false) == 0 {
		return &statev1.ProcessStatus{State: statev1.ProcessStatus_STATE_QUEUED}
	}

	latest := r.latestOpen(method)
	result := r.result(method)
	switch {
	case result.GetResult().GetNumber() > latest && r.Earlier(method, false) == 0, result != nil && latest == 0:
		return process.DescribeResult(result)
	case latest == 0:
		return new(statev1.ProcessStatus)
	}
	return r.OpenProcess(latest)
}

// OpenProcess describes a process or its dead letter. It returns nil if neither is in memory.
func (r Rules) OpenProcess(number uint64) *statev1.ProcessStatus {
	row := r.Journal.Process(number)
	if row == nil {
		row = r.Journal.Dead(number)
	}
	if row.GetStartedNanos() == 0 {
		return nil
	}
	return r.Processes.DescribeOpen(r.Key, number, row, r.Journal, r.HasBegun(number, row))
}

// LatestResult describes the process that has ended last, of a method with the option once. Its state is unspecified without one.
func (r Rules) LatestResult(method string) *statev1.ProcessStatus {
	if row := r.result(method); row != nil {
		return process.DescribeResult(row)
	}
	return new(statev1.ProcessStatus)
}

// hasStart reports whether the actor has accepted a start of a method that has yet to become a process.
func (r Rules) hasStart(method string, pending []journal.Change) bool {
	isStart := func(row *statev1.StoredTask) bool {
		m := row.GetMessage()
		return link.TaskKind(m.GetTask()) == link.TaskDeliver && r.IsSameMethod(m.GetMethod(), method)
	}
	for _, all := range []iter.Seq2[uint64, *statev1.StoredTask]{r.Journal.Received, r.Journal.RetriedHere} {
		for _, row := range all {
			if isStart(row) {
				return true
			}
		}
	}
	for _, c := range pending {
		if isStart(c.Accepted()) {
			return true
		}
	}
	for _, q := range r.Journal.Queues() {
		if r.IsSameMethod(q.Method, method) && q.Waiting() > 0 {
			return true
		}
	}
	return false
}
