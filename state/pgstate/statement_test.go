//go:build slow

package pgstate

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// TestStatements checks that the statements of a commit take effect together with it, or not at all.
func TestStatements(t *testing.T) {
	t.Parallel()
	schema := newSchema(t)
	s := open(t, schema)
	a := admin(t)
	mustSeal(t, s, older)
	in := func(sql string) string { return inSchema(schema, sql) }
	a.exec(in("create table {schema}.kinds (name text primary key)"))
	a.exec(in(`create table {schema}.lines (id int primary key, text text, n int check (n > 0),
		kind text references {schema}.kinds deferrable initially deferred)`))
	add := func(id, text, n string) state.Statement {
		return state.Statement{SQL: in("insert into {schema}.lines values ($1, $2, $3)"), Args: [][]byte{[]byte(id), []byte(text), []byte(n)}}
	}
	with := func(key string, version uint64, statements ...state.Statement) state.Commit {
		return state.Commit{Actor: state.Actor{Shard: testShard, Key: key}, Fence: older, Version: version, Record: []byte("r"), Statements: statements}
	}
	lines := func(want int) {
		t.Helper()
		if n := a.number(in("select count(*) from {schema}.lines")); n != want {
			t.Errorf("the table has %d rows, want %d", n, want)
		}
	}
	evil := "'); drop table lines; --"
	mustCommit(t, s, with("a", 0, add("1", evil, "1"), add("2", "two", "1")), with("b", 0))
	if n := a.number(in("select count(*) from {schema}.lines where text = $1"), evil); n != 1 {
		t.Error("an argument was changed")
	}
	lines(2)

	for name, c := range map[string]struct {
		commits          []state.Commit
		actor            string
		code, constraint string
	}{
		"unique":   {[]state.Commit{with("a", 1, add("3", "x", "1")), with("b", 1, add("4", "x", "1"), add("1", "x", "1"))}, "b", "23505", "lines_pkey"},
		"check":    {[]state.Commit{with("a", 1, add("3", "x", "0")), with("b", 1, add("4", "x", "1"))}, "a", "23514", "lines_n_check"},
		"type":     {[]state.Commit{with("a", 1, add("three", "x", "0"))}, "a", "22P02", ""},
		"syntax":   {[]state.Commit{with("a", 1, add("3", "x", "1"), state.Statement{SQL: "insert nothing"})}, "a", "42601", ""},
		"deferred": {[]state.Commit{with("a", 1, state.Statement{SQL: in("insert into {schema}.lines values (9, '', 1, 'missing')")})}, "a", "23503", "lines_kind_fkey"},
	} {
		err := s.Commit(deadline(t), c.commits)
		refused := new(state.StatementError)
		if !errors.As(err, &refused) || refused.Actor.Key != c.actor || refused.Code != c.code || refused.Constraint != c.constraint {
			t.Errorf("%s: Commit = %+v", name, err)
		}
		lines(2)
	}

	conflict := new(state.ConflictError)
	fenced := new(state.FencedError)
	if err := s.Commit(deadline(t), []state.Commit{with("a", 1, add("3", "x", "1")), with("b", 7)}); !errors.As(err, &conflict) || conflict.Actor.Key != "b" {
		t.Errorf("Commit = %v, want a conflict", err)
	}
	other := with("a", 1, add("3", "x", "1"))
	other.Fence = newer
	if err := s.Commit(deadline(t), []state.Commit{other}); !errors.As(err, &fenced) || fenced.Current != older {
		t.Errorf("Commit = %v, want a refusal by the fence", err)
	}
	lines(2)
	mustCommit(t, s, with("a", 1, add("3", "x", "1")), with("b", 1)) // nothing above has changed an actor
	lines(3)
}

// TestStatementWaits checks that a statement does not wait long for a lock, and leaves no setting behind.
func TestStatementWaits(t *testing.T) {
	t.Parallel()
	schema := newSchema(t)
	s := open(t, schema)
	a := admin(t)
	mustSeal(t, s, older)
	a.exec(inSchema(schema, "create table {schema}.stock (n int)"))
	a.exec("begin")
	a.exec(inSchema(schema, "lock table {schema}.stock"))
	c := aCommit(older, 0, "r")
	c.Statements = []state.Statement{{SQL: inSchema(schema, "insert into {schema}.stock values (1)")}}
	refused := new(state.StatementError)
	if err := s.Commit(deadline(t), []state.Commit{c}); !errors.As(err, &refused) || refused.Code != lockNotAvailable {
		t.Errorf("Commit = %v, want a timeout", err)
	}
	a.exec("commit")
	mustCommit(t, s, c)
	c = aCommit(older, 1, "r")
	c.Statements = slices.Repeat([]state.Statement{{SQL: "select pg_sleep(0.5)"}}, 20)
	began := time.Now()
	defer func() {
		if took := time.Since(began); thorough.On() && took > 8*time.Second {
			t.Errorf("the statements took %v", took)
		}
	}()
	if err := s.Commit(deadline(t), []state.Commit{c}); !errors.As(err, &refused) || !strings.Contains(refused.Error(), "timeout") {
		t.Errorf("Commit = %v, want a timeout", err)
	}
	wantRecord(t, s, older, 1, "r")
	for _, c := range s.connections.Pool.AcquireAllIdle(deadline(t)) {
		var lock, refusal string
		if err := c.QueryRow(deadline(t), "select current_setting('lock_timeout'), coalesce(current_setting('cajun.refused', true), '')").Scan(&lock, &refusal); err != nil || lock != "0" || refusal != "" {
			t.Errorf("a connection keeps lock_timeout = %s and refused = %q: %v", lock, refusal, err)
		}
		c.Release()
	}
}
