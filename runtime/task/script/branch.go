package script

import (
	"errors"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file lets the branches take turns. Each has a goroutine, but only one of them runs.

// branch is the method, a branch of First or All, or a compensation.
type branch struct {
	code Code
	// wake is nil until the branch has a goroutine. answer is what that gets when it goes on.
	wake   chan answer
	answer answer
	// older and newer link the branches that have a goroutine.
	older, newer *branch

	// group has the branch as its number index, or is nil. undoes is the branch whose compensation it is, or nil.
	group  *group
	index  uint32
	undoes *branch
	// isUndo is true for a compensation and the branches in it.
	isUndo bool

	// The branch waits at step or at inner, unless both are nil. undoing is its latest compensation that has begun.
	step    *Step
	inner   *group
	undoing *branch
	// lostBy is the outermost group that has cancelled the branch, or nil. hasLostFirst is true if any of these is a First.
	lostBy        *group
	hasLostFirst  bool
	compensations []Code

	isExiting, hasEnded, isHeld bool
	result                      error
}

func (b *branch) groupName() string {
	if b.group == nil {
		return ""
	}
	return b.group.name
}

// place sets the fields that say where a step of the branch begins.
func (b *branch) place(row *statev1.Step, kind statev1.Step_Kind) {
	row.Kind = kind
	row.First, row.Branch = b.groupName(), b.index
	row.IsCompensation = b.isUndo
	row.Compensations = uint32(len(b.compensations))
}

// run returns when each branch waits at a step or has ended, or the script has failed.
func (x *Script) run() {
	for len(x.ready) > 0 && x.Err() == nil {
		b := x.ready[len(x.ready)-1]
		x.ready = x.ready[:len(x.ready)-1]

		isLostBeforeStart := b.wake == nil && b.lostBy != nil
		if isLostBeforeStart {
			b.hasEnded = true
		} else if !b.hasEnded {
			x.resume(b)
		}
		if b.hasEnded && x.Err() == nil {
			x.ended(b)
		}
	}
	x.recordCalls()
}

// resume gives a branch its answer, and serves it until it waits or has ended.
func (x *Script) resume(b *branch) {
	x.current.Store(b)
	defer x.current.Store(nil)
	x.host.Watch(true)
	defer x.host.Watch(false)

	for goesOn := true; goesOn; {
		b.isExiting = b.isExiting || b.answer.exits
		if b.wake == nil {
			x.start(b)
		} else {
			b.wake <- b.answer
		}

		r, ok := x.awaitRequest()
		if !ok {
			return
		}
		goesOn = x.serve(b, r)
	}
}

func (x *Script) start(b *branch) {
	b.wake = make(chan answer, 1)
	b.older = x.latest
	if b.older != nil {
		b.older.newer = b
	}
	x.latest = b
	go x.runBranch(b.code)
}

// serve handles a request of a branch. It reports whether the branch goes on at once, with b.answer.
func (x *Script) serve(b *branch, r request) (goesOn bool) {
	switch {
	case r.action == finish:
		x.finish(b, r)
		return false
	case r.action == addCompensation:
		b.compensations = append(b.compensations, r.compensation)
		x.hasCompensations = true
		x.gap.calls++
		b.answer = answer{}
		return true
	case r.action == recall:
		b.answer = answer{wasNew: x.wasNew(b, r.name)}
		return true
	case x.isClosing:
		x.deferred = r.name
		b.answer = answer{exits: true}
		return true
	case r.isInPanic: // an exit would end the panic without a trace
		x.fail(DeferredStep(r.name))
		b.answer = answer{panics: DeferredStep(r.name)}
		return true
	case b.isExiting:
		x.fail(DeferredStep(r.name))
		return false
	case r.action == refuse:
		x.failInCode(r.err)
		return false
	case b.lostBy != nil:
		b.answer = answer{exits: true}
		return true
	case x.Err() != nil:
		return false
	}

	row := x.begin(b, r.name, r.kind, r.work)
	switch {
	case row == nil:
	case r.action == beginGroup && !row.GetIsCancelled(): // only a conversion cancels a group before its branches
		x.beginGroup(b, r, row)
	default:
		b.step = &Step{Name: r.name, Row: row, Work: r.work, of: b}
		x.open[r.name] = b.step
		x.gap.open = &b.step.Row
		x.changed = append(x.changed, b.step)
	}
	return false
}

// finish notes the end of a goroutine.
func (x *Script) finish(b *branch, r request) {
	b.hasEnded = true
	if b.older != nil {
		b.older.newer = b.newer
	}
	if b.newer != nil {
		b.newer.older = b.older
	} else {
		x.latest = b.older
	}

	switch {
	case x.isClosing:
	case r.hasPanicked:
		x.failInCode(r.err)
	case b.isExiting:
	case r.hasReturned:
		b.result = r.err
	default:
		x.failInCode(errors.New("the process has called runtime.Goexit: return an error instead"))
	}
}

// Close ends the goroutines of the branches, the latest one first, and waits for them. Their deferred functions run. If one of those begins a
// step, Close returns its name.
func (x *Script) Close() (deferredStep string) {
	x.isClosing = true
	for x.latest != nil && !x.isAbandoned() {
		x.latest.answer = answer{exits: true}
		x.resume(x.latest)
	}
	return x.deferred
}

// Abandon fails the script, and stops waiting for code that does not come to its next step. Each branch ends at its step, or at its next
// one. Any goroutine may call it.
func (x *Script) Abandon(reason error) {
	x.fail(reason)
	x.abandon.Do(func() { close(x.abandoned) })
}

func (x *Script) isAbandoned() bool {
	select {
	case <-x.abandoned:
		return true
	default:
		return false
	}
}
