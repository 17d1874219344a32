package statetest

import (
	"errors"

	"github.com/cajun-go/cajun/state"
)

// testMoment changes an actor, its rows and its shard while a moment is open.
func testMoment(e *env) {
	const collection = 1 << 32
	w := e.owner(actor(1, "a"))
	c := w.next(state.CollectionChange{Collection: collection, Put: rows("1", "old", "2", "old")})
	c.Put = rows("beside", "old")
	w.write(c)
	want := state.Snapshot{Version: 1, Record: []byte("record"), Rows: c.Put}
	m, err := e.store.OpenMoment(e.ctx)
	if errors.Is(err, state.ErrNoMoments) {
		e.Skip("a moment would block all commits of this store")
	}
	if err != nil {
		e.Fatal(err)
	}
	defer m.Close()

	c = w.next(state.CollectionChange{Collection: collection, Put: rows("1", "new", "3", "new"), Delete: []string{"2"}})
	c.Put = rows("beside", "new")
	w.write(c)
	other := e.owner(actor(1, "b"))
	other.write(other.next())
	e.mustSeal(shard(1), fence(2, "next"))

	if got, err := m.Load(e.ctx, w.actor, w.fence); err != nil || diffSnapshots(got, want) != "" {
		e.Errorf("Load: %v %s", err, diffSnapshots(got, want))
	}
	_, err = m.Load(e.ctx, w.actor, fence(2, "next"))
	e.wantFenced(err, shard(1), w.fence)
	if got, err := m.Scan(e.ctx, shard(1), "", 10); err != nil || len(got) != 1 || diffSnapshots(got[0].Snapshot, want) != "" {
		e.Errorf("Scan: %v, error %v", got, err)
	}
	for id, want := range map[uint64][]state.Row{collection: rows("1", "old", "2", "old"), state.RecordRows: want.Rows} {
		page, err := m.Rows(e.ctx, w.query(id))
		if diff := diffSnapshots(state.Snapshot{Rows: page.Rows}, state.Snapshot{Rows: want}); err != nil || diff != "" {
			e.Errorf("Rows of %d: %v %s", id, err, diff)
		}
	}
}
