package journal

import (
	"errors"
	"iter"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// processes has an actor's processes with their steps.
type processes struct {
	bySequence map[uint64]*statev1.StoredTask
	steps      map[uint64]map[string]*statev1.StoredTask
	// long has the long logs, ordered by their processes. See process_long.go.
	long []*longLog
	// orders has the processes of each method.
	orders map[string]*startOrder
	// keepsPast is how long records of ended processes are kept.
	keepsPast time.Duration
	// rewrites counts the changes for which takesBack is true.
	rewrites uint64
}

// PutProcess stores a process that has started, or changes its row.
func PutProcess(sequence uint64, row *statev1.StoredTask) Change {
	return Change{name: numberedName(processRow, sequence), row: row}
}

// RemoveProcess removes a process, but not its steps.
func RemoveProcess(sequence uint64) Change { return Change{name: numberedName(processRow, sequence)} }

// EndsProcess reports whether the change removes a process.
func (c Change) EndsProcess() bool { return c.row == nil && c.name[:2] == processRow }

// PostsNotices reports whether the change stores what processes have yet to send.
func (c Change) PostsNotices() bool { return len(c.row.GetAnswers())+len(c.row.GetChildRequests()) > 0 }

// ChildRequests returns the requests among these notices.
func (c Change) ChildRequests() []*statev1.ChildRequest { return c.row.GetChildRequests() }

// CancelsProcess reports whether the change stores a process that is cancelled.
func (c Change) CancelsProcess() bool {
	return c.row.GetMessage().GetCancelledNanos() != 0 && c.name[:2] == processRow
}

// CancelsOwn reports whether a request in a notice cancels processes of the same actor. The others are sent to children.
func CancelsOwn(q *statev1.ChildRequest) bool { return q.GetKind() == "" }

// AddsCancellation reports whether the change stores a cancelled process, also as a start or a dead letter, or a notice that has yet to cancel one.
func (c Change) AddsCancellation() bool {
	return c.row.GetMessage().GetCancelledNanos() != 0 || slices.ContainsFunc(c.row.GetChildRequests(), CancelsOwn)
}

// MustCompensate reports whether a process is cancelled, or has begun to compensate for its error.
func MustCompensate(row *statev1.StoredTask) bool {
	return row.GetMessage().GetCancelledNanos() != 0 || row.GetMessage().GetHasFailed()
}

// CompensatingProcesses calls yield for each process in memory that must compensate, also if it is an accepted start or a dead letter, in no particular order.
func (it *items) CompensatingProcesses(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	for _, rows := range []map[uint64]*statev1.StoredTask{it.bySequence, it.inbox, it.dead} {
		for sequence, row := range rows {
			if MustCompensate(row) && !yield(sequence, row) {
				return
			}
		}
	}
}

// PutStep stores a step of a process. The name is not empty.
func PutStep(process uint64, name string, row *statev1.StoredTask) Change {
	return Change{name: numberedName(stepRow, process) + name, row: row}
}

// RemoveStep removes a step, so that it runs again.
func RemoveStep(process uint64, name string) Change {
	return Change{name: numberedName(stepRow, process) + name}
}

// RemoveSteps removes all steps of a process. It counts as one row, however many steps there are. A turn with this change
// has no other one about steps of the process.
func RemoveSteps(process uint64) Change { return Change{name: numberedName(stepRow, process)} }

// removesSteps reports whether the name of a changed row stands for all steps of a process.
func removesSteps(name string) bool {
	return len(name) == len(stepRow)+8 && name[:len(stepRow)] == stepRow
}

// splitStep returns the parts of the name of a step's row, without the prefix.
func splitStep(rest string) (process uint64, name string) { return numberInName(rest), rest[8:] }

// setStep puts or removes a step, or removes all steps if the name is empty.
func (it *items) setStep(rest string, row *statev1.StoredTask) {
	process, name := splitStep(rest)
	p := &it.processes
	switch name {
	case "":
		for each := range p.steps[process] {
			assignRow(it, p.steps[process], each, nil)
		}
		it.setUnread(process, 0)
	case unreadName:
		it.setUnread(process, int(row.GetSequence()))
	default:
		it.putStep(process, name, row)
	}
	if len(p.steps[process]) == 0 {
		delete(p.steps, process)
		p.forgetLong(process)
	}
}

// putStep puts one step, or removes it if row is nil.
func (it *items) putStep(process uint64, name string, row *statev1.StoredTask) {
	p := &it.processes
	if p.steps == nil {
		p.steps = make(map[uint64]map[string]*statev1.StoredTask)
	}
	old := p.steps[process][name]
	if takesBack(old.GetStep(), row.GetStep()) && process != ResultsNumber {
		p.rewrites++
	}
	p.steps[process] = assignRow(it, p.steps[process], name, row)
	p.noteStep(process, name, old, row)
}

// takesBack reports whether the next row of a step lacks an entry or the result that the old one has. Both may be nil.
func takesBack(old, next *statev1.Step) bool {
	losesEnd := old.GetEnds() != 0 && next.GetEnds() != old.GetEnds()
	losesResult := old.GetEndedNanos() != 0 && next.GetEndedNanos() != old.GetEndedNanos()
	return old != nil && (next == nil || next.GetBegins() != old.GetBegins() || losesEnd || losesResult)
}

// LogMark stays the same as long as the logs of an actor's processes only grow, or are removed as a whole. A rewind, a rollback and a
// load change it. It is never zero.
type LogMark struct{ actor, rewrites uint64 }

// LogMark returns the present one.
func (a *Actor) LogMark() LogMark {
	a.assertLocked()
	return LogMark{a.number, a.rewrites}
}

// step returns a step by the name of its row, without the prefix.
func (p *processes) step(rest string) *statev1.StoredTask {
	process, name := splitStep(rest)
	if name == unreadName {
		return &statev1.StoredTask{Sequence: uint64(p.unreadBytes(process))}
	}
	return p.steps[process][name]
}

// stepRows returns the names of the rows with the steps of a process.
func (p *processes) stepRows(process uint64) (names []string) {
	for name := range p.steps[process] {
		names = append(names, numberedName(stepRow, process)+name)
	}
	if p.unreadBytes(process) > 0 {
		names = append(names, numberedName(stepRow, process)+unreadName)
	}
	return names
}

// nextProcess returns the earliest time at which a process runs: AtOnce, 0 for never, or Unix nanoseconds.
func (it *items) nextProcess() (next int64) {
	for _, row := range it.NextProcesses {
		if at := max(it.ProcessDue(row), AtOnce); next == 0 || at < next {
			next = at
		}
	}
	return next
}

// ProcessDue returns the time at which a process runs again, in Unix nanoseconds. It is 0 for a process that runs, or
// that a new owner must run at once. The queue of the process may delay its next run.
func (it *items) ProcessDue(row *statev1.StoredTask) int64 {
	if it.PassesQueue(row) {
		return row.GetRetry().GetRetryNanos()
	}
	return max(row.GetWaitsNanos(), row.GetRetry().GetRetryNanos(), it.Queue(row.GetMessage().GetMethod()).Opens())
}

// PassesQueue reports whether the next run of a process begins without its queue, because it is cancelled, and others may wait for its end.
// That run makes no attempt. If a compensation needs one, it stores a wait that is over, so the next run waits for the queue.
func (it *items) PassesQueue(row *statev1.StoredTask) bool {
	return row.GetMessage().GetCancelledNanos() != 0 && row.GetWaitsNanos() == 0 && it.Queue(row.GetMessage().GetMethod()) != nil
}

// Processes calls yield for each process, ordered by start.
func (p *processes) Processes(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	inOrder(p.bySequence, yield)
}

// BegunProcesses returns the numbers of the processes that may have waits, in ascending order: those whose turn it is, and those that have
// lost their turn to an earlier one that was resent.
func (it *items) BegunProcesses() (numbers []uint64) {
	for number := range it.NextProcesses {
		numbers = append(numbers, number)
	}
	for number := range it.steps {
		if it.bySequence[number] != nil {
			numbers = append(numbers, number)
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// IsAsleep reports whether a process only waits, and no change of the state has woken it.
func (it *items) IsAsleep(number uint64) bool {
	row := it.bySequence[number]
	q := it.Queue(row.GetMessage().GetMethod())
	return row.GetWaitsNanos() != 0 && (q == nil || !slices.Contains(q.GetWoken(), number))
}

// Process returns the process with this sequence, or nil.
func (p *processes) Process(sequence uint64) *statev1.StoredTask {
	return p.bySequence[sequence]
}

// Step returns a stored step of a process, or nil.
func (p *processes) Step(process uint64, name string) *statev1.Step {
	return p.steps[process][name].GetStep()
}

// Steps calls yield for each stored step of a process, in no particular order. But see IncompleteLogs.
func (p *processes) Steps(process uint64) iter.Seq2[string, *statev1.Step] {
	return func(yield func(string, *statev1.Step) bool) {
		for name, row := range p.steps[process] {
			if !yield(name, row.GetStep()) {
				return
			}
		}
	}
}

// checkNumbered returns an error if the name of a row does not continue with a number after its prefix.
func checkNumbered(row state.Row, more bool) error {
	if n := len(row.Name) - len(outboxRow); n < 8 || (n > 8 != more && !isBroadcastRow(row.Name)) {
		return errors.New("its name holds no number")
	}
	return nil
}
