//go:build slow

package pgmeta

import (
	"errors"
	"testing"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// TestRevisionsRiseAfterLoss replaces the latest change of a key. Its entry must then be newer than the lost one, or nodes would ignore it.
func TestRevisionsRiseAfterLoss(t *testing.T) {
	t.Parallel()
	for name, loss := range map[string]string{
		"a lower revision": `delete from {schema}.metadata_changes where revision > 2; update {schema}.metadata_revision set revision = 2`,
		"the same numbers again": `update {schema}.metadata_changes set key = 'other' where revision > 2;
			update {schema}.metadata_revision set revision = revision + 1`,
	} {
		t.Run(name, func(t *testing.T) {
			schema := pgtest.Schema(t)
			s := open(t, schema)
			w := s.Watch(pgtest.Deadline(t), "", put(t, s, "k", "kept", 0).Revision)
			lost := put(t, s, "k", "lost", 0).Revision
			wantEvent(t, w, lost)
			pgtest.Connect(t, pgtest.Server(t)).Do(pgclient.InSchema(schema, loss+"; update {schema}.metadata_entries set value = 'kept', modified = 2"))
			if b := <-w; !errors.Is(b.Err, errWentBack) {
				t.Fatalf("got %+v, want errWentBack", b)
			}
			list, err := s.List(pgtest.Deadline(t), "")
			if err != nil || len(list.Entries) != 1 || list.Entries[0].Modified <= lost || list.Entries[0].Created != 2 {
				t.Fatalf("after the loss of revision %d: %+v, %v", lost, list, err)
			}
			wantEvent(t, s.Watch(pgtest.Deadline(t), "", list.Revision), put(t, s, "k", "next", 0).Revision)
		})
	}
}

// TestLossOfAnUnreadChange loses a change that a caller has got and no watch has read. Other changes then reach and pass its revision.
func TestLossOfAnUnreadChange(t *testing.T) {
	t.Parallel()
	for _, source := range []string{"commit", "get", "list"} {
		t.Run(source, func(t *testing.T) {
			schema := pgtest.Schema(t)
			ctx := pgtest.Deadline(t)
			s := open(t, schema)
			writer := open(t, schema)
			if source == "commit" {
				writer = s
			}
			lost := put(t, writer, "k", "lost", 0).Revision
			var err error
			switch source {
			case "get":
				_, _, err = s.Get(ctx, "k")
			case "list":
				_, err = s.List(ctx, "")
			}
			if err != nil {
				t.Fatal(err)
			}
			pgtest.Connect(t, pgtest.Server(t)).Do(pgclient.InSchema(schema,
				"update {schema}.metadata_changes set key = 'other'; update {schema}.metadata_entries set key = 'other'"))
			put(t, s, "later", "kept", 0)
			if b := <-s.Watch(ctx, "", lost); !errors.Is(b.Err, errWentBack) {
				t.Fatalf("got %+v, want errWentBack", b)
			}
		})
	}
}
