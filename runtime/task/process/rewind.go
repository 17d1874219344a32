package process

import (
	"cmp"
	"errors"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file drops the end of a log: from the begin of a step for an operator, or from a final error for Resend.

// ErrLogChanged ends a run whose version or log an operator changes. No commit of that run may follow.
var ErrLogChanged = errors.New("an operator has moved or rewound the workflow, which runs again")

// Rewind is the plan to drop the end of a log.
type Rewind struct {
	// Repeated has the names of the steps that may run again, in the order of their begins.
	Repeated []string
	// ID differs if a step of the process has begun or ended since an earlier plan.
	ID    uint64
	edits []script.Edit
	// orphans has the dropped steps whose children still run.
	orphans map[string]*statev1.Step
}

// PlanRewind returns the plan that drops a step of a process or its dead letter, and all later ones.
func PlanRewind(row *statev1.StoredTask, steps map[string]*statev1.Step, name string) (*Rewind, *rpc.Failure) {
	if !journal.HasLog(row) {
		return nil, rpc.FailedPrecondition("the workflow was not rewound, because it has not run since an earlier release, so the order of its steps is not stored")
	}
	entries, err := script.Entries(steps)
	if err != nil {
		return nil, rpc.Refuse(connect.CodeDataLoss, "the workflow was not changed: %v", err)
	}

	from := slices.IndexFunc(entries, func(e script.Entry) bool { return e.Sort == script.Begin && e.Name == name })
	if from < 0 {
		return nil, rpc.Refuse(connect.CodeNotFound, `the workflow has no step %q: "cajun processes show" lists its steps`, name)
	}
	if o := cmp.Or(checkCompensations(row, entries[from:]), checkKeptChildren(entries, from)); o != nil {
		return nil, rpc.FailedPrecondition("the workflow was not changed, because %s", o.ofRewind)
	}
	return planCut(entries, from), nil
}

// resendRefusalType is the full name of the detail that each refusal of PlanResend has.
const resendRefusalType = "cajun.state.v1.ResendRefusal"

// refuseResend returns a refusal of PlanResend. why is a clause.
func refuseResend(code connect.Code, why string) *rpc.Failure {
	f := rpc.Refuse(code, "the workflow was not resent, because %s", why)
	f.Details = []*connect.ErrorDetail{{Type: resendRefusalType}}
	return f
}

// IsResendRefusal reports whether PlanResend has caused an error, perhaps on another node. It concerns only one dead letter.
func IsResendRefusal(err error) bool {
	e, ok := errors.AsType[*connect.Error](err)
	return ok && slices.ContainsFunc(e.Details(), func(d *connect.ErrorDetail) bool { return d.Type == resendRefusalType })
}

// PlanResend returns the plan that lets the step of a dead letter's final error run again. It is empty without such a step.
// Its refusals name no step, because they reach the log, and operators who must not see data.
func PlanResend(dead *statev1.StoredTask, steps map[string]*statev1.Step) (*Rewind, *rpc.Failure) {
	name := dead.GetFailedStep()
	if !journal.HasLog(dead) || steps[name].GetEndedNanos() == 0 {
		return new(Rewind), nil
	}
	onlyCompensates := dead.GetMessage().GetCancelledNanos() != 0 && !steps[name].GetIsCompensation()
	if onlyCompensates {
		return new(Rewind), nil
	}
	entries, err := script.Entries(steps)
	if err != nil {
		return nil, refuseResend(connect.CodeDataLoss, "its stored steps are damaged: discard it")
	}

	from := slices.IndexFunc(entries, func(e script.Entry) bool { return e.Sort == script.End && e.Name == name })
	if from < 0 { // its result has no number if no entry follows
		from = len(entries)
		entries = append(entries, script.Entry{Number: uint32(from + 1), Sort: script.End, Name: name, Row: steps[name]})
	}
	if o := cmp.Or(checkCompensations(dead, entries[from:]), checkKeptChildren(entries, from)); o != nil {
		return nil, refuseResend(connect.CodeFailedPrecondition, o.ofResend)
	}

	// Nobody is asked before a Resend, so it repeats as little as it can, and cancels no child.
	plan := planCut(entries, from)
	if len(plan.orphans) > 0 {
		return nil, refuseResend(connect.CodeFailedPrecondition, resendAfterChild)
	}
	for i, e := range plan.edits {
		if e.Row == nil {
			plan.edits[i].Row = script.Kept(steps[e.Name])
		}
	}
	return plan, nil
}

// planCut returns the plan that drops the entries from an index on.
func planCut(entries []script.Entry, from int) *Rewind {
	plan := &Rewind{edits: script.Cut(entries, entries[from].Number), orphans: make(map[string]*statev1.Step)}
	id := fnv.New64a()
	for i, e := range entries {
		if e.Sort == script.End {
			continue
		}
		fmt.Fprintln(id, e.Name, e.Row.GetBeganNanos(), e.Row.GetEndedNanos(), e.Row.GetChild().GetStartedNanos())
		isReopened := e.Row.GetIsCancelled() && int(e.Row.GetEnds()) > from
		if i >= from || isReopened {
			plan.Repeated = append(plan.Repeated, e.Name)
		}
		if i >= from && awaitsChild(e.Row) {
			plan.orphans[e.Name] = e.Row
		}
	}
	plan.ID = id.Sum64()
	return plan
}

// obstacle says why a log cannot be cut, and what the operator can do instead.
type obstacle struct{ ofRewind, ofResend string }

// checkCompensations returns an obstacle if the process could lose a compensation with these entries, or forget that one has run. A step that
// was undone would count as done, or run again with a key that the outside service has seen.
func checkCompensations(row *statev1.StoredTask, dropped []script.Entry) *obstacle {
	isCancelled := row.GetMessage().GetCancelledNanos() != 0
	mayTakeOtherWay := false
	for _, e := range dropped {
		switch {
		case e.Row.GetIsCompensation():
			if mayTakeOtherWay && e.Sort == script.Begin {
				const startAnother = `end it with "cajun processes cancel --compensate", and start another workflow`
				return &obstacle{
					ofRewind: fmt.Sprintf("its compensation %q has begun since, so steps that were undone would count as done: "+
						"rewind it to a later step, or %s", e.Name, startAnother),
					ofResend: "a compensation has begun since its error, so steps that were undone would count as done: " + startAnother,
				}
			}
		case isCancelled && e.Sort != script.End:
			const advice = "rewind it to a step of its compensations, deploy code that matches its steps, or cancel it without --compensate"
			return &obstacle{
				ofRewind: "it is cancelled, so the dropped steps would neither run again nor be compensated: " + advice,
				ofResend: "it is cancelled, so the steps after its error would neither run again nor be compensated: " + advice,
			}
		case !e.Row.GetIsCancelled():
			mayTakeOtherWay = true
		}
	}
	return nil
}

// resendAfterChild is the reason and the advice if a child prevents a Resend.
const resendAfterChild = "it waits for a child: resend it when that child has ended. It stays a dead letter until then"

// checkKeptChildren returns an obstacle if the process could forget the cancellation of a child whose step stays.
func checkKeptChildren(entries []script.Entry, from int) *obstacle {
	reopensGroup := slices.ContainsFunc(entries[from:], func(e script.Entry) bool {
		return e.Sort == script.End && HasBranches(e.Row.GetKind()) && len(e.Row.GetValue()) > 0 && int(e.Row.GetBegins()) <= from
	})
	for _, e := range entries[:from] {
		if reopensGroup && awaitsChild(e.Row) {
			return &obstacle{
				ofRewind: fmt.Sprintf("its step %q waits for a child that a dropped decision of First or All may have cancelled: "+
					"rewind it to that step, which starts another child", e.Name),
				ofResend: resendAfterChild,
			}
		}
	}
	return nil
}

// Writes returns the changes of the steps, divided so that each part fits into a write with two further changes. After each part, the
// steps are a log. The part that drops a step also cancels its child, so the process never gets the answer to that.
func (r *Rewind) Writes(s *Processes, key string, number uint64) (writes [][]journal.Change) {
	rows := make(map[string]*statev1.Step)
	size := 0
	flush := func() {
		var changes []journal.Change
		orphans := make(map[string]*statev1.Step)
		for _, name := range slices.Sorted(maps.Keys(rows)) {
			change := journal.RemoveStep(number, name)
			if step := rows[name]; step != nil {
				change = journal.PutStep(number, name, &statev1.StoredTask{Step: step})
			}
			changes = append(changes, change)
			orphans[name] = r.orphans[name]
		}

		var n Notices
		n.cancelChildren(s.awaiter(key, number), orphans)
		writes = append(writes, append(changes, s.Post(n)...))
		clear(rows)
		size = 0
	}

	maxRows := journal.MaxChanges - 2 - min(len(r.orphans), maxNoticeRows)
	for _, e := range r.edits {
		if len(rows) == maxRows || size > journal.MaxItem {
			flush()
		}
		rows[e.Name] = e.Row
		size += proto.Size(e.Row) + proto.Size(r.orphans[e.Name])
	}
	if len(rows) > 0 {
		flush()
	}
	return writes
}

// Rewound returns the changes that let a process or its dead letter run at once, after its log was cut.
func Rewound(number uint64, row *statev1.StoredTask, j *journal.Actor) []journal.Change {
	changes := []journal.Change{journal.PutProcess(number, rewoundRow(number, row, j))}
	if j.Dead(number) != nil {
		changes = append(changes, journal.RemoveDead(number))
	}
	return changes
}

func rewoundRow(number uint64, row *statev1.StoredTask, j *journal.Actor) *statev1.StoredTask {
	next := restartedRow(row, 0, latestFailure(number, j))
	next.Message = proto.CloneOf(row.GetMessage())
	next.Message.HasFailed = false
	for _, s := range j.Steps(number) {
		next.Message.HasFailed = next.Message.HasFailed || (row.GetMessage().GetHasFailed() && s.GetIsCompensation())
	}
	return next
}

// awaitsChild reports whether a step is an Await whose child may run.
func awaitsChild(s *statev1.Step) bool {
	return s.GetEndedNanos() == 0 && s.GetChild() != nil && !s.GetChild().GetIsPostponed()
}
