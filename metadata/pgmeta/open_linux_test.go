//go:build slow

package pgmeta

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/metatest"
	"github.com/cajun-go/cajun/state/pgstate"
)

// startTogether opens both stores of ten nodes at once, in one schema that does not exist.
func startTogether(t *testing.T, adjust func(*pgxpool.Config)) {
	schema := pgtest.Schema(t)
	var nodes sync.WaitGroup
	for range 10 {
		cfg := pgtest.Config(t, schema)
		adjust(cfg)
		nodes.Go(func() {
			s, err := OpenConfig(pgtest.Deadline(t), cfg, WithSchema(schema))
			if err != nil {
				t.Error(err)
				return
			}
			if _, err = s.List(pgtest.Deadline(t), ""); err != nil {
				t.Error(err)
			}
			if err := s.Close(); err != nil {
				t.Error(err)
			}
		})
		nodes.Go(func() {
			s, err := pgstate.OpenConfig(pgtest.Deadline(t), cfg, pgstate.WithSchema(schema))
			if err != nil {
				t.Error(err)
				return
			}
			if err := errors.Join(s.Bind(pgtest.Deadline(t), "id"), s.Close()); err != nil {
				t.Error(err)
			}
		})
	}
	nodes.Wait()
}

func TestStartTogether(t *testing.T) {
	t.Parallel()
	startTogether(t, func(*pgxpool.Config) {})
	startTogether(t, func(c *pgxpool.Config) {
		c.ConnConfig.RuntimeParams["default_transaction_isolation"] = "repeatable read"
	})
}

// TestPooler uses a pooler in transaction mode, which may send each statement over another connection to the server.
func TestPooler(t *testing.T) {
	through := pgtest.NewPooler(t)
	startTogether(t, through)
	t.Run("conformance", func(t *testing.T) {
		thorough.Only(t, "the suite takes long")
		metatest.Run(t, func(t testing.TB) metadata.Store {
			schema := pgtest.Schema(t)
			return compacter{open(t, schema, through), t, schema}
		})
	})
}

// TestReadOnly checks that Open refuses a server that does not accept writes, such as a standby. If a server changes to
// that, reads still work, and a commit fails with the reason. That error alone is no sign of a full store.
func TestReadOnly(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	var readOnly atomic.Bool
	s := open(t, schema, func(c *pgxpool.Config) {
		c.PrepareConn = func(ctx context.Context, c *pgx.Conn) (bool, error) {
			if !readOnly.Load() {
				return true, nil
			}
			_, err := c.Exec(ctx, "set default_transaction_read_only = on")
			return err == nil, err
		}
	})
	put(t, s, "k", "v", 0)
	readOnly.Store(true)
	_, err := s.Commit(pgtest.Deadline(t), metadata.Txn{Then: []metadata.Op{metadata.Delete("k")}})
	if err == nil || errors.Is(err, metadata.ErrFull) || !strings.Contains(err.Error(), "was not applied") || !strings.Contains(err.Error(), "read-only") {
		t.Errorf("Commit: %v", err)
	}
	if _, found, err := s.Get(pgtest.Deadline(t), "k"); !found || err != nil {
		t.Errorf("Get: found %v, %v", found, err)
	}
	cfg := pgtest.Config(t, schema)
	cfg.ConnConfig.RuntimeParams["default_transaction_read_only"] = "on"
	_, err = OpenConfig(pgtest.Deadline(t), cfg, WithSchema(schema))
	if err == nil || !strings.Contains(err.Error(), "give it more disk space") {
		t.Errorf("Open: %v", err)
	}
}

// TestPlainRole checks that the store works with a role that may use the schema but create nothing.
func TestPlainRole(t *testing.T) {
	t.Parallel()
	pgtest.Private(t)
	schema := pgtest.Schema(t)
	a := pgtest.Connect(t, pgtest.Server(t))
	open(t, schema)
	a.Do(pgclient.InSchema(schema, `create role cajun_meta login;
grant usage on schema {schema} to cajun_meta;
grant select, insert, update, delete on all tables in schema {schema} to cajun_meta;
grant execute on all functions in schema {schema} to cajun_meta`))
	t.Cleanup(func() { pgtest.Connect(t, pgtest.Server(t)).Do("drop owned by cajun_meta; drop role cajun_meta") })
	s := open(t, schema, func(c *pgxpool.Config) { c.ConnConfig.User = "cajun_meta" })
	lease := grant(t, s, time.Hour)
	w := s.Watch(pgtest.Deadline(t), "", 1)
	wantEvent(t, w, put(t, s, "k", "", lease.ID).Revision)
	shorten(t, s, schema)
	if b := <-w; len(b.Events) != 1 || !b.Events[0].Deleted {
		t.Errorf("got %+v, want the end of the lease", b)
	}
}

// TestDump restores a dump of the schema. It contains everything that a new cluster needs.
func TestDump(t *testing.T) {
	t.Parallel()
	pgtest.Private(t)
	schema := pgtest.Schema(t)
	s := open(t, schema)
	lease := grant(t, s, time.Hour)
	r := put(t, s, "k", "v", 0)
	put(t, s, "bound", "v", lease.ID)
	dump := filepath.Join(t.TempDir(), "dump")
	run := func(name string, args ...string) {
		out, err := exec.Command(filepath.Join(pgserver.Binaries(), name), args...).CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	run("pg_dump", "--format=custom", "--schema="+schema, "--file="+dump, "--dbname="+pgtest.Server(t))
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	pgtest.Connect(t, pgtest.Server(t)).Do("drop schema " + schema + " cascade")
	run("pg_restore", "--exit-on-error", "--dbname="+pgtest.Server(t), dump)
	s = open(t, schema)
	if e, found, err := s.Get(pgtest.Deadline(t), "k"); err != nil || !found || e.Modified != r.Revision {
		t.Errorf("restored is %+v, found %v, %v", e, found, err)
	}
	shorten(t, s, schema)
	if b := <-s.Watch(pgtest.Deadline(t), "bound", r.Revision+1); len(b.Events) != 1 || !b.Events[0].Deleted {
		t.Errorf("got %+v, want the end of the restored lease", b)
	}
	if next := grant(t, s, 1e9); next.ID <= lease.ID {
		t.Errorf("lease %d after lease %d", next.ID, lease.ID)
	}
}
