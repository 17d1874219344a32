package process

import (
	"errors"
	"maps"

	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file ends a run.

// end ends the code and the attempts of a run, and stores what they leave. It returns the end for package process.
func (d *driver) end(reason error) error {
	if reason == ErrDone {
		reason = d.setEnding()
	}
	if d.mayKeep(reason) {
		d.keep()
	} else if misuse := d.closePass(); misuse != nil {
		reason = d.afterDeferredStep(reason, misuse)
	}
	reason = d.finish(reason)

	if IsMistake(reason) {
		d.EndCode()
	}
	d.awaitAttempts()

	switch {
	case d.Context.Err() != nil:
		return ErrStopped
	case reason == ErrDone && !d.Ending.MayCompensate: // the end removes all steps
		return reason
	case reason == ErrWaits && d.canTakeAlong():
		d.offer()
		return reason
	}

	if err := d.storeRest(reason); err != nil {
		return err
	}
	return reason
}

// closePass ends the code, or parks it at its Waits. A test cluster finds deferred steps with a pass of its own then.
func (d *driver) closePass() (misuse error) {
	misuse = d.closeOrPark()
	if len(d.waits) == 0 || !d.Process.Replay {
		return misuse
	}
	p := newPass(d.Run, d.version, &log{rows: maps.Clone(d.log.rows)})
	_ = p.replay() // the run has its end already
	return p.close()
}

// isIdleEnd reports whether a run ends because all its steps wait.
func isIdleEnd(reason error) bool {
	return reason == ErrWaits || reason == ErrYields || IsPause(reason)
}

// setEnding sets how a process ends whose script is done. It returns ErrDone, or the failure of the run.
func (d *driver) setEnding() (end error) {
	o := d.pass.Outcome()
	if d.pass.IsCancelled() {
		d.Ending, end = CancelledEnding(), ErrDone
	} else {
		d.Ending, end = d.EndingOf(d.pass.reply, o.Err, o.IsCompensated)
	}
	d.Ending.Steps = d.log.rows
	d.Ending.MayCompensate = d.Ending.Continues() && o.HasCompensations
	return end
}

// afterDeferredStep returns the end of a run whose end has reached a step in a deferred function. That step has lost nothing, because a later
// run comes to it again. But it would be refused after a cancellation, so a test cluster refuses it now.
func (d *driver) afterDeferredStep(reason, misuse error) error {
	if d.Process.Replay && isIdleEnd(reason) {
		return endOf(misuse)
	}
	d.warnOfDeferredStep()
	return reason
}

func (d *driver) warnOfDeferredStep() {
	if d.Method.WarnsOnce("deferred step") {
		d.Process.Logger.Error("a workflow has a step in a deferred function, and fails if it is cancelled: use Compensate, and also "+
			"call the step before the successful return",
			"kind", d.Method.Spec.Kind.Name, "method", d.Method.Spec.Name)
	}
}

// finish sets the end of the run, and returns it. An earlier one holds. But a step in a goroutine that takes the place of a stored one is a
// difference, although it was refused first.
func (d *driver) finish(reason error) error {
	refusal := d.Refusal()
	_, isMisuse := errors.AsType[*script.Misuse](refusal)
	if isMisuse && isDifference(reason) {
		d.Process.noteLeak()
	}

	d.Mu.Lock()
	defer d.Mu.Unlock()
	d.FinishLocked(reason)
	if isDifference(reason) && (refusal == nil || isMisuse) {
		return reason
	}
	return d.Over
}

// awaitAttempts waits for the functions of Steps. Their failures are not counted, because the run has its end already.
func (d *driver) awaitAttempts() {
	for d.running.Load() > 0 {
		_ = d.takeReturned()
		if d.running.Load() > 0 {
			<-d.Nudged
		}
	}
}

// storeRest stores the pending entries, and the results of Steps that the code has not got.
func (d *driver) storeRest(reason error) error {
	if !isIdleEnd(reason) {
		d.log.dropLastBegins()
	}
	d.log.addResults(d.results)
	hasFitted := d.pass.IsAtEnd() && !isDifference(reason)
	if len(d.log.pending) == 0 && !hasFitted { // the header stays as it is
		return nil
	}
	return d.storeLog()
}
