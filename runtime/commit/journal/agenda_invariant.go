package journal

import (
	"math"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// maxCheckedItems bounds the cost of the assertions that read all items of an actor in each turn. Users' builds with the race detector
// have them, too.
const maxCheckedItems = 256

// IsTooLargeToCheck reports whether such assertions skip the actor.
func (a *Actor) IsTooLargeToCheck() bool {
	a.assertLocked()
	it := &a.items
	return it.unread != nil || len(it.outbox)+len(it.inbox)+len(it.dead)+len(it.byName)+len(it.bySequence) > maxCheckedItems
}

// assertAgendaInTime asserts that the agenda of a commit makes the next owner wake the actor for its earliest work. Otherwise that work
// would silently run late after a move or a crash, or never. It reads each row, while the agenda is computed from heaps and counts.
func (a *Actor) assertAgendaInTime(agenda state.Agenda) {
	if !invariant.Enabled || a.IsTooLargeToCheck() {
		return
	}
	if agenda.Due == AtOnce || agenda.Dead > 0 { // the next owner loads the actor
		return
	}

	earliest := int64(math.MaxInt64)
	a.items.eachPlanned(func(at int64, row *statev1.StoredTask) {
		isPlaceholder := at == 0 && row != nil && row.GetMessage() == nil // only tests store rows with nothing to run
		// An empty queue may keep the mark of a removed timer until the actor's next load, because it has no element to run.
		isOnlyMark := at == 0 && row == nil && a.items.hold == nil && a.items.areAtRest()
		if !isPlaceholder && !isOnlyMark {
			earliest = min(earliest, at)
		}
	})
	if earliest != math.MaxInt64 {
		isWoken := agenda.Due != 0 && !IsUpkeep(agenda)
		if !isWoken || agenda.Due > max(earliest/int64(time.Millisecond), DueStep.Milliseconds()) {
			invariant.Violated("a stored agenda is not later than the earliest task: that is due at %d ns, and the agenda has %d ms",
				earliest, agenda.Due)
		}
	}

	// The time of a job is rounded up, and the search for an earlier upkeep loads the actor, too.
	if a.shard.LatestWake == nil || agenda.Due == heldDue {
		return
	}
	if at := a.shard.LatestWake(a); at != 0 {
		if agenda.Due == 0 || agenda.Due > at/int64(time.Millisecond)+DueStep.Milliseconds() {
			invariant.Violated("a stored agenda is not later than the earliest job: that is due at %d ns, and the agenda has %d ms",
				at, agenda.Due)
		}
	}
}
