package circle

import (
	"cmp"
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// party is a holder that keeps a call of the circle in the mailbox, together with the calls that run for it. The last of them is
// in a mailbox again.
type party struct {
	// held is the step whose actor the party holds, and last the step of its call that waits in a mailbox.
	held step
	last int
	// calls are those of the party, from the holder's own one to the last one.
	calls []*linkv1.Wait
}

// parties divides the circle at the calls that wait in mailboxes.
func (c Circle) parties() (all []party) {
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

// Break breaks the circle. All calls of a circle may find it at once, and choose the same way. If only the error of a call helps,
// and mayFail is false, Break does nothing and returns false.
func (c Circle) Break(ctx context.Context, ask Ask, mayFail bool) bool {
	parties := c.parties()
	slices.SortFunc(parties, undoFirst)
	isAlone := c.isOneTransaction(parties)
	if i := slices.IndexFunc(parties, func(p party) bool { return p.isStoring() || isAlone && p.needsNoLock() }); i >= 0 {
		held := parties[i].held
		ask(ctx, held.wait.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_UNLOCK, Wait: held.wait,
			Transaction: held.holder.GetTransaction()})
		return true
	}
	if i := slices.IndexFunc(parties, func(p party) bool { return p.held.holder.GetIsLate() }); i >= 0 {
		c.refuse(ctx, ask, parties[i]) // nobody waits for the result of this party
		return true
	}
	if i := slices.IndexFunc(parties, func(p party) bool { return p.isWorthUndoing(isAlone, parties) }); i >= 0 {
		id := parties[i].held.holder.GetTransaction()
		if ask(ctx, id.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_UNDO, Transaction: id}) != nil {
			c.refuse(ctx, ask, parties[i]) // a handler may have made the call with a context that does not end with its own
		}
		return true
	}
	if i := slices.IndexFunc(parties, func(p party) bool { return !c[p.last].wait.GetFollowsMessages() }); i >= 0 && mayFail {
		c.refuse(ctx, ask, parties[i])
	}
	return mayFail
}

// isOneTransaction reports whether a transaction waits only for itself, so that another run would do the same. A message is not
// part of it.
func (c Circle) isOneTransaction(parties []party) bool {
	first := parties[0].held.holder.GetTransaction()
	return !slices.ContainsFunc(c, func(x step) bool { return x.wait.GetFollowsMessages() }) &&
		!slices.ContainsFunc(parties, func(p party) bool { return !proto.Equal(p.held.holder.GetTransaction(), first) })
}

// undoFirst orders parties by how well they can be undone. A nested transaction comes later, because its caller keeps its actors,
// and may close the next circle. Otherwise the youngest one is first, as in wound-wait.
func undoFirst(p, q party) int {
	a, b := p.held.holder, q.held.holder
	rank := func(h *linkv1.Holder) int {
		if h.GetRootTurn().GetIsNested() {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.GetBeganNanos(), a.GetBeganNanos()),
		cmp.Compare(b.GetRandom(), a.GetRandom()), cmp.Compare(p.calls[0].GetId(), q.calls[0].GetId()))
}

// A nested transaction is undone this often at most, because the handlers that wait for it may form the same circle in each run.
// That is likely if the circle has a handler without a transaction. Between transactions, load is the usual cause.
const (
	maxUndosBesideHandler = 1
	maxUndos              = 16
)

// isWorthUndoing reports whether the party has a transaction whose next run may get through.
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
	lock, queued := p.held.holder, p.held.wait
	if !lock.GetIsLock() {
		return false
	}
	for _, w := range slices.Backward(p.calls) { // the innermost handler of the transaction knows most
		if proto.Equal(w.GetTransaction(), lock.GetTransaction()) {
			return !slices.Contains(w.GetCalled(), pathOf(queued)) || !lock.GetHasChanges() && queued.GetOnlyReads()
		}
	}
	return false
}

// refuse makes the call of a party fail that waits in a mailbox, unless it is a message.
func (c Circle) refuse(ctx context.Context, ask Ask, p party) {
	w := c[p.last].wait
	if w.GetFollowsMessages() {
		return
	}
	ask(ctx, w.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_REFUSE, Wait: w, Circle: c.describe(p.last)})
}
