package deadlock

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// This file breaks the deadlocks in which a call waits for the earlier messages of its actor.
//
// Such a wait names no actor. Its own node answers for it, with the deliveries that the outbox waits for. The delivery of a broadcast
// names no actor either, and each node answers with its receivers.

// Follower is a call that waits for earlier messages.
type Follower interface {
	// CountDeadlock returns how often a deadlock has come back for this call and an awaited delivery. It gets the IDs of their waits.
	CountDeadlock(own, delivery uint64) Count
	// Pass ends the wait, so that the call passes the messages.
	Pass()
}

// Count says how often a deadlock has come back, and how often turns are undone for it before the call passes. A deadlock with the zero
// value may come back for ever.
type Count struct{ Deadlocks, Limit int }

// passAfter is how long a deadlock may outlast an undo that all nodes have answered. The holder may wait in a mailbox with a context that does
// not end with its own.
const passAfter = 2 * time.Second

const (
	// triesOfParty is how often the same party gives way before the next one does. Its own end may be what the messages need.
	// timeOfParty is how long its undo may take before that.
	triesOfParty = 4
	timeOfParty  = passAfter / 4
)

// IsRelay reports whether a wait only stands for others.
func IsRelay(w *linkv1.Wait) bool { return w.GetFollowsMessages() && w.GetActor().GetKey() == "" }

// isFollower reports whether the call of the step is a Follower.
func (x step) isFollower() bool { return IsRelay(x.wait) && x.wait.GetCallSession() == "" }

// breakOrder breaks a deadlock that begins with b.Follower. A holder gives way if one can. Otherwise the messages need the end of the very
// handler or hook that waits for them. No attempt can keep that order, so the call passes them.
func (b *Breaker) breakOrder(ctx context.Context, ask Ask, c cycle, isConfirmed bool) {
	if !isConfirmed {
		b.gaveWay = time.Time{}
		if slices.ContainsFunc(c, func(x step) bool { return x.isFollower() && x.wait.GetId() < c[0].wait.GetId() }) {
			return // one is enough
		}
	}

	givesWay := b.tryGiveWay(ctx, ask, c)
	if givesWay {
		return
	}

	again := find(ctx, ask, c[0].wait)
	if c.equal(again) { // so all its waits have existed at one moment
		b.Follower.Pass()
	}
}

// tryGiveWay lets a holder of the deadlock give way. It returns false if none can, or if that has not helped for too long.
func (b *Breaker) tryGiveWay(ctx context.Context, ask Ask, c cycle) bool {
	isFirst := b.gaveWay.IsZero()
	isLost := false
	var lasts time.Duration
	if isFirst {
		delivery := c[slices.IndexFunc(c, func(x step) bool { return !IsRelay(x.wait) })].wait
		b.count = b.Follower.CountDeadlock(c[0].wait.GetId(), delivery.GetId())
	} else {
		lasts = time.Since(b.gaveWay)
	}
	if b.count.Deadlocks > b.count.Limit || lasts >= passAfter {
		return false
	}

	tell := func(ctx context.Context, session string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
		answer := ask(ctx, session, q)
		isLost = isLost || answer == nil
		return answer
	}
	inVain := b.count.Deadlocks/triesOfParty + int(lasts/timeOfParty)
	givesWay := c.giveWay(ctx, tell, inVain)
	if !givesWay {
		return false
	}

	if isFirst || !b.isHeard {
		b.gaveWay = time.Now()
		b.isHeard = !isLost
	}
	return true
}

// giveWay frees an actor of the deadlock for the call that waits there, and reports whether it could. It prefers a holder that waits for
// messages, because that one cannot end before them anyway. It begins behind so many parties that have given way in vain.
func (c cycle) giveWay(ctx context.Context, ask Ask, inVain int) bool {
	parties := c.parties()
	slices.SortFunc(parties, func(p, q party) int {
		if p.followsMessages() == q.followsMessages() {
			return undoFirst(p, q)
		} else if p.followsMessages() {
			return -1
		}
		return 1
	})
	for i := range parties {
		p := parties[(inVain+i)%len(parties)]
		givesWay := p.giveWay(ctx, ask)
		if givesWay {
			return true
		}
	}
	return false
}

// giveWay undoes the party. It returns false if the party cannot run again.
func (p party) giveWay(ctx context.Context, ask Ask) bool {
	w := p.held.wait
	id := p.held.holder.GetTransaction()
	if p.isStoring() {
		p.unlock(ctx, ask)
		return true
	}
	if id == nil && !p.calls[0].GetFollowsMessages() {
		return false // its call is made, and belongs to no transaction
	}
	answer := ask(ctx, w.GetSession(), &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_UNDO, Wait: w})
	if answer.GetIsQueued() {
		return false // a hook holds the actor
	}
	if answer != nil && id != nil { // without an answer, the next search asks again
		p.undoForMessages(ctx, ask, id)
	}
	return true
}

// undoForMessages undoes the party's transaction. The root is asked first, because it should give up its age. Its cancellation may not
// reach the called handlers: a link can lose it, and a caller can use a context without an end. So each of them hears it, too.
func (p party) undoForMessages(ctx context.Context, ask Ask, id *linkv1.Transaction) {
	undo := func(session string, w *linkv1.Wait) {
		ask(ctx, session, &linkv1.WaitQuestion{Action: linkv1.WaitQuestion_ACTION_UNDO, Transaction: id, Wait: w})
	}
	undo(id.GetSession(), &linkv1.Wait{FollowsMessages: true}) // see IsRelay
	undo(p.held.wait.GetSession(), p.held.wait)
	for _, w := range p.calls[:len(p.calls)-1] {
		if w.GetIsJoined() && proto.Equal(w.GetTransaction(), id) {
			undo(w.GetSession(), w)
		}
	}
}
