package journal_test

import (
	"errors"
	"fmt"
	"maps"
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// rewrite changes the stored record of an actor.
func (f *archiveFixture) rewrite(key string, change func(*statev1.ActorRecord)) {
	f.Helper()
	id := state.Actor{Shard: shard, Key: key}
	record := new(statev1.ActorRecord)
	s, err := f.store.Load(f.Context(), id, mine)
	f.must(errors.Join(err, proto.Unmarshal(s.Record, record)))
	change(record)
	encoded, err := proto.Marshal(record)
	f.must(errors.Join(err, f.store.Commit(f.Context(), []state.Commit{{Actor: id, Fence: mine, Version: s.Version, Record: encoded}})))
}

func TestArchiveOfProcesses(t *testing.T) {
	const dead, steps = 1000, 3
	f := newArchive(t)
	a := f.load("a")
	f.fill(a, dead, func(n uint64) journal.Change { return journal.PutDead(n, heldLetter(2)) })
	f.fill(a, 1, func(uint64) journal.Change { return journal.PutProcess(dead+1, &statev1.StoredTask{StartedNanos: 1}) })
	for step := range steps {
		f.fill(a, dead+1, func(n uint64) journal.Change {
			return journal.PutStep(n, fmt.Sprint(step), &statev1.StoredTask{Step: &statev1.Step{EndedNanos: 1}})
		})
	}
	if got := f.load("a").Counts(); got != a.Counts() {
		t.Errorf("a load has %+v, want %+v", got, a.Counts())
	}
	isNeeded := func(*statev1.StoredTask) bool { return false }
	for changes := a.ArchiveProcesses(isNeeded); changes != nil; changes = a.ArchiveProcesses(isNeeded) {
		f.must(a.Commit(t.Context(), journal.Delta{Changes: changes}))
	}
	want := a.Counts()
	f.read.Store(0)
	if got := f.load("a").Counts(); got != want || got.Archived != dead-journal.ResidentDeadProcesses || f.read.Load() > 600 {
		t.Errorf("a load of %d rows has %+v, want %+v", f.read.Load(), got, want)
	}

	f.rewrite("a", func(r *statev1.ActorRecord) { // as release v0.4.0 does
		if r.GetDead() != nil {
			t.Error("release v0.4.0 would not find the archived processes")
		}
		r.Dead = new(statev1.DeadSummary)
		r.DeadWithProcesses = nil
		for range dead {
			r.Dead.Held = append(r.Dead.Held, 1)
		}
	})
	if a = f.load("a"); a.Counts() != want {
		t.Errorf("after release v0.4.0, a load has %+v, want %+v", a.Counts(), want)
	}

	found, err := a.ReadArchived(t.Context(), []uint64{500})
	f.must(err)
	change, _, err := a.FetchProcess(t.Context(), found[500])
	f.must(errors.Join(err, a.Commit(t.Context(), journal.Delta{Changes: []journal.Change{change}})))
	for _, a := range []*journal.Actor{a, f.load("a")} {
		if got := maps.Collect(a.Steps(500)); len(got) != steps || a.Dead(500) == nil || a.Counts().Dead != dead {
			t.Errorf("the process is back with the steps %v, in %+v", got, a.Counts())
		}
	}
}
