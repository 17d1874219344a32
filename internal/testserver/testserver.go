// Package testserver starts the servers of other projects, such as Redis, for tests and benchmarks.
package testserver

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
	"testing"
	"time"
)

// startTimeout is the time for a server to accept connections. RabbitMQ can take more than a minute if it shares two processors with compilers.
const startTimeout = 3 * time.Minute

// A Server is a process with its data in a temporary folder. It listens on a free port of the loopback interface.
type Server struct {
	// Dir is the folder of the server. Stop deletes it.
	Dir  string
	Port int
	// command returns the command line of the server, which runs in Dir.
	command func(*Server) (*exec.Cmd, error)
	// ready checks a connection, for servers that accept connections before they answer. It may be nil.
	ready   func(net.Conn) error
	process *exec.Cmd
	ended   <-chan struct{}
}

// New starts a server, and waits until it accepts connections. The function command writes the configuration to Dir, if
// the server needs one, and returns the command that starts the server in the foreground.
func New(name string, command func(*Server) (*exec.Cmd, error)) (*Server, error) {
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "cajun-"+name+"-")
	if err != nil {
		return nil, err
	}
	s := &Server{Dir: dir, Port: port, command: command}
	if err := s.Start(); err != nil {
		s.Stop()
		return nil, err
	}
	return s, nil
}

// Address returns host:port.
func (s *Server) Address() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(s.Port)) }

// Start starts the server again after Kill.
func (s *Server) Start() error {
	cmd, err := s.command(s)
	if err != nil {
		return err
	}
	log, err := os.OpenFile(filepath.Join(s.Dir, "log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd.Dir = s.Dir
	cmd.Stdout = log
	cmd.Stderr = log
	separate(cmd)
	ended, err := Run(cmd)
	if err != nil {
		return fmt.Errorf("testserver: %w", err)
	}
	s.process = cmd
	s.ended = ended
	if err := s.await(); err != nil {
		out, _ := os.ReadFile(log.Name())
		return fmt.Errorf("testserver: %s: %w\n%s", cmd, err, out)
	}
	return nil
}

// Run starts a server, and returns a channel that is closed when it has ended. The thread that starts the server stays
// until then. So with Pdeathsig, the server ends together with this process, even if that is killed.
func Run(cmd *exec.Cmd) (<-chan struct{}, error) {
	started := make(chan error)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		started <- err
		if err == nil {
			_ = cmd.Wait()
		}
	}()
	return ended, <-started
}

// await waits until the server accepts connections.
func (s *Server) await() error {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		err := s.connect(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-tick.C:
		case <-s.ended:
			return errors.New("the server has ended")
		case <-ctx.Done():
			return err
		}
	}
}

func (s *Server) connect(ctx context.Context) error {
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", s.Address())
	if err != nil {
		return err
	}
	defer conn.Close()
	if s.ready == nil {
		return nil
	}
	if err := conn.SetDeadline(time.Now().Add(time.Second)); err != nil {
		return err
	}
	return s.ready(conn)
}

// Kill ends the server and its children with SIGKILL. Its data stays.
func (s *Server) Kill() {
	if s.process != nil {
		kill(s.process)
		<-s.ended
	}
}

// Terminate lets the server stop in order with SIGTERM, and waits for its end. Its data stays.
func (s *Server) Terminate(ctx context.Context) error {
	if err := s.process.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	select {
	case <-s.ended:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Stop ends the server like Kill, and deletes its folder.
func (s *Server) Stop() {
	s.Kill()
	_ = os.RemoveAll(s.Dir)
}

// FreeAddress returns a loopback address on which a test can listen later, and also again after a restart. The system would give a
// port of its own choice to any connection meanwhile.
func FreeAddress(t testing.TB) string {
	t.Helper()
	port, err := freePort()
	if err != nil {
		t.Fatal(err)
	}
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(port))
}

// freePort returns a port below those that the system gives to other programs, because a server may need seconds until it
// listens.
func freePort() (port int, err error) {
	for range 100 {
		port = 20000 + rand.IntN(12000)
		var l net.Listener
		l, err = net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
		if err == nil {
			return port, l.Close()
		}
	}
	return 0, err
}
