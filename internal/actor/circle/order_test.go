package circle

import (
	"context"
	"testing"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/test/bubble"
)

type patientFollower struct{ hasPassed bool }

func (*patientFollower) MayGiveWay(_, _ uint64) bool { return true }
func (f *patientFollower) Pass()                     { f.hasPassed = true }

// TestLostUndoLetsNoCallPass has a circle that lasts, first because a link loses each undo, and then although most arrive.
func TestLostUndoLetsNoCallPass(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		own := &linkv1.Wait{Id: 1, FollowsMessages: true}
		delivery := &linkv1.Wait{Id: 2, FollowsMessages: true, Actor: &linkv1.ActorVersion{Key: "sender"}}
		isLossy, undos := true, 0
		ask := func(_ context.Context, _ string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
			switch {
			case q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO:
				if undos++; isLossy || undos%5 == 0 {
					return nil
				}
				return new(linkv1.WaitAnswer)
			case q.GetWait() == own:
				return &linkv1.WaitAnswer{Holders: []*linkv1.Holder{{Waits: []*linkv1.Wait{delivery}}}}
			}
			return &linkv1.WaitAnswer{IsQueued: true, Holders: []*linkv1.Holder{{Waits: []*linkv1.Wait{own}}}}
		}
		f := new(patientFollower)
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
		if isLossy = false; !passes() {
			t.Error("the call still waits, although no undo helps")
		}
	})
}
