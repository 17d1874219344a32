package turns

import (
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestRollbackDecodesOnce checks that only the successor's message is decoded: that of the failed instance keeps the undone change.
func TestRollbackDecodesOnce(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var messages []*wordCounts
		w := startTallies(t, 1, func(a *tally) { messages = append(messages, a.state) })
		pid := cajun.NewPid(w.Node(0), w.kind, "a")
		if _, err := w.do.Call(t.Context(), pid, wrapperspb.String("x")); err != nil {
			t.Fatal(err)
		}
		if _, err := w.do.Call(t.Context(), pid, wrapperspb.String("x fail")); err == nil {
			t.Fatal("the call has not failed")
		}

		reply, err := w.do.Call(t.Context(), pid, wrapperspb.String("count:x"))
		if err != nil || reply.GetValue() != "1" || len(messages) != 3 { // the first constructor has made a map, and run twice
			t.Fatalf("the count is %v, %v, after %d instances", reply, err, len(messages))
		}
		if undone := messages[1].GetFields()["x"].GetNumberValue(); undone != 2 {
			t.Errorf("the message of the failed instance was decoded again: its count is %v", undone)
		}
	})
}
