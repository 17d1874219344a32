//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/state"
)

// This file tests commits of several actors. In each test, the shards 0 and 1 are sealed, and have the actors a and c at version 1.

func actorOf(shard uint32, key string) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: "k", Number: shard}, Key: key}
}

// writing returns a commit whose record and row name its actor and the new version.
func writing(shard uint32, key string, version uint64) state.Commit {
	c := aCommit(older, version, fmt.Sprint(shard, key, version+1))
	c.Actor = actorOf(shard, key)
	return c
}

func checking(shard uint32, key string, version uint64) state.Commit {
	return state.Commit{Actor: actorOf(shard, key), Fence: older, Version: version, Check: true}
}

func removing(shard uint32, key string, version uint64) state.Commit {
	return state.Commit{Actor: actorOf(shard, key), Fence: older, Version: version, Remove: true}
}

func underFence(f state.Fence, c state.Commit) state.Commit {
	c.Fence = f
	return c
}

func openWithActors(t *testing.T, adjust ...func(*pgxpool.Config)) *Store {
	t.Helper()
	s := open(t, newSchema(t), adjust...)
	seals := []state.Seal{{Shard: actorOf(0, "").Shard, Fence: older}, {Shard: actorOf(1, "").Shard, Fence: older}}
	if err := errors.Join(s.Seal(deadline(t), seals)...); err != nil {
		t.Fatal(err)
	}
	mustCommit(t, s, writing(0, "a", 0), writing(0, "c", 0), writing(1, "a", 0), writing(1, "c", 0))
	return s
}

// wantActors checks all stored actors. want has the shard, the key and the version of each, which must also be its record and its row.
func wantActors(t *testing.T, s *Store, want string) {
	t.Helper()
	a := admin(t)
	for _, sql := range []string{
		"select string_agg(concat(shard, encode(key, 'escape'), version), ' ' order by shard, key) from {schema}.actors",
		"select string_agg(encode(record, 'escape'), ' ' order by shard, key) from {schema}.actors",
		"select string_agg(encode(value, 'escape'), ' ' order by shard, key) from {schema}.actor_rows",
	} {
		var got string
		if err := a.QueryRow(a.ctx, inSchema(s.schema, sql)).Scan(&got); err != nil {
			t.Fatal(err)
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", sql, got, want)
		}
	}
}

func conflictAt(shard uint32, key string, expected uint64) error {
	return &state.ConflictError{Actor: actorOf(shard, key), Expected: expected}
}

func fencedAt(shard uint32, current state.Fence) error {
	return &state.FencedError{Shard: actorOf(shard, "").Shard, Current: current}
}

// TestRefusedCommitWritesNothing checks that the first reason in the order of the commits is named, and that no trigger sees a row.
func TestRefusedCommitWritesNothing(t *testing.T) {
	t.Parallel()
	s := openWithActors(t)
	a := admin(t)
	a.exec(inSchema(s.schema, `create sequence {schema}.seen;
		create function {schema}.see() returns trigger language plpgsql as $$ begin perform nextval('{schema}.seen'); return new; end $$;
		create trigger see before insert or update on {schema}.actors for each row execute function {schema}.see()`))
	const seen = "select count(*) from {schema}.seen where is_called"
	otherSession := state.Fence{Epoch: older.Epoch, Session: "other"}

	for name, c := range map[string]struct {
		wrong []state.Commit
		want  error
	}{
		"missing actor":            {[]state.Commit{writing(1, "b", 1)}, conflictAt(1, "b", 1)},
		"wrong version":            {[]state.Commit{writing(1, "a", 2)}, conflictAt(1, "a", 2)},
		"largest version":          {[]state.Commit{writing(1, "a", 1<<63-1)}, conflictAt(1, "a", 1<<63-1)},
		"version above bigint":     {[]state.Commit{writing(1, "b", 1<<63)}, conflictAt(1, "b", 1<<63)},
		"created before":           {[]state.Commit{writing(1, "a", 0)}, conflictAt(1, "a", 0)},
		"check of another version": {[]state.Commit{checking(1, "a", 2)}, conflictAt(1, "a", 2)},
		"check of absence":         {[]state.Commit{checking(1, "a", 0)}, conflictAt(1, "a", 0)},
		"removal of missing actor": {[]state.Commit{removing(1, "b", 1)}, conflictAt(1, "b", 1)},
		"wrong epoch":              {[]state.Commit{underFence(newer, writing(1, "a", 1))}, fencedAt(1, older)},
		"wrong session":            {[]state.Commit{underFence(otherSession, writing(1, "a", 1))}, fencedAt(1, older)},
		"two fences of one shard":  {[]state.Commit{underFence(newer, writing(0, "c", 1))}, fencedAt(0, older)},
		"no fence":                 {[]state.Commit{writing(2, "a", 0)}, fencedAt(2, state.Fence{})},
		"fence and version of one": {[]state.Commit{underFence(newer, writing(1, "a", 2))}, fencedAt(1, older)},
		"version before fence":     {[]state.Commit{writing(1, "a", 2), underFence(newer, writing(0, "c", 1))}, conflictAt(1, "a", 2)},
		"fence before version":     {[]state.Commit{underFence(newer, writing(1, "a", 1)), writing(0, "c", 2)}, fencedAt(1, older)},
		"two versions":             {[]state.Commit{writing(1, "c", 0), writing(0, "c", 2)}, conflictAt(1, "c", 0)},
		"two fences":               {[]state.Commit{writing(2, "a", 0), underFence(newer, writing(1, "a", 1))}, fencedAt(2, state.Fence{})},
	} {
		commits := append([]state.Commit{writing(0, "a", 1)}, c.wrong...)
		if err := s.Commit(deadline(t), commits); !reflect.DeepEqual(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
		commits = append(commits, writing(0, "b", 0))
		if err := s.Commit(deadline(t), commits); !reflect.DeepEqual(err, c.want) {
			t.Errorf("%s, beside a new actor: got %v, want %v", name, err, c.want)
		}
	}

	wantActors(t, s, "0a1 0c1 1a1 1c1")
	if a.number(inSchema(s.schema, seen)) != 0 {
		t.Error("a trigger has seen a row of a refused commit")
	}
	mustCommit(t, s, writing(0, "a", 1), writing(0, "b", 0))
	if a.number(inSchema(s.schema, seen)) == 0 {
		t.Error("the trigger does not notice rows")
	}
}

// TestCommitOfAllSorts mixes all sorts of commits. Positions of rows repeat in the partitions.
func TestCommitOfAllSorts(t *testing.T) {
	t.Parallel()
	for name, layout := range map[string]string{
		"one table": "select",
		"partitions": `alter table {schema}.actors rename to before;
			create table {schema}.actors (like {schema}.before including all) partition by list (shard);
			create table {schema}.actors_0 partition of {schema}.actors for values in (0);
			create table {schema}.actors_1 partition of {schema}.actors for values in (1);
			insert into {schema}.actors table {schema}.before; drop table {schema}.before cascade`,
	} {
		t.Run(name, func(t *testing.T) {
			s := openWithActors(t)
			a := admin(t)
			a.exec(inSchema(s.schema, layout))

			mustCommit(t, s, writing(1, "c", 1), checking(1, "b", 0), writing(0, "b", 0), checking(0, "c", 1), removing(0, "a", 1))
			wantActors(t, s, "0b1 0c1 1a1 1c2")

			const writers = `select count(distinct xmin::text) from (select xmin from {schema}.actors where version = 2
				union all select xmin from {schema}.actor_rows where value = '1c2') written`
			if n := a.number(inSchema(s.schema, writers)); n != 1 {
				t.Errorf("the commit has used %d transaction IDs, want 1", n)
			}

			mustCommit(t, s, writing(1, "a", 1), writing(0, "c", 1))
			wantActors(t, s, "0b1 0c2 1a2 1c2")
		})
	}
}

// TestCommitAfterWaiting lets a commit wait for another transaction. It must judge and write the rows as that one has left them.
func TestCommitAfterWaiting(t *testing.T) {
	t.Parallel()
	const lockFirst = "select from {schema}.actors where shard = 0 and key = 'a' for update;"
	for name, c := range map[string]struct {
		meanwhile string
		want      error
		stored    string
	}{
		"moved": {"update {schema}.actors set record = record", nil, "0a2 0b1 0c1 1a2 1c1"},
		"changed": {`update {schema}.actors set version = 2, record = '1a2' where record = '1a1';
			update {schema}.actor_rows set value = '1a2' where value = '1a1'`, conflictAt(1, "a", 1), "0a1 0c1 1a2 1c1"},
		"removed": {`delete from {schema}.actors where record = '1a1';
			delete from {schema}.actor_rows where value = '1a1'`, conflictAt(1, "a", 1), "0a1 0c1 1c1"},
		"created": {`insert into {schema}.actors values ('k', 0, 'b', 1, '0b1');
			insert into {schema}.actor_rows values ('k', 0, 'b', 'row', '0b1')`, conflictAt(0, "b", 0), "0a1 0b1 0c1 1a1 1c1"},
		"sealed": {"update {schema}.fences set epoch = 8, session = 'new owner' where shard = 1", fencedAt(1, newer), "0a1 0c1 1a1 1c1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := openWithActors(t)
			other := admin(t)
			watch := admin(t)
			other.exec(inSchema(s.schema, "begin;"+lockFirst+c.meanwhile))

			done := make(chan error, 1)
			go func() {
				done <- s.Commit(deadline(t), []state.Commit{writing(1, "a", 1), writing(0, "b", 0), writing(0, "a", 1)})
			}()
			until(t, "the commit waits", func() bool { return watch.waiting(s.schema) == 1 })
			other.exec("commit")

			if err := <-done; !reflect.DeepEqual(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
			wantActors(t, s, c.stored)
		})
	}
}

// TestLockOrderOfRefusedCommit checks that wrong versions do not change the order of the locks: first the stored actors, and then the
// keys of new ones. Each other order could cause a deadlock with a commit that is right.
func TestLockOrderOfRefusedCommit(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		wrong state.Commit
		later string // takes a lock that comes behind that of actor c of shard 0
	}{
		"missing actor": {writing(0, "b", 1), "insert into {schema}.actors values ('k', 0, 'b', 1, '')"},
		"stored actor":  {writing(0, "c", 0), "select from {schema}.actors where shard = 1 for update"},
	} {
		t.Run(name, func(t *testing.T) {
			s := withoutShortWays(openWithActors(t)) // commit_v10 refuses without a lock
			other := admin(t)
			watch := admin(t)
			other.exec(inSchema(s.schema, "begin; select from {schema}.actors where shard = 0 and key = 'c' for update"))
			commits := []state.Commit{writing(1, "a", 1), c.wrong}
			if c.wrong.Actor != actorOf(0, "c") {
				commits = append(commits, writing(0, "c", 1))
			}

			done := make(chan error, 1)
			go func() { done <- s.Commit(deadline(t), commits) }()
			until(t, "the commit waits", func() bool { return watch.waiting(s.schema) == 1 })
			if _, err := other.Exec(other.ctx, inSchema(s.schema, "set local lock_timeout = '200ms';"+c.later)); err != nil {
				t.Errorf("the commit holds a later lock: %v", err)
			}
			other.exec("rollback")

			if conflict, ok := errors.AsType[*state.ConflictError](<-done); !ok || conflict.Actor != c.wrong.Actor {
				t.Errorf("got %v, want a conflict at %v", conflict, c.wrong.Actor)
			}
		})
	}
}

// TestSkippedUpdateFails checks that a commit is not acknowledged if a trigger of an administrator drops one of its rows.
func TestSkippedUpdateFails(t *testing.T) {
	t.Parallel()
	s := openWithActors(t)
	admin(t).exec(inSchema(s.schema, `create function {schema}.skip() returns trigger language plpgsql as $$ begin return null; end $$;
		create trigger skip before update on {schema}.actors for each row when (new.shard = 1) execute function {schema}.skip()`))

	err := s.Commit(deadline(t), []state.Commit{writing(0, "a", 1), writing(1, "a", 1)})
	if err == nil || !strings.Contains(err.Error(), "check the triggers") {
		t.Errorf("got %v, want an error that names triggers", err)
	}
	wantActors(t, s, "0a1 0c1 1a1 1c1")
}
