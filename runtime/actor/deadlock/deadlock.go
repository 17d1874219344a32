// Package deadlock finds deadlocks, which are cycles in the wait-for graph of calls, and breaks them.
//
// Transactions avoid most deadlocks by their age, because the younger one is undone (wound-wait). That rule does not see calls
// outside of transactions, and cannot undo a transaction whose handlers have returned. So each call that has waited for a while
// follows the waits: it asks who holds its actor, what that one waits for, and so on. If that leads back to the call, the
// deadlock is broken in the mildest way that helps:
//
//  1. An actor gives up a lock that its transaction does not need, or whose result only the state store can tell.
//  2. A transaction is undone, and runs again.
//  3. A call fails with an error that names the deadlock. If the deadlock has a call that waits for earlier messages, that one passes
//     them instead.
//
// The answers are from different moments, so a deadlock may be gone already. The first two ways are safe at any time. A call is only
// refused if its deadlock was found twice.
package deadlock

import (
	"context"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// maxWaits bounds how many waits one search follows.
const maxWaits = 128

// Ask sends a question to the node with this session. It returns nil if there is no answer.
type Ask func(ctx context.Context, session string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer

// cycle is the calls of a deadlock. The holder of each one's actor waits for the next call, and that of the last one for the first.
type cycle []step

// step is an edge of the wait-for graph: a call with the holder of its actor. That is the running turn, or the transaction with the lock.
type step struct {
	wait *linkv1.Wait
	// isQueued is true if the holder keeps the call waiting, usually in the mailbox. Otherwise holder is its own handler.
	isQueued bool
	holder   *linkv1.Holder
}

// find returns a deadlock that contains the call, or nil.
func find(ctx context.Context, ask Ask, call *linkv1.Wait) cycle {
	s := search{ask: ask, seen: make(map[uint64]bool)}
	isCycle := s.leadsBack(ctx, call)
	if !isCycle {
		return nil
	}
	hasBlockedCall := slices.ContainsFunc(s.path, func(x step) bool { return x.isQueued || x.isFollower() })
	if !hasBlockedCall {
		return nil
	}
	return s.path
}

// search follows the waits, depth first.
type search struct {
	ask  Ask
	path cycle
	seen map[uint64]bool
}

// leadsBack reports whether a call waits for the first one of the search. If so, s.path is the deadlock.
func (s *search) leadsBack(ctx context.Context, w *linkv1.Wait) bool {
	if s.seen[w.GetId()] || len(s.seen) == maxWaits {
		return w.GetId() == s.path[0].wait.GetId()
	}
	s.seen[w.GetId()] = true

	answer := s.ask(ctx, w.GetSession(), &linkv1.WaitQuestion{Wait: w})
	for _, h := range answer.GetHolders() {
		if !IsRelay(w) && s.isOnPath(w, h) {
			continue // a holder with several calls would appear twice in one deadlock
		}
		if id := h.GetTransaction(); id != nil && answer.GetIsQueued() {
			for _, root := range s.ask(ctx, id.GetSession(), &linkv1.WaitQuestion{Transaction: id}).GetHolders() {
				h.RootTurn = root.GetRootTurn()
				if h.GetIsLock() {
					h.Waits = root.GetWaits()
				}
			}
		}

		s.path = append(s.path, step{w, answer.GetIsQueued(), h})
		for _, next := range h.GetWaits() {
			isCycle := s.leadsBack(ctx, next)
			if isCycle {
				return true
			}
		}
		s.path = s.path[:len(s.path)-1]
	}
	return false
}

// isOnPath reports whether the search has come to w through this holder of its actor. The actor alone does not tell that, because a call
// that waits for its commit is blocked by a handler of another actor.
func (s *search) isOnPath(w *linkv1.Wait, h *linkv1.Holder) bool {
	return slices.ContainsFunc(s.path, func(x step) bool {
		if h.GetIsLock() {
			return x.holder.GetIsLock() && proto.Equal(x.holder.GetTransaction(), h.GetTransaction())
		}
		return !x.holder.GetIsLock() && pathOf(x.wait) == pathOf(w) && haveCommonWait(x.holder, h)
	})
}

func haveCommonWait(a, b *linkv1.Holder) bool {
	return slices.ContainsFunc(a.GetWaits(), func(w *linkv1.Wait) bool {
		return slices.ContainsFunc(b.GetWaits(), func(other *linkv1.Wait) bool { return other.GetId() == w.GetId() })
	})
}

// equal reports whether two deadlocks have the same calls.
func (c cycle) equal(other cycle) bool {
	return slices.EqualFunc(c, other, func(a, b step) bool { return a.wait.GetId() == b.wait.GetId() && a.isQueued == b.isQueued })
}

// describe returns the actors of the deadlock, from the one of step i back to it.
func (c cycle) describe(i int) string {
	var names []string
	for _, x := range slices.Concat(c[i:], c[:i]) {
		names = append(names, pathOf(x.wait))
		if !x.holder.GetIsLock() {
			continue
		}
		root := x.holder.GetRoot()
		if root == "" {
			root = "Atomically"
		}
		names = append(names, "the transaction of "+root+", which has locked it")
	}
	return strings.Join(append(names, pathOf(c[i].wait)), " → ")
}

// pathOf returns the name of the called actor.
func pathOf(w *linkv1.Wait) string { return w.GetActor().GetKind() + "/" + w.GetActor().GetKey() }
