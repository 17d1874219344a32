package journal_test

import (
	"fmt"
	"slices"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// byContent is a journal.Index with the state itself as the value.
func byContent(_ string, encoded []byte) []state.IndexEntry {
	if len(encoded) == 0 {
		return nil
	}
	return []state.IndexEntry{{Index: journal.Directory}, {Index: "content", Value: string(encoded)}}
}

func (b *fixture) loadIndexed(key string, index journal.Index) *journal.Actor {
	b.t.Helper()
	a, err := b.Load(b.t.Context(), state.Actor{Shard: shard, Key: key}, mine, index)
	if err != nil {
		b.t.Fatal(err)
	}
	return a
}

// wantIndex checks the values in an index of the store.
func (b *fixture) wantIndex(index string, values ...string) {
	b.t.Helper()
	found, err := b.real.Find(b.t.Context(), state.Range{Kind: shard.Kind, Index: index, Limit: 100})
	if err != nil {
		b.t.Fatal(err)
	}
	var got []string
	for _, f := range found {
		got = append(got, f.Value)
	}
	if !slices.Equal(got, values) {
		b.t.Fatalf("index %q has the values %q, want %q", index, got, values)
	}
}

// TestIndexFollowsState commits turns while the store loses, hides and delays writes. The index always matches the
// stored state.
func TestIndexFollowsState(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	a := b.loadIndexed("a", byContent)
	for n, fates := range [][]statetest.Fate{nil, {statetest.Lose}, {statetest.Hide}, {statetest.Late}, {statetest.Late, statetest.Hide}} {
		b.store.SetPlan(statetest.CommitScript(fates...))
		content := fmt.Sprint("state ", n)
		if err := a.Commit(t.Context(), turn(uint64(n+1), content)); err != nil {
			t.Fatal(err)
		}
		b.store.Flush()
		b.wantIndex("content", content)
		b.wantIndex(journal.Directory, "")
		if n%2 == 1 {
			a = b.loadIndexed("a", byContent)
		}
	}
	if err := a.Commit(t.Context(), journal.Delta{Deletes: true}); err != nil {
		t.Fatal(err)
	}
	b.wantIndex("content")
	b.wantIndex(journal.Directory)
}

// TestNewIndex loads an actor that was stored without the index. The next commit adds the entries.
func TestNewIndex(t *testing.T) {
	b := newFixture(t)
	if err := b.loadIndexed("a", nil).Commit(t.Context(), turn(1, "x")); err != nil {
		t.Fatal(err)
	}
	a := b.loadIndexed("a", byContent)
	if a.IsIndexed() {
		t.Error("an actor without entries is indexed")
	}
	if err := a.Commit(t.Context(), journal.Delta{State: a.State()}); err != nil {
		t.Fatal(err)
	}
	if !a.IsIndexed() || !b.loadIndexed("a", byContent).IsIndexed() {
		t.Error("the actor is not indexed after a commit")
	}
	b.wantIndex("content", "x")
	b.wantIndex(journal.Directory, "")
}

// TestIndexOfPreparedTurns restores, resolves and ends the prepared turns of a transaction.
func TestIndexOfPreparedTurns(t *testing.T) {
	b := newFixture(t)
	a := b.loadIndexed("a", byContent)
	if err := a.Commit(t.Context(), turn(1, "old")); err != nil {
		t.Fatal(err)
	}
	first, err1 := a.Prepare(journal.Delta{State: []byte("first")})
	_, err2 := a.Prepare(journal.Delta{State: []byte("second")})
	if err1 != nil || err2 != nil {
		t.Fatal(err1, err2)
	}
	if _, ok := a.Restore(first.ID); !ok {
		t.Fatal("the first turn is unknown")
	}
	if err := b.real.Commit(t.Context(), []state.Commit{first.Commit}); err != nil || !a.End(first.ID) {
		t.Fatal("the first turn was not stored", err)
	}
	b.wantIndex("content", "first")
	if err := a.Commit(t.Context(), turn(2, "last")); err != nil {
		t.Fatal(err)
	}
	b.wantIndex("content", "last")
}

// TestClear removes timers and dead letters, and keeps messages. A timer that the same commit sets later stays.
func TestClear(t *testing.T) {
	task := &statev1.StoredTask{Message: &statev1.Message{Method: "M"}, DueNanos: 5e9}
	items := []journal.Change{journal.PutTimer("x", task), journal.PutTimer("y", task), journal.PutDead(1, task),
		journal.PutInbox(2, task), journal.PutOutbox(3, task)}
	for _, prepared := range []bool{false, true} {
		b := newFixture(t)
		a := b.loadIndexed("a", byContent)
		if err := a.Commit(t.Context(), journal.Delta{State: []byte("old"), Changes: items}); err != nil {
			t.Fatal(err)
		}
		turns := []journal.Delta{
			{State: []byte("old"), Changes: []journal.Change{journal.PutTimer("z", task), journal.RemoveTimer("y")}},
			{Clear: true},
			{State: []byte("new"), Changes: []journal.Change{journal.PutTimer("x", task)}},
		}
		if prepared {
			prepareAll(t, a, turns)
			if !a.End(nil) || a.Counts().Timers != 2 || a.Counts().Dead != 1 {
				t.Fatalf("the actor has %+v after the end of a transaction that was not stored", a.Counts())
			}
			last := prepareAll(t, a, turns)
			if err := b.real.Commit(t.Context(), []state.Commit{last.Commit}); err != nil || !a.End(last.ID) {
				t.Fatal("the transaction was not stored", err)
			}
		} else {
			for _, turn := range turns {
				if !a.Add(turn) {
					t.Fatal("the turns do not fit into one commit")
				}
			}
			if err := a.Flush(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		want := journal.Counts{Timers: 1, Inbox: 1, Outbox: 1, Bytes: a.Counts().Bytes}
		for _, got := range []journal.Counts{a.Counts(), b.loadIndexed("a", byContent).Counts()} {
			if got != want {
				t.Errorf("prepared %v: the actor has %+v, want %+v", prepared, got, want)
			}
		}
		b.wantIndex("content", "new")
	}
}

// prepareAll prepares turns, and returns the last commit.
func prepareAll(t *testing.T, a *journal.Actor, turns []journal.Delta) (last journal.Prepared) {
	t.Helper()
	for _, turn := range turns {
		var err error
		if last, err = a.Prepare(turn); err != nil {
			t.Fatal(err)
		}
	}
	return last
}
