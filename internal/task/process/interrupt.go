package process

import (
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file ends runs in the middle of their steps, which may have their effects all the same. So the next run has to know that they have
// begun, and must not pass a function that still runs.

// interrupt ends a run whose shard has to move. It first stores that its steps have begun, because new code may follow.
func (r *Run) interrupt() {
	defer r.cancel(rpc.ErrMoved)
	defer time.AfterFunc(lateTime/2, func() { r.cancel(rpc.ErrMoved) }).Stop()
	if r.storeHeld() != nil {
		return
	}
	r.mu.Lock()
	found := r.saveBegun()
	r.mu.Unlock()
	if found {
		_ = r.commit(r.awakeChanges) // the move must not fail because of that
	}
}

// saveBegun lets the next commit store that the running steps have begun, and reports whether that is new for one. r.mu is held.
func (r *Run) saveBegun() (found bool) {
	for s := range r.active {
		if s.isWorking && s.kind == statev1.Step_KIND_STEP && s.row.GetEndedNanos() == 0 && r.steps[s.name] == nil && r.unsaved[s.name] == nil {
			r.unsaved[s.name], found = s.row, true
		}
	}
	return found
}

// EndAll is End for all processes of an actor, which stay stored. It reports whether a run has yet to end. Only a run knows which of its steps
// have begun, so it goes on if j lacks one. The caller then stores begun, each list in one write, and calls EndAll again.
// It holds the lock of j in a turn, and everything in j is stored.
func (s *Processes) EndAll(key string, j *journal.Actor, cause error) (begun [][]journal.Change, isRunning bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heldBelow.Store(s.NextNumber())
	for _, p := range s.byKey[key] {
		r := p.run
		if r == nil {
			s.forget(p)
			continue
		}
		r.mu.Lock()
		changes := r.begunChanges(j)
		if len(changes) == 0 {
			r.cancel(cause)
		}
		r.mu.Unlock()
		begun = slices.AppendSeq(begun, slices.Chunk(changes, maxUnsaved))
		isRunning = true
	}
	return begun, isRunning
}

// begunChanges returns the changes that store the unsaved steps, if j lacks one that may have had its effect. r.mu is held.
func (r *Run) begunChanges(j *journal.Actor) []journal.Change {
	number := r.process.number
	if row := j.Process(number); r.ctx.Err() != nil || row == nil || row.GetMessage().GetContinuations() != r.row.GetMessage().GetContinuations() {
		return nil
	}
	steps := make(map[string]*statev1.Step)
	addHeld := func(name string, s *statev1.Step) {
		if s.GetKind() == statev1.Step_KIND_STEP && j.Step(number, name) == nil {
			steps[name] = proto.CloneOf(s)
			steps[name].Value, steps[name].ResultMessages, steps[name].EndedNanos = nil, nil, 0
		}
	}
	if h := r.held; h != nil {
		addHeld(h.name, h.row)
	}
	for name, s := range r.steps { // the last result of a process is only there, see settleHeld
		addHeld(name, s)
	}
	r.saveBegun()
	maps.Copy(steps, r.unsaved)
	maps.DeleteFunc(steps, func(name string, s *statev1.Step) bool { return proto.Equal(s, j.Step(number, name)) })
	for _, s := range steps {
		if s.GetKind() == statev1.Step_KIND_STEP {
			return r.stepChanges(j.Step, steps)
		}
	}
	return nil
}

type processID struct {
	key    string
	number uint64
}

// noteStray is called for a function that ignores the end of its run. The next run waits until it has returned, or its step has timed out, and
// so does a move for balance, until leave is called. Places.steps bounds such functions.
func (r *Run) noteStray(returned <-chan outcome, deadline time.Time, leave func()) {
	s := r.process.Processes
	id := processID{r.process.key, r.process.number}
	ended := make(chan struct{})
	s.mu.Lock()
	s.strays[id]++
	r.strays = append(r.strays, ended)
	s.mu.Unlock()
	s.Go(func() {
		select {
		case <-returned:
		case <-time.After(time.Until(deadline)):
		case <-s.draining:
		case <-s.Context.Done():
		}
		leave()
		s.mu.Lock()
		s.strays[id]--
		if s.strays[id] == 0 {
			delete(s.strays, id)
		}
		s.mu.Unlock()
		close(ended)
		if s.Context.Err() == nil && !s.isDraining() {
			s.Wake(id.key)
		}
	})
}

// awaitStrays is called before a run that has ended is replaced by the next one, which does not pass Processes.Start.
func (r *Run) awaitStrays() {
	r.process.mu.Lock()
	strays := r.strays
	r.process.mu.Unlock()
	for _, ended := range strays {
		select {
		case <-ended:
		case <-r.ctx.Done():
		}
	}
}
