package engine_test

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
)

// TestQuickOneWayCallsKeepTheirOrder fills a mailbox with calls of a quick method, which follow each other without an admission.
func TestQuickOneWayCallsKeepTheirOrder(t *testing.T) {
	inBubbles(t, sendersOfSeries(), func(t *testing.T, sender func(*series) *cajun.Node) {
		s := newSeries(t, 2, 0)
		from := sender(s)

		// An actor needs no stored data once its shard has read its outbox.
		for n := range 100 {
			_, err := roomyCall.Call(t.Context(), cajun.NewPid(from, roomyEchoes, strconv.Itoa(n)), &probev1.EchoRequest{})
			if err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(10 * time.Second)
		s.key = "new"

		s.note(t.Context(), from, 100) // the node learns that the method is quick
		s.call(t.Context(), from)

		open := make(chan struct{})
		s.on("hold", func(context.Context, *cajun.Self) error {
			<-open
			return nil
		})
		pid := cajun.NewPid(from, roomyEchoes, s.key)
		if err := roomyNote.Send(t.Context(), pid, &probev1.EchoRequest{Text: "hold"}); err != nil {
			t.Error(err)
		}
		s.note(t.Context(), from, 100)
		synctest.Wait()
		close(open)

		s.call(t.Context(), from)
		s.wantAll()
	})
}
