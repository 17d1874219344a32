package deadlock

import (
	"context"
	"slices"
	"testing"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// TestSharingTurnIsUndoneBeforeLateOne has a late handler whose reply waits for the commit that another handler shares. No
// mailbox has that call, so its refusal would not end the deadlock.
func TestSharingTurnIsUndoneBeforeLateOne(t *testing.T) {
	sharing := &linkv1.Transaction{Number: 1}
	late := &linkv1.Transaction{Number: 2}
	toLate := &linkv1.Wait{Id: 1, Actor: &linkv1.ActorVersion{Key: "late"}}
	toRoot := &linkv1.Wait{Id: 2, Actor: &linkv1.ActorVersion{Key: "root"}}
	var undone []uint64
	ask := func(_ context.Context, _ string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
		h := new(linkv1.Holder)
		switch {
		case q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO:
			undone = append(undone, q.GetTransaction().GetNumber())
		case q.GetWait() == toLate:
			h = &linkv1.Holder{Transaction: late, IsLate: true, Waits: []*linkv1.Wait{toRoot}}
		case q.GetWait() == toRoot:
			h = &linkv1.Holder{Transaction: sharing, Waits: []*linkv1.Wait{toLate}}
		case q.GetTransaction() == sharing:
			h.RootTurn = &linkv1.RootTurn{IsShared: true}
		}
		return &linkv1.WaitAnswer{IsQueued: true, Holders: []*linkv1.Holder{h}}
	}
	if !new(Breaker).Break(t.Context(), ask, toRoot) || !slices.Equal(undone, []uint64{1}) {
		t.Errorf("the transactions %v are undone, want the sharing one", undone)
	}
}
