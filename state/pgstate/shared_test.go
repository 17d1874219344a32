//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

const sharedTables = `
create table {schema}.kinds (name text primary key);
create table {schema}.lines (id int primary key, kind text references {schema}.kinds deferrable initially deferred,
  at_once text references {schema}.kinds deferrable);
create table {schema}.seen (id serial, tenant text default current_setting('app.tenant', true), who text default current_user);
create table {schema}.moments (at timestamptz primary key default now());
create function {schema}.note() returns trigger language plpgsql as $$ begin insert into {schema}.seen default values; return null; end $$;
create constraint trigger note after insert on {schema}.lines initially deferred for each row execute function {schema}.note();
create function {schema}.forget() returns void language plpgsql as $$ begin deallocate all; end $$`

// sharing writes commits whose transactions have the numbers from 1. The first actor has the last transaction.
type sharing struct {
	*Store
	t       *testing.T
	version uint64
}

func newSharing(t *testing.T, configure ...func(*pgxpool.Config)) *sharing {
	s := &sharing{Store: open(t, newSchema(t), configure...), t: t}
	mustSeal(t, s.Store, older)
	admin(t).exec(inSchema(s.schema, sharedTables))
	return s
}

// commit returns the refusal, or nil.
func (s *sharing) commit(transactions ...[]string) *state.StatementError {
	s.t.Helper()
	commits := []state.Commit{aCommit(older, s.version, "r"), aCommit(older, s.version, "r")}
	commits[1].Actor.Key = "other"
	for n, all := range transactions {
		c := &commits[min(1, len(transactions)-1-n)]
		for _, sql := range all {
			c.Statements = append(c.Statements, state.Statement{SQL: inSchema(s.schema, sql), Transaction: uint64(n + 1)})
		}
	}
	err := s.Commit(deadline(s.t), commits)
	refused, ok := errors.AsType[*state.StatementError](err)
	if err == nil {
		s.version++
	} else if !ok {
		s.t.Fatal(err)
	}
	return refused
}

// checkApart checks that settings and deferred work stay with their transaction.
func (s *sharing) checkApart() {
	refused := s.commit(
		[]string{"select set_config('app.tenant', 'one', true)", "insert into {schema}.lines values (1, 'a')", "insert into {schema}.kinds values ('a')"},
		[]string{"select set_config('app.tenant', 'two', false), set_config('role', 'pg_monitor', false), set_config('search_path', '', false)"},
		[]string{"insert into {schema}.lines values (2, 'b')", "insert into {schema}.kinds values ('b')"},
		[]string{"select set_config('app.tenant', 'four', true)", "insert into {schema}.lines values (3)"})
	var seen string
	err := s.connections.Pool.QueryRow(deadline(s.t), inSchema(s.schema,
		"select string_agg(concat(tenant, ':', who = current_user), ' ' order by id) from {schema}.seen")).Scan(&seen)
	if refused != nil || err != nil || seen != "one:t :t four:t" {
		s.t.Errorf("the deferred triggers have seen %q: %v, %v", seen, refused, err)
	}
}

func TestSharedTransactionsStayApart(t *testing.T) {
	t.Parallel()
	newSharing(t).checkApart()
}

// TestWhoIsRefused checks which transaction of a commit gets the blame, and whether the others may be the reason.
func TestWhoIsRefused(t *testing.T) {
	t.Parallel()
	s := newSharing(t)
	ok := []string{"select 1"}
	holder := admin(t)
	holder.exec("select pg_advisory_lock(4471)")
	defer holder.exec("select pg_advisory_unlock(4471)")
	for name, c := range map[string]struct {
		transactions [][]string
		refused      uint64
		isShared     bool
	}{
		"the first":                      {[][]string{{"select 1/0"}, ok}, 1, false},
		"a later one":                    {[][]string{ok, {"select 1", "select 1/0"}, ok}, 2, false},
		"deferred, and mended too late":  {[][]string{ok, {"insert into {schema}.lines values (1, 'a')"}, {"insert into {schema}.kinds values ('a')"}}, 2, false},
		"deferred, in the last one":      {[][]string{ok, {"insert into {schema}.lines values (1, 'a')"}}, 2, false},
		"deferrable, but not deferred":   {[][]string{ok, {"insert into {schema}.lines values (1, null, 'a')", "insert into {schema}.kinds values ('a')"}}, 2, false},
		"the same now()":                 {[][]string{{"insert into {schema}.moments default values"}, {"insert into {schema}.moments default values"}}, 2, true},
		"an earlier one forbids writing": {[][]string{{"select set_config('transaction_read_only', 'on', true)"}, {"insert into {schema}.kinds values ('a')"}}, 2, true},
		"an earlier one deallocates":     {[][]string{{"select {schema}.forget()"}, ok}, 2, true},
		"a lock":                         {[][]string{ok, {"select pg_advisory_xact_lock(4471)"}}, 2, true},
		"an earlier one is slow":         {[][]string{{"select pg_sleep(0.5)"}, ok}, 2, true},
	} {
		e := s.commit(c.transactions...)
		for tries := 0; tries < 5 && e != nil && e.Shared && !c.isShared; tries++ {
			e = s.commit(c.transactions...) // the commit has taken half a second on a busy machine
		}
		if e == nil || e.Transaction != c.refused || e.Shared != c.isShared {
			t.Errorf("%s: %+v", name, e)
		}
	}
	if e := s.commit(ok, ok); e != nil || admin(t).number(inSchema(s.schema, "select count(*) from {schema}.moments")) != 0 {
		t.Errorf("after the refusals, a row is stored, or the next commit fails: %v", e)
	}
}

// TestEachTransactionHasItsTime checks that a transaction gets 2 s, whatever the earlier ones have used.
func TestEachTransactionHasItsTime(t *testing.T) {
	thorough.Only(t, "it takes 4 s")
	t.Parallel()
	s := newSharing(t)
	if e := s.commit([]string{"select pg_sleep(0.3)"}, []string{"select pg_sleep(0.9)", "select pg_sleep(0.85)"}); e != nil && !e.Shared {
		t.Error(e)
	}
	if e := s.commit([]string{"select 1"}, []string{"select pg_sleep(1.1)", "select pg_sleep(1.1)"}); e == nil || e.Transaction != 2 || e.Code != queryCanceled {
		t.Errorf("a slow transaction: %+v", e)
	}
}

// TestHooksDecideAboutSharing checks that transactions share no commit if a hook may have set something in the session.
func TestHooksDecideAboutSharing(t *testing.T) {
	t.Parallel()
	for _, sets := range []bool{false, true} {
		s := open(t, newSchema(t), func(c *pgxpool.Config) {
			c.AfterConnect = func(ctx context.Context, c *pgx.Conn) (err error) {
				if sets {
					_, err = c.Exec(ctx, "set app.tenant = 'own'")
				}
				return err
			}
		})
		if s.Limits().SharesStatements == sets {
			t.Errorf("the hook sets something: %v, and statements are shared: %v", sets, sets)
		}
	}
}

// TestModesFollowTheTables changes a constraint between commits. A later transaction must always find its first mode.
func TestModesFollowTheTables(t *testing.T) {
	t.Parallel()
	s := newSharing(t)
	for n, step := range []struct {
		change    string
		isRefused bool
	}{
		{"alter constraint lines_at_once_fkey deferrable initially immediate", true},
		{"alter constraint lines_at_once_fkey deferrable initially deferred", false},
		{"alter constraint lines_at_once_fkey deferrable initially immediate", true},
		{`rename constraint lines_at_once_fkey to "an odd, ""name"""`, true},
		{`drop constraint "an odd, ""name"""`, false},
	} {
		admin(t).exec(inSchema(s.schema, "alter table {schema}.lines "+step.change))
		later := []string{fmt.Sprintf("insert into {schema}.lines values (%d, null, '%[1]d')", n), fmt.Sprintf("insert into {schema}.kinds values ('%d')", n)}
		e := s.commit([]string{"select 1"}, later)
		for tries := 0; tries < 5 && e != nil && e.Shared && (e.Code == divisionByZero || mayPass(e.Code)); tries++ {
			e = s.commit([]string{"select 1"}, later) // the commit has taken half a second on a busy machine
		}
		if (e != nil) != step.isRefused || (e != nil && e.Shared) {
			t.Errorf("after %s: %+v", step.change, e)
		}
	}
}

// TestCommitsScanNoCatalog checks that commits with statements read no list that grows with the other tables of the database.
func TestCommitsScanNoCatalog(t *testing.T) {
	store, plans := explainedAll(t, "")
	s := &sharing{Store: store, t: t}
	mustSeal(t, store, older)
	admin(t).exec(inSchema(s.schema, sharedTables))
	s.commit([]string{"select 1"}) // asks for the sequences
	store.sequences.asked = time.Now().Add(time.Hour)
	plans()
	s.commit([]string{"select 1"}, []string{"insert into {schema}.lines values (1)"})
	all := strings.Join(plans(), "\n")
	if scan := regexp.MustCompile(`Seq Scan on pg_\w+`).FindString(all); scan != "" || !strings.Contains(all, "pg_trigger_tgrelid_tgname_index") {
		t.Errorf("%q in %s", scan, all)
	}
}

// TestModesSurviveOtherViolations lets two transactions of a commit insert the same key. That says nothing about the modes.
func TestModesSurviveOtherViolations(t *testing.T) {
	t.Parallel()
	s := newSharing(t)
	until(t, "the store knows the immediate constraint", func() bool {
		s.commit([]string{"select 1"}, []string{"delete from {schema}.lines"})
		return len(s.immediate.known()) > 0
	})
	insert := []string{"insert into {schema}.kinds values ('twice')"}
	until(t, "the commit is fast enough to reach the second transaction", func() bool {
		e := s.commit(insert, insert)
		return e != nil && e.Shared && e.Constraint == "kinds_pkey"
	})
	if len(s.immediate.known()) == 0 {
		t.Error("the store has forgotten the immediate constraint, and repeated the commit")
	}
}
