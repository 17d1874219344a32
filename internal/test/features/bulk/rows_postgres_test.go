//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/club/v1/clubv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
	"github.com/cajun-go/cajun/state/pgstate"
)

// TestPersonInRows follows docs/data.md: its query finds a person in rows, and finds nothing after their deletion.
func TestPersonInRows(t *testing.T) {
	const person = "eve@example.com"
	schema := pgtest.Schema(t)
	db := pgtest.Connect(t, pgtest.Server(t))
	store, err := pgstate.Open(neutral.Context(t), pgtest.Server(t), pgstate.WithSchema(schema))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	c := new(rowadmin.Club)
	node := neutral.Start(t, 1, c.Host(), cajun.WithState(store)).Node(0)
	admin := extend.Engine(node).Admin()
	write := func(ctx context.Context, r *rowadmin.Room) (err error) {
		for i := range int64(300) {
			err = errors.Join(err, r.Written.Put(ctx, &clubv1.Written{Author: person, AtNumber: i}))
		}
		return errors.Join(err, r.Written.Put(ctx, &clubv1.Written{Author: "ann"}))
	}
	c.Run(t, node, "go", write)
	c.Run(t, node, "own", write)
	query := strings.NewReplacer(":'key'", "'"+person+"'", "'cajun'", "'"+schema+"'", ";", "").Replace(pgtest.SQL(t, "../../../../docs/data.md")[0])
	places := func() int { return db.Number("select coalesce(sum(found), 0)::bigint from (" + query + ") as places") }
	if n := places(); n != 1200 {
		t.Errorf("the query finds the person %d times, want it in the key and the value of 600 rows", n)
	}
	c.Run(t, node, "go", func(ctx context.Context, r *rowadmin.Room) error { return r.Written.Of(person).DeleteAll(ctx) })
	if _, err := admin.DeleteActor(neutral.Context(t), &adminv1.DeleteActorRequest{Kind: clubv1cajun.RoomKind, Key: "own"}); err != nil {
		t.Fatal(err)
	}
	page, err := extend.Engine(node).Collections().ReadRows(neutral.Context(t), &adminv1.ReadRowsRequest{Kind: clubv1cajun.RoomKind, Key: "go", Collection: "written"})
	if len(page.GetRows()) != 1 {
		t.Errorf("the operator sees %d rows, error %v", len(page.GetRows()), err)
	}
	pgtest.Until(t, "the store has no trace of the person", func() bool { return places() == 0 })
}
