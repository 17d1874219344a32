//go:build slow && linux

package standby

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

const (
	clusterName = "bank"
	// patience limits each wait. It is no promise about the time of a recovery.
	patience  = time.Minute
	pollPause = 20 * time.Millisecond
)

// cluster is the bank's nodes in child processes, and the two servers that have their state and their metadata. Only the test's
// goroutine uses it.
type cluster struct {
	t *testing.T
	// primary and standby change places at each failover.
	primary, standby *pgserver.Server
	// conn lists both servers.
	conn    string
	lease   time.Duration
	program string
	// nodes has nil for a node that stays down until the end of a fault.
	nodes []*process.Process
}

// buildBank compiles the bank example like the test itself, and returns the program.
func buildBank(t *testing.T) string {
	program := filepath.Join(t.TempDir(), "bank")
	args := slices.Concat([]string{"build", "-buildvcs=false", "-ldflags=-w", "-o", program}, seed.BuildFlags(),
		[]string{"github.com/cajun-go/cajun/examples/bank"})
	if out, err := exec.CommandContext(t.Context(), "go", args...).CombinedOutput(); err != nil {
		t.Fatalf("cannot build the bank: %v\n%s", err, out)
	}
	return program
}

func startCluster(t *testing.T, program string, nodes int, lease time.Duration) *cluster {
	primary := pgtest.New(t, "fsync = off\n") // a killed process loses nothing that it has written
	standby, err := primary.Standby()
	check(t, err)
	t.Cleanup(standby.Stop)

	c := &cluster{t: t, primary: primary, standby: standby, conn: pgserver.Hosts(primary, standby), lease: lease, program: program,
		nodes: make([]*process.Process, nodes)}
	c.awaitNodes()
	return c
}

// launch starts a node, and does not wait for it.
func (c *cluster) launch(node int) {
	name := fmt.Sprint("node-", node)
	cmd := exec.Command(c.program, "-role", "node", "-name", name, "-cluster", clusterName, "-postgres", c.conn,
		"-lease", c.lease.String(), "-v")
	c.nodes[node] = process.LaunchCommand(c.t, name, cmd)
}

// kill kills a node, which stays down until launch or awaitNodes.
func (c *cluster) kill(node int) {
	c.supervise() // the kill must not hide a crash
	if p := c.nodes[node]; p != nil {
		p.Kill()
	}
	c.nodes[node] = nil
}

// supervise restarts the nodes that have ended with an error, as they do if they lose their session or cannot start during an
// outage. Any other end, such as a panic, fails the test.
func (c *cluster) supervise() {
	const reportedError = 1
	for i, p := range c.nodes {
		if p == nil || p.Exit() == nil {
			continue
		}
		if p.Exit().ExitCode() != reportedError {
			c.t.Fatalf("%s has crashed: %v", p.Name(), p.Exit())
		}
		c.t.Logf("%s has ended with an error, and starts again", p.Name())
		c.launch(i)
	}
}

// awaitNodes starts the nodes that are down, and waits until all have started.
func (c *cluster) awaitNodes() {
	c.t.Helper()
	for i, p := range c.nodes {
		if p == nil {
			c.launch(i)
		}
	}
	isStarting := func(p *process.Process) bool {
		_, isReady, _ := p.Find("ready ")
		return !isReady
	}
	c.await("all nodes have started", func() bool { return !slices.ContainsFunc(c.nodes, isStarting) })
}

// await polls a condition, and supervises the nodes meanwhile.
func (c *cluster) await(what string, isMet func() bool) {
	c.t.Helper()
	limit := process.Limit(patience)
	deadline := time.Now().Add(limit)
	for {
		c.supervise()
		if isMet() {
			return
		}
		if time.Now().After(deadline) {
			c.t.Fatalf("waited %v in vain until %s", limit, what)
		}
		sleep.For(c.t.Context(), pollPause)
	}
}

// hold lets a fault last for some time.
func (c *cluster) hold(d time.Duration) {
	end := time.Now().Add(d)
	c.await("the fault's time is over", func() bool { return time.Now().After(end) })
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
