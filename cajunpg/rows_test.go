//go:build slow

package cajunpg

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
)

// tray runs one step of TestRowsInSQL in each call.
type tray struct {
	self *cajun.Self
	rows probev1cajun.TrayCollections
}

func (a tray) Write(ctx context.Context, r *probev1.ShelfRequest) (_ *probev1.ShelfReply, err error) {
	switch r.GetName() {
	case "append":
		for range 1000 {
			err = errors.Join(err, a.rows.Lines.Append(ctx, &probev1.ShelfRow{Text: "a"}))
		}
	case "trim":
		err = errors.Join(a.rows.Lines.UpTo(900).DeleteAll(ctx), a.rows.Lines.Put(ctx, &probev1.ShelfRow{Number: 7, Text: "a"}))
	case "delete":
		err = a.self.Delete(ctx)
	}
	return new(probev1.ShelfReply), err
}

// TestRowsInSQL reads the views of two stores after each reply. The actors have only rows, and no value in their state.
func TestRowsInSQL(t *testing.T) {
	t.Parallel()
	db := pgtest.Connect(t, pgtest.Server(t))
	meta := memmeta.New()
	defer meta.Close()
	var stores []state.Store
	var schemas []string
	for range 2 {
		schema := pgtest.Schema(t)
		store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(schema))
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		stores = append(stores, store)
		schemas = append(schemas, schema)
	}
	both := spread.New(stores...)
	node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithState(both), cajun.WithTransport(memlink.NewNetwork().Transport()),
		cajun.WithLogger(slog.New(slog.DiscardHandler)), probev1cajun.HostTray(func(self *cajun.Self, _ *probev1.ShelfState) (tray, error) {
			return tray{self, probev1cajun.NewTrayCollections(self)}, nil
		}))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	for i, schema := range schemas {
		schemas[i] = "actors" + strings.TrimPrefix(schema, "cajun")
		pgtest.Until(t, "the views exist", func() bool { return db.Number("select count(*) from pg_views where schemaname = $1", schemas[i]) == 5 })
	}
	count := func(from string) (n int) {
		for _, schema := range schemas {
			n += db.Number("select count(*) from " + schema + "." + from)
		}
		return n
	}
	for _, key := range []string{"a", "b", "c"} {
		for _, step := range []struct {
			name         string
			actors, rows int
		}{{"append", 1, 1000}, {"trim", 1, 101}, {"delete", 0, 0}, {"append", 1, 1000}} {
			if _, err := probev1cajun.NewTrayPid(node, key).Write(t.Context(), &probev1.ShelfRequest{Name: step.name}); err != nil {
				t.Fatal(err)
			}
			actors := count(fmt.Sprintf("tray where key = '%s' and note = ''", key))
			rows := count(fmt.Sprintf("tray_lines where key = '%s' and text = 'a'", key))
			if actors != step.actors || rows != step.rows {
				t.Errorf("after %s, SQL finds %d actors and %d rows of %s, want %d and %d", step.name, actors, rows, key, step.actors, step.rows)
			}
		}
	}
}
