package journal_test

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

func TestBirth(t *testing.T) {
	f := newArchive(t)
	data := journal.Delta{State: []byte("x")}
	a := f.load("a")
	known := map[uint32]bool{journal.NoBirth: true, journal.UnknownBirth: true}
	check := func(after string, isNew bool, want uint32) uint32 {
		t.Helper()
		got := a.Birth()
		if stored := f.load("a").Birth(); stored != got || (isNew && known[got]) || (!isNew && got != want) {
			t.Errorf("after %s, the birth is %d, and %d in the store", after, got, stored)
		}
		known[got] = true
		return got
	}
	f.must(a.Commit(t.Context(), data))
	first := check("the first commit", true, 0)
	_, err := a.Resolve(t.Context(), []byte("lost"))
	f.must(err)
	check("a lost commit", false, first)

	f.rewrite("a", func(r *statev1.ActorRecord) { r.Birth = 0 })
	a = f.load("a")
	f.must(a.Commit(t.Context(), data))
	check("release v0.4.0", false, journal.UnknownBirth)

	a.Stage(journal.Delta{Deletes: true})
	a.Stage(data)
	f.must(a.Flush(t.Context()))
	check("a deletion in the same commit", true, 0)

	var prepared [3]journal.Prepared
	for i, turn := range []journal.Delta{{Deletes: true}, data, {}} {
		prepared[i], err = a.Prepare(turn)
		f.must(err)
	}
	f.must(f.store.Commit(t.Context(), []state.Commit{prepared[1].Commit}))
	a.End(prepared[1].ID)
	before := check("the commit of another node", true, 0)

	for i := range 4 {
		f.must(a.Commit(t.Context(), journal.Delta{State: data.State[:i%2]}))
		if now := f.load("a").Birth(); now != before {
			t.Fatalf("without a deletion, the birth %x has become %x", before, now)
		}
	}
}
