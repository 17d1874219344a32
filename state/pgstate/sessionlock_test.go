//go:build slow

package pgstate

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/state"
)

// This file tests commit_v10, which locks the session of its commits instead of their fences. The actors are those of commit_test.go.

// sealOf seals one shard of these actors.
func sealOf(t *testing.T, s *Store, shard uint32, f state.Fence) error {
	return s.Seal(deadline(t), []state.Seal{{Shard: actorOf(shard, "").Shard, Fence: f}})[0]
}

// sealByHand is what a node of any release sends for the first attempt of a seal, but with no limit for the wait.
const sealByHand = `insert into {schema}.fences as f values ('k', 1, 8, 'new owner')
	on conflict (kind, shard) do update set epoch = excluded.epoch, session = excluded.session where f.epoch < excluded.epoch`

// TestSessionLockHoldsSeals checks that a seal waits for a running commit, also if the trigger that it needs for that cannot fire.
func TestSessionLockHoldsSeals(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		before    string
		locksRows bool
	}{
		"default":           {"select", false},
		"role of a replica": {"set session_replication_role = replica", false},
		"trigger disabled":  {"alter table {schema}.fences disable trigger await_commits", true},
		"trigger for the origin only": {`alter table {schema}.fences enable trigger await_commits;
			set session_replication_role = replica`, true},
		"table replaced": {`alter table {schema}.fences rename to before; create table {schema}.fences (like {schema}.before including all);
			insert into {schema}.fences table {schema}.before`, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := openWithActors(t)
			mustCommit(t, s, writing(0, "c", 1), writing(1, "c", 1)) // the connection makes its plans
			sealer := admin(t)
			sealer.exec(inSchema(s.schema, c.before))
			checkSealWaits(t, s, sealer, c.locksRows)
		})
	}
}

// checkSealWaits starts a seal of shard 1 while a commit to the actors a runs. The actors c are at version 2.
func checkSealWaits(t *testing.T, s *Store, sealer *raw, locksRows bool) {
	t.Helper()
	watch := admin(t)
	h := hold(t, s, deadline(t), holdRow, writing(0, "a", 1), writing(1, "a", 1))
	free := watch.number(inSchema(s.schema, "select count(*) from (select from {schema}.fences for update skip locked) f"))
	if hasLockedRows := free < 2; hasLockedRows != locksRows {
		t.Errorf("the commit leaves %d of 2 fences without a lock", free)
	}

	pid := sealer.number("select pg_backend_pid()")
	sealed := make(chan error, 1)
	go func() {
		_, err := sealer.Exec(sealer.ctx, inSchema(s.schema, sealByHand))
		sealed <- err
	}()
	until(t, "the seal waits, or has returned", func() bool {
		return len(sealed) > 0 || watch.number("select cardinality(pg_blocking_pids($1::int))", pid) > 0
	})
	if len(sealed) > 0 {
		t.Error("the seal has returned while a commit of the old owner was running")
	}

	// The session's other shards go on meanwhile.
	mustCommit(t, s, writing(0, "b", 0))
	mustCommit(t, s, writing(0, "b", 1), writing(0, "c", 2))

	h.release()
	if err := errors.Join(<-h.done, <-sealed); err != nil {
		t.Fatal(err)
	}
	err := s.Commit(deadline(t), []state.Commit{writing(0, "a", 2), writing(1, "a", 2)})
	if want := fencedAt(1, newer); !reflect.DeepEqual(err, want) {
		t.Errorf("after the seal: got %v, want %v", err, want)
	}
	wantActors(t, s, "0a2 0b2 0c3 1a2 1c2")
}

// TestSessionLockHoldsNoOthers checks that a running commit delays no seal of another session, another schema, or a new shard.
func TestSessionLockHoldsNoOthers(t *testing.T) {
	t.Parallel()
	s := openWithActors(t)
	other := openWithActors(t)
	h := hold(t, s, deadline(t), holdRow, writing(0, "a", 1), writing(1, "a", 1))
	err := errors.Join(sealOf(t, other, 1, newer), sealOf(t, s, 2, newer), sealOf(t, s, 2, state.Fence{Epoch: 9, Session: "third owner"}))
	h.release()
	if err := errors.Join(err, <-h.done); err != nil {
		t.Error(err)
	}
}

// TestSessionLockAfterWaiting lets a commit wait for another transaction. It must judge and write the rows as that one has left them.
func TestSessionLockAfterWaiting(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		meanwhile string
		want      error
		stored    string
	}{
		"moved": {"update {schema}.actors set record = record", nil, "0a2 0c1 1a2 1c1"},
		"changed": {`update {schema}.actors set version = 2, record = '1a2' where record = '1a1';
			update {schema}.actor_rows set value = '1a2' where value = '1a1'`, conflictAt(1, "a", 1), "0a1 0c1 1a2 1c1"},
		"removed": {`delete from {schema}.actors where record = '1a1';
			delete from {schema}.actor_rows where value = '1a1'`, conflictAt(1, "a", 1), "0a1 0c1 1c1"},
		"sealed":                {sealByHand, fencedAt(1, newer), "0a1 0c1 1a1 1c1"},
		"sealed with the table": {"lock table {schema}.fences in exclusive mode;" + sealByHand, fencedAt(1, newer), "0a1 0c1 1a1 1c1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := openWithActors(t)
			other := admin(t)
			watch := admin(t)
			other.exec(inSchema(s.schema, "begin;"+c.meanwhile))

			done := make(chan error, 1)
			go func() { done <- s.Commit(deadline(t), []state.Commit{writing(1, "a", 1), writing(0, "a", 1)}) }()
			until(t, "the commit waits", func() bool { return watch.waiting(s.schema) == 1 })
			other.exec("commit")

			if err := <-done; !reflect.DeepEqual(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
			wantActors(t, s, c.stored)
		})
	}
}

// TestSessionLockOrder checks that a seal locks the sessions in one order, and only when it has all its rows. While it waits for the first
// session, it holds the row of the later shard, and no other session.
func TestSessionLockOrder(t *testing.T) {
	t.Parallel()
	for _, sessions := range [][2]string{{"x", "y"}, {"y", "x"}} {
		s := open(t, newSchema(t))
		holder, sealer, watch := admin(t), admin(t), admin(t)
		for shard, session := range sessions {
			if err := sealOf(t, s, uint32(shard), state.Fence{Epoch: 1, Session: session}); err != nil {
				t.Fatal(err)
			}
		}
		holder.exec(inSchema(s.schema, `begin; select pg_advisory_xact_lock_shared('{schema}.fences'::regclass::int, min(hashtext(encode(session, 'hex'))))
			from {schema}.fences`))

		pid := sealer.number("select pg_backend_pid()")
		sealed := make(chan error, 1)
		go func() {
			_, err := sealer.Exec(sealer.ctx, inSchema(s.schema, "update {schema}.fences set epoch = 2"))
			sealed <- err
		}()
		const locks = "select count(*) from pg_locks where pid = $1::int and locktype = 'advisory' and granted = $2"
		until(t, "the seal waits", func() bool { return watch.number(locks, pid, false) == 1 })
		held := watch.number(locks, pid, true)
		free := watch.number(inSchema(s.schema, "select count(*) from (select from {schema}.fences for share skip locked) f"))
		if held+free > 0 {
			t.Errorf("%v: the seal holds %d later sessions, and lacks %d rows", sessions, held, free)
		}
		holder.exec("rollback")
		if err := <-sealed; err != nil {
			t.Error(err)
		}
	}
}

// TestSessionLockNeedsRights checks that a role without advisory locks is refused at once, and that the advice of the error helps.
func TestSessionLockNeedsRights(t *testing.T) {
	role, plain := plainRole(t)
	inDatabase := database(t, "")
	owner := open(t, DefaultSchema, inDatabase)
	cfg := config(t, DefaultSchema)
	inDatabase(cfg)
	conn, err := pgx.ConnectConfig(deadline(t), cfg.ConnConfig)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(deadline(t))
	exec := func(sql string) {
		t.Helper()
		if _, err := conn.Exec(deadline(t), inSchema(owner.schema, sql), pgx.QueryExecModeSimpleProtocol); err != nil {
			t.Fatal(err)
		}
	}
	exec("grant usage on schema {schema} to " + role + "; grant select, insert, update, delete on all tables in schema {schema} to " + role)
	exec("grant execute on all functions in schema {schema} to " + role + "; revoke execute on function " + lockFunctions + " from public")

	plain(cfg)
	if _, err := OpenConfig(deadline(t), cfg); !errors.Is(err, state.ErrInvalid) || !strings.Contains(err.Error(), lockFunctions) {
		t.Fatalf("a role without advisory locks has got %v", err)
	}

	exec("grant execute on function " + lockFunctions + " to " + role)
	s := open(t, DefaultSchema, inDatabase, plain)
	if err := errors.Join(sealOf(t, s, 0, older), sealOf(t, s, 1, older)); err != nil {
		t.Fatal(err)
	}
	mustCommit(t, s, writing(0, "a", 0), writing(1, "a", 0))
	mustCommit(t, s, writing(0, "a", 1), writing(1, "a", 1))
	if err := sealOf(t, s, 0, newer); err != nil {
		t.Error(err)
	}
}
