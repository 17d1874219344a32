package inspect

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file finds out which busy actors keep the others waiting. Each node tells what its actors wait for, and the node that was
// asked follows these waits to their ends.

const (
	// longWait is how long an actor waits for another one before that one counts as the cause. An actor with a long queue
	// also makes quick calls, and these are not the reason for its queue.
	longWait = 250 * time.Millisecond
	// longBusy is the time after which a busy actor is in front of those that only happen to run.
	longBusy = time.Second
)

// sortBusy sorts the causes to the front, so that the end of a page never cuts them off. Their effects follow.
func sortBusy(list []*adminv1.Actor) {
	long := time.Now().Add(-longBusy).UnixNano()
	rank := func(a *adminv1.Actor) int {
		switch {
		case a.GetRemoteShare() > 0: // it always waits for some actor, but only briefly
			return 0
		case a.GetWaitsFor() != nil:
			return 2
		case busySince(a) <= long || a.GetBlocks() > 0:
			return 0
		case a.GetQueued() > 0:
			return 1
		}
		return 3
	}
	slices.SortFunc(list, func(x, y *adminv1.Actor) int {
		if c := cmp.Or(cmp.Compare(rank(x), rank(y)), cmp.Compare(y.GetBlocks(), x.GetBlocks()),
			cmp.Compare(y.GetQueued(), x.GetQueued()), cmp.Compare(busySince(x), busySince(y))); c != 0 {
			return c
		}
		return strings.Compare(actorToken(x.GetKind(), x.GetKey()), actorToken(y.GetKind(), y.GetKey()))
	})
}

// leftOut counts the actors that a node leaves out of its list, by the actor that they wait for.
type leftOut map[string]*adminv1.ActorWait

// add counts actors. It remembers as many of the awaited actors as a page has.
func (l leftOut) add(actors []*adminv1.Actor) {
	for _, a := range actors {
		w := a.GetWaitsFor()
		to := actorToken(w.GetKind(), w.GetKey())
		if w != nil && l[to] == nil && len(l) < maxPage {
			l[to] = w
		}
		if l[to] != nil {
			l[to].Actors++
		}
	}
}

// findCauses sets the cause of each actor that waits for another one, and counts the effects of each cause.
func findCauses(list []*adminv1.Actor, omitted []*adminv1.ActorWait) {
	byName := make(map[string]*adminv1.Actor, len(list))
	for _, a := range list {
		byName[actorToken(a.GetKind(), a.GetKey())] = a
	}
	awaited := func(w *adminv1.ActorWait) *adminv1.Actor { return byName[actorToken(w.GetKind(), w.GetKey())] }
	for _, a := range list {
		w := a.GetWaitsFor()
		if w == nil {
			continue
		}
		// A transaction that runs again begins its waits again, so a short wait for a longer queue counts, too.
		other := awaited(w)
		isShort := time.Since(w.GetSince().AsTime()) < longWait
		if (other == nil && w.GetIsLock()) || (isShort && other.GetQueued() <= a.GetQueued()) {
			a.WaitsFor = nil
		}
	}
	end := func(w *adminv1.ActorWait) (last *adminv1.Actor) {
		seen := make(map[*adminv1.Actor]bool)
		for next := awaited(w); next != nil; next = awaited(last.GetWaitsFor()) {
			last = next
			if seen[last] {
				last.WaitsFor = nil // the waits of a deadlock have no end, so this actor stands for it
			}
			seen[last] = true
		}
		return last
	}
	count := func(cause *adminv1.Actor, n uint32, since *timestamppb.Timestamp) {
		cause.Blocks += n
		if cause.BlocksSince == nil || since.AsTime().Before(cause.BlocksSince.AsTime()) {
			cause.BlocksSince = since
		}
	}
	for _, a := range list {
		if cause := end(a.GetWaitsFor()); cause != nil && cause != a {
			a.Cause = &adminv1.ActorWait{Kind: cause.GetKind(), Key: cause.GetKey()}
			count(cause, 1, timestamppb.New(time.Unix(0, busySince(a))))
		}
	}
	for _, w := range omitted {
		if cause := end(w); cause != nil {
			count(cause, w.GetActors(), w.GetSince())
		}
	}
}
