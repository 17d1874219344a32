package journal_test

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// TestOnlyChangesCreateActors offers a state with each cause: to an actor that is not stored, and to one that is.
func TestOnlyChangesCreateActors(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		missing := b.load("missing", mine)
		stored := b.load("stored", mine)
		b.commit(stored, journal.Delta{State: []byte("old")})
		for cause := journal.ByUpkeep; cause <= journal.ByOperator; cause++ {
			w := journal.Write{Cause: cause}
			if got := stored.StateAfter(&w); string(got) != "old" {
				t.Errorf("cause %d without SetState leaves %q, want the latest state", cause, got)
			}
			w.SetState([]byte("new"))
			isChange := cause == journal.ByHandler || cause == journal.ByActivation
			if creates := missing.StateAfter(&w) != nil; creates != isChange {
				t.Errorf("cause %d creates an actor: %v", cause, creates)
			}
			mayChange := isChange || cause == journal.ByRefresh || cause == journal.ByNewTTL
			if changes := string(stored.StateAfter(&w)) == "new"; changes != mayChange {
				t.Errorf("cause %d changes the state: %v", cause, changes)
			}
		}
	})
}
