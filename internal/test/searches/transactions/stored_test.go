package transactions

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/state"
)

// A collection is one generation of a collection of an actor.
type collection struct {
	actor state.Actor
	id    uint64
}

// storedRows returns the rows that the store has of all collections that a commit has ever named, also the deleted rows.
func (d *database) storedRows(ctx context.Context) (map[string]*historiesv1.ChainRows, error) {
	d.mu.Lock()
	written := slices.Collect(maps.Keys(d.written))
	d.mu.Unlock()
	all := map[string]*historiesv1.ChainRows{}
	for _, c := range written {
		key := withoutHome(c.actor.Key)
		if all[key] == nil {
			all[key] = new(historiesv1.ChainRows)
		}
		m := all[key].ProtoReflect()
		for field := range m.Descriptor().Fields().Len() {
			if f := m.Descriptor().Fields().Get(field); uint64(f.Number()) == c.id>>32 {
				rows, err := d.readAll(ctx, c)
				for i := 0; i < len(rows) && err == nil; i++ {
					err = proto.Unmarshal(rows[i].Value, m.Mutable(f).List().AppendMutable().Message().Interface())
				}
				if err != nil {
					return nil, err
				}
			}
		}
	}
	return all, nil
}

func (d *database) readAll(ctx context.Context, c collection) (rows []state.Row, err error) {
	for span := state.AllKeys(); ; span.From = rows[len(rows)-1].Name + "\x00" {
		page, err := d.inner.Rows(ctx, state.RowQuery{Actor: c.actor, Collection: c.id, Spans: []state.Span{span}, Limit: 1000})
		rows = append(rows, page.Rows...)
		if err != nil || !page.More {
			return rows, err
		}
	}
}

// compareStored puts the lists in rows into the history, and notes each collection whose stored rows are not those of its map.
func (w *historyCluster) compareStored(ctx context.Context, h *history, states states) error {
	stored, err := w.database.storedRows(ctx)
	if err != nil {
		return err
	}
	h.WronglyStored = nil
	keys := slices.Concat(slices.Collect(maps.Keys(stored)), slices.Collect(maps.Keys(states)))
	for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
		got := stored[key]
		s := states[key]
		if isInRows(key) {
			h.Lists[key] = w.workload.valuesOf(key, got.GetList())
		}
		notes := got.GetNotes()
		if slices.Contains(w.Faults, faults.Clock) { // The next search for old rows may be hours away.
			notes = slices.DeleteFunc(notes, isOld)
		}
		h.WronglyStored = slices.Concat(h.WronglyStored, differ(key, "log", got.GetLog(), rowsOf(s.GetLog(), numbered)),
			differ(key, "names", got.GetNames(), rowsOf(s.GetNames(), w.Rows.named)),
			differ(key, "pairs", got.GetPairs(), rowsOf(s.GetPairs(), pair)), differ(key, "notes", notes, rowsOf(s.GetNotes(), note)))
	}
	return nil
}

// differ returns one line if the stored rows are not the wanted ones, and otherwise none.
func differ[R proto.Message](key, title string, got, want []R) []string {
	if areSame(got, want) {
		return nil
	}
	return []string{fmt.Sprintf("%s of %s has %d rows, want %d: %v, want %v", title, key, len(got), len(want), got, want)}
}
