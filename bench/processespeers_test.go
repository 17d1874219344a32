//go:build peers

package bench

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// peerTimeout bounds the start of a peer's server.
const peerTimeout = time.Minute

// peerServer is the program of a peer, with a folder for its data.
type peerServer struct {
	b            *testing.B
	program, dir string
}

// findPeer leaves the benchmark out if the program is not installed.
func findPeer(b *testing.B, program string) peerServer {
	path, err := exec.LookPath(program)
	if err != nil {
		leaveOut(b, fmt.Sprintf(`the program %s is not in PATH: see "Processes" in README.md`, program))
	}
	dir, err := os.MkdirTemp("/tmp", "cajun-peer-") // the same disk as PostgreSQL
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { os.RemoveAll(dir) })
	return peerServer{b, path, dir}
}

// run runs the program until the benchmark ends. It gets no other variables, because they could change its settings.
func (s peerServer) run(variables []string, arguments ...string) {
	log, err := os.Create(filepath.Join(s.dir, "log"))
	if err != nil {
		s.b.Fatal(err)
	}
	defer log.Close()
	cmd := exec.Command(s.program, arguments...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = s.dir, append(variables, "HOME="+s.dir), log, log
	if err := cmd.Start(); err != nil {
		s.b.Fatal(err)
	}
	s.b.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
	})
}

// await repeats a request to the server until it succeeds.
func (s peerServer) await(request func(context.Context) error) {
	ctx, cancel := context.WithTimeout(s.b.Context(), peerTimeout)
	defer cancel()
	for err := request(ctx); err != nil; err = request(ctx) {
		time.Sleep(100 * time.Millisecond)
		if ctx.Err() != nil {
			log, _ := os.ReadFile(filepath.Join(s.dir, "log"))
			s.b.Fatalf("%s has not started: %v\n%s", s.program, err, log)
		}
	}
}

// freePorts returns ports of 127.0.0.1 that nobody listens on now.
func freePorts(b *testing.B, n int) (ports []string) {
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			b.Fatal(err)
		}
		defer l.Close()
		ports = append(ports, fmt.Sprint(l.Addr().(*net.TCPAddr).Port))
	}
	return ports
}
