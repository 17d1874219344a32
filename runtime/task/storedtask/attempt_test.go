package storedtask

import (
	"log/slog"
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// TestLogOfDeadLetterHasNoKey checks a call with an idempotency key, whose ID begins with the kind and the key of its actor.
func TestLogOfDeadLetterHasNoKey(t *testing.T) {
	r, _ := newRules(t)
	log := new(strings.Builder)
	r.Outbox.Logger = slog.New(slog.NewTextHandler(log, nil))
	r.NewDeadLetter(1, &statev1.StoredTask{Message: &statev1.Message{Kind: r.Kind, Key: r.Key}, CallId: r.Kind + "/" + r.Key + "/Pay/17"})
	if !strings.Contains(log.String(), " call_id=Pay/17 ") {
		t.Errorf("the log is %s", log)
	}
}

// TestDeadLetterThatWaitsIsNotNew has a dead letter with one failed attempt, to which a wait adds none.
func TestDeadLetterThatWaitsIsNotNew(t *testing.T) {
	r, writer := newRules(t)
	reports := 0
	r.Outbox.Logger, r.Outbox.DeadLetter = slog.New(slog.DiscardHandler), func(string, *statev1.Message, string) { reports++ }
	row := &statev1.StoredTask{Message: &statev1.Message{Kind: r.Kind, Key: r.Key}, Retry: &statev1.RetryState{Attempts: 1, RetryNanos: 1}}
	writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{r.NewDeadLetter(1, row)}})
	if changes := r.AfterFailure(Attempt{Inbox: 1}, &attempt.Failure{Waits: true}); len(changes) != 1 || reports != 1 {
		t.Errorf("there are %d changes and %d reports, want one of each", len(changes), reports)
	}
}

// TestLateFailureOfTick changes a timer between a refused commit of its call and the record of that failure.
func TestLateFailureOfTick(t *testing.T) {
	for name, c := range map[string]struct {
		every             int64
		isFinal           bool
		isReplaced        bool
		attempts, letters int
		remains           bool
	}{
		"paused and retried":          {attempts: 1, remains: true},
		"paused and given up":         {isFinal: true, letters: 1},
		"periodic, paused, given up":  {every: 5, isFinal: true, letters: 1, remains: true},
		"replaced with the same time": {isFinal: true, isReplaced: true, remains: true},
	} {
		t.Run(name, func(t *testing.T) {
			r, writer := newRules(t)
			r.Outbox.Logger = slog.New(slog.DiscardHandler)
			r.Outbox.DeadLetter = func(string, *statev1.Message, string) {}
			row := &statev1.StoredTask{Message: &statev1.Message{Kind: r.Kind, Key: r.Key, Timer: "t"}, DueNanos: 5, EveryNanos: c.every, Sequence: 1}
			task := Attempt{Timer: "t", Due: 5, Ticks: 1, Next: 2 * c.every, Sequence: 1}
			row.IsPaused = true
			if c.isReplaced {
				row.Sequence = 2
			}
			writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: []journal.Change{journal.PutTimer("t", row)}})

			changes := r.AfterFailure(task, &attempt.Failure{Reason: "refused", Timeout: 1, IsFinal: c.isFinal})
			writer.Stage(journal.Write{Cause: journal.ByUpkeep, Changes: changes})

			row = r.Journal.TimerNamed("t")
			if (row != nil) != c.remains || row.GetIsPaused() != c.remains || int(row.GetRetry().GetAttempts()) != c.attempts {
				t.Errorf("the timer is {%v}", row)
			}
			if letters := r.Journal.Counts().Dead; letters != c.letters {
				t.Errorf("there are %d dead letters, want %d", letters, c.letters)
			}
		})
	}
}
