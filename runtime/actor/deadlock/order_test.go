package deadlock

import (
	"context"
	"testing"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

type follower struct {
	deadlocks int
	hasPassed bool
}

const maxGivenWay = 20

func (f *follower) CountDeadlock(_, _ uint64) Count {
	f.deadlocks++
	return Count{Deadlocks: f.deadlocks, Limit: maxGivenWay}
}

func (f *follower) Pass() { f.hasPassed = true }

// TestEachPartyGivesWay has a deadlock of two calls that wait for messages. It comes back after each undo.
func TestEachPartyGivesWay(t *testing.T) {
	own := &linkv1.Wait{Id: 1, FollowsMessages: true}
	other := &linkv1.Wait{Id: 3, FollowsMessages: true}
	toOld := &linkv1.Wait{Id: 2, FollowsMessages: true, Actor: &linkv1.ActorVersion{Key: "old"}}
	toYoung := &linkv1.Wait{Id: 4, FollowsMessages: true, Actor: &linkv1.ActorVersion{Key: "young"}}
	next := map[*linkv1.Wait]*linkv1.Wait{own: toOld, toOld: other, other: toYoung, toYoung: own}
	undone := make(map[string]int)
	ask := func(_ context.Context, _ string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
		w := q.GetWait()
		if q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO {
			undone[w.GetActor().GetKey()]++
			return new(linkv1.WaitAnswer)
		}
		return &linkv1.WaitAnswer{IsQueued: !IsRelay(w), Holders: []*linkv1.Holder{{BeganNanos: int64(w.GetId()), Waits: []*linkv1.Wait{next[w]}}}}
	}
	f := new(follower)
	for range maxGivenWay + 1 {
		(&Breaker{Follower: f}).Break(t.Context(), ask, own) // each run has another call
	}
	if !f.hasPassed || undone["old"] == 0 || undone["old"]+undone["young"] != maxGivenWay {
		t.Errorf("has passed: %t, after these undos: %v", f.hasPassed, undone)
	}
}

// TestLostUndoLetsNoCallPass has a deadlock that lasts, first because a link loses each undo, and then although most arrive.
func TestLostUndoLetsNoCallPass(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		own := &linkv1.Wait{Id: 1, FollowsMessages: true}
		delivery := &linkv1.Wait{Id: 2, FollowsMessages: true, Actor: &linkv1.ActorVersion{Key: "sender"}}
		isLossy := true
		undos := 0
		ask := func(_ context.Context, _ string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
			switch {
			case q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO:
				undos++
				if isLossy || undos%5 == 0 {
					return nil
				}
				return new(linkv1.WaitAnswer)
			case q.GetWait() == own:
				return &linkv1.WaitAnswer{Holders: []*linkv1.Holder{{Waits: []*linkv1.Wait{delivery}}}}
			}
			return &linkv1.WaitAnswer{IsQueued: true, Holders: []*linkv1.Holder{{Waits: []*linkv1.Wait{own}}}}
		}
		f := new(follower)
		b := Breaker{Follower: f}
		passes := func() bool {
			for range 2 * passAfter / AlertPause {
				b.Break(t.Context(), ask, own)
				time.Sleep(AlertPause)
			}
			return f.hasPassed
		}
		if passes() {
			t.Error("the call has passed, although no undo has arrived")
		}
		isLossy = false
		if !passes() {
			t.Error("the call still waits, although no undo helps")
		}
	})
}
