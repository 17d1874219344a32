package unversioned

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file has the branches of a run, and the goroutines that the run starts for them.

// Branch is where steps begin: the code of a process in one run, a branch of First or All, or a compensation.
type Branch struct {
	run *run
	// over ends when the branch is cancelled, here or further outside. ctx also ends with the run.
	over, ctx context.Context
	// outer is the branch around this one, or nil. gate is nil unless First has yet to choose.
	outer *Branch
	gate  *gate
	// first is the name of the First or All that has this branch as its number index, or empty.
	first string
	index uint32
	// isChosen is true if the branch has returned in an earlier run, and that is stored.
	isChosen bool
	// isReopened is true for the winner of a First that began before a Resend or Allow. It may end in another way than is stored.
	isReopened bool
	// isLane is true if the steps of the branch have an order of their own, see lane.go. isOfAll is true if first is an All.
	isLane, isOfAll bool
	// isCompensation is true in a compensation and in all its branches. isPast is true if the compensations of the branch have ended in
	// an earlier run.
	isCompensation, isPast bool

	// run.Mu guards the other fields.
	cancellation
	moments
	// last is the time at which the latest step of the branch has got its result. result is what the branch has returned, if
	// hasReturned is true.
	last        int64
	result      error
	hasReturned bool
	// ownBegan is the latest begin of the steps that have returned to the goroutine of the branch.
	ownBegan int64
	// isAtCrash is true for a branch of All that may have run at a crash, and has stored nothing since.
	isAtCrash bool
	// hasArrived is true from arrive to depart.
	hasArrived bool
	// strand is that of the latest stored step that the goroutine of the branch has reached, or 0.
	strand int64
	// number stands for the number of that goroutine, or is 0.
	number uint64
	// line is nil until a goroutine of the program needs it.
	line *line
	// current is the latest Step that the goroutine of the branch has started, or nil.
	current *step
	// running counts the goroutines that the run has started for the branch, and that have not ended.
	running int
	// inAll counts the calls of All that the goroutine of the branch is in.
	inAll int
}

// Key returns the key of the actor.
func (b *Branch) Key() string { return b.run.Process.Key }

// Version returns 0.
func (b *Branch) Version() int { return 0 }

// Started returns the time at which the process was started, or the due time of its timer.
func (b *Branch) Started() time.Time { return b.run.Started() }

// Continue returns the error that lets the process begin again with a request.
func (b *Branch) Continue(req proto.Message) error { return b.run.Continue(req) }

// Context implements process.Scope.
func (b *Branch) Context() context.Context { return b.ctx }

// IsCompensation implements process.Scope.
func (b *Branch) IsCompensation() bool { return b.isCompensation }

// Caller returns Options.Caller.
func (b *Branch) Caller() any { return b.run.Process.Caller }

// noteResult notes the result of a step. A wait whose time is over has got it at its due time, also if no node ran then. r.Mu is held.
func (b *Branch) noteResult(s *statev1.Step) {
	if s.GetElapsed() || s.GetKind() == statev1.Step_KIND_SLEEP {
		b.last = max(b.last, s.GetDueNanos())
	} else if s.GetKind() != statev1.Step_KIND_MARK {
		b.last = max(b.last, s.GetEndedNanos())
	}
}

// noteReturn notes what the code of the branch has returned. r.Mu is held.
func (b *Branch) noteReturn(result error) {
	b.result = result
	b.hasReturned = true
	b.line.wakeFirst()
}

// goroutine returns a number for the goroutine of the branch, which no goroutine of Go has. r.Mu is held.
func (b *Branch) goroutine() uint64 {
	for b.number == 0 && b.outer != nil {
		b = b.outer
	}
	return b.number
}

// isWithin reports whether the branch is another one, or is inside of it.
func (b *Branch) isWithin(other *Branch) bool {
	for ; b != nil && b != other; b = b.outer {
	}
	return b != nil
}

// branch returns a branch of a First or All, which is cancelled with the branch around it.
func (s *step) branch(index int) *Branch {
	return &Branch{run: s.run, over: s.over, ctx: s.ctx, outer: s.Branch, first: s.Name, index: uint32(index), isLane: s.isLane,
		isOfAll: s.Kind == statev1.Step_KIND_ALL, cancellation: cancellation{isOfMethod: s.role.isOwn() && s.holdsMethod()},
		isCompensation: s.isCompensation, isPast: s.isPast || (s.Row.GetEndedNanos() != 0 && !s.Row.GetIsCompensating())}
}

// stuckTime is how long a run waits for one of its own goroutines that is outside of steps. It may be blocked at a channel.
const stuckTime = time.Minute

// group has the goroutines of the branches of one First or All, and of their compensations. One goroutine uses it.
type group struct {
	run *run
	// over and ctx are those of the branches. cancel ends both.
	over, ctx context.Context
	cancel    func()
	// running has the branches whose end next has not returned.
	running map[*Branch]bool
	// losers has the branches of a First that may have lost.
	losers []*Branch
	// isStuck is true if next has given up.
	isStuck bool
	// isHasty lets next give up early.
	isHasty bool

	// run.Mu guards the other fields. ended has the branches that have ended, and wake a token after each of them.
	rest  resting
	ended []*Branch
	wake  chan struct{}
}

// newGroup returns a group within a branch, for the goroutine with this role. The caller calls close.
func (b *Branch) newGroup(r role) *group {
	g := &group{run: b.run, running: make(map[*Branch]bool), rest: resting{isOwn: r.isOwn()}, wake: make(chan struct{}, 1)}
	var endOver context.CancelFunc
	var endCtx context.CancelCauseFunc
	g.over, endOver = context.WithCancel(b.over)
	g.ctx, endCtx = context.WithCancelCause(b.ctx)
	g.cancel = func() { endOver(); endCtx(process.ErrNotNeeded) }
	return g
}

// close cancels what is left of the branches. If the run has ended, that is left to its end, because their steps may finish.
func (g *group) close() {
	if g.run.HasEnded() {
		context.AfterFunc(g.run.Context, g.cancel)
	} else {
		g.cancel()
	}
}

// add returns a branch of a step that the group cancels.
func (g *group) add(s *step, index int) *Branch {
	b := s.branch(index)
	b.over = g.over
	b.ctx = g.ctx
	return b
}

// start runs a branch in a goroutine.
func (g *group) start(b *Branch, f func(process.Branch) error) {
	r := g.run
	r.Mu.Lock()
	r.own, r.mayHaveSpawned, g.running[b] = r.own+1, true, true
	r.branches++
	b.running++
	b.number = math.MaxUint64 - r.branches
	r.Mu.Unlock()
	go b.runBranch(f, g)
}

// next returns the next branch that ends. It returns nil when the run has ended, or when the cancelled branches are stuck.
func (g *group) next() *Branch {
	r := g.run
	timer := time.NewTimer(g.shortPatience())
	defer timer.Stop()
	r.Mu.Lock()
	defer r.Mu.Unlock()
	defer g.rest.set(r, false)
	for began := time.Now(); r.Over == nil; {
		if len(g.ended) > 0 {
			b := g.ended[0]
			g.ended = g.ended[1:]
			delete(g.running, b)
			return b
		}
		g.isStuck = g.hasWaitedInVain(began)
		if g.isStuck {
			r.since = time.Now() // the code goes on, so the run is not idle
			r.Nudge()
			return nil
		}
		lost := g.over.Done()
		if g.over.Err() != nil {
			lost = nil
			timer.Reset(g.shortPatience())
			r.cancelled = append(r.cancelled, g)
		}
		g.rest.set(r, true)
		r.Mu.Unlock()
		select {
		case <-g.wake:
		case <-lost:
			began = time.Now()
		case <-timer.C:
		case <-r.Closed:
		}
		r.Mu.Lock()
		if i := slices.Index(r.cancelled, g); i >= 0 {
			r.cancelled = slices.Delete(r.cancelled, i, i+1)
		}
	}
	return nil
}

// mayGiveUp reports whether no branch of a cancelled group is in a step, so that next returns by itself after some time. r.Mu is held.
func (g *group) mayGiveUp() bool {
	for b := range g.running {
		if g.run.hasStepIn(b) {
			return false
		}
	}
	return true
}

// shortPatience returns how long next waits for a cancelled branch outside of steps if no compensation can depend on that.
func (g *group) shortPatience() time.Duration {
	if g.run.Search != nil { // a turn waits for it
		return settleTime
	}
	return lateTime
}

// hasWaitedInVain reports whether the cancelled branches have stayed outside of steps since a time. r.Mu is held.
func (g *group) hasWaitedInVain(since time.Time) bool {
	r := g.run
	waited := time.Since(since)
	if g.over.Err() == nil || waited < g.shortPatience() {
		return false
	}
	for b := range g.running {
		patience := g.shortPatience()
		if !g.isHasty && (b.hasEffects || !b.hasLost) {
			patience = stuckTime
		}
		if min(waited, time.Since(b.stepEnded)) < patience || r.hasStepIn(b) {
			return false
		}
	}
	return true
}

// hasStepIn reports whether a step of a branch has begun and not returned. r.Mu is held.
func (r *run) hasStepIn(b *Branch) bool {
	for s := range r.active {
		if s.isWithin(b) {
			return true
		}
	}
	return false
}

// runBranch runs a branch. identify finds it by its name.
//
//go:noinline
func (b *Branch) runBranch(f func(process.Branch) error, g *group) {
	r := b.run
	var result error
	hasReturned := false
	defer func() {
		cause := recover()
		r.Mu.Lock()
		defer r.Mu.Unlock()
		isAsStored := b.isChosen && hasReturned && result == nil // only a goroutine that it has left behind can be cut then
		switch {
		case r.Over != nil, b.isCut && cause == nil && !isAsStored, !hasReturned && b.isSilent:
		case cause != nil:
			r.FinishLocked(r.Panicked(cause))
		case !hasReturned:
			r.FinishLocked(fmt.Errorf("a branch of %q has called runtime.Goexit: return an error instead", b.first))
		default:
			b.noteReturn(result)
			b.noteCode(nil)
			if b.gate != nil {
				b.depart()
			}
		}
		r.own--
		b.running--
		r.since, g.ended = time.Now(), append(g.ended, b)
		g.rest.set(r, false) // so the run is never idle between the two goroutines
		select {
		case g.wake <- struct{}{}:
		default:
		}
		r.Nudge()
	}()
	r.enterCode()
	result = f(b)
	hasReturned = true
}

// resting tells whether a goroutine waits within Cajun. If all goroutines that a run has started rest, none runs code between steps.
type resting struct{ isOwn, isResting bool }

// set begins or ends the rest. r.Mu is held.
func (t *resting) set(r *run, rests bool) {
	switch {
	case !t.isOwn || t.isResting == rests:
	case rests:
		r.resting++
		if r.own > 1 {
			r.Nudge()
		}
	default:
		r.resting--
	}
	t.isResting = rests
}
