package process

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
)

// This file waits for the first of several branches.

// Branch is the code of a process in one run, or a branch of First. Steps begin in it.
type Branch struct {
	run *Run
	// ctx ends with the run, and when First has chosen a branch.
	ctx context.Context
	// first is the name of the step that has this branch as its number index, or empty.
	first string
	index uint32
	// isChosen is true if First has chosen the branch in an earlier run.
	isChosen bool
	// over ends when First has chosen a branch, here or further outside. It is nil outside of First.
	over context.Context
	// outer is the branch that has called First, or nil. gate is nil unless First has yet to choose.
	outer *Branch
	gate  *gate

	// last is the time at which the latest step of the branch has got its result. result is what the branch has returned, if
	// hasReturned is true. run.mu guards them.
	last        int64
	result      error
	hasReturned bool
	// hasArrived is true from arrive to depart. run.mu guards it.
	hasArrived bool
}

// Key returns the key of the actor.
func (b *Branch) Key() string { return b.run.process.key }

// Started returns the time at which the process was started, or the due time of its timer. It is the same in all runs.
func (b *Branch) Started() time.Time { return time.Unix(0, b.run.row.GetStartedNanos()) }

// Caller returns Options.Caller.
func (b *Branch) Caller() any { return b.run.process.Caller }

// errChosen ends the contexts of the branches of First.
var errChosen = errors.New("another branch of the process was first")

// lost returns a channel that is closed when the branch is not needed any more.
func (b *Branch) lost() <-chan struct{} {
	if b.over == nil {
		return nil
	}
	return b.over.Done()
}

func (b *Branch) isLost() bool { return b.over != nil && b.over.Err() != nil }

// noteResult notes the result of a step. A wait whose time is over has got it at its due time, also if no node ran then. r.mu is held.
func (b *Branch) noteResult(s *statev1.Step) {
	if s.GetElapsed() || s.GetKind() == statev1.Step_KIND_SLEEP {
		b.last = max(b.last, s.GetDueNanos())
	} else if s.GetKind() != statev1.Step_KIND_MARK {
		b.last = max(b.last, s.GetEndedNanos())
	}
}

// drop ends a step of a branch that is not needed any more. r.mu is held.
func (s *step) drop() {
	r := s.run
	r.queue = slices.DeleteFunc(r.queue, func(other *step) bool { return other == s })
	r.failing = slices.DeleteFunc(r.failing, func(other *step) bool { return other == s })
	delete(r.plans, s.name)
	if r.over == nil && s.row.GetDueNanos() != 0 && s.row.GetEndedNanos() == 0 {
		row := proto.CloneOf(s.row)
		row.EndedNanos, row.Elapsed = r.nextTime(), true
		r.unsaved[s.name] = row
	}
}

// First runs the branches at the same time, and returns the number and the error of the one that returns first. Later runs
// only run this one.
func (b *Branch) First(name string, branches []func(*Branch) error) (int, error) {
	var chosen *Branch
	index := -1
	_, err := b.do(name, statev1.Step_KIND_FIRST, func(result []byte) (err error) {
		if index, err = strconv.Atoi(string(result)); err != nil || index >= len(branches) {
			index = -1
			return fmt.Errorf("the process has stopped, because it has taken the branch %s of %q, which is not there any more", result, name)
		}
		return nil
	}, func(s *step) bool {
		chosen = s.choose(branches)
		return chosen != nil && b.run.search == nil && s.store(strconv.AppendUint(nil, uint64(chosen.index), 10), nil)
	})
	switch {
	case err != nil || index < 0:
		return -1, ErrRunEnded
	case chosen != nil:
		return index, chosen.result
	}
	return index, branches[index](&Branch{run: b.run, ctx: b.ctx, first: name, index: uint32(index), isChosen: true, over: b.over,
		outer: b})
}

// choose runs the branches, and returns the first one after the others have ended. It returns nil if the run ends before.
func (s *step) choose(branches []func(*Branch) error) *Branch {
	r := s.run
	if len(branches) == 0 {
		r.finish(Mistake("the step %q has no branches: give First at least one", s.name))
		return nil
	}
	s.save(s.row)
	ctx, cancel := context.WithCancelCause(s.ctx)
	outside := s.over
	if outside == nil {
		outside = context.Background()
	}
	over, end := context.WithCancel(outside)
	all, ended := make([]*Branch, len(branches)), make(chan struct{}, len(branches))
	g := &gate{branches: all, missing: len(all), open: make(chan struct{})}
	for i := range all {
		all[i] = &Branch{run: r, ctx: ctx, first: s.name, index: uint32(i), over: over, outer: s.Branch, gate: g}
	}
	r.mu.Lock()
	s.depart()
	r.own, r.mayHaveSpawned = r.own+len(all), true
	s.setWorking(false)
	r.mu.Unlock()
	for i, f := range branches {
		go all[i].runBranch(f, ended)
	}
	var chosen *Branch
	select {
	case <-ended:
		chosen = s.earliest(all)
	case <-r.closed:
	case <-s.ctx.Done():
	}
	if chosen == nil { // the end of the run ends the branches
		context.AfterFunc(r.ctx, func() { end(); cancel(nil) })
		return nil
	}
	end()
	cancel(errChosen)
	timeout := time.After(lateTime)
	for left := len(all) - 1; left > 0; left-- {
		select {
		case <-ended:
		case <-timeout: // it is slow outside of steps, and cannot begin another one
			left = 0
		}
	}
	return chosen
}

// earliest returns the branch that was first, after one has returned. After a crash or a pause, several may be able to return at
// once. So it waits for those that are between steps, and compares the times of their results.
func (s *step) earliest(all []*Branch) (chosen *Branch) {
	r := s.run
	r.choosing.Add(1)
	defer r.nudge()
	defer r.choosing.Add(-1)
	for began := time.Now(); ; {
		r.mu.Lock()
		isBusy := make(map[*Branch]bool)
		for other := range r.active {
			isBusy[other.Branch] = isBusy[other.Branch] || other.isWaiting || other.isFailing || other.isAtGate ||
				other.isWorking && isAttempted(other.row.GetKind()) || other.kind == statev1.Step_KIND_FIRST
		}
		isClear := true
		for _, b := range all {
			if b.hasReturned && (chosen == nil || b.last < chosen.last) {
				chosen = b
			}
			isClear = isClear && (b.hasReturned || isBusy[b])
		}
		isOver := r.over != nil || s.isLost()
		isChosen := !isOver && chosen != nil && (isClear || len(r.queue) == 0 && time.Since(began) > shortHold)
		s.setWorking(isChosen)
		r.mu.Unlock()
		if isChosen {
			return chosen
		}
		if isOver || !sleep.For(s.ctx, time.Millisecond) {
			return nil
		}
	}
}

// runBranch runs a branch of First. identify finds it by its name.
//
//go:noinline
func (b *Branch) runBranch(f func(*Branch) error, ended chan<- struct{}) {
	r := b.run
	var result error
	hasReturned := false
	defer func() {
		cause := recover()
		r.mu.Lock()
		defer r.mu.Unlock()
		switch {
		case r.over != nil || b.isLost():
		case cause != nil:
			r.finishLocked(r.panicked(cause))
		case !hasReturned:
			r.finishLocked(fmt.Errorf("a branch of %q has called runtime.Goexit: return an error instead", b.first))
		default:
			b.result, b.hasReturned = result, true
			b.depart()
		}
		r.own--
		r.since = time.Now()
		r.nudge()
		ended <- struct{}{}
	}()
	r.enterCode()
	result = f(b)
	hasReturned = true
}
