package edits

import (
	"fmt"
	"maps"
	"slices"
	"sync"
)

// This file records the effects of a workflow, and judges them.

// An edition tells the two programs apart, and the two releases that bring them.
type edition int

const (
	original edition = iota
	edited
)

func (e edition) String() string { return [...]string{"original", "edited"}[e] }

func (e edition) other() edition { return 1 - e }

// An order is one workflow, with an actor of its own.
type order struct {
	key        string
	isDeclined bool
	note       func(format string, arguments ...any)

	// Only the goroutine of the scenario uses these.
	isCancelled, hasStopped bool
	// kills counts the kills of nodes since its start or its Resend.
	kills int
	// startedOn is the release of all nodes at its start. isPinned is true if it has called a step before the next deployment.
	startedOn             edition
	isPinned, hasOutlived bool
	// turns has the counters of the actor after the end.
	turns map[string]int

	mu sync.Mutex
	// calls has what the outside service has got, by the id of the statement. clock orders the calls.
	calls map[string]*call
	clock int
	// programs and releases tell which ones have made attempts.
	programs, releases [2]bool
}

// A call is all attempts of a step.
type call struct {
	keys             map[string]bool
	attempts, latest int
}

func (o *order) noteAttempt(r runner, name string) {
	o.note("order %s: %q of the %v program, on the %v release", o.key, name, r.program, r.release)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.releases[r.release] = true
}

// noteCall returns the number of the attempt.
func (o *order) noteCall(r runner, id, key string) int {
	o.mu.Lock()
	defer o.mu.Unlock()
	c := o.calls[id]
	if c == nil {
		c = &call{keys: make(map[string]bool)}
		o.calls[id] = c
	}

	o.programs[r.program] = true
	o.clock++
	c.latest = o.clock
	c.keys[key] = true
	c.attempts++
	return c.attempts
}

// noteDeployment is called before each deployment.
func (o *order) noteDeployment() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.hasOutlived {
		o.isPinned = len(o.calls) > 0
	}
	o.hasOutlived = true
}

// verdict returns what is wrong with an order that has ended, or "". The caller holds mu, as for the methods below.
func (o *order) verdict(w way, programs [2]block) string {
	for id, c := range o.calls {
		if len(c.keys) > 1 {
			return fmt.Sprintf("%s has happened under %d keys", id, len(c.keys))
		}
	}
	for id, count := range o.turns {
		if id != signals && count > 1 {
			return fmt.Sprintf("the turn %s is stored %d times", id, count)
		}
	}

	mustKeepProgram := w == versioned && (o.isPinned || !o.hasOutlived)
	switch {
	case o.has(undone) && !o.isCancelled && !o.isDeclined:
		return "it is undone without a reason"
	case !o.fits(programs[original]) && !o.fits(programs[edited]):
		return "its effects are those of neither program"
	case w == versioned && o.programs[original] && o.programs[edited]:
		return "it has changed its version without a move"
	case mustKeepProgram && (o.programs[o.startedOn.other()] || !o.fits(programs[o.startedOn])):
		return fmt.Sprintf("it has not kept the %v program, with which it began", o.startedOn)
	}
	return ""
}

func (o *order) has(id string) bool { return o.calls[id] != nil || o.turns[id] > 0 }

// fits reports whether the effects are those of one whole execution of a program.
func (o *order) fits(program block) bool {
	known := map[string]bool{signals: true, done: true, undone: true}
	for _, s := range program.flat() {
		known[s.id] = true
		known[undoOf(s.id)] = true
	}
	ids := slices.AppendSeq(slices.Collect(maps.Keys(o.calls)), maps.Keys(o.turns))
	if slices.ContainsFunc(ids, func(id string) bool { return !known[id] }) {
		return false
	}

	if o.has(undone) {
		return o.isUndone(program)
	}
	return o.has(done) && o.isWhole(program)
}

// isWhole reports whether each statement has had its effect, and none is undone.
func (o *order) isWhole(b block) bool {
	for _, s := range b {
		isWhole := true
		switch s.sort {
		case sortStep, sortTurn:
			isWhole = o.has(s.id) && !o.has(undoOf(s.id))
		case sortAll:
			isWhole = o.isWhole(slices.Concat(s.blocks...))
		case sortFirst:
			isWhole = o.hasWinner(s.blocks)
		}
		if !isWhole {
			return false
		}
	}
	return true
}

// hasWinner reports whether one branch is whole, and the others are undone.
func (o *order) hasWinner(branches []block) bool {
	for i, b := range branches {
		losers := slices.Concat(slices.Concat(branches[:i], branches[i+1:])...)
		if o.isWhole(b) && o.isUndone(losers) {
			return true
		}
	}
	return false
}

// isUndone reports whether each effect with a compensation is followed by it.
func (o *order) isUndone(b block) bool {
	for _, s := range b.flat() {
		if !s.hasUndo || !o.has(s.id) {
			continue
		}
		effect, undo := o.calls[s.id], o.calls[undoOf(s.id)]
		if undo == nil || (effect != nil && undo.latest < effect.latest) {
			return false
		}
	}
	return true
}
