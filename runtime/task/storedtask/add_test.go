package storedtask

import (
	"log/slog"
	"slices"
	"testing"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// stillWorld is a clock that stands still, and a cluster whose sessions never end.
type stillWorld struct{}

func (stillWorld) Now() int64                { return 1 }
func (stillWorld) Elapsed() int64            { return 1 }
func (w stillWorld) Latest() int64           { return w.Now() }
func (stillWorld) Until(int64) time.Duration { return 0 }
func (stillWorld) Since(int64) time.Duration { return 0 }
func (stillWorld) Generation() uint64        { return 0 }
func (stillWorld) Over(string) bool          { return false }

// newRules returns the rules of an actor without tasks, and its writer.
func newRules(t *testing.T) (Rules, journal.Writer) {
	store := memstate.New()
	shard := state.Shard{Kind: "test.v1.Kind"}
	fence := state.Fence{Epoch: 1, Session: "me"}
	j := journal.New(store, stillWorld{}, stillWorld{}, slog.New(slog.DiscardHandler))
	t.Cleanup(j.Close)
	if err := store.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		t.Fatal(err)
	}
	a, err := (&journal.Shard{Journal: j, ID: shard, Fence: fence}).Open(t.Context(), "a")
	if err != nil {
		t.Fatal(err)
	}
	return Rules{Kind: shard.Kind, Key: "a", Journal: a.Actor(), Outbox: outbox.New(outbox.Config{ID: shard, Clock: stillWorld{}})}, a
}

// TestLimitsOfOwnTasks checks an actor with one timer and one message, whose turn has added as many as there is room for.
func TestLimitsOfOwnTasks(t *testing.T) {
	r, writer := newRules(t)
	add := func(task link.TaskKind, timer string, pending int) (journal.Change, bool) {
		change, fail := r.AddOwn(task, &statev1.Message{Method: "M", Timer: timer, DueNanos: 5}, Origin{Pending: slices.Repeat(journal.Pending{journal.RemoveInbox(0)}, pending)})
		return change, fail == nil
	}
	timer, _ := add(link.TaskSchedule, "old", 0)
	message, _ := add(link.TaskAccept, "", 0)
	writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{timer, message}})

	for _, test := range []struct {
		name    string
		task    link.TaskKind
		timer   string
		pending int
		fits    bool
	}{
		{"the last timer", link.TaskSchedule, "new", MaxTimers - 2, true},
		{"one timer more", link.TaskSchedule, "new", MaxTimers - 1, false},
		{"a timer that replaces another", link.TaskSchedule, "old", MaxTimers - 1, true},
		{"the last message", link.TaskAccept, "", MaxInbox - 2, true},
		{"one message more", link.TaskAccept, "", MaxInbox - 1, false},
	} {
		if _, fits := add(test.task, test.timer, test.pending); fits != test.fits {
			t.Errorf("%s fits: %v, want %v", test.name, fits, test.fits)
		}
	}
}
