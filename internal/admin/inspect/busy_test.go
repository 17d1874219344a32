//go:build slow

package inspect

import (
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func ago(d time.Duration) *timestamppb.Timestamp { return timestamppb.New(time.Now().Add(-d)) }

func TestFindCauses(t *testing.T) {
	const long, short = time.Hour, -time.Hour
	waits := func(key string, queued uint32, other string, d time.Duration) *adminv1.Actor {
		return &adminv1.Actor{Kind: "K", Key: key, Queued: queued, RunningSince: ago(time.Hour),
			WaitsFor: &adminv1.ActorWait{Kind: "K", Key: other, Since: ago(d)}}
	}
	list := []*adminv1.Actor{
		waits("old", 0, "hot", long), waits("retried", 0, "hot", short), waits("hot", 2, "quick", short), {Kind: "K", Key: "quick"},
		waits("a", 1, "b", long), waits("b", 1, "a", long), waits("lonely", 0, "lost", long),
	}
	findCauses(list, []*adminv1.ActorWait{{Kind: "K", Key: "old", Actors: 5, Since: ago(long)}})
	sortBusy(list)
	got := ""
	for _, a := range list {
		got += fmt.Sprintf("%s:%d:%s ", a.GetKey(), a.GetBlocks(), a.GetCause().GetKey())
	}
	if want := "hot:7: b:1: a:0:b old:0:hot retried:0:hot lonely:0: quick:0: "; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// TestRareFailureStays checks that older failures with other reasons do not push a new one out of the reply.
func TestRareFailureStays(t *testing.T) {
	r := &adminv1.ListFailingMessagesResponse{Messages: []*adminv1.FailingMessages{{Count: 1, Error: "a step is new", Since: ago(0)}}}
	for i := range 3000 {
		r.Messages = append(r.Messages, &adminv1.FailingMessages{Count: 1, Since: ago(time.Hour),
			Error: fmt.Sprintf("no parcel for %c%c%c", 'a'+i%26, 'a'+i/26%26, 'a'+i/676)})
	}
	shortenFailing(r)
	total := uint32(0)
	for _, m := range r.GetMessages() {
		total += m.GetCount() + m.GetLeftOut()
	}
	if n := len(r.GetMessages()); n != maxPage || total != 3001 || !r.GetMore() || r.GetMessages()[n-1].GetError() != "a step is new" {
		t.Errorf("%d entries for %d messages, and the last one is %v", n, total, r.GetMessages()[n-1])
	}
}
