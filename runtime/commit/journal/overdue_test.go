package journal

import (
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestOverdueCommitsGoFirst checks that actors whose commit was lost do not wait behind all others again.
func TestOverdueCommitsGoFirst(t *testing.T) {
	store := memstate.New()
	defer store.Close()
	named := func(key string) *entry { return newEntry([]state.Commit{{Actor: state.Actor{Key: key}}}) }
	l := &lane{queue: []*entry{named("new")}, overdue: []*entry{named("overdue")}}
	for _, want := range []string{"overdue", "new"} {
		if group := l.take(store.Limits()); len(group) != 1 || group[0].commits[0].Actor.Key != want {
			t.Errorf("the next group is %v, want the %s commit", group, want)
		}
	}
	if group := l.take(store.Limits()); len(group) != 0 {
		t.Errorf("there is one more group: %v", group)
	}
}
