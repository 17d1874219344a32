package storedtask

import (
	"slices"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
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

// TestUnscheduleLeavesFailedProcess has the row that a crash leaves in the first compensation of a process without a stored step.
func TestUnscheduleLeavesFailedProcess(t *testing.T) {
	for _, hasFailed := range []bool{false, true} {
		r, writer := newRules(t)
		r.Processes = process.New(process.Config{})
		row := &statev1.StoredTask{Message: &statev1.Message{Method: "M", Timer: "reminder", HasFailed: hasFailed}}
		writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{journal.PutProcess(1, row)}})
		changes, fail := r.Unschedule(nil, "reminder")
		if isRemoved := slices.ContainsFunc(changes, journal.Change.EndsProcess); fail != nil || isRemoved == hasFailed {
			t.Errorf("the process has failed: %t, and is removed: %t (%v)", hasFailed, isRemoved, fail)
		}
	}
}
