package journal

import (
	"math"
	"time"

	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/state"
)

// This file computes the entry of an actor in the stored agenda of its shard, and is the only one that knows its encoding. A due time is in
// Unix milliseconds, and its two low bits tell its sort:
//
//	AtOnce                  the next owner loads the actor
//	odd                     only upkeep is due, and the periodic search starts it
//	a multiple of 4         the actor is woken at that time
//	even, and no multiple   the same, and it may have a paused timer or a failing task

// AtOnce is the due time in the agenda of an actor with stored messages.
const AtOnce = 1

// upkeepDue returns the due time in the agenda for upkeep at the time d after at. It is the next full second plus 1 ms, and so an
// odd number. Like each due time, it can be written in nanoseconds.
func upkeepDue(at int64, d time.Duration) int64 {
	return nanos.Add(nanos.Add(at, d), time.Second)/int64(time.Second)*1000 + 1
}

// IsUpkeep reports whether an actor is due only because its lifetime ends, or that of its keys.
func IsUpkeep(a state.Agenda) bool { return a.Due > AtOnce && a.Due%2 == 1 }

// AgendasWithTasks selects the actors that may have a stored message, a timer or an open process.
func AgendasWithTasks() state.AgendaFilter {
	return state.AgendaFilter{Due: []int64{AtOnce}, DueMod4: []int64{0, troubleMark}}
}

// AgendasWithTrouble selects the actors for which MayHaveTrouble is true.
func AgendasWithTrouble() state.AgendaFilter {
	return state.AgendaFilter{Due: []int64{AtOnce}, DueMod4: []int64{troubleMark}}
}

// MayHaveTrouble reports whether an actor with this agenda may have a paused timer or a failing task.
func MayHaveTrouble(a state.Agenda) bool { return a.Due == AtOnce || a.Due%4 == 2 }

// wakeBefore and wakeAfter return the due time at which an actor is woken next to a time in milliseconds.
func wakeBefore(millis int64) int64 { return max(millis&^3, 4) }
func wakeAfter(millis int64) int64  { return (millis + 3) &^ 3 }

// troubleMark is added to such a time for an actor that may have a paused timer or a failing task.
const troubleMark = 2

// sooner returns an agenda that also lists a due time, unless that is 0.
func sooner(a state.Agenda, due int64) state.Agenda {
	if a.Due == heldDue { // otherwise operators would not find the actor
		return a
	}
	if due != 0 && MayHaveTrouble(a) {
		due += troubleMark
	}
	if due != 0 && (a.Due == 0 || due < a.Due) {
		a.Due = due
	}
	return a
}

// agenda returns the summary of the items that the shard's next owner reads from the store.
func (it *items) agenda() (a state.Agenda) {
	a.Dead = uint32(min(len(it.dead)+it.archived, math.MaxInt32))
	if it.hold != nil {
		a.Due = it.heldDue()
		return a
	}
	if len(it.outbox) > 0 || len(it.inbox) > 0 || it.unfinished != nil || !it.areAtRest() {
		a.Due = AtOnce
		return a
	}
	planned := it.planned()
	for _, next := range append(planned[:], it.PastWake()) {
		if next != 0 {
			a = sooner(a, wakeBefore(next/1e6))
		}
	}
	if it.pausedTimers() > 0 || (len(it.failing) > 0 && a.Due != 0) {
		a.Due -= troubleMark
	}
	return a
}

// withRowsAndKeys returns an agenda that also lists the work on the collections, and the next step of the sweep of keys.
func (a *Actor) withRowsAndKeys(agenda state.Agenda) state.Agenda {
	if a.Headers().HaveGaps() {
		agenda.Due = AtOnce
	}
	return withSweep(sooner(agenda, a.Headers().Due()), a.sweepAt())
}

// withSweep returns an agenda that also lists the due time of a sweep, unless that is 0.
func withSweep(agenda state.Agenda, due int64) state.Agenda {
	if agenda.Due != 0 && !IsUpkeep(agenda) { // the next owner must still see the other work
		return sooner(agenda, wakeAfter(due))
	}
	return sooner(agenda, due)
}

// planned returns the times of the next timer and of the next retries of both sorts of dead letters, or 0 for never.
// The last time is that of the next process.
func (it *items) planned() [4]int64 {
	return [4]int64{it.nextWake(), it.sending.next(it.retryOf(false)), it.handling.next(it.retryOf(true)),
		it.nextProcess()}
}

// agenda returns the summary of the actor's work that the store lists, for an actor with this state and time of use.
func (a *Actor) agenda(encoded []byte, used int64) state.Agenda {
	return a.withJobs(a.ownAgenda(encoded, used))
}

// withJobs returns an agenda that wakes the actor in time for each of its jobs.
func (a *Actor) withJobs(agenda state.Agenda) state.Agenda {
	if a.shard.LatestWake == nil {
		return agenda
	}
	if at := a.shard.LatestWake(a); at != 0 {
		return sooner(agenda, wakeAfter(max(at/1e6, 1)))
	}
	return agenda
}

// ownAgenda is the part of agenda that follows from the stored rows alone. An actor without other work is due when
// it was not used for long enough.
func (a *Actor) ownAgenda(encoded []byte, used int64) state.Agenda {
	if len(encoded) > 0 && a.shard.TTL == 0 && a.items.isEmpty() {
		return a.withRowsAndKeys(state.Agenda{})
	}
	agenda := a.items.agenda()
	if agenda == (state.Agenda{}) {
		if life := a.life(encoded); life.hasData || a.Headers().Due() == 0 { // otherwise the actor stays until its last row is old
			agenda.Due = life.due(used)
			if until := a.remembersUntil(); until != 0 && !life.hasData {
				agenda.Due = max(agenda.Due, upkeepDue(until, 0))
			}
		}
		if due := a.pastDue(); due != 0 && (agenda.Due == 0 || len(encoded) == 0) {
			agenda.Due = max(agenda.Due, due) // an actor that does not exist stays until then
		} else if due != 0 {
			agenda.Due = min(agenda.Due, due)
		}
	} else if agenda.Due == 0 {
		agenda.Due = a.pastDue()
	}
	return a.withRowsAndKeys(agenda)
}

// doubtAgenda makes the next commit replace a due time that may have been stored for another Shard.TTL or Shard.KeepsPast, or for a job.
func (a *Actor) doubtAgenda() {
	if a.withJobs(a.storedAgenda) != a.storedAgenda {
		a.ReplaceAgenda()
	}
	if work := a.items.agenda(); (a.shard.TTL > 0 && work == (state.Agenda{})) || a.HasPast() {
		a.ReplaceAgenda()
	}
}

// ReplaceAgenda makes the next commit replace the agenda in the store.
func (a *Actor) ReplaceAgenda() {
	a.assertLocked()
	a.storedAgenda.Due = -1
}
