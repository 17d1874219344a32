package process

import (
	"context"
	"runtime"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/journal"
)

const (
	// shortHold is how long a run stays in memory while it only waits. So a quick answer needs no new run.
	shortHold = 200 * time.Millisecond
	// longHold is the same for a process that had another step to begin after that. Perhaps one of its goroutines was
	// between two steps. But a step can also begin because the waits have ended their goroutines. So a run ends after longHold
	// in any case, and code between steps has to be quick.
	longHold = 2 * time.Second
)

// wait is a step that waits.
type wait struct {
	name string
	// check returns the result when the wait has ended. It is nil for a sleep.
	check func(actor any) (value []byte, ended bool, err error)
	began int64
	due   int64
}

// step returns the step of a wait. It has not ended yet if ended is 0.
func (w *wait) step(ended int64) *statev1.Step {
	s := &statev1.Step{Kind: statev1.Step_KIND_WAIT, BeganNanos: w.began, DueNanos: w.due}
	if ended != 0 {
		s.EndedNanos = max(ended, w.began)
	}
	if w.check == nil {
		s.Kind = statev1.Step_KIND_SLEEP
	}
	return s
}

// look returns the ended step if the actor now has what the wait is for, or if its time is over. Otherwise it returns nil.
func (w *wait) look(a Actor, now int64) (s *statev1.Step, err error) {
	var unstorable error
	err = a.Read(func(instance any) {
		var value []byte
		var ended bool
		if value, ended, unstorable = w.check(instance); ended && len(value) > MaxResult {
			unstorable = tooLarge(w.name, value)
		} else if ended || now >= w.due {
			s = w.step(now)
			s.Value, s.Elapsed = value, !ended
		}
	})
	if err != nil {
		return nil, Mistake("the wait %q: %w", w.name, err)
	}
	return s, unstorable
}

// Wait returns when check returns true, with the value. It returns false after the time atMost. check runs in a turn of the
// actor, at first and after each change of the state, and must not change the actor. Without check, Wait only sleeps.
func (r *Run) Wait(name string, atMost time.Duration, check func(actor any) ([]byte, bool, error)) ([]byte, bool) {
	stored, began := r.begin(name)
	if stored.GetEndedNanos() != 0 {
		return stored.GetValue(), !stored.GetElapsed()
	}
	w := &wait{name: name, check: check, began: began, due: r.process.Clock.Now() + int64(max(0, atMost))}
	if stored != nil {
		w.began, w.due = stored.GetBeganNanos(), stored.GetDueNanos()
	} else {
		r.save(name, w.step(0))
	}
	for {
		changed := r.changes()
		if s := r.look(w); s != nil {
			r.process.unregister(w)
			r.end(name, s)
			return s.GetValue(), !s.GetElapsed()
		}
		r.rest(w, changed)
	}
}

// save lets the next commit of the process store a step.
func (r *Run) save(name string, s *statev1.Step) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unsaved[name] = s
}

// changes returns a channel that is closed when waits have to look again.
func (r *Run) changes() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.changed
}

// poke makes the waits of the run look again.
func (r *Run) poke() {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.changed)
	r.changed = make(chan struct{})
}

// look returns the result of a wait, or nil while it goes on.
func (r *Run) look(w *wait) (s *statev1.Step) {
	p := r.process
	if w.check == nil {
		if now := p.Clock.Now(); now >= w.due {
			s = w.step(now)
			r.save(w.name, s)
		}
		return s
	}
	err := r.commit("", func(_ context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		if s = a.Step(p.number, w.name); s.GetEndedNanos() != 0 {
			return nil, nil // a turn of the actor has stored the result
		}
		var err error
		if inTurn(&r.turns, func() { s, err = w.look(a, p.Clock.Now()) }); err != nil {
			return nil, err
		}
		if s == nil {
			p.register(w)
			return nil, nil
		}
		return r.progress(a, row, w.name, s)
	})
	r.exitIfOver()
	if err != nil {
		r.Exit(err)
	}
	if s != nil {
		r.mu.Lock()
		delete(r.unsaved, w.name)
		r.mu.Unlock()
	}
	return s
}

// rest returns when the wait has to look again. If nothing but waits is left of the run for some time, it ends the run.
func (r *Run) rest(w *wait, changed <-chan struct{}) {
	r.mu.Lock()
	r.resting++
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		r.resting--
		r.mu.Unlock()
	}()
	due := time.NewTimer(r.process.Clock.Until(w.due))
	defer due.Stop()
	timer := time.NewTimer(r.hold)
	defer timer.Stop()
	for {
		select {
		case <-changed:
			return
		case <-due.C:
			return
		case <-r.closed:
			runtime.Goexit()
		case <-r.process.draining:
			r.Exit(errStopped)
		case <-r.ctx.Done():
			r.Exit(errStopped)
		case <-timer.C:
			r.mu.Lock()
			left := r.hold - time.Since(r.since)
			if r.resting == len(r.active) && left <= 0 {
				r.finishLocked(errWaits)
				r.mu.Unlock()
				runtime.Goexit()
			}
			r.mu.Unlock()
			timer.Reset(max(left, r.hold/4))
		}
	}
}

// register lets the turns of the actor check a wait. The actor calls it in a turn, so no change is missed.
func (p *process) register(w *wait) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waits == nil {
		p.waits = make(map[string]*wait)
	}
	p.waits[w.name] = w
}

func (p *process) unregister(w *wait) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.waits, w.name)
}

// Changed returns the changes of the processes that a turn of an actor causes with its change of the state. The turn must
// store them, and call Start afterwards. asleep lists the processes whose rows say that they only wait.
func (s *Processes) Changed(key string, a Actor, asleep []uint64) (changes []journal.Change) {
	s.mu.Lock()
	open := make(map[*process][]*wait)
	wakes := make(map[uint64]bool) // processes that have to run before anybody knows what they wait for
	for _, number := range asleep {
		wakes[number] = s.byKey[key][number] == nil
	}
	for _, p := range s.byKey[key] {
		for _, w := range p.waits {
			open[p] = append(open[p], w)
		}
	}
	s.mu.Unlock()
	now, size := s.Clock.Now(), 0
	for p, waits := range open {
		for _, w := range waits {
			ended, ok := p.lookSafely(w, a, now)
			if ended != nil {
				// The turn of a caller must not fail because of large results.
				if size += proto.Size(ended); size > MaxResult || a.Room(size) != nil {
					ended, ok = nil, false
				}
			}
			if ended != nil {
				changes = append(changes, journal.PutStep(p.number, w.name, &statev1.StoredTask{Step: ended}))
			}
			if _, sleeps := wakes[p.number]; !ok || sleeps && ended != nil {
				wakes[p.number] = true
			}
		}
	}
	for number, wake := range wakes {
		if row := a.Process(number); wake && row != nil {
			next := proto.CloneOf(row)
			next.WaitsNanos = 0
			changes = append(changes, journal.PutProcess(number, next))
		}
	}
	return changes
}

// lookSafely is look for a turn that does not belong to the process. It returns ok as false if the process has to look
// itself, because its code panics.
func (p *process) lookSafely(w *wait, a Actor, now int64) (ended *statev1.Step, ok bool) {
	defer func() {
		if recover() != nil {
			ended, ok = nil, false
		}
	}()
	if a.Step(p.number, w.name).GetEndedNanos() != 0 || a.Process(p.number) == nil {
		return nil, true
	}
	ended, err := w.look(a, now)
	return ended, err == nil
}
