package collection

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun/state"
)

// TestStagingDuringRead lets a transaction stage its turn while the handler of a call that it has given up reads the store.
func TestStagingDuringRead(t *testing.T) {
	get := func(turn *Turn) (map[string][]byte, error) {
		return turn.Get(t.Context(), 1, []string{keyOf(2)}, func() []string { return nil })
	}
	for name, read := range map[string]func(*Turn) error{
		"key": func(turn *Turn) error { _, err := get(turn); return err },
		"range": func(turn *Turn) error {
			_, _, err := turn.Next(t.Context(), &Cursor{Query: Query{Span: state.AllKeys()}, Number: 1, Limit: 10})
			return err
		},
	} {
		o := newOwner(t, 1<<20, 100)
		put := func(key int) *Changes {
			turn := o.begin()
			if err := turn.Put(testSpec(), keyOf(key), []byte("new"), time.Time{}); err != nil {
				t.Fatal(err)
			}
			return turn.Changes()
		}
		o.stage(put(1))
		o.send()
		o.complete()
		o.rows.Release() // the cache is empty
		prepared := put(2)
		o.rows.source = func(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
			defer o.stage(prepared)
			o.rows.source = o.source
			return o.source(ctx, q)
		}
		if err := read(o.begin()); err != nil {
			t.Fatal(err)
		}
		if found, err := get(o.begin()); err != nil || string(found[keyOf(2)]) != "new" {
			t.Errorf("after the read of a %s, the next turn finds %q, error %v", name, found, err)
		}
	}
}
