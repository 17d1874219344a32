//go:build slow

package storecopytest

import (
	"context"
	"log/slog"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata/pgmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// withCopies gives each kind the option sql_copy.
func withCopies(ctx context.Context, tables []state.Table, log *slog.Logger, next statetest.ViewFunc) {
	for i := range tables {
		tables[i].HasCopy = true
	}
	next(ctx, tables, log)
}

// TestClusterWithSQLTable moves a kind with sql_copy to another database, where the node builds its table again.
func TestClusterWithSQLTable(t *testing.T) {
	from, to := databases(t)
	c := newCounters(t, "")
	run := func(database string, runs int64) {
		meta, err := pgmeta.Open(t.Context(), database)
		if err != nil {
			t.Fatal(err)
		}
		defer meta.Close()
		store, err := pgstate.Open(t.Context(), database)
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		copying := statetest.Wrap(store, statetest.Hooks{View: withCopies})
		defer c.start(cajun.Options(cajun.WithMetadata(meta), cajun.WithState(copying)), runs)()
		pgtest.Connect(t, database).CompareCopies("cajun", 1)
	}
	run(from, 1)
	c.copy(from, to)
	run(to, 2)
}
