//go:build slow

package restore

import (
	"maps"
	"slices"
	"testing"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

// TestNewLife restores one store, or both. Events of the new life must not have the IDs of events that the other system
// knows. Work that the backup contains must have its old IDs. The original cluster then continues beside the copies.
func TestNewLife(t *testing.T) {
	t.Parallel()
	onEachStore(t, func(t *testing.T, s stores) {
		o := newOutside(t)
		first := begin(t, s, o, "metadata", "state")
		first.arrive(first.tell(1))
		o.setDown(2, true)
		contained := first.tell(2)
		first.arrive(contained) // and fail, so they are tried again later
		first.checkTokens()
		first.end()
		s.duplicate(t, "metadata", "old_metadata")
		s.duplicate(t, "state", "old_state")

		o.setDown(2, false)
		for n := range int64(3) {
			l := begin(t, s, o, "metadata", "state")
			l.arrive(l.tell(10 + n))
			l.checkTokens()
			l.end()
		}
		for i, c := range []struct{ name, metadata, state string }{
			{"the metadata is restored", "old_metadata", "state"},
			{"the state is restored", "metadata", "old_state"},
			{"both are restored", "old_metadata", "old_state"},
			{"the original continues", "metadata", "state"},
		} {
			t.Run(c.name, func(t *testing.T) {
				s.duplicate(t, c.metadata, "test_metadata")
				s.duplicate(t, c.state, "test_state")
				defer s.remove(t, "test_metadata", "test_state")
				before := o.repeated()
				l := begin(t, s, o, "test_metadata", "test_state")
				defer l.end()
				l.checkTokens()
				l.arrive(l.tell(int64(20 + i)))
				if c.state == "old_state" {
					l.repeat(contained, before)
				}
			})
		}
	})
}

// TestPractice tries a restored backup with WithPause. The other system gets nothing from it, also after the node has
// started again without the option. After the end of the pause, everything arrives.
func TestPractice(t *testing.T) {
	t.Parallel()
	onEachStore(t, func(t *testing.T, s stores) {
		o := newOutside(t)
		production := begin(t, s, o, "metadata", "state")
		o.setDown(1, true)
		contained := production.tell(1)
		production.arrive(contained) // and fail, so they are tried again later
		production.end()
		s.duplicate(t, "metadata", "test_metadata")
		s.duplicate(t, "state", "test_state")
		o.setDown(1, false)

		before := o.repeated()
		practice := begin(t, s, o, "test_metadata", "test_state", cajun.WithPause())
		created := practice.tell(2)
		practice.checkTokens()
		practice.end()
		practice = begin(t, s, o, "test_metadata", "test_state")
		defer practice.end()
		created = append(created, practice.tell(3)...)
		practice.checkTokens()
		if now := o.repeated(); !maps.Equal(now, before) || slices.ContainsFunc(created, func(e string) bool { return o.has([]string{e}) }) {
			t.Errorf("the other system has got events of a paused cluster: %v", now)
		}
		if r, err := extend.Engine(practice.node).Admin().ResumeCluster(t.Context(), &adminv1.ResumeClusterRequest{}); err != nil || !r.GetWasPaused() {
			t.Fatalf("ResumeCluster returned %v, %v", r, err)
		}
		practice.arrive(created)
		practice.repeat(contained, before)
	})
}
