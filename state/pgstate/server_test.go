//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

func newSchema(t testing.TB) string { return pgtest.Schema(t) }

// config returns the configuration of a store's pool. The application name of its connections is the schema's name.
func config(t testing.TB, schema string) *pgxpool.Config {
	t.Helper()
	cfg := pgtest.Config(t, schema)
	cfg.MaxConns = DefaultMaxConns
	return cfg
}

// open opens a store in a schema. The functions in adjust change its configuration.
func open(t testing.TB, schema string, adjust ...func(*pgxpool.Config)) *Store {
	t.Helper()
	cfg := config(t, schema)
	for _, change := range adjust {
		change(cfg)
	}
	s, err := OpenConfig(deadline(t), cfg, WithSchema(schema))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// database creates a database with options and settings of its own. It returns a function that configures a pool to use it.
func database(t *testing.T, options string, settings ...string) func(*pgxpool.Config) {
	t.Helper()
	name := fmt.Sprint("cajun_test_", time.Now().UnixNano())
	admin(t).exec("create database " + name + " " + options)
	t.Cleanup(func() { admin(t).exec("drop database " + name + " with (force)") })
	for _, s := range settings {
		admin(t).exec("alter database " + name + " set " + s)
	}
	return func(c *pgxpool.Config) { c.ConnConfig.Database = name }
}

func deadline(t testing.TB) context.Context { return pgtest.Deadline(t) }

// raw is a connection that no store uses.
type raw struct {
	*pgtest.Conn
	ctx context.Context
}

func admin(t testing.TB) *raw {
	t.Helper()
	return &raw{pgtest.Connect(t, pgtest.Server(t)), deadline(t)}
}

func (r *raw) exec(sql string, args ...any) {
	r.Helper()
	r.Do(sql, args...)
}

func (r *raw) number(sql string, args ...any) int {
	r.Helper()
	return r.Number(sql, args...)
}

// waiting returns the number of the schema's connections that wait for a lock.
func (r *raw) waiting(schema string) int {
	r.Helper()
	return r.number("select count(*) from pg_stat_activity where application_name = $1 and wait_event_type = 'Lock'", schema)
}

func until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	pgtest.Until(t, what, holds)
}

var (
	testShard = state.Shard{Kind: "test.v1.Kind", Number: 1<<32 - 1}
	older     = state.Fence{Epoch: 7, Session: "old owner"}
	newer     = state.Fence{Epoch: 8, Session: "new owner"}
)

// aCommit returns a commit of one actor with one additional row.
func aCommit(f state.Fence, version uint64, record string) state.Commit {
	return state.Commit{
		Actor: state.Actor{Shard: testShard, Key: "a"}, Fence: f, Version: version,
		Record: []byte(record), Put: []state.Row{{Name: "row", Value: []byte(record)}},
	}
}

func seal(s *Store, ctx context.Context, f state.Fence) error {
	return s.Seal(ctx, []state.Seal{{Shard: testShard, Fence: f}})[0]
}

func mustSeal(t testing.TB, s *Store, f state.Fence) {
	t.Helper()
	if err := seal(s, deadline(t), f); err != nil {
		t.Fatal(err)
	}
}

func mustCommit(t testing.TB, s *Store, commits ...state.Commit) {
	t.Helper()
	if err := s.Commit(deadline(t), commits); err != nil {
		t.Fatal(err)
	}
}

// wantRecord checks the stored state of aCommit's actor.
func wantRecord(t testing.TB, s *Store, f state.Fence, version uint64, record string) {
	t.Helper()
	snap, err := s.Load(deadline(t), aCommit(f, 0, "").Actor, f)
	if err != nil {
		t.Fatal(err)
	}
	if snap.Version != version || string(snap.Record) != record {
		t.Errorf("stored are version %d and %q, want %d and %q", snap.Version, snap.Record, version, record)
	}
}

// wantAgendas checks the agendas of the tests' shard.
func wantAgendas(t testing.TB, s *Store, want ...state.Entry) {
	t.Helper()
	got, err := s.Agenda(deadline(t), testShard, "", 10)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the agendas are %v, want %v", got, want)
	}
}

// wantUnknown checks that err leaves open whether the write was applied.
func wantUnknown(t testing.TB, err error) {
	t.Helper()
	var fenced *state.FencedError
	var conflict *state.ConflictError
	if err == nil || errors.As(err, &fenced) || errors.As(err, &conflict) ||
		errors.Is(err, state.ErrTooLarge) || errors.Is(err, state.ErrInvalid) || errors.Is(err, state.ErrClosed) {
		t.Errorf("got %v, want an error with an unknown outcome", err)
	}
}
