package journal

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestOnlyOldestLetterIsRetried checks the dead letters of one sender that an earlier release has stored, whose retries were in any order.
func TestOnlyOldestLetterIsRetried(t *testing.T) {
	for _, isInbox := range []bool{false, true} {
		var it items
		for number := uint64(1); number <= 3; number++ {
			it.apply(PutDead(number, &statev1.StoredTask{Inbox: isInbox, Sender: "node", Message: &statev1.Message{Kind: "kind", Key: "key"},
				Retry: &statev1.RetryState{Attempts: 10, RetryNanos: int64(10 - number)}}))
		}
		if number, _, wait := it.Retry(8, isInbox); number != 0 || wait != 9 {
			t.Errorf("inbox %t: before the oldest dead letter is due, %d is retried, and the next one at %d", isInbox, number, wait)
		}
		for want := uint64(1); want <= 3; want++ {
			if number, _, _ := it.Retry(10, isInbox); number != want {
				t.Errorf("inbox %t: the dead letter %d is retried, want %d", isInbox, number, want)
			}
			it.apply(RemoveDead(want))
		}
	}
}
