package process

import (
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file saves the commit of a process's last step. The end of a process removes all results, so it needs no stored result before it.
//
// Nobody knows that a step is the last one before the code has returned. So the code gets the result at once, and the run holds
// its commit back. The result is stored before any other step runs, and before the run ends in any other way. The code between steps has no
// effects, so a crash meanwhile is the same as a crash right before the commit: the step runs again with its key.

// holdTime is how long a result is held at most, because the code behind its step may be slow.
const holdTime = 10 * time.Millisecond

// heldStep is a step whose result the code has got, and which is not stored yet.
type heldStep struct {
	name  string
	row   *statev1.Step
	timer *time.Timer
	// done is nil until the commit begins, and is closed when err has its result. Run.mu guards the field.
	done chan struct{}
	err  error
}

// hold gives a step its result without a commit, if that is safe. It reports whether it has done so.
func (s *step) hold(value []byte) bool {
	if s.role != inCode { // it gets the time of its end in its commit
		return false
	}
	r := s.run
	row := s.ended(value, nil)
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case len(r.active) > 1: // a step that runs could get the result through a channel
	case r.row.GetRetry() != nil && !r.hasProgressed: // the code behind the step may kill each node before the commit
	case r.process.Replay: // the next run begins now, and needs the stored result
	case r.ctx.Err() != nil: // the run is over, although watch may not have seen that yet
	default:
		s.row, r.held = row, &heldStep{name: s.name, row: row, timer: time.AfterFunc(holdTime, func() { _ = r.storeHeld() })}
		return true
	}
	return false
}

// storeHeld returns nil when the run holds no result any more. An error has ended the run.
func (r *Run) storeHeld() error {
	r.mu.Lock()
	h := r.held
	if h == nil {
		r.mu.Unlock()
		return nil
	}
	if done := h.done; done != nil {
		r.mu.Unlock()
		<-done
		return h.err
	}
	h.timer.Stop()
	h.done = make(chan struct{})
	r.working++
	r.mu.Unlock()

	stored, err := r.storeStep(h.name, func() *statev1.Step { return proto.CloneOf(h.row) })

	r.mu.Lock()
	defer r.mu.Unlock()
	h.err = err
	if err == nil {
		r.held, r.steps[h.name] = nil, stored
	} else {
		r.finishLocked(err)
	}
	r.working, r.since = r.working-1, time.Now()
	if r.mayHaveSpawned || r.over != nil || r.result != nil {
		r.nudge()
	}
	close(h.done)
	return err
}

// settleHeld stores the held result of a run that has ended for this reason, unless the process ends. It returns the reason, or else why
// the result cannot be stored.
func (r *Run) settleHeld(end error) error {
	isLast := end == errDone && !r.mayYetCompensate()
	r.mu.Lock()
	if h := r.held; h != nil && h.done == nil && isLast {
		h.timer.Stop()
		r.held = nil
	}
	r.mu.Unlock()
	if err := r.storeHeld(); err != nil {
		return err
	}
	return end
}
