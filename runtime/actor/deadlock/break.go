package deadlock

import (
	"cmp"
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// party is a holder that keeps a call of the deadlock in the mailbox, together with the calls that run for it. The last of them is
// in a mailbox again.
type party struct {
	// held is the step whose actor the party holds, and last the step of its call that waits in a mailbox.
	held step
	last int
	// calls are those of the party, from the holder's own one to the last one.
	calls []*linkv1.Wait
}

// parties divides the deadlock at the calls that wait in mailboxes.
func (c cycle) parties() (all []party) {
	for i, x := range c {
		if !x.isQueued {
			continue
		}
		p := party{held: x, last: i}
		for len(p.calls) == 0 || !c[p.last].isQueued {
			p.last = (p.last + 1) % len(c)
			p.calls = append(p.calls, c[p.last].wait)
		}
		all = append(all, p)
	}
	return all
}

const (
	// failAfter is how long a deadlock has to last before a call fails because of it. A deadlock ends by itself if a handler returns
	// without waiting for its goroutine's call.
	failAfter = 400 * time.Millisecond
	// AlertPause is the pause between the searches of a call for alertTime after it was in a deadlock, because it is often in the
	// next one then. The calls of an undone handler usually end within this pause.
	AlertPause = 25 * time.Millisecond
	alertTime  = time.Second
)

// Breaker breaks the deadlocks of one call. The zero value is ready for use.
type Breaker struct {
	// Follower is set if the call waits for earlier messages. gaveWay is when a holder of its last deadlock was undone, or zero.
	// isHeard is true if all nodes have answered that undo, and count is the latest result of Follower.CountDeadlock.
	Follower Follower
	gaveWay  time.Time
	isHeard  bool
	count    Count
	// last is the deadlock of the last search, or nil. found is when a search has last found one.
	last  cycle
	found time.Time
	// hopeless is when a search has first found a deadlock that only an error can break. Other transactions may interrupt that deadlock
	// again and again, so it need not have the same calls each time.
	hopeless time.Time
}

// Break searches for a deadlock with the call, and breaks it. All calls of a deadlock may find it at once, and choose the same way.
// Break returns true if the next search has to follow after AlertPause, because the call has been in a deadlock lately.
func (b *Breaker) Break(ctx context.Context, ask Ask, call *linkv1.Wait) (isAlert bool) {
	c := find(ctx, ask, call)
	isConfirmed := c.equal(b.last)
	b.last = c
	if c != nil {
		b.found = time.Now()
		if b.Follower != nil {
			b.breakOrder(ctx, ask, c, isConfirmed)
		} else if !slices.ContainsFunc(c, step.isFollower) { // otherwise that call breaks it
			b.breakDeadlock(ctx, ask, c, isConfirmed)
		}
	}
	return time.Since(b.found) < alertTime
}

// breakDeadlock takes the mildest way that helps. isConfirmed is true if the search before has found the same deadlock.
func (b *Breaker) breakDeadlock(ctx context.Context, ask Ask, c cycle, isConfirmed bool) {
	parties := c.parties()
	slices.SortFunc(parties, undoFirst)
	isAlone := c.isOneTransaction(parties)
	if i := slices.IndexFunc(parties, func(p party) bool { return p.isStoring() || (isAlone && p.needsNoLock()) }); i >= 0 {
		parties[i].unlock(ctx, ask)
		return
	}

	p, found := undo(ctx, ask, parties, isAlone)
	if found {
		// Nobody needs the result of the party, but it may have made its call with a context that does not end with its own.
		if isConfirmed && !p.followsMessages() {
			c.refuse(ctx, ask, p)
		}
		return
	}

	if b.hopeless.IsZero() {
		b.hopeless = time.Now()
	}
	if !isConfirmed || time.Since(b.hopeless) < failAfter {
		return
	}
	if i := slices.IndexFunc(parties, func(p party) bool { return !c[p.last].wait.GetFollowsMessages() }); i >= 0 {
		c.refuse(ctx, ask, parties[i])
	}
}

// undo returns a party that is undone already, or undoes the first one for which that helps.
func undo(ctx context.Context, ask Ask, parties []party, isAlone bool) (_ party, found bool) {
	// A call that waits for a shared commit is in no mailbox, so only the undo of the sharing turn frees it.
	isShared := parties[0].held.holder.GetRootTurn().GetIsShared()
	if i := slices.IndexFunc(parties, func(p party) bool { return p.held.holder.GetIsLate() }); i >= 0 && !isShared {
		return parties[i], true
	}
	for _, p := range parties {
		if !p.isWorthUndoing(isAlone, parties) {
			continue
		}
		id := p.held.holder.GetTransaction()
		answer := ask(ctx, id.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_UNDO, Transaction: id, Wait: p.held.wait})
		if answer != nil {
			return p, true
		}
	}
	return party{}, false
}

// followsMessages reports whether one of the party's calls waits for a message. The handler of that is not part of the party.
func (p party) followsMessages() bool {
	return slices.ContainsFunc(p.calls, (*linkv1.Wait).GetFollowsMessages)
}

// isOneTransaction reports whether a transaction waits only for itself, so that another attempt would do the same. A message is not
// part of it.
func (c cycle) isOneTransaction(parties []party) bool {
	first := parties[0].held.holder.GetTransaction()
	return !slices.ContainsFunc(c, func(x step) bool { return x.wait.GetFollowsMessages() }) &&
		!slices.ContainsFunc(parties, func(p party) bool { return !proto.Equal(p.held.holder.GetTransaction(), first) })
}

// undoFirst orders parties by how well they can be undone. A turn that shares its transaction is first, because it runs
// alone next time. A nested transaction comes later, because its caller keeps its actors,
// and may cause the next deadlock. Otherwise the youngest one is first, as in wound-wait.
func undoFirst(p, q party) int {
	a := p.held.holder
	b := q.held.holder
	rank := func(h *linkv1.Holder) int {
		switch root := h.GetRootTurn(); {
		case root.GetIsShared():
			return -1
		case root.GetIsNested():
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.GetBeganNanos(), a.GetBeganNanos()),
		cmp.Compare(b.GetRandom(), a.GetRandom()), cmp.Compare(p.calls[0].GetId(), q.calls[0].GetId()))
}

// A nested transaction is undone this often at most, because the handlers that wait for it may form the same deadlock in each attempt.
// That is likely if the deadlock has a handler without a transaction. Between transactions, load is the usual cause.
const (
	maxUndosBesideHandler = 1
	maxUndos              = 16
)

// isWorthUndoing reports whether the party has a transaction whose next attempt may get through.
func (p party) isWorthUndoing(isAlone bool, all []party) bool {
	root := p.held.holder.GetRootTurn()
	switch {
	case p.held.holder.GetTransaction() == nil:
		return false
	case isAlone:
		return root.GetIsShared() // the lock may be from an earlier turn
	case !root.GetIsNested():
		return true
	case slices.ContainsFunc(all, func(other party) bool { return other.held.holder.GetTransaction() == nil }):
		return root.GetUndos() < maxUndosBesideHandler
	}
	return root.GetUndos() < maxUndos
}

// isStoring reports whether the party is a lock whose transaction waits to be stored. Nobody can undo that any more, but the
// actor can find out the result in the state store.
func (p party) isStoring() bool { return p.held.holder.GetIsLock() && p.calls[0].GetStores() }

// needsNoLock reports whether the party is a lock that its transaction can do without: the lock of a call that was given up, or
// that of a read, if the call in the mailbox only reads, too.
func (p party) needsNoLock() bool {
	lock := p.held.holder
	queued := p.held.wait
	if !lock.GetIsLock() {
		return false
	}
	for _, w := range slices.Backward(p.calls) { // the innermost handler of the transaction knows most
		if proto.Equal(w.GetTransaction(), lock.GetTransaction()) {
			return !slices.Contains(w.GetCalled(), pathOf(queued)) || (!lock.GetHasChanges() && queued.GetOnlyReads())
		}
	}
	return false
}

// refuse makes the call of a party fail that waits in a mailbox.
func (c cycle) refuse(ctx context.Context, ask Ask, p party) {
	w := c[p.last].wait
	ask(ctx, w.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_REFUSE, Wait: w, Circle: c.describe(p.last)})
}

// unlock ends the lock that the party is.
func (p party) unlock(ctx context.Context, ask Ask) {
	w := p.held.wait
	ask(ctx, w.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_UNLOCK, Wait: w, Transaction: p.held.holder.GetTransaction()})
}
