package journal

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestWhoPassesADelayedElement delays the first element of a queue, as two crashes in a row do. The second one has another sender.
func TestWhoPassesADelayedElement(t *testing.T) {
	const now, retry = 10, 20
	for _, c := range []struct {
		rules *statev1.QueueRules
		next  uint64
		wait  int64
	}{
		{&statev1.QueueRules{}, 2, 0},
		{&statev1.QueueRules{StrictOrder: true}, 0, retry},
		{&statev1.QueueRules{IsProcess: true}, 0, retry},
	} {
		it := new(items)
		it.front = map[uint64]*statev1.StoredTask{1: {Sender: "a", Retry: &statev1.RetryState{RetryNanos: retry}}, 2: {Sender: "b"}}
		q := &Queue{Queue: &statev1.Queue{Rules: c.rules}, front: sequences{1, 2}}
		if next, _, wait := it.NextInQueue(q, now); next != c.next || wait != c.wait {
			t.Errorf("with the rules {%v}, %d is next and the wait ends at %d, want %d and %d", c.rules, next, wait, c.next, c.wait)
		}
	}
}
