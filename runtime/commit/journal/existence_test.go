package journal_test

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// lastingChanges are the changes of items that last like a state.
func lastingChanges() map[string]journal.Change {
	return map[string]journal.Change{
		"limits": journal.PutQueue("M", &statev1.Queue{OwnLimits: &statev1.OwnLimits{AtOnce: 2}}),
		"result": journal.PutResult("M", &statev1.StoredTask{Step: new(statev1.Step), Result: &statev1.ProcessResult{KeepsActor: true}}),
	}
}

// wantExists checks an actor in memory and in the store.
func (f *archiveFixture) wantExists(a *journal.Actor, key string, want bool) {
	f.Helper()
	snapshot, err := f.store.Load(f.Context(), state.Actor{Shard: shard, Key: key}, mine)
	f.must(err)
	contents, err := journal.ContentsOf(snapshot)
	f.must(err)
	if a.Exists() != want || f.load(key).Exists() != want || contents.Exists != want || journal.HasData(a.Birth()) != want {
		f.Errorf("%q exists in memory: %v, and in the store: %v, with the birth %x", key, a.Exists(), contents.Exists, a.Birth())
	}
}

// TestExistence also runs beside nodes of v0.7.0, which read the same records.
func TestExistence(t *testing.T) {
	for _, version := range []protocol.Version{protocol.V7, protocol.Own} {
		f := newArchive(t)
		f.shard.ClusterVersion = func() protocol.Version { return version }
		a := f.load("a")
		timer := journal.PutTimer("t", &statev1.StoredTask{Message: &statev1.Message{Method: "M"}, DueNanos: 1})
		for _, step := range []struct {
			write  journal.Delta
			exists bool
		}{
			{turn(1, ""), false},
			{journal.Delta{Changes: []journal.Change{timer}}, false},
			{turn(2, "x"), true},
			{turn(3, ""), true},
			{journal.Delta{Unused: true}, true},
			{journal.Delta{Deletes: true}, false},
			{turn(4, ""), false},
		} {
			f.must(a.Commit(t.Context(), step.write))
			f.wantExists(a, "a", step.exists)
			if got := f.load("a").State(); string(got) != string(step.write.State) {
				t.Errorf("the state is %q, want %q", got, step.write.State)
			}
		}

		for key, change := range lastingChanges() {
			a := f.load(key)
			f.must(a.Commit(t.Context(), journal.Delta{Changes: []journal.Change{change}}))
			f.wantExists(a, key, true)
		}
	}
}

func TestExistenceOfPreparedTurns(t *testing.T) {
	f := newArchive(t)
	a := f.load("a")
	prepare := func() (last journal.Prepared) {
		for _, content := range []string{"x", ""} {
			var err error
			last, err = a.Prepare(journal.Delta{State: []byte(content)})
			f.must(err)
		}
		return last
	}
	prepare()
	a.End(nil)
	f.must(a.Commit(t.Context(), turn(1, "")))
	f.wantExists(a, "a", false)

	last := prepare()
	f.must(f.store.Commit(t.Context(), []state.Commit{last.Commit}))
	a.End(last.ID)
	f.wantExists(a, "a", true)
}

// TestEmptyActorOfEarlierRelease has records as v0.7.0 writes them for an actor that has become empty.
func TestEmptyActorOfEarlierRelease(t *testing.T) {
	f := newArchive(t)
	for key, change := range lastingChanges() {
		f.must(f.load(key).Commit(t.Context(), journal.Delta{Changes: []journal.Change{change}}))
		const emptied = 0x702
		f.rewrite(key, func(r *statev1.ActorRecord) { r.State, r.Birth = nil, emptied })

		a := f.load(key)
		f.must(a.Commit(t.Context(), turn(1, "")))
		f.wantExists(a, key, false)
		if !a.HasData() {
			t.Errorf("the %s would be removed", key)
		}

		f.must(a.Commit(t.Context(), turn(2, "x")))
		f.must(a.Commit(t.Context(), turn(3, "")))
		f.wantExists(a, key, true)
		if journal.IsDeletedBetween(emptied, a.Birth()) {
			t.Errorf("the birth has become %x", a.Birth())
		}
	}
}
