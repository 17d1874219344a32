package pgtest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// NewPooler starts a pgbouncer in transaction mode in front of the tests' server. It returns a function that configures
// a pool to use it.
func NewPooler(t *testing.T) func(*pgxpool.Config) {
	t.Helper()
	Private(t)
	path, err := exec.LookPath("pgbouncer")
	if err != nil {
		path = "/usr/sbin/pgbouncer"
		if exec.Command(path, "--version").Run() != nil {
			thorough.Missing(t, "pgbouncer")
		}
	}
	dir, err := os.MkdirTemp("/tmp", "cajun-pooler-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	identity, err := pgserver.Unprivileged(dir) // like PostgreSQL, it refuses to run as root
	if err != nil {
		t.Fatal(err)
	}
	upstream := Config(t, "pooler").ConnConfig
	users := filepath.Join(dir, "users")
	settings := filepath.Join(dir, "pgbouncer.ini")
	ini := fmt.Sprintf(`[databases]
* = host=%s port=%d
[pgbouncer]
listen_addr =
unix_socket_dir = %s
listen_port = 6432
auth_type = trust
auth_file = %s
pool_mode = transaction
default_pool_size = 4
max_client_conn = 1000
`, upstream.Host, upstream.Port, dir, users)
	if err := errors.Join(os.WriteFile(users, []byte(`"postgres" ""`), 0o644),
		os.WriteFile(settings, []byte(ini), 0o644)); err != nil {
		t.Fatal(err)
	}
	var log bytes.Buffer
	pooler := exec.Command(path, settings)
	pooler.Dir = dir
	pooler.Stdout = &log
	pooler.Stderr = &log
	pooler.SysProcAttr = &syscall.SysProcAttr{Credential: identity, Setpgid: true}
	if err := pooler.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = pooler.Process.Signal(syscall.SIGTERM)
		_ = pooler.Wait()
		if t.Failed() {
			t.Logf("pgbouncer:\n%s", log.Bytes())
		}
	})
	through := func(c *pgxpool.Config) {
		c.ConnConfig.Host = dir
		c.ConnConfig.Port = 6432
		c.ConnConfig.Fallbacks = nil
	}
	Until(t, "pgbouncer answers", func() bool {
		cfg := Config(t, "pooler")
		through(cfg)
		c, err := pgx.ConnectConfig(Deadline(t), cfg.ConnConfig)
		if err != nil {
			return false
		}
		return c.Close(Deadline(t)) == nil
	})
	return through
}
