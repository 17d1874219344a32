//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// A way is one way of committing. commits returns commits of stored actors that take it, and function is a part of its SQL.
type way struct {
	function string
	commits  func(key string) []state.Commit
}

func waysOfCommitting() map[string]way {
	one := func(change func(*state.Commit)) func(string) []state.Commit {
		return func(key string) []state.Commit {
			c := state.Commit{Actor: actorOf(0, key), Fence: older, Version: 1, Record: []byte("new")}
			change(&c)
			return []state.Commit{c}
		}
	}
	two := func(change func(*state.Commit)) func(string) []state.Commit {
		return func(key string) []state.Commit { return append(one(change)(key), writing(1, key, 1)) }
	}
	rows := func(names ...string) (all []state.Row) {
		for _, name := range names {
			all = append(all, state.Row{Name: name})
		}
		return all
	}
	collect := func(names ...string) func(*state.Commit) {
		return func(c *state.Commit) {
			c.Collections = []state.CollectionChange{{Collection: 1 << 32, Put: rows(names...)}}
		}
	}
	return map[string]way{
		"a record":            {"commit_one_v6", one(func(*state.Commit) {})},
		"one actor":           {"commit_one_v6", one(func(c *state.Commit) { c.Put = rows("x", "y") })},
		"rows of collections": {"put_v5", one(collect("x", "y"))},
		"a session":           {"commit_v10", two(func(*state.Commit) {})},
		"an agenda":           {"commit_v4", two(func(c *state.Commit) { c.Agenda = &state.Agenda{Due: 1} })},
		"collections":         {"commit_v5", two(collect("x"))},
		"a removal":           {"commit_v4", one(func(c *state.Commit) { *c = removing(0, c.Actor.Key, 1) })},
		"statements": {"commit_v4", one(func(c *state.Commit) {
			c.Statements = []state.Statement{{SQL: "select 1"}}
		})},
	}
}

// firstSQL returns the first statement that the store sends for commits.
func firstSQL(s *Store, commits []state.Commit) string {
	if c := &commits[0]; len(commits) == 1 && len(c.Statements) == 0 {
		if sql, _ := s.shortCall(c); sql != "" {
			return sql
		}
	}
	sql, _ := s.commitCall(commits)
	return sql
}

// TestAnswersAwaitStandby checks the third guarantee of state.Store. Without the standby, no request may get an answer.
func TestAnswersAwaitStandby(t *testing.T) {
	t.Parallel()
	server := pgtest.NewAlone(t)
	s, err := Open(deadline(t), server.Conn)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := errors.Join(s.Bind(deadline(t), "cluster"), sealOf(t, s, 0, older), sealOf(t, s, 1, older)); err != nil {
		t.Fatal(err)
	}
	ways := waysOfCommitting()
	for name := range ways {
		first := writing(0, name, 0)
		first.Collections = []state.CollectionChange{{Collection: 1 << 32, Put: []state.Row{{Name: "first"}}}}
		mustCommit(t, s, first, writing(1, name, 0))
	}
	for n := range 2 * readAhead / (1 << 20) {
		large := state.Commit{Actor: actorOf(0, fmt.Sprint(n)), Fence: older, Record: make([]byte, 1<<20)}
		large.PutIndex = []state.IndexEntry{{Index: "i", Value: "v"}}
		mustCommit(t, s, large)
	}

	wantNoAnswer := func(what string, request func(context.Context) error) {
		t.Helper()
		if err := server.CancellingWaits(t, request); !errors.Is(err, pgclient.ErrUnreplicated) {
			t.Errorf("%s: got %v, want no answer without the standby", what, err)
		}
	}
	committing := func(commits ...state.Commit) func(context.Context) error {
		return func(ctx context.Context) error { return s.Commit(ctx, commits) }
	}
	sealing := func(f state.Fence) func(context.Context) error {
		return func(ctx context.Context) error {
			return s.Seal(ctx, []state.Seal{{Shard: actorOf(0, "").Shard, Fence: f}})[0]
		}
	}
	reading := func(limit int) func(context.Context) error {
		return func(ctx context.Context) error {
			return s.Read(ctx, state.Range{Kind: "k", Index: "i", Limit: limit}, "", func(state.FoundActor) bool {
				t.Error("Read has yielded an actor")
				return false
			})
		}
	}

	server.WithoutStandby(t, func() {
		for name, w := range ways {
			commits := w.commits(name)
			if sql := firstSQL(s, commits); !strings.Contains(sql, w.function) {
				t.Errorf("%s: the commit takes another way: %s", name, sql)
			}
			wantNoAnswer(name, committing(commits...))
			wantNoAnswer(name+", with a conflict", committing(commits...))
		}
		wantNoAnswer("a new actor", committing(writing(0, "new", 0)))
		wantNoAnswer("a new actor, with a conflict", committing(writing(0, "new", 0)))
		wantNoAnswer("a check", committing(checking(0, "new", 1)))
		wantNoAnswer("a check of a missing actor", committing(checking(0, "missing", 0)))
		wantNoAnswer("a shard without a fence", committing(writing(2, "new", 0)))

		wantNoAnswer("a seal", sealing(newer))
		wantNoAnswer("a repeated seal", sealing(newer))
		wantNoAnswer("a refused seal", sealing(older))
		for name, w := range ways {
			wantNoAnswer(name+", fenced", committing(w.commits(name)...))
		}

		all := state.Range{Kind: "k", Index: "i", Limit: 100}
		wantNoAnswer("a repeated binding", func(ctx context.Context) error { return s.Bind(ctx, "cluster") })
		wantNoAnswer("Find", func(ctx context.Context) error {
			_, err := s.Find(ctx, all)
			return err
		})
		wantNoAnswer("Count", func(ctx context.Context) error {
			_, err := s.Count(ctx, all)
			return err
		})
		wantNoAnswer("a query of the program", func(ctx context.Context) error {
			return s.encoder.ReadTables(ctx, nil, "select", nil, func(pgx.Rows) error { return nil })
		})
		wantNoAnswer("a small Read", reading(1))
		wantNoAnswer("a large Read", reading(100))
	})

	if _, ok := errors.AsType[*state.ConflictError](s.Commit(deadline(t), []state.Commit{writing(1, "a session", 1)})); !ok {
		t.Error("the commits have not become visible without the standby")
	}
}
