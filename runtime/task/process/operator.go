package process

import (
	"errors"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file changes processes for operators. Each function returns the changes to store in a turn of the actor. The caller
// holds the lock of the journal, and wakes the actor after the commit.

// errEnded ends the contexts of a process that an operator has ended.
var errEnded = errors.New("an operator has cancelled the process")

// errAllowed ends a run, so that the next one makes the conversion that an operator has allowed.
var errAllowed = errors.New("an operator has allowed the conversion, and the process runs again")

// maxResentSteps is how many steps a Resend removes at most.
const maxResentSteps = 32

// Cancel returns the changes that end a process or its dead letter. The caller calls stored after their commit. It ends the
// running step.
func (s *Processes) Cancel(key string, number uint64, row *statev1.StoredTask, j *journal.Actor) (changes []journal.Change, stored func()) {
	steps := make(map[string]*statev1.Step)
	for name, began := range s.Running(key)[number] {
		steps[name] = &statev1.Step{BeganNanos: began} // its effect may have happened
	}
	maps.Insert(steps, j.Steps(number))
	var n Notices
	end := cancelled("an operator has ended the process without its compensations; its steps may have had effects")
	changes = s.ended(key, number, row, steps, end, &n)
	return append(changes, s.Post(n)...), func() { s.End(key, errEnded, number) }
}

// Compensate returns the changes that cancel a process or its dead letter, so that its compensations run. The caller calls
// NoteCancelled after their commit.
func (s *Processes) Compensate(number uint64, row *statev1.StoredTask, j *journal.Actor) (changes []journal.Change) {
	isDead := j.Dead(number) != nil
	now := s.Clock.Now()
	if row.GetMessage().GetCancelledNanos() != 0 && !isDead {
		return nil
	}
	if isDead {
		row, changes = restartedRow(row, row.GetAllowedNanos(), latestFailure(number, j)), []journal.Change{journal.RemoveDead(number)}
	}
	next := Cancelled(row, now)
	next.WaitsNanos = 0
	if next.GetRetry().GetRetryNanos() > now {
		next.Retry.RetryNanos = now
	}
	return append(changes, journal.PutProcess(number, next))
}

// Cancelled returns a copy of the row of a process, of its accepted start or of its dead letter, with a cancellation at this time.
func Cancelled(row *statev1.StoredTask, now int64) *statev1.StoredTask {
	row = proto.CloneOf(row)
	row.Message.CancelledNanos = now
	return row
}

// KnowsAllRuns reports whether each ended run of a process has left a trace, because it has had no other owner, has met no import, and
// was never a dead letter, which has no awaiter.
func (s *Processes) KnowsAllRuns(number uint64, row *statev1.StoredTask) bool {
	return number > max(s.FirstNumber, s.heldBelow.Load()) && number < s.NextNumber() && row.GetAwaiter() != nil && !s.IsDraining()
}

// Drop returns the changes that cancel a process whose code has not begun, and tell its awaiter so.
func (s *Processes) Drop(key string, number uint64, row *statev1.StoredTask, n *Notices) []journal.Change {
	return s.ended(key, number, row, nil, cancelled(neverBegun), n)
}

// Retry returns the change that brings the next run of a failed process forward to now, and the next attempts of its steps.
func (s *Processes) Retry(number uint64, row *statev1.StoredTask, j *journal.Actor) ([]journal.Change, *rpc.Failure) {
	now := s.Clock.Now()
	waits := row.GetRetry().GetRetryNanos() > now
	for _, plan := range plansOf(row, maps.Collect(j.Steps(number))) {
		isPlanned := plan.GetFailedNanos() > row.GetRetriedNanos() && plan.GetState().GetRetryNanos() > now
		waits = waits || isPlanned
	}
	if !waits {
		return nil, rpc.FailedPrecondition("the process %d does not wait for another run after a failure, so nothing was retried: "+
			"a step that still runs ends only with its timeout", number)
	}
	return []journal.Change{journal.PutProcess(number, Hurried(number, row, j, now))}, nil
}

// Allow returns the changes that convert a process or its dead letter, although its code does not come to all stored steps.
func (s *Processes) Allow(number uint64, row *statev1.StoredTask, j *journal.Actor) ([]journal.Change, *rpc.Failure) {
	if journal.HasLog(row) {
		return nil, rpc.FailedPrecondition("nothing was allowed, because the workflow has a log, so its replay is strict: " +
			`deploy code that fits its stored steps, or use "cajun processes move" or "cajun processes rewind"`)
	}
	if !HasStopped(row) {
		return nil, rpc.FailedPrecondition("the conversion of the workflow %d has not stopped, so there is nothing to allow", number)
	}
	s.End(row.GetMessage().GetKey(), errAllowed, number) // a run that has begun meanwhile would stop again
	next := restartedRow(row, max(latestPlace(number, j), 1), latestFailure(number, j))
	if crashes := row.GetRetry().GetCrashes(); crashes > 0 { // see script.Old
		next.Retry = &statev1.RetryState{Crashes: crashes}
	}
	changes := []journal.Change{journal.PutProcess(number, next)}
	if j.Dead(number) != nil {
		changes = append(changes, journal.RemoveDead(number))
	}
	return changes, nil
}

// Continue returns the changes that let the process of a dead letter continue. The step whose final error it has returned runs
// again, although later steps may be stored. With a log, the writes of PlanResend have to come first for that.
func Continue(number uint64, dead *statev1.StoredTask, j *journal.Actor) []journal.Change {
	if journal.HasLog(dead) {
		return []journal.Change{journal.PutProcess(number, rewoundRow(number, dead, j))}
	}
	restarted := latestFailure(number, j)
	if failed := dead.GetFailedStep(); failed != "" {
		next := restartedRow(dead, dead.GetAllowedNanos(), restarted)
		if ended := j.Step(number, failed).GetEndedNanos(); ended != 0 {
			after := &statev1.StoredTask_Span{FromNanos: ended}
			for _, s := range j.Steps(number) {
				after.ToNanos = max(after.ToNanos, PlaceOf(s), s.GetEndedNanos())
			}
			next.AfterErrors = append(slices.Clone(next.AfterErrors), after)
		}
		changes := []journal.Change{journal.PutProcess(number, next), journal.RemoveStep(number, failed)}
		for s := j.Step(number, failed); s.GetFirst() != "" && len(changes) < maxResentSteps; s = j.Step(number, s.GetFirst()) {
			if j.Step(number, s.GetFirst()).GetKind() == statev1.Step_KIND_ALL { // the branches that it has cancelled go on
				changes = append(changes, journal.RemoveStep(number, s.GetFirst()))
			}
		}
		return changes
	}
	return []journal.Change{journal.PutProcess(number, restartedRow(dead, dead.GetAllowedNanos(), restarted))}
}

// restartedRow returns the row of a process without its failures, and those of its steps up to restarted. New steps may run before the
// places up to allowed.
func restartedRow(row *statev1.StoredTask, allowed, restarted int64) *statev1.StoredTask {
	return &statev1.StoredTask{Message: row.GetMessage(), CallId: row.GetCallId(), StartedNanos: row.GetStartedNanos(),
		AddedNanos: row.GetAddedNanos(), AllowedNanos: allowed, RestartedNanos: restarted, Awaiter: row.GetAwaiter(),
		AfterErrors: row.GetAfterErrors(), WaivedNanos: row.GetWaivedNanos(), MayHaveBegun: row.GetMayHaveBegun()}
}

// latestPlace returns the place of the latest stored step of a process.
func latestPlace(number uint64, j *journal.Actor) (latest int64) {
	for _, s := range j.Steps(number) {
		latest = max(latest, PlaceOf(s))
	}
	return latest
}

// SkipWait returns the changes that end the next wait of a waiting process, as if its time were over.
func (s *Processes) SkipWait(number uint64, row *statev1.StoredTask, j *journal.Actor) ([]journal.Change, *rpc.Failure) {
	if !s.SkipsWaits {
		return nil, rpc.FailedPrecondition("waits can only be skipped in test clusters: their nodes have the option cajun.WithWaitSkipping")
	}
	now := s.Clock.Now()
	if row.GetWaitsNanos() <= now {
		return nil, rpc.FailedPrecondition("the process %d does not wait", number)
	}
	for name, step := range j.Steps(number) {
		if step.GetEndedNanos() == 0 && step.GetDueNanos() == row.GetWaitsNanos() {
			next := proto.CloneOf(row)
			over := proto.CloneOf(step)
			next.WaitsNanos = 0
			over.DueNanos = now
			return []journal.Change{journal.PutProcess(number, next), journal.PutStep(number, name, &statev1.StoredTask{Step: over})}, nil
		}
	}
	return nil, rpc.FailedPrecondition("the process %d does not wait", number)
}

// HasStopped reports whether the conversion of a process has stopped, so that an operator can allow it to go on.
func HasStopped(row *statev1.StoredTask) bool { return !journal.HasLog(row) && Differs(row) }
