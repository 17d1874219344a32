package queue

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file turns many elements into processes with one write. Most of them go there straight from the backlog.

// maxStartBytes bounds the change of each such start, so that the reserve of a commit has room for all of a write.
const maxStartBytes = 3 << 10

// Starter is the part of an actor that makes processes of elements. It is called with the lock of the actor.
type Starter interface {
	// CanStart reports whether the turn that starts a process of a method would do nothing else now, and run no code of the program.
	CanStart(method string) bool
	// ProcessOf returns the row of the process that an element starts, or nil if the element needs a turn.
	ProcessOf(element *statev1.StoredTask) *statev1.StoredTask
	// Started is called for each of these rows that is used.
	Started(row *statev1.StoredTask)
}

// startsMany reports whether StartMany takes the elements of a queue.
func (qs *Queues) startsMany(q *journal.Queue) bool {
	return q.AtOnce() > 1 && qs.starter.CanStart(q.Method)
}

// StartMany fills the free places of the queues that run several processes at once. An element that needs a turn stays for Next, and so do
// all behind it.
func (qs *Queues) StartMany() {
	j := qs.actor.Journal()
	for i := 0; i < len(j.Queues()); i++ {
		q := j.Queues()[i]
		for goesOn := true; goesOn; {
			goesOn = qs.startSome(q)
		}
	}
}

// startSome submits one write of StartMany, and reports whether another one may follow.
func (qs *Queues) startSome(q *journal.Queue) bool {
	a := qs.actor
	j := a.Journal()
	room := min(j.RoomToStart(q, a.Now()), journal.FrontStep)
	hasBytes := j.Counts().Bytes+room*maxStartBytes <= storedtask.MaxPending
	if room == 0 || q.Waiting() == 0 || !hasBytes || !qs.startsMany(q) || needsUpkeep(q, qs.kind.rulesToStore(j, q)) {
		return false
	}

	s := &starts{starter: qs.starter}
	w := journal.Write{Cause: journal.ByProgress, Wakes: true}
	if first := q.First(); len(first) > 0 {
		for _, number := range first[:min(len(first), room, journal.FrontStep/2)] {
			if start, isStarted := s.start(a.Tasks().NextNumber(), j.Front(number)); isStarted {
				w.Change(journal.RemoveFront(number), start)
			}
		}
	} else if err := qs.take(&w, q, room, s.put); err != nil {
		return false // the job Refill reports it, and pauses
	}
	return w.ChangesItems() && a.Submit(w) == nil && !s.hasEnded
}

// starts makes the changes of one write.
type starts struct {
	starter Starter
	// hasEnded is true after an element that needs a turn. No later one may pass it.
	hasEnded bool
}

// start returns the change that stores the process of an element, unless that needs a turn.
func (s *starts) start(number uint64, element *statev1.StoredTask) (_ journal.Change, isStarted bool) {
	if s.hasEnded {
		return journal.Change{}, false
	}
	row := s.starter.ProcessOf(element)
	change := journal.StartJob(number, row).Measured()
	if row == nil || change.Size() > maxStartBytes {
		s.hasEnded = true
		return journal.Change{}, false
	}

	s.starter.Started(row)
	return change, true
}

// put is a putElement.
func (s *starts) put(number uint64, element *statev1.StoredTask) journal.Change {
	if change, isStarted := s.start(number, element); isStarted {
		return change
	}
	return journal.PutFront(number, element)
}
