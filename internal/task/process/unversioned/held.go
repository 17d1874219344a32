package unversioned

import (
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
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
	// done is nil until the commit begins, and is closed when err has its result. Run.Mu guards the field.
	done chan struct{}
	err  error
}

// hold gives a step its result without a commit, if that is safe. It reports whether it has done so.
func (s *step) hold(value []byte) bool {
	if s.role != inCode { // it gets the time of its end in its commit
		return false
	}
	r := s.run
	row := s.Ended(value, nil)
	r.Mu.Lock()
	defer r.Mu.Unlock()
	switch {
	case len(r.active) > 1: // a step that runs could get the result through a channel
	case r.Row.GetRetry() != nil && !r.HasProgressed: // the code behind the step may kill each node before the commit
	case r.Process.Replay: // the next run begins now, and needs the stored result
	case r.Context.Err() != nil: // the run is over, although watch may not have seen that yet
	default:
		s.Row, r.held = row, &heldStep{name: s.Name, row: row, timer: time.AfterFunc(holdTime, func() { _ = r.storeHeld() })}
		return true
	}
	return false
}

// Held implements process.Driver.
func (r *run) Held() (string, *statev1.Step) {
	if r.held == nil {
		return "", nil
	}
	return r.held.name, r.held.row
}

// storeHeld returns nil when the run holds no result any more. An error has ended the run.
func (r *run) storeHeld() error {
	r.Mu.Lock()
	h := r.held
	if h == nil {
		r.Mu.Unlock()
		return nil
	}
	if done := h.done; done != nil {
		r.Mu.Unlock()
		<-done
		return h.err
	}
	h.timer.Stop()
	h.done = make(chan struct{})
	r.working++
	r.Mu.Unlock()

	stored, err := r.storeStep(h.name, func() *statev1.Step { return proto.CloneOf(h.row) })

	r.Mu.Lock()
	defer r.Mu.Unlock()
	h.err = err
	if err == nil {
		r.held, r.steps[h.name] = nil, stored
	} else {
		r.FinishLocked(err)
	}
	r.working, r.since = r.working-1, time.Now()
	if r.mayHaveSpawned || r.Over != nil || r.result != nil {
		r.Nudge()
	}
	close(h.done)
	return err
}

// settleHeld stores the held result of a run that has ended for this reason, unless the process ends. It returns the reason, or else why
// the result cannot be stored.
func (r *run) settleHeld(end error) error {
	isLast := end == process.ErrDone && !r.mayYetCompensate()
	r.Mu.Lock()
	if h := r.held; h != nil && h.done == nil && isLast {
		h.timer.Stop()
		r.held = nil
	}
	r.Mu.Unlock()
	if err := r.storeHeld(); err != nil {
		return err
	}
	return end
}
