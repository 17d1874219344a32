//go:build slow

package pgstate

import (
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// TestOpenFor checks that a store reports a forgotten transaction of another role.
func TestOpenFor(t *testing.T) {
	_, plain := plainRole(t)
	other := database(t, "")
	open(t, "cajun", other)
	const writes = 100
	age := func(what string, right func(int64) bool) {
		t.Helper()
		s := open(t, "cajun", other, func(c *pgxpool.Config) {
			if what == "a plain role" {
				plain(c)
			}
		})
		until(t, what+" sees the age", func() bool { return right(s.OpenFor()) })
	}
	cfg := config(t, "forgotten")
	other(cfg)
	c, err := pgx.ConnectConfig(deadline(t), cfg.ConnConfig)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close(deadline(t))
	exec := func(c *pgx.Conn, sql string) {
		t.Helper()
		if _, err := c.Exec(deadline(t), sql); err != nil {
			t.Fatal(err)
		}
	}
	exec(c, "grant usage on schema cajun to public; grant select, insert, update, delete on all tables in schema cajun to public")
	exec(c, "begin isolation level repeatable read")
	exec(c, "select 1")
	for range writes {
		admin(t).exec("select pg_current_xact_id()")
	}
	age("the owner", func(n int64) bool { return n >= writes })
	age("a plain role", func(n int64) bool { return n >= writes })
	exec(c, "rollback")
	s := open(t, "cajun", other)
	if n, err := pgclient.Query(deadline(t), s.connections, pgclient.One[int64], readAge); err != nil || n >= writes {
		t.Errorf("after the transaction, the age is %d, %v", n, err)
	}
}

// TestOpenForIdleWriter has a forgotten transaction that has written, and holds no snapshot.
func TestOpenForIdleWriter(t *testing.T) {
	s := newSite(t)
	person := admin(t)
	person.exec("begin; select pg_current_xact_id()")
	defer person.exec("rollback")
	const writes = 100
	for range writes {
		s.db.exec("select pg_current_xact_id()")
	}

	age, err := pgclient.Query(deadline(t), s.store.connections, pgclient.One[int64], readAge)
	if err != nil || age < writes {
		t.Errorf("after %d transactions, the age is %d, %v", writes, age, err)
	}
}
