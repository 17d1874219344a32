//go:build slow

package pgstate

import (
	"errors"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/state"
)

func TestDropViews(t *testing.T) {
	s := newSite(t)
	_, account := s.programs()
	rows := declareRows(t, 1, "entries", "int64 n = 1;")
	other := declare(t, "a.AccountBook", "int64 cents = 1 [debug_redact = true];")
	rows.Kind = account.Kind
	rows.Name = account.Name
	s.show(rows)
	s.show(other)
	copied := s.fill(account)
	const views = "select string_agg(viewname, ' ' order by viewname) from pg_views where schemaname = '{v}'"
	s.do("create view {v}.mine as select key from {v}.account")
	if err := s.store.DropViews(deadline(t), account.Kind); !errors.Is(err, state.ErrInvalid) || !strings.Contains(err.Error(), "mine") {
		t.Errorf("with a view of a user, the error is %v", err)
	}
	s.want(s.db, views, "account account_book account_entries mine")
	s.do("drop view {v}.mine")
	for range 2 {
		if err := s.store.DropViews(deadline(t), account.Kind); err != nil {
			t.Fatal(err)
		}
	}
	s.want(s.db, views, "account_book")
	s.want(s.db, "select count(*)::text from "+copied, "does not exist")
	s.want(s.db, "select count(*)::text from "+s.store.schema+".meta where starts_with(name, 'view ') or starts_with(name, 'hidden ')", "2")
}
