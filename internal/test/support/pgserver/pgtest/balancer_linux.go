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

	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// Replicated is a primary with a synchronous standby.
type Replicated struct{ Primary, Standby *pgserver.Server }

// NewReplicated starts both servers.
func NewReplicated(t *testing.T) Replicated {
	t.Helper()
	primary := New(t, "fsync = off\n")
	standby, err := primary.Standby()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(standby.Stop)
	return Replicated{primary, standby}
}

// StopReplay lets the standby apply what it has, and nothing later. It still confirms commits.
func (r Replicated) StopReplay(t *testing.T) {
	t.Helper()
	written := Connect(t, r.Primary.Conn).Number("select (pg_current_wal_flush_lsn() - '0/0')::bigint")
	c := Connect(t, r.Standby.Conn)
	Until(t, "the standby has caught up", func() bool { return c.Number("select (pg_last_wal_replay_lsn() - '0/0')::bigint") >= written })
	c.Do("select pg_wal_replay_pause()")
}

// NewBalancer starts Pgpool-II, which sends to the standby all that it takes for a read. The settings have the format of pgpool.conf.
// It returns the connection string.
func (r Replicated) NewBalancer(t *testing.T, settings string) string {
	t.Helper()
	path, err := exec.LookPath("pgpool")
	if err != nil {
		path, err = exec.LookPath("/usr/sbin/pgpool")
	}
	if err != nil {
		thorough.Missing(t, "Pgpool-II (apt-get install pgpool2)")
	}
	dir, err := os.MkdirTemp("/tmp", "cajun-balancer-") // TMPDIR may be too long for the path of a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })

	config := filepath.Join(dir, "pgpool.conf")
	users := filepath.Join(dir, "pcp.conf")
	settings = fmt.Sprintf(`listen_addresses = ''
pcp_listen_addresses = ''
port = 5432
socket_dir = '%[1]s'
unix_socket_directories = '%[1]s'
pcp_socket_dir = '%[1]s'
logdir = '%[1]s'
pid_file_name = '%[1]s/pid'
pool_passwd = ''
backend_clustering_mode = 'streaming_replication'
sr_check_user = 'postgres'
backend_hostname0 = '%[2]s'
backend_port0 = 5432
backend_weight0 = 0
backend_hostname1 = '%[3]s'
backend_port1 = 5432
backend_weight1 = 1
`, dir, r.Primary.Dir, r.Standby.Dir) + settings
	if err := errors.Join(os.WriteFile(config, []byte(settings), 0o600), os.WriteFile(users, nil, 0o600)); err != nil {
		t.Fatal(err)
	}

	var log bytes.Buffer
	balancer := exec.Command(path, "-n", "-f", config, "-F", users)
	balancer.Stdout = &log
	balancer.Stderr = &log
	balancer.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGQUIT}
	if err := balancer.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = balancer.Process.Signal(syscall.SIGQUIT) // it ends its children, and frees its shared memory
		_ = balancer.Wait()
		if t.Failed() {
			t.Logf("Pgpool-II:\n%.4000s", log.Bytes())
		}
	})

	conn := fmt.Sprintf("host=%s user=postgres dbname=postgres", dir)
	Until(t, "Pgpool-II answers", func() bool {
		c, err := pgx.Connect(Deadline(t), conn)
		return err == nil && c.Close(Deadline(t)) == nil
	})
	return conn
}
