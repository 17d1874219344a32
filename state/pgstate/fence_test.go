//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// held is a commit that the test delays. The server has compared its fence and version, and now the commit waits for a
// lock that a transaction of the test holds.
type held struct {
	done chan error
	hold *raw
}

// holdCommit starts c, a commit that writes aCommit's row, and waits until it is blocked.
func holdCommit(t *testing.T, s *Store, ctx context.Context, c state.Commit) *held {
	t.Helper()
	return hold(t, s, ctx, holdRow, c)
}

// holdRow locks aCommit's row.
const holdRow = `insert into {schema}.actor_rows (kind, shard, key, name, value) values ($1, $2, $3, 'row', '')
	on conflict (kind, shard, key, name) do update set value = ''`

// holdAgenda is like holdCommit, but blocks the agenda, which is written last.
func holdAgenda(t *testing.T, s *Store, ctx context.Context, c state.Commit) *held {
	t.Helper()
	return hold(t, s, ctx, `insert into {schema}.agendas (kind, shard, key, due, dead) values ($1, $2, $3, 0, 0)
		on conflict (kind, shard, key) do update set due = 0`, c)
}

// hold starts commits and blocks them. The SQL statement locks a row that the first commit writes.
func hold(t *testing.T, s *Store, ctx context.Context, sql string, commits ...state.Commit) *held {
	t.Helper()
	h := &held{make(chan error, 1), admin(t)}
	h.hold.exec("begin")
	a := commits[0].Actor
	h.hold.exec(inSchema(s.schema, sql), []byte(a.Shard.Kind), int64(a.Shard.Number), []byte(a.Key))
	go func() { h.done <- s.Commit(ctx, commits) }()
	watch := admin(t)
	until(t, "the commit waits", func() bool { return watch.waiting(s.schema) == 1 })
	return h
}

// release unblocks the commit.
func (h *held) release() { h.hold.exec("rollback") }

// TestSealWaitsForCommit starts a seal while a commit under the old fence is running. The commit must be visible when
// Seal returns, or never.
func TestSealWaitsForCommit(t *testing.T) { inEachWay(t, testSealWaitsForCommit) }

func testSealWaitsForCommit(t *testing.T, s *Store) {
	watch := admin(t)
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "first"))
	h := holdCommit(t, s, deadline(t), aCommit(older, 1, "second"))

	sealed := make(chan error, 1)
	go func() { sealed <- seal(s, deadline(t), newer) }()
	returned := false
	until(t, "the seal waits too, or has returned", func() bool {
		select {
		case err := <-sealed:
			sealed <- err
			returned = true
		default:
		}
		return returned || watch.waiting(s.schema) == 2
	})
	var before state.Snapshot
	if returned {
		var err error
		if before, err = s.Load(deadline(t), aCommit(newer, 0, "").Actor, newer); err != nil {
			t.Fatal(err)
		}
	}
	h.release()
	committed := <-h.done
	if err := <-sealed; err != nil {
		t.Fatal(err)
	}
	if returned {
		after, err := s.Load(deadline(t), aCommit(newer, 0, "").Actor, newer)
		if err != nil {
			t.Fatal(err)
		}
		t.Fatalf("Seal returned while a commit of the old epoch was under way; Commit = %v; the new owner saw version %d, and then %d",
			committed, before.Version, after.Version)
	}
	if committed != nil {
		t.Errorf("Commit = %v", committed)
	}
	wantRecord(t, s, newer, 2, "second")
	var fenced *state.FencedError
	if err := s.Commit(deadline(t), []state.Commit{aCommit(older, 2, "third")}); !errors.As(err, &fenced) || fenced.Current != newer {
		t.Errorf("a commit of the old epoch after the seal: %v", err)
	}
}

// TestCommitWaitsForSeal checks that a commit that starts during a seal is refused, and that the error names the new
// fence.
func TestCommitWaitsForSeal(t *testing.T) { inEachWay(t, testCommitWaitsForSeal) }

func testCommitWaitsForSeal(t *testing.T, s *Store) {
	under := admin(t)
	watch := admin(t)
	mustSeal(t, s, older)
	under.exec("begin")
	under.exec(s.sql.seal, [][]byte{[]byte(testShard.Kind)}, []int64{int64(testShard.Number)},
		[]string{encodeEpoch(newer.Epoch)}, [][]byte{[]byte(newer.Session)}, false)
	done := make(chan error, 1)
	go func() { done <- s.Commit(deadline(t), []state.Commit{aCommit(older, 0, "late")}) }()
	until(t, "the commit waits", func() bool { return watch.waiting(s.schema) == 1 })
	under.exec("commit")
	var fenced *state.FencedError
	if err := <-done; !errors.As(err, &fenced) || fenced.Current != newer {
		t.Errorf("Commit = %v, want one fenced by the new owner", err)
	}
	wantRecord(t, s, newer, 0, "")
}

// TestSealAmongCommits checks that an old owner cannot block a seal with a continuous stream of commits. Each commit
// locks the fence before the previous one releases it.
func TestSealAmongCommits(t *testing.T) {
	t.Parallel()
	t.Run("quick ones", func(t *testing.T) { testSealAmongCommits(t, nil) })
	t.Run("longer than an attempt", func(t *testing.T) {
		testSealAmongCommits(t, []state.Statement{{SQL: "select pg_sleep(0.5 + random() / 2)"}})
	})
}

// testSealAmongCommits adds the statements to each commit after the first ones.
func testSealAmongCommits(t *testing.T, statements []state.Statement) {
	t.Parallel()
	s := open(t, newSchema(t))
	ctx := deadline(t)
	mustSeal(t, s, older)
	const writers = 8
	ready := make(chan struct{}, writers)
	ends := make([]error, writers)
	var wg sync.WaitGroup
	for i := range writers {
		wg.Go(func() {
			c := aCommit(older, 0, "r")
			c.Actor.Key = fmt.Sprint("actor ", i)
			for ; ends[i] == nil; c.Version++ {
				if c.Version == 3 {
					ready <- struct{}{}
				}
				if c.Version == 2 {
					c.Statements = statements
				}
				ends[i] = s.Commit(ctx, []state.Commit{c})
			}
		})
	}
	for range writers {
		<-ready
	}
	began := time.Now()
	patience := 40 * time.Second // the writers go on for longer
	if thorough.On() {
		patience = 10 * time.Second
	}
	soon, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	err := seal(s, soon, newer)
	t.Logf("the seal took %v among %d writers", time.Since(began), writers)
	if err != nil {
		t.Error(err)
		mustSeal(t, open(t, s.schema), state.Fence{Epoch: 1 << 40, Session: "end"})
	}
	wg.Wait()
	for i, err := range ends {
		var fenced *state.FencedError
		if !errors.As(err, &fenced) {
			t.Errorf("writer %d ended with %v", i, err)
		}
	}
}

// TestSealTakesTheTable checks a seal that is overtaken. The lock of the row passes from one transaction to the next without a gap, so only
// the lock of the table ends that.
func TestSealTakesTheTable(t *testing.T) {
	t.Parallel()
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	share := inSchema(s.schema, "begin; select from {schema}.fences for share")
	holder, next, watch := admin(t), admin(t), admin(t)
	holder.exec(share)
	sealed := make(chan error, 1)
	go func() { sealed <- seal(s, deadline(t), newer) }()

	until(t, "the seal has returned", func() bool {
		shared := make(chan error, 1)
		go func() {
			_, err := next.Exec(next.ctx, share)
			shared <- err
		}()
		until(t, "the next transaction has the row, or waits for the table", func() bool {
			return len(shared) > 0 || watch.awaitingTable(s.schema) > 1
		})
		holder.exec("rollback")
		if err := <-shared; err != nil {
			t.Fatal(err)
		}
		holder, next = next, holder
		return len(sealed) > 0
	})
	holder.exec("rollback")
	if err := <-sealed; err != nil {
		t.Error(err)
	}
}

// awaitingTable returns the number of connections that wait for a lock of the table fences.
func (r *raw) awaitingTable(schema string) int {
	r.Helper()
	return r.number("select count(*) from pg_locks where locktype = 'relation' and not granted and relation = $1::regclass", schema+".fences")
}

// TestBlockedSealStopsNoOthers lets a seal wait for a blocked commit: one of its shard, and one of another shard of the old owner.
func TestBlockedSealStopsNoOthers(t *testing.T) {
	t.Parallel()
	for name, blocked := range map[string][]state.Commit{
		"the shard":   {writing(1, "a", 1)},
		"the session": {writing(0, "a", 1), writing(0, "c", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openWithActors(t)
			third := state.Fence{Epoch: 1, Session: "third owner"}
			if err := sealOf(t, s, 2, third); err != nil {
				t.Fatal(err)
			}
			watch := admin(t)
			h := hold(t, s, deadline(t), holdRow, blocked...)
			sealed := make(chan error, 1)
			go func() { sealed <- sealOf(t, s, 1, newer) }()

			const waitingSeal = `select coalesce(min((extract(epoch from xact_start) * 1e6)::bigint), 0) from pg_stat_activity
				where application_name = $1 and wait_event_type = 'Lock' and query like '%seal_v4%'`
			attempts := map[int]bool{0: true}
			var version uint64
			until(t, "the seal has made five attempts", func() bool {
				if watch.awaitingTable(s.schema) > 0 {
					t.Fatal("the seal waits for the table, and holds back the commits of all nodes")
				}
				mustCommit(t, s, underFence(third, writing(2, "a", version)))
				version++
				attempts[watch.number(waitingSeal, s.schema)] = true
				return len(attempts) > 5
			})
			h.release()
			if err := errors.Join(<-h.done, <-sealed); err != nil {
				t.Error(err)
			}
		})
	}
}

// TestSealLeavesTheTable checks a seal that asks for the table just after a commit has got blocked.
func TestSealLeavesTheTable(t *testing.T) {
	t.Parallel()
	s := openWithActors(t)
	h := hold(t, s, deadline(t), holdRow, writing(0, "a", 1))
	_, err := s.sendSeals(deadline(t), []state.Seal{{Shard: actorOf(1, "").Shard, Fence: newer}}, true)
	if pgclient.Code(err) != lockNotAvailable {
		t.Errorf("got %v, want the end of its wait", err)
	}
	h.release()
	if err := <-h.done; err != nil {
		t.Error(err)
	}
}

// TestSealIsBounded checks a seal that takes long without a long wait for one lock, as among the commits of many shards.
func TestSealIsBounded(t *testing.T) {
	t.Parallel()
	s := open(t, newSchema(t), func(c *pgxpool.Config) { c.MaxConns = 1 })
	admin(t).exec(inSchema(s.schema, `create function {schema}.slow() returns trigger language plpgsql as $$ begin
  perform pg_sleep(3600) where not exists (select from pg_locks where relation = tg_relid and mode = 'ExclusiveLock' and pid = pg_backend_pid());
  return null;
end $$; create trigger slow before insert on {schema}.fences execute function {schema}.slow()`))
	mustSeal(t, s, older)
	admin(t).exec(inSchema(s.schema, "drop trigger slow on {schema}.fences"))
	mustSeal(t, s, newer)
	if limit, err := pgclient.Query(deadline(t), s.connections, pgclient.One[string], "select current_setting('statement_timeout')"); limit != "0" {
		t.Errorf("after a seal, the connection has the timeout %s: %v", limit, err)
	}
}

// TestLockOrder checks that a commit locks rows in ascending order of shards, whatever the order of the group. A
// deadlock would not fail the test, because the store retries. So the test looks at the locks: while the lowest one is
// blocked, no other is held.
func TestLockOrder(t *testing.T) {
	t.Parallel()
	const shards = 20
	for name, c := range map[string]struct {
		written   bool
		checked   int // one of this many commits is a check
		take, try string
	}{
		"fences":              {true, shards, "update {schema}.fences set epoch = epoch where shard = 0", "select from {schema}.fences where shard > 0 for update skip locked"},
		"fences of checks":    {true, 2, "update {schema}.fences set epoch = epoch where shard = 0", "select from {schema}.fences where shard > 0 for update skip locked"},
		"actors":              {true, shards, "select from {schema}.actors where shard = 0 for update", "select from {schema}.actors where shard > 0 for update skip locked"},
		"actors of a session": {true, shards, "select from {schema}.actors where shard = 0 for update", "select from {schema}.actors where shard > 0 for update skip locked"},
		"checked actors":      {true, 2, "select from {schema}.actors where shard = 0 for update", "select from {schema}.actors where shard > 0 for update skip locked"},
		"new actors": {false, shards, "insert into {schema}.actors values ('k', 0, 'a', 1, '')",
			"insert into {schema}.actors select 'k', n, 'a', 1, '' from generate_series(1, 19) n returning shard"},
		"checked and new actors": {false, 2, "insert into {schema}.actors values ('k', 0, 'a', 1, '')",
			"insert into {schema}.actors select 'k', n, 'a', 1, '' from generate_series(1, 19) n returning shard"},
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, newSchema(t))
			if name != "actors of a session" {
				s = withoutSessionLock(s)
			}
			taking := admin(t)
			trying := admin(t)
			watch := admin(t)
			var seals []state.Seal
			var group []state.Commit
			for n := range uint32(shards) {
				shard := state.Shard{Kind: "k", Number: shards - 1 - n}
				seals = append(seals, state.Seal{Shard: shard, Fence: older})
				group = append(group, state.Commit{Actor: state.Actor{Shard: shard, Key: "a"}, Fence: older})
			}
			if err := errors.Join(s.Seal(deadline(t), seals)...); err != nil {
				t.Fatal(err)
			}
			if c.written {
				mustCommit(t, s, group...)
				for i := range group {
					group[i].Version = 1
				}
			}
			for i := c.checked - 1; i < shards-1; i += c.checked {
				group[i].Check = true
			}
			taking.exec("begin")
			taking.exec(inSchema(s.schema, c.take))
			done := make(chan error, 1)
			go func() { done <- s.Commit(deadline(t), group) }()
			until(t, "the commit waits", func() bool { return watch.waiting(s.schema) == 1 })
			trying.exec("set lock_timeout = '1s'")
			trying.exec("begin")
			if tag, err := trying.Exec(trying.ctx, inSchema(s.schema, c.try)); err != nil || tag.RowsAffected() != shards-1 {
				t.Errorf("%d of %d others are free: %v", tag.RowsAffected(), shards-1, err)
			}
			trying.exec("rollback")
			taking.exec("rollback")
			if err := <-done; err != nil {
				t.Error(err)
			}
		})
	}
}

// TestTwoCreate runs two commits that create the same actor. An actor that does not exist cannot be locked, so the
// second commit notices the conflict only when it writes.
func TestTwoCreate(t *testing.T) { inEachWay(t, testTwoCreate) }

func testTwoCreate(t *testing.T, s *Store) {
	watch := admin(t)
	mustSeal(t, s, older)
	h := holdCommit(t, s, deadline(t), aCommit(older, 0, "first"))
	second := aCommit(older, 0, "second")
	second.Put = nil
	done := make(chan error, 1)
	go func() { done <- s.Commit(deadline(t), []state.Commit{second}) }()
	until(t, "both wait", func() bool { return watch.waiting(s.schema) == 2 })
	h.release()
	if err := <-h.done; err != nil {
		t.Error(err)
	}
	var conflict *state.ConflictError
	if err := <-done; !errors.As(err, &conflict) {
		t.Errorf("the second commit: %v, want a *ConflictError", err)
	}
	wantRecord(t, s, older, 1, "first")
}

// TestCheckHolds checks that checked actors do not change while a commit is running. If two commits each check the
// actor that the other one writes, the second commit is refused, even if neither actor exists yet.
func TestCheckHolds(t *testing.T) {
	for version := range uint64(2) {
		t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
			s := open(t, newSchema(t))
			watch := admin(t)
			mustSeal(t, s, older)
			first := aCommit(older, version, "first")
			second := first
			second.Actor.Key = "b"
			second.Put = nil
			if version > 0 {
				a := first
				b := second
				a.Version = 0
				b.Version = 0
				mustCommit(t, s, a, b)
			}
			check := func(c state.Commit) state.Commit {
				return state.Commit{Actor: c.Actor, Fence: c.Fence, Version: c.Version, Check: true}
			}
			h := hold(t, s, deadline(t), holdRow, first, check(second))
			done := make(chan error, 1)
			go func() { done <- s.Commit(deadline(t), []state.Commit{second, check(first)}) }()
			until(t, "both wait", func() bool { return watch.waiting(s.schema) == 2 })
			h.release()
			if err := <-h.done; err != nil {
				t.Error(err)
			}
			var conflict *state.ConflictError
			if err := <-done; !errors.As(err, &conflict) || conflict.Actor != first.Actor {
				t.Errorf("the second commit: %v, want a conflict at actor a", err)
			}
		})
	}
}

// TestSealWaitsForCheck checks that a seal also waits for commits that only check an actor of the shard.
func TestSealWaitsForCheck(t *testing.T) {
	s := open(t, newSchema(t))
	watch := admin(t)
	mustSeal(t, s, older)
	other := state.Shard{Kind: testShard.Kind, Number: 1}
	if err := errors.Join(s.Seal(deadline(t), []state.Seal{{Shard: other, Fence: older}})...); err != nil {
		t.Fatal(err)
	}
	h := hold(t, s, deadline(t), holdRow, aCommit(older, 0, "r"),
		state.Commit{Actor: state.Actor{Shard: other, Key: "c"}, Fence: older, Check: true})
	sealed := make(chan error, 1)
	go func() { sealed <- errors.Join(s.Seal(deadline(t), []state.Seal{{Shard: other, Fence: newer}})...) }()
	until(t, "the seal waits too", func() bool { return watch.waiting(s.schema) == 2 })
	h.release()
	if err := errors.Join(<-h.done, <-sealed); err != nil {
		t.Error(err)
	}
}
