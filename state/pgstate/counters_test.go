//go:build slow && linux

package pgstate

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
	"github.com/cajun-go/cajun/state/statetest"
)

func TestCounters(t *testing.T) {
	t.Parallel()
	schema := newSchema(t)
	statetest.RunCounters(t, func(t testing.TB) state.Store {
		s := open(t, schema)
		admin(t).exec(inSchema(schema, "delete from {schema}.actors; delete from {schema}.fences"))
		return s
	}, func(t testing.TB, s state.Store, version uint64) state.Store {
		admin(t).exec(inSchema(schema, "update {schema}.actors set version = $1"), int64(version))
		return s
	})
}

// TestServerCounters lets the IDs of transactions pass 10^8, 2^31 and 2^32. The OIDs of all tables are too high for an int.
func TestServerCounters(t *testing.T) {
	thorough.Only(t, "it starts a server four times")
	const schema, lead, rounds = "cajun", 10, 20
	server := pgtest.New(t, "autovacuum = off\nfsync = off")
	connect := func(t *testing.T) *site {
		cfg, err := pgxpool.ParseConfig(server.Conn)
		if err != nil {
			t.Fatal(err)
		}
		store := open(t, schema, func(c *pgxpool.Config) { c.ConnConfig = cfg.ConnConfig })
		return &site{T: t, store: store, db: &raw{pgtest.Connect(t, server.Conn), deadline(t)}, views: view.Schemas(schema)[0]}
	}
	table := withCopy(declare(t, "a.Document", document))

	version := uint64(0)
	for i, boundary := range []int64{1e8, 1 << 31, 1 << 32} {
		t.Run(fmt.Sprint(boundary), func(t *testing.T) {
			advance(t, server, boundary-lead, 1<<31+int64(i)<<20)
			s := connect(t)
			if i == 0 {
				s.put(table.Kind, "a", []byte(items(0, 100)), false)
				s.put(table.Kind, "idle", []byte(items(0, 100)), false)
				s.fill(table)
			}
			s.want(s.db, "select ('cajun.fences'::regclass::int < 0)::text", "true")
			forgotten := pgtest.Connect(t, server.Conn)
			forgotten.Do("begin; select pg_current_xact_id()")

			for round := range rounds {
				f := state.Fence{Epoch: version + 1, Session: fmt.Sprint("owner ", version)}
				mustSeal(t, s.store, f)
				mustCommit(t, s.store, aCommit(f, version, "record"))
				version++
				wantRecord(t, s.store, f, version, "record")
				s.put(table.Kind, "a", []byte(items(round+1, 100)), false)
				s.wantDecoded(table, "a change")
			}
			age, err := pgclient.Query(deadline(t), s.store.connections, pgclient.One[int64], readAge)
			if err != nil || age < 3*rounds || age > 100*rounds {
				t.Errorf("after %d rounds of three transactions, the age is %d, %v", rounds, age, err)
			}
			forgotten.Do("rollback")

			if boundary == 1<<32 { // The copy's row of this actor is so old that it seems to be from the future.
				s.put(table.Kind, "idle", []byte(items(1, 100)), false)
				s.wantDecoded(table, "a change of an old row")
			}
			s.wantExact(table)
			s.want(s.db, fmt.Sprintf("select (pg_current_xact_id()::text::bigint > %d)::text", boundary), "true")
		})
	}
}

// advance restarts a server with its next transaction ID and its next OID.
func advance(t *testing.T, server *pgserver.Server, xid, oid int64) {
	t.Helper()
	db := pgtest.Connect(t, server.Conn)
	db.Do("vacuum freeze")
	db.Do("checkpoint")
	server.Kill()

	data := filepath.Join(server.Dir, "data")
	owner, err := pgserver.Unprivileged(data)
	if err != nil {
		t.Fatal(err)
	}
	run := func(program string, args ...string) {
		cmd := exec.Command(program, args...)
		cmd.Dir = data
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: owner}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, out)
		}
	}
	if err := os.Remove(filepath.Join(data, "postmaster.pid")); err != nil {
		t.Fatal(err)
	}
	// The server expects the file for the outcome of the next transaction. Each has 2^20 outcomes of two bits.
	run("truncate", "--size=256K", fmt.Sprintf("pg_xact/%04X", xid>>20))
	run(filepath.Join(pgserver.Binaries(), "pg_resetwal"), "-f", "-x", fmt.Sprint(xid), "-u", fmt.Sprint(xid), "-o", fmt.Sprint(oid), ".")
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
}
