package process

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file keeps code at its Waits after its run or search has ended. Ending that code runs its deferred functions, which could change what
// a condition reads. So it ends only when no turn can check one of its conditions any more. The goroutine of the run waits for that.

// parking is the parked code of a process. Processes.mu guards it.
type parking struct {
	passes []*parkedPass
	// kept is nil unless one of them is for the next run, see resume.go.
	kept *kept
	// checks counts the turns that may be checking conditions now. mustRelease is true if they have postponed releaseParked.
	checks      int
	mustRelease bool
}

// parkedPass is a pass that waits for its end.
type parkedPass struct {
	*pass
	// released is closed when the code may end, or when a later run has taken it. isTaken is set before.
	released chan struct{}
	isTaken  bool
}

// closeOrPark ends the code of the run, or parks it at its Waits.
func (d *driver) closeOrPark() (misuse error) {
	if len(d.waits) == 0 {
		return d.pass.close()
	}
	d.park(d.pass)
	return nil
}

// park takes the place of close for a pass with open Waits, or one that is kept.
func (d *driver) park(waiting *pass) {
	waiting.StopWith(nil)
	code := &parkedPass{pass: waiting, released: make(chan struct{})}
	d.parked = append(d.parked, code)

	p := d.Process
	p.mu.Lock()
	defer p.mu.Unlock()
	p.parking.passes = append(p.parking.passes, code)
	p.releaseParked()
}

// closeReleased ends the parked code that nothing needs any more. It returns the misuse of a deferred step, or nil.
func (d *driver) closeReleased() (misuse error) {
	d.parked = slices.DeleteFunc(d.parked, func(code *parkedPass) bool {
		isReleased := isClosed(code.released)
		if isReleased {
			misuse = cmp.Or(closeParked(code), misuse)
		}
		return isReleased
	})
	return misuse
}

// awaitParked follows the end of a run or a search. It returns when all its code has ended.
func (d *driver) awaitParked() {
	misuse := d.closeReleased()
	p := d.Process
	for _, code := range d.parked {
		select {
		case <-code.released:
		case <-p.Context.Done():
			p.mu.Lock()
			p.dropKept() // so no run can take it any more
			p.releaseParked()
			p.mu.Unlock()
			awaitSignal(context.Background(), code.released, closeTime) // a condition may hang
		}
		misuse = cmp.Or(closeParked(code), misuse)
	}
	if misuse != nil {
		d.warnOfDeferredStep()
	}
}

func closeParked(code *parkedPass) (misuse error) {
	if code.isTaken {
		return nil
	}
	stuck := time.AfterFunc(closeTime, func() { code.Abandon(ErrStopped) })
	defer stuck.Stop()
	return code.close()
}

// releaseParked lets the parked code end that is not kept, and has no registered condition. That is all code of a process that has left memory.
// p.mu is held.
func (p *Process) releaseParked() {
	p.parking.mustRelease = p.parking.checks > 0
	if len(p.parking.passes) == 0 || p.parking.mustRelease {
		return
	}
	hasLeft := p.byKey[p.Key][p.Number] != p || p.Context.Err() != nil
	if hasLeft {
		p.dropKept()
		for name, c := range p.conditions { // a turn that still has the process must search for them
			p.conditions[name] = &Condition{name: name, row: c.row, isLost: c.isLost, isUnseen: c.isUnseen, isOver: c.isOver}
		}
	}

	p.parking.passes = slices.DeleteFunc(p.parking.passes, func(code *parkedPass) bool {
		isKept := p.parking.kept != nil && p.parking.kept.code == code.pass
		isNeeded := isKept || p.hasConditionOf(code.Script)
		if !isNeeded {
			close(code.released)
		}
		return !isNeeded
	})
}

// unpark hands parked code over to a run. p.mu is held.
func (p *Process) unpark(code *pass) {
	i := slices.IndexFunc(p.parking.passes, func(parked *parkedPass) bool { return parked.pass == code })
	parked := p.parking.passes[i]
	p.parking.passes = slices.Delete(p.parking.passes, i, i+1)
	parked.isTaken = true
	close(parked.released)
}

func (p *Process) hasConditionOf(code *script.Script) bool {
	for _, c := range p.conditions {
		if c.code == code {
			return true
		}
	}
	return false
}

// beginChecks keeps all parked code until endChecks.
func (p *Process) beginChecks() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.parking.checks++
}

func (p *Process) endChecks() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.parking.checks--
	if p.parking.mustRelease {
		p.releaseParked()
	}
}
