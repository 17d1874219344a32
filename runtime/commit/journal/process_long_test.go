package journal_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

func TestLongLogIsReadOnDemand(t *testing.T) {
	const finished = 2 * journal.FirstRows
	b := newFixture(t)
	whole := b.load("a", mine)
	commit := func(a *journal.Actor, changes ...journal.Change) {
		t.Helper()
		if err := a.Commit(t.Context(), journal.Delta{Changes: changes}); err != nil {
			t.Fatal(err)
		}
	}
	put := func(name string, s *statev1.Step) journal.Change {
		return journal.PutStep(7, name, &statev1.StoredTask{Step: s})
	}
	for i := range finished {
		commit(whole, put(fmt.Sprint("m", i), &statev1.Step{EndedNanos: 1, Value: []byte("a result")}))
	}
	waiting := &statev1.StoredTask{Message: &statev1.Message{Method: "Fulfil", Version: 1}, WaitsNanos: 1}
	commit(whole, journal.PutProcess(7, waiting), put("a group", &statev1.Step{EndedNanos: 1}), put("wait", &statev1.Step{First: "a group"}),
		journal.PutProcess(8, process("Short")), journal.PutStep(8, "short", &statev1.StoredTask{Step: &statev1.Step{EndedNanos: 1}}))

	open := func() *journal.Actor {
		t.Helper()
		w, err := (&journal.Shard{Journal: b.Journal, ID: shard, Fence: mine}).Open(t.Context(), "a")
		if err != nil {
			t.Fatal(err)
		}
		return w.Actor()
	}
	wantIncomplete := func(when string, a *journal.Actor) {
		t.Helper()
		names := slices.Sorted(maps.Keys(maps.Collect(a.Steps(7))))
		if !slices.Equal(names, []string{"a group", "wait"}) || a.HasCompleteLog(7) || a.Step(8, "short") == nil {
			t.Fatalf("%s, the actor has %d steps, and the incomplete logs %v", when, len(names), a.IncompleteLogs())
		}
		if got, want := a.Counts().Bytes, whole.Counts().Bytes; got != want {
			t.Errorf("%s, the items have %d bytes, want %d", when, got, want)
		}
	}
	a := open()
	wantIncomplete("after the load", a)
	if !b.load("a", mine).HasCompleteLog(7) {
		t.Error("a reader that is not the owner lacks steps")
	}

	if _, err := a.Prepare(journal.Delta{Changes: []journal.Change{journal.RemoveProcess(7), journal.RemoveSteps(7)}}); err != nil {
		t.Fatal(err)
	}
	if !a.HasCompleteLog(7) {
		t.Error("a process without steps has unread ones")
	}
	a.End(nil)
	wantIncomplete("after a rollback", a)

	commit(a, journal.PutProcess(7, waiting))
	a = open()
	wantIncomplete("after a commit without the steps", a)

	a.Stage(journal.Delta{Changes: []journal.Change{put("wait", &statev1.Step{EndedNanos: 2})}})
	mark := a.LogMark()
	if err := a.CompleteLog(7, func(read func(context.Context) error) error { return read(t.Context()) }); err != nil {
		t.Fatal(err)
	}
	if n := len(maps.Collect(a.Steps(7))); n != finished+2 || !a.HasCompleteLog(7) || a.Step(7, "wait").GetEndedNanos() != 2 {
		t.Errorf("the complete log has %d steps, and the wait %v", n, a.Step(7, "wait"))
	}

	if a.LogMark() != mark || whole.LogMark() == mark {
		t.Error("the mark has to change with a load, and not with a read")
	}
	commit(a, put("wait", new(statev1.Step)))
	if a.LogMark() == mark {
		t.Error("the mark stays although a step has lost its result")
	}
}
