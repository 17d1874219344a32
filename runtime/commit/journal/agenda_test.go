package journal_test

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// TestAgendaListsEachJob gives actors a job that the journal does not know. It is due while the state is "work".
func TestAgendaListsEachJob(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		at := time.Now().Add(time.Hour)
		job := func(a *journal.Actor) int64 {
			if string(a.Latest()) != "work" {
				return 0
			}
			return at.UnixNano()
		}
		store := func(key, state string, job func(*journal.Actor) int64, want int64) {
			t.Helper()
			a := b.load(key, mine)
			a.WakeFor(job)
			b.commit(a, journal.Delta{State: []byte(state)})
			if b.due(key).Due != want {
				t.Errorf("actor %s with the state %q is due at %d, want %d", key, state, b.due(key).Due, want)
			}
		}
		store("a", "work", job, at.UnixMilli())
		store("a", "done", job, 0)
		store("older", "work", nil, 0) // a program without the job has stored it
		store("older", "work", job, at.UnixMilli())
	})
}
