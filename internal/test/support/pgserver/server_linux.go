package pgserver

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/testserver"
)

// Server is a PostgreSQL server with its data in a temporary folder.
type Server struct {
	// Conn is the connection string. It contains the path of a socket.
	Conn string
	// Dir is the folder of the socket, which is the host in a connection string.
	Dir      string
	bin      string
	identity *syscall.Credential
	process  *os.Process
	// ended is closed when the process has ended.
	ended    <-chan struct{}
	isFrozen bool
}

// Start starts a PostgreSQL server, and returns its connection string. The settings have the format of postgresql.conf,
// and ALTER SYSTEM can change them.
func Start(settings string) (conn string, stop func(), err error) {
	s, err := New(settings)
	if err != nil {
		return "", nil, err
	}
	return s.Conn, s.Stop, nil
}

// New is like Start, but returns a server that can be killed and started again.
func New(settings string) (*Server, error) {
	bin := Binaries()
	if bin == "" {
		return nil, ErrNone
	}
	s, err := reserve(bin)
	if err != nil {
		return nil, err
	}
	err = s.create(settings)
	if err == nil {
		err = s.Start()
	}
	if err != nil {
		s.Stop()
		return nil, err
	}
	return s, nil
}

// reserve returns a server that has only its folder.
func reserve(bin string) (*Server, error) {
	// TMPDIR may be too long for the path of a socket.
	dir, err := os.MkdirTemp("/tmp", "cajun-pg-")
	if err != nil {
		return nil, err
	}
	s := &Server{Dir: dir, bin: bin}
	s.Conn = Hosts(s)
	s.identity, err = Unprivileged(dir)
	if err != nil {
		s.Stop()
		return nil, err
	}
	return s, nil
}

// Binaries returns the folder of the newest installed server, or "". The variable CAJUN_POSTGRES_BIN names another one.
func Binaries() string {
	if bin := os.Getenv("CAJUN_POSTGRES_BIN"); bin != "" {
		return bin
	}
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if out, err := exec.Command("pg_config", "--bindir").Output(); err == nil {
		found = append(found, filepath.Join(strings.TrimSpace(string(out)), "initdb"))
	}
	for i := len(found) - 1; i >= 0; i-- {
		bin := filepath.Dir(found[i])
		_, initdb := os.Stat(filepath.Join(bin, "initdb"))
		_, postgres := os.Stat(filepath.Join(bin, "postgres"))
		if initdb == nil && postgres == nil {
			return bin
		}
	}
	return ""
}

// Unprivileged changes the owner of dir to the user of the server, and returns this user. It
// returns nil if the server can run as the user of this process. PostgreSQL refuses to run as root.
func Unprivileged(dir string) (*syscall.Credential, error) {
	if os.Getuid() != 0 {
		return nil, nil
	}
	u, err := user.Lookup("postgres")
	if err != nil {
		u, err = user.Lookup("nobody")
		if err != nil {
			return nil, err
		}
	}
	uid, err1 := strconv.ParseUint(u.Uid, 10, 32)
	gid, err2 := strconv.ParseUint(u.Gid, 10, 32)
	if err := errors.Join(err1, err2, os.Chown(dir, int(uid), int(gid))); err != nil {
		return nil, err
	}
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, nil
}

func (s *Server) create(settings string) error {
	if err := s.run("initdb", "-D", s.data(), "-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync"); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(s.data(), "postgresql.auto.conf"), []byte("shared_buffers = 64MB\n"+settings), 0o600)
}

// data returns the data directory.
func (s *Server) data() string { return filepath.Join(s.Dir, "data") }

// run runs a program of PostgreSQL as the user of the server.
func (s *Server) run(program string, args ...string) error {
	cmd := exec.Command(filepath.Join(s.bin, program), args...)
	cmd.Dir = s.Dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: s.identity}
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", program, err, out)
	}
	return nil
}

// Start starts the server again after Kill, and waits until it answers.
func (s *Server) Start() error {
	log, err := os.Create(filepath.Join(s.Dir, "log"))
	if err != nil {
		return err
	}
	defer log.Close()
	postgres := exec.Command(filepath.Join(s.bin, "postgres"), "-D", s.data(), "-k", s.Dir,
		"-c", "listen_addresses=", "-c", "max_connections=200")
	postgres.Dir = s.Dir
	postgres.Stdout = log
	postgres.Stderr = log
	postgres.SysProcAttr = &syscall.SysProcAttr{Credential: s.identity, Pdeathsig: syscall.SIGQUIT, Setpgid: true}
	ended, err := testserver.Run(postgres)
	if err != nil {
		return err
	}
	s.process = postgres.Process
	s.ended = ended
	s.isFrozen = false
	if err := s.await(); err != nil {
		out, _ := os.ReadFile(log.Name())
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
}

// Kill kills all processes of the server, like a crash of its machine. It waits for their end, because a new server does not
// start while one of them has the shared memory.
func (s *Server) Kill() {
	children := s.signalChildren(syscall.SIGKILL)
	for _, pid := range children {
		awaitState(pid, "Z")
	}
	_ = s.process.Kill()
	<-s.ended
}

// Freeze stops all processes of the server with SIGSTOP, like a machine that hangs. Its connections stay open.
func (s *Server) Freeze() {
	children := s.signalChildren(syscall.SIGSTOP)
	for _, pid := range children {
		awaitState(pid, "TZ")
	}
	s.isFrozen = true
}

// Thaw lets the server continue after Freeze.
func (s *Server) Thaw() {
	s.signalChildren(syscall.SIGCONT)
	_ = s.process.Signal(syscall.SIGCONT)
	s.isFrozen = false
}

// signalChildren sends a signal to the children of the server's first process, and returns them. It leaves the first process
// stopped, so that it starts no further ones.
func (s *Server) signalChildren(signal syscall.Signal) (children []int) {
	if err := s.process.Signal(syscall.SIGSTOP); err != nil {
		return nil // it has ended
	}
	awaitState(s.process.Pid, "TZ")
	list, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/children", s.process.Pid, s.process.Pid))
	for child := range strings.FieldsSeq(string(list)) {
		if pid, err := strconv.Atoi(child); err == nil {
			children = append(children, pid)
			_ = syscall.Kill(pid, signal)
		}
	}
	return children
}

// awaitState waits until a process is gone, or has one of these states of /proc/PID/stat. It gives up after 20 s.
func awaitState(pid int, states string) {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); <-tick.C {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		if err != nil || len(fields) == 0 || strings.Contains(states, fields[0]) {
			return
		}
	}
}

// Stop ends the server, and deletes its data.
func (s *Server) Stop() {
	if s.isFrozen {
		s.Thaw()
	}
	if s.process != nil {
		_ = s.process.Signal(syscall.SIGINT) // fast shutdown
		select {
		case <-s.ended:
		case <-time.After(20 * time.Second):
			s.Kill()
		}
	}
	_ = os.RemoveAll(s.Dir)
}

func (s *Server) await() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		c, err := pgx.Connect(ctx, s.Conn)
		if err == nil {
			return c.Close(ctx)
		}
		select {
		case <-tick.C:
		case <-s.ended:
			return errors.New("the server ended during its start")
		case <-ctx.Done():
			return err
		}
	}
}
