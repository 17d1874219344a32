package memory

import (
	"container/list"
	"context"
	"errors"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file lets new actors wait for room. Loads are faster than removals and collections, so the heap would pass its limit otherwise.

// Rank tells how urgent the work of a new actor is. Lower ranks enter first.
type Rank uint8

const (
	// Needed is work that is never refused. It runs no handler, so its actor can leave again at once. Or it is Resident work
	// that another actor waits for.
	Needed Rank = iota
	// Awaited is work that an actor in memory waits for. It may use a reserve, because that actor cannot leave before.
	Awaited
	// Resident is work of an actor in memory while states grow fast. It is never refused, and goes on if no actor can leave.
	Resident
	// Ordinary is all other work.
	Ordinary
	ranks
)

// ErrFull means that the memory is full, and that no actor can leave it.
var ErrFull = errors.New("the memory is full")

const (
	// loadSize is the memory that is reserved for a new actor. The largest states need that much, with their garbage.
	loadSize = 4 << 20
	// lightSize is the size of actors whose first turns need no reservation. It is the average of at least sampleSize actors.
	lightSize, sampleSize = 64 << 10, 16
	// firstTurn is how long the first turn of an actor keeps the reservation. A longer turn probably waits for something.
	firstTurn = 50 * time.Millisecond
	// firstCommit is how long the commit of that turn keeps it. One database that hangs must not stop the actors of the others.
	firstCommit = time.Second
	// patience is how long new actors wait while no actor can leave. The handlers that run may end in this time.
	patience = 5 * time.Second
)

// A Request describes the work that needs room.
type Request struct {
	Rank Rank
	// Age is that of the work's transaction, or nil.
	Age *transaction.Age
	// Stalled is called by Enter, now and then, while no actor can leave. Transactions that wait behind the work have to give way.
	Stalled func(GiveWayError)
}

// waiter is an actor that waits for room.
type waiter struct {
	Request
	// result gets nil if the actor may enter. place is nil from then on.
	result chan error
	place  *list.Element
	// arrival rises with each waiter.
	arrival uint64
}

// IsLimited reports whether the process has a limit. Otherwise, actors need not call Enter.
func (k *Keeper) IsLimited() bool { return k.isLimited.Load() }

// TryEnter is like Enter, but returns false instead of waiting.
func (k *Keeper) TryEnter(rank Rank) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	for r := range ranks {
		if k.queues[r].Len() > 0 && (r <= rank || rank == Resident) {
			return false
		}
	}
	if k.isOver(rank) {
		return false
	}
	return k.take(rank)
}

// Enter waits until there is room for a new actor. After a success, the caller loads the actor and calls Entered. The error is
// ErrFull, a GiveWayError or that of ctx. If the memory is full, Enter returns before the deadline of ctx, so that the caller gets
// the reason.
func (k *Keeper) Enter(ctx context.Context, r Request) error {
	w := &waiter{Request: r, result: make(chan error, 1)}
	rank := r.Rank
	k.mu.Lock()
	k.enqueue(w)
	k.admit()
	if w.place != nil && k.queues[rank].Len() == 1 {
		k.Bell.Ring()
	}
	k.mu.Unlock()

	var late <-chan time.Time
	if end, ok := ctx.Deadline(); ok && rank != Needed && rank != Resident {
		timer := time.NewTimer(time.Until(end) / 10 * 9)
		defer timer.Stop()
		late = timer.C
	}

	for {
		select {
		case err := <-w.result:
			return err
		case <-k.watchStall(w):
		case <-late:
			k.giveUp(w, rank, ErrFull)
		case <-ctx.Done():
			k.giveUp(w, rank, ctx.Err())
		}
	}
}

// giveUp ends a wait with an error, unless it has its result. ErrFull ends it only if the memory is full.
func (k *Keeper) giveUp(w *waiter, rank Rank, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if w.place != nil && (!errors.Is(err, ErrFull) || !k.fullSince.IsZero()) {
		k.answer(w, rank, err)
		k.admit()
	}
}

// answer ends a wait. The caller holds k.mu.
func (k *Keeper) answer(w *waiter, rank Rank, err error) {
	invariant.Held(&k.mu)
	k.queues[rank].Remove(w.place)
	w.place = nil
	w.result <- err
}

// Entered reports that a new actor has loaded its stored data, or does not load them. The caller calls finish after the actor's
// first turn, which may allocate as much as the load.
func (k *Keeper) Entered() (finish func()) {
	k.Tick() // the order of use must also be known if the whole memory is replaced between two steps
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.areLight {
		k.releaseActor()
		return func() {}
	}
	return k.releaseWithin(firstTurn, k.releaseActor)
}

// Storing reserves room for the commit of a new actor's first turn, because a state store makes several copies of the data. It
// does not wait. The caller calls finish after the commit. It returns nil if data of this size need no room.
func (k *Keeper) Storing(size int) (finish func()) {
	if size < lightSize {
		return nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.loading++
	k.unread++
	k.expectHeavy()
	return k.releaseWithin(firstCommit, k.release)
}

// expectHeavy gives turns reservations, until later actors have shown that actors are light again. The caller holds k.mu.
func (k *Keeper) expectHeavy() {
	invariant.Held(&k.mu)
	k.areLight = false
	k.finished = 0
	k.allocated = k.reading.Allocated
}

// releaseWithin calls release under k.mu when its result is called, and at the latest after d.
func (k *Keeper) releaseWithin(d time.Duration, release func()) func() {
	locked := func() {
		k.mu.Lock()
		defer k.mu.Unlock()
		release()
	}
	timer := time.AfterFunc(d, locked)
	return func() {
		if timer.Stop() {
			locked()
		}
	}
}

// releaseActor ends the reservation of a new actor, and counts it for the average size. The caller holds k.mu.
func (k *Keeper) releaseActor() {
	invariant.Held(&k.mu)
	k.finished++
	k.release()
}

// release ends a reservation. The caller holds k.mu.
func (k *Keeper) release() {
	invariant.Held(&k.mu)
	k.loading--
	k.admit()
}

// admit answers the waiting actors that can enter or are refused, and updates the pressure. The caller holds k.mu.
func (k *Keeper) admit() {
	invariant.Held(&k.mu)

	pressure := Admitting
	isRefusing := !k.fullSince.IsZero() && time.Since(k.fullSince) >= patience
	for rank := range ranks {
		for q := &k.queues[rank]; q.Len() > 0; {
			w := k.next(rank)
			isOver := k.isOver(w.Rank)
			if isOver && isRefusing {
				k.answer(w, w.Rank, ErrFull)
				continue
			}

			// It passes waiters of a lower rank only if the marks stop those, and do not apply to it.
			isNext := pressure == Admitting || (k.passesMarks(w.Rank) && k.isOver(Awaited))
			hasRoom := false
			if isNext && !isOver {
				hasRoom = k.take(w.Rank)
			}
			if !hasRoom {
				pressure = Delaying
				break
			}
			k.answer(w, w.Rank, nil)
		}
	}
	if isRefusing {
		pressure = Refusing
	}
	k.pressure.Store(int32(pressure))
}

// passesMarks reports whether work of this rank goes on above the mark most. An actor in memory does if no actor can leave, or if the
// growth has paused, because an actor that leaves may be waiting for it. The caller holds k.mu.
func (k *Keeper) passesMarks(rank Rank) bool {
	invariant.Held(&k.mu)
	return rank == Resident && (!k.fullSince.IsZero() || !k.AreStatesGrowing())
}

// next returns the first waiter of a rank that has one. Resident work lets earlier Ordinary work go first, unless that has to wait for
// removals, because busy actors would keep new ones out otherwise. The caller holds k.mu.
func (k *Keeper) next(rank Rank) *waiter {
	invariant.Held(&k.mu)

	w := k.queues[rank].Front().Value.(*waiter)
	if e := k.queues[Ordinary].Front(); rank == Resident && e != nil && e.Value.(*waiter).arrival < w.arrival && !k.isOver(Ordinary) {
		return e.Value.(*waiter)
	}
	return w
}

// isOver reports whether the live heap is too large for an actor of this rank. The caller holds k.mu.
func (k *Keeper) isOver(rank Rank) bool {
	invariant.Held(&k.mu)

	if rank == Needed || k.passesMarks(rank) || k.marks.limit == 0 {
		return false
	}
	most := k.marks.above(k.others).most
	if rank == Awaited {
		most = max(most, k.overAt) + k.marks.step()
	}
	return k.reading.Live > most
}

// take reserves the room for an actor, and returns false if there is none. It reads the gauge only if the reservations since the
// latest reading have used up the room. The caller holds k.mu.
func (k *Keeper) take(rank Rank) bool {
	invariant.Held(&k.mu)

	fits := func() bool {
		grown, room := k.growth()
		reserved := k.unread
		if rank > Awaited {
			reserved++ // the others get one more, because the actors that wait for them may have all reservations
		}
		return k.marks.limit == 0 || grown+reserved*loadSize <= room || (k.unread == 0 && !k.hasMuchGarbage())
	}
	if !fits() && k.unread > k.loading {
		cycles := k.reading.Cycles
		k.read()
		if k.hasMuchGarbage() || k.reading.Cycles != cycles {
			k.Bell.Ring()
		}
	}
	if !fits() {
		return false
	}
	k.loading++
	k.unread++
	k.entered++
	return true
}

// growth returns how much the heap has grown since the latest collection, and how much it may grow. If the collector enforces the
// limit, only the growth by new actors counts. The caller holds k.mu.
func (k *Keeper) growth() (grown, room int64) {
	invariant.Held(&k.mu)

	r := k.reading
	m := k.marks
	grown = max(0, r.Heap-r.Live)
	if m.isEnforced {
		grown = min(grown, k.entered*m.step())
	}
	return grown, max(m.ceiling-r.Live, m.step())
}

// hasMuchGarbage reports whether the heap has used most of its room since the latest collection. The caller holds k.mu.
func (k *Keeper) hasMuchGarbage() bool {
	invariant.Held(&k.mu)
	grown, room := k.growth()
	return grown > room/4*3
}
