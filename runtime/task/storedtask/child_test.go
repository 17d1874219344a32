package storedtask

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// TestStartThatPassesNotice has the notice of a Cancel in the handler of ann's message 5.
func TestStartThatPassesNotice(t *testing.T) {
	r, writer := newRules(t)
	q := &statev1.ChildRequest{Method: "M", Cancels: true, Below: 8}
	r.SpareLaterStarts(q, Attempt{Inbox: 5, Sender: "ann"})
	notice := &statev1.StoredTask{Message: &statev1.Message{Method: process.NoticeMethod}, StartedNanos: 1, ChildRequests: []*statev1.ChildRequest{q}}
	writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{journal.PutProcess(9, notice)}})

	for start, want := range map[Attempt]bool{
		{Method: "M", Inbox: 4, Sender: "ann"}:  true,
		{Method: "M", Inbox: 6, Sender: "ann"}:  false,
		{Method: "M", Inbox: 7, Sender: "bob"}:  true,
		{Method: "M", Inbox: 10, Sender: "bob"}: false,
	} {
		if got := r.IsCancelled(start); got != want {
			t.Errorf("the start %d of %s is cancelled: %v, want %v", start.Inbox, start.Sender, got, want)
		}
	}
}
