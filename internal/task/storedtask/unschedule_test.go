package storedtask

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

func TestStoredHashOfTimer(t *testing.T) {
	if hash := hashOfTimer("reminder"); hash != 0x9ce7011ab48f26c3 || bitsOf(hash) != 0x10004000008000 {
		t.Errorf("the hash is %#x with the bits %#x, which stored queues do not have", hash, bitsOf(hash))
	}
}

// TestUnscheduleReachesOlderBacklog has elements that v0.4.0 has added, which does not note their timers.
func TestUnscheduleReachesOlderBacklog(t *testing.T) {
	r, writer := newRules(t)
	q := &statev1.Queue{Added: 5}
	AddToBacklog(q, new(statev1.StoredTask))
	writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{journal.PutQueue("M", q)}})
	changes, fail := r.Unschedule(nil, "reminder")
	tick := &statev1.StoredTask{Message: &statev1.Message{Timer: "reminder"}}
	if q = changes.Queue("M"); fail != nil || !IsRemovedTick(q, 5, tick) || IsRemovedTick(q, 7, tick) {
		t.Errorf("the queue is %v (%v), want the calls up to position 5 removed", q, fail)
	}
}
