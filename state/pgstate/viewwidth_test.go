//go:build slow

package pgstate

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/state"
)

// rowCounter counts the rows that queries return.
type rowCounter struct{ atomic.Int64 }

func (*rowCounter) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	return ctx
}

func (c *rowCounter) TraceQueryEnd(_ context.Context, _ *pgx.Conn, end pgx.TraceQueryEndData) {
	c.Add(end.CommandTag.RowsAffected())
}

// TestViewsOfManyKinds counts the rows that a node reads for a first start, a restart and a deployment, with few kinds and with more.
func TestViewsOfManyKinds(t *testing.T) {
	const few, factor = 3, 4
	count := func(kinds int) (rows []int64) {
		s := newSite(t)
		counter := new(rowCounter)
		s.store = open(t, s.store.schema, func(c *pgxpool.Config) { c.ConnConfig.Tracer = counter })
		for _, fields := range []string{"int64 n = 1;", "int64 n = 1;", "int64 n = 1; string added = 2;"} {
			var tables []state.Table
			for i := range kinds {
				kind, collection := declare(t, fmt.Sprint("a.Kind", i), fields), declareRows(t, 1, "rows", fields)
				collection.Kind, collection.Name = kind.Kind, kind.Name
				kind.HasCopy = i%few == 0
				tables = append(tables, kind, collection)
			}
			counter.Store(0)
			if err := s.keeper().check(t.Context(), tables); err != nil {
				t.Fatal(err)
			}
			rows = append(rows, counter.Load())
		}
		return rows
	}

	small, large := count(few), count(few*factor)
	for i, name := range []string{"first start", "restart", "deployment"} {
		if large[i] > small[i]*(factor+1) {
			t.Errorf("a %s reads %d rows for %d kinds, and %d for %d", name, small[i], few, large[i], few*factor)
		}
	}
}

// TestViewChangedByOtherProgram lets another program give a kind a view with a new name, after a node has read the catalog.
func TestViewChangedByOtherProgram(t *testing.T) {
	s := newSite(t)
	s.show(declare(t, "a.Account", "string pin = 1;"))
	v := s.keeper()
	earlier, err := v.read(deadline(t))
	if err != nil {
		t.Fatal(err)
	}
	renamed := declare(t, "a.Account", "string pin = 1; int64 n = 2;")
	renamed.Name = "a.Wallet"
	s.show(renamed)

	if err := v.update(deadline(t), earlier, declare(t, "a.Account", "string pin = 1 [debug_redact = true];"), (*catalog).plan); err != nil {
		t.Fatal(err)
	}
	s.want(s.db, "select pin from {v}.wallet", "does not exist")
}
