package simulation

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// This file fails the runs that do not end, and those that leave goroutines.

const (
	// maxSilence is how long a run may go on without an event, in the time of its bubble. maxEvents bounds its events, and its calls of Sleep.
	maxSilence, maxEvents = 20 * time.Minute, 20_000
	// maxOverdue is how long code may run after its deadline.
	maxOverdue = time.Minute

	adviceForWaits = "If it only waits for time, use Sleep of the Sim instead of time.Sleep. Start what never returns, such as a watch, with Worker"
)

// watchSilence fails a run in which nothing happens any more. It also shows the watchdog that the time passes.
func (r *Run) watchSilence() {
	beats := time.NewTicker(time.Second)
	defer beats.Stop()
	for {
		select {
		case <-r.ctx.Done():
			return
		case <-beats.C:
		}
		r.watchdog.Beats.Add(1)
		if f := r.findHang(); f != nil {
			r.hang(f.id, f.text)
			return
		}
	}
}

// findHang returns the reason why the run will not end, or nil.
func (r *Run) findHang() *failure {
	r.mu.Lock()
	defer r.mu.Unlock()
	isSilent := time.Since(r.latest) > maxSilence || r.hasOnlyRoundsFor(maxSilence)
	for code := range r.running {
		if overdue := time.Since(code.deadline); overdue > maxOverdue && !code.node.isDead.Load() {
			return &failure{"overdue", fmt.Sprintf("%s still runs %v after its deadline: end each wait with its context", code.name, maxOverdue)}
		} else if code.mayBeSilent && overdue <= maxOverdue {
			isSilent = false
		}
	}
	switch {
	case isSilent:
		return &failure{"silence", fmt.Sprintf("nothing has happened for %v, and %s has not returned. %s. The rounds of a Worker that polls "+
			"do not count, so give them their time with Sleep or Settle", maxSilence, r.waitingNames(), adviceForWaits)}
	case len(r.result.timeline) >= maxEvents:
		r.result.isFinal = true
		return &failure{"events", fmt.Sprintf("the run has had %d events, and %s has not returned. That is too long for a search: end the loop "+
			"that the timeline shows, give its timer or its Sleep a longer period, or let less time pass. A Worker that polls has to wait with "+
			"Sleep of the Sim, and to pass its own context", maxEvents, r.waitingNames())}
	case r.sleeps >= maxEvents:
		r.result.isFinal = true
		return &failure{"sleeps", fmt.Sprintf("the run has had %d calls of Sleep, and %s has not returned. A loop waits for something that does "+
			"not happen, or needs longer pauses", maxEvents, r.waitingNames())}
	}
	return nil
}

// hang fails the run, and ends it without the scenario.
func (r *Run) hang(id, text string) {
	stacks := faults.Stacks()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failLocked(&failure{id: id, text: text + "\n" + r.goroutines(stacks, false)})
	select {
	case <-r.hung:
	default:
		close(r.hung)
	}
}

// abandon fails a run whose time stands still.
func (r *Run) abandon(stacks string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isOver = false
	r.result.isFinal = true
	r.failLocked(&failure{id: "stall", text: "the time of the simulation stands still. A goroutine loops without a pause, or waits for a " +
		"socket, or for a mutex that somebody holds during a call: use a channel instead of such a mutex\n" + r.goroutines(stacks, true)})
}

// noteLeak fails a run that has left goroutines. In production, the end of a node's program would have ended them. So they count
// only if each actor has left memory in an orderly way.
func (r *Run) noteLeak() {
	r.mu.Lock()
	defer r.mu.Unlock()
	isRough := func(f fault) bool {
		return !slices.Contains([]faults.Kind{evict, delay, undo, rerun}, f.kind) && !strings.HasPrefix(f.point, outsidePrefix)
	}
	if r.result.skip != nil || slices.ContainsFunc(r.result.done.faults, isRough) {
		return
	}
	r.isOver = false
	r.failLocked(&failure{id: "leak", text: "goroutines outlive the run: end those of an actor with Self.Context(), and those of the scenario " +
		"with the context of the Sim\n" + r.goroutines(faults.Stacks(), false)})
}
