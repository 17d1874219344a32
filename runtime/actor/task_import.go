package actor

import (
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/imports"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file makes the steps of an import. Package imports describes their writes, and task_hold.go has the hold that they leave.

// answerImport answers a link.TaskImport. The write contains the reply.
func (d *durable) answerImport(c *call, w *journal.Write) rpc.Result {
	a := d.activation
	step := new(statev1.ImportStep)
	if err := proto.Unmarshal(c.asRequest().Payload, step); err != nil {
		return rpc.Failed(rpc.Unreadable(err))
	}
	action := step.GetAction()
	if step.GetRun() == 0 && action != statev1.ImportStep_ACTION_HOLD && action != statev1.ImportStep_ACTION_RELEASE {
		return rpc.Failed(rpc.Refuse(connect.CodeInvalidArgument, "nothing was written, because the step of the import has no run"))
	}

	needsNothing := step.GetStaged() == 0 && (action == statev1.ImportStep_ACTION_REPLACE || action == statev1.ImportStep_ACTION_DELETE)
	if !needsNothing {
		if fail := d.unpack(); fail != nil {
			return rpc.Failed(fail)
		}
	}
	if hold := d.hold.Load(); step.GetNeedsClosed() && (hold != nil || step.GetNeedsHold()) && hold.GetClosedBy() != step.GetRun() {
		return unwritten(imports.Result(statev1.ImportResult_OUTCOME_OPEN), nil)
	}
	if a.actor == nil && action != statev1.ImportStep_ACTION_STAGE && action != statev1.ImportStep_ACTION_RELEASE {
		defer a.leaveUnlessUsed() // so an import does not fill the memory
	}

	w.Author = imports.Named(c, imports.Method)
	w.Wakes = false
	switch action {
	case statev1.ImportStep_ACTION_STAGE:
		return d.stageImport(step, w)
	case statev1.ImportStep_ACTION_PATCH:
		return d.patch(step, w)
	case statev1.ImportStep_ACTION_CREATE, statev1.ImportStep_ACTION_REPLACE, statev1.ImportStep_ACTION_DELETE:
		return d.replace(step, w)
	case statev1.ImportStep_ACTION_HOLD, statev1.ImportStep_ACTION_CLOSE:
		return d.answerHold(w, step.GetRun(), action == statev1.ImportStep_ACTION_CLOSE)
	case statev1.ImportStep_ACTION_RELEASE:
		return d.release(w)
	}
	return rpc.Failed(rpc.Refuse(connect.CodeUnimplemented, "the node does not know this step of an import: update all nodes"))
}

// withImport calls f while the journal is locked.
func (d *durable) withImport(f func(imports.Import)) {
	s := d.activation.shard
	m := imports.Import{Actor: (*locked)(d), Collections: s.kind.collections, Limits: s.node.State.Limits(), CheckNumber: s.checkImportedNumber}
	if d.state != nil {
		m.State = d.state.ProtoReflect().Type()
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	f(m)
}

// importReply returns the encoded reply to a step.
func importReply(result *statev1.ImportResult) []byte {
	answer, _ := proto.Marshal(result) // it has no text
	return storedtask.Reply(&statev1.DeadList{Answer: answer})
}

// unwritten returns the result of a step that stores nothing, not even its reply. So a repeat looks again.
func unwritten(result *statev1.ImportResult, fail *rpc.Failure) rpc.Result {
	if fail != nil {
		return rpc.Failed(fail)
	}
	return rpc.Result{Payload: importReply(result)}
}

// submitStep submits the write of a step, whose result waits for the commit.
func (d *durable) submitStep(w *journal.Write, result *statev1.ImportResult) rpc.Result {
	w.Reply.Payload = importReply(result)
	if fail := d.checkSize(w); fail != nil {
		return rpc.Failed(fail)
	}
	return d.submitFor(w, storedResult(w.Reply), nil, nil)
}

func (d *durable) stageImport(step *statev1.ImportStep, w *journal.Write) rpc.Result {
	var outcome imports.Outcome
	var fail *rpc.Failure
	d.withImport(func(m imports.Import) { outcome, fail = m.Stage(step, w) })
	if fail != nil || w.Rows == nil {
		return unwritten(imports.Result(outcome), fail)
	}
	return d.submitStep(w, imports.Result(outcome))
}

// patch answers a step with ACTION_PATCH.
func (d *durable) patch(step *statev1.ImportStep, empty *journal.Write) rpc.Result {
	isStaged := step.GetStaged() > 0
	for isPrepared := false; ; isPrepared = true {
		if isStaged {
			if err := d.settle(); err != nil {
				return rpc.Failed(undoneBy(err))
			}
		}
		w := *empty
		var result *statev1.ImportResult
		var fail *rpc.Failure
		d.withImport(func(m imports.Import) { result, fail = m.Patch(step, &w) })
		switch {
		case fail == nil && result.GetOutcome() == imports.Unchanged: // without its key, a repeat would overwrite a later change
			empty.Cause = journal.ByRequest
			return d.submitStep(empty, result)
		case fail != nil || result.GetOutcome() != imports.Done:
			return unwritten(result, fail)
		case !isPrepared && (d.activation.actor != nil || d.hasProcesses()): // that may store something, so the write is made again
			if fail := d.prepareForPatch(); fail != nil {
				return rpc.Failed(fail)
			}
		case isStaged:
			return d.storeAndUnpack(&w, result)
		default:
			d.forgetInstance()
			w.Wakes = d.hasProcesses()
			r := d.submitStep(&w, result)
			d.forgetInstance()
			return r
		}
	}
}

// prepareForPatch ends the instance, and wakes the processes, because no handler is there to end their waits.
func (d *durable) prepareForPatch() *rpc.Failure {
	if fail := d.endInstance(); fail != nil {
		return fail
	}
	d.areWaitsSettled = false
	return d.submitAll(storedtask.Rules.WakeProcesses)
}

// replace answers a step that stores or deletes a whole actor.
func (d *durable) replace(step *statev1.ImportStep, w *journal.Write) rpc.Result {
	if step.GetNeedsClosed() && !d.hold.Load().GetIsClosed() {
		return unwritten(imports.Result(statev1.ImportResult_OUTCOME_OPEN), nil)
	}
	isRefused := false
	d.withImport(func(m imports.Import) {
		isRefused = step.GetAction() == statev1.ImportStep_ACTION_CREATE && imports.HasData(m.Journal())
	})
	if isRefused {
		return unwritten(imports.Result(imports.Exists), nil)
	}

	if fail := d.endInstance(); fail != nil {
		return rpc.Failed(fail)
	}
	if err := d.settle(); err != nil {
		return rpc.Failed(undoneBy(err))
	}

	var result *statev1.ImportResult
	var fail *rpc.Failure
	filled := *w
	d.withImport(func(m imports.Import) { result, fail = m.Replace(step, &filled) })
	if fail != nil || result.GetOutcome() != imports.Done {
		return unwritten(result, fail)
	}

	isBusy, fail := d.stopWork()
	if fail != nil {
		return rpc.Failed(fail)
	}
	if hold := d.hold.Load(); isBusy { // even if the work ends meanwhile, only a repeat replaces the actor
		fail := d.putOnHold(w, hold.GetClosedBy(), hold.GetIsClosed())
		return unwritten(&statev1.ImportResult{Outcome: imports.Busy, IsHeld: true}, fail)
	}

	d.participant.Lock()
	filled.OnStored(d.tasks().ForgetDeadLetters())
	if d.hasQueues() {
		filled.OnStored(d.queues().Unpost())
	}
	d.participant.Unlock()
	return d.storeAndUnpack(&filled, result)
}

// storeAndUnpack stores the write that shows staged data, and then unpacks the rest. The actor is loaded again, so nothing in memory is
// left of its earlier data.
func (d *durable) storeAndUnpack(w *journal.Write, result *statev1.ImportResult) rpc.Result {
	a := d.activation
	w.Reply.Payload = importReply(result)
	w.Alone = d.mayBeRefused(w, nil)
	if fail := d.checkSize(w); fail != nil {
		return rpc.Failed(fail)
	}
	if fail := d.submit(*w); fail != nil {
		return rpc.Failed(fail)
	}
	if err := d.settle(); err != nil {
		return rpc.Failed(notCommitted(err))
	}
	d.unpackInBackground() // after a failure, the background goes on
	if a.durable == d && !d.isUnpacking() {
		d.reloadImported()
	}
	return storedResult(w.Reply)
}

// reloadImported drops the actor from memory until its next call or job. It is loaded again at once if it has tasks to plan or to show.
func (d *durable) reloadImported() {
	a := d.activation
	d.participant.Lock()
	d.planNext(0, 0)
	hasTasks := d.hasQueues() || (d.journal.Hold() == nil && (d.journal.Counts().Inbox > 0 || !d.journal.IsClear()))
	d.participant.Unlock()
	a.dropMemory()
	a.shard.processes.Forget(a.self.key)
	if hasTasks {
		a.wakeBackground()
	}
}

// endInstance lets the instance of the actor end as if it left memory.
func (d *durable) endInstance() *rpc.Failure {
	a := d.activation
	a.endContext(endImported)
	if a.actor != nil {
		a.runPassivator(passivationRules)
		a.shard.kind.metrics.Count(telemetry.Passivation)
	}
	if a.durable != d {
		return earlierTurnFailed()
	}
	d.forgetInstance()
	return nil
}

// forgetInstance makes the next instance begin with the latest state.
func (d *durable) forgetInstance() {
	if a := d.activation; a.durable == d {
		d.base = d.latestState()
		d.activated = nil
		d.deletes = true
		a.dropInstance()
	}
}

const (
	// maxOwnersBehind is how many more owners the shard of an imported task may have had than this one, beyond those that the clock explains.
	maxOwnersBehind = 64
	// freshClaim is the age up to which the number of an owner follows the clock.
	freshClaim = 4 * time.Minute
)

// checkImportedNumber refuses a task that would come behind later ones of its actor, because another cluster has given it a higher number.
// The node then claims the shard again. That raises the numbers for all later owners.
func (s *Shard) checkImportedNumber(number uint64) *rpc.Failure {
	if number <= s.outbox.Sequencer.Last() {
		return nil
	}
	if claimed := time.Unix(0, int64(s.epoch)); time.Since(claimed) < freshClaim && number >= guarantee.FirstSequence(s.epoch+maxOwnersBehind) {
		return rpc.FailedPrecondition("nothing was written, because the numbers of the actor's tasks are from the future: check the clocks of " +
			"both clusters, and import the file later")
	}
	s.node.Fenced(s.id, s.epoch)
	return rpc.Unavailable("the node raises the numbers of the shard for imported tasks; nothing was written yet")
}
