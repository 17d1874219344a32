//go:build slow && unix

package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/bank/demo"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/member"
)

// TestStoppedClient stops a process of clients with SIGSTOP for a minute, in the middle of its orders. Another one goes on meanwhile.
// The stopped process loses its session. It has to join again with the same node, and each order must take effect once.
func TestStoppedClient(t *testing.T) {
	thorough.Only(t, "it stops a process for a minute")
	ctx := t.Context()
	dir := t.TempDir()
	plan := demo.Plan{Seed: 5, Accounts: 16, Clients: 8}
	settings := harness.Settings{Store: harness.Store{Postgres: pgtest.New(t, "").Conn}, LeaseTTL: member.DefaultTTL}
	settings.NewCluster("bank")

	var host *cajun.Node
	for i := range 2 {
		settings.Name = fmt.Sprint("node-", i)
		node, err := startNode(ctx, settings.Options())
		check(t, err)
		defer node.Close()
		host = node
	}
	teller := demo.Teller{Plan: plan, Node: host}
	opened := time.Now()
	check(t, teller.Open(ctx))

	stopped := startClients(t, settings, plan, dir, "stopped", 0, 6)
	other := startClients(t, settings, plan, dir, "other", 6, 8)
	stopped.awaitAnswers(t, 300)
	first := sessionOf(host, "stopped")

	check(t, stopped.process.Process.Signal(syscall.SIGSTOP))
	sleep.For(ctx, time.Minute)
	other.awaitAnswers(t, 10)
	if session := sessionOf(host, "stopped"); session != "" {
		t.Fatalf("after a minute, the stopped process still has the session %s", session)
	}
	check(t, stopped.process.Process.Signal(syscall.SIGCONT))
	resumed := time.Now()
	stopped.awaitAnswers(t, 300)
	t.Logf("300 further answers after %v", time.Since(resumed))
	if session := sessionOf(host, "stopped"); session == "" || session == first {
		t.Errorf("the process had the session %q, and now has %q", first, session)
	}

	check(t, stopped.finish())
	check(t, other.finish())
	var r demo.Report
	check(t, teller.Close(ctx, dir, opened, &r))
	t.Logf("orders: %+v; cents: %+v", r.Orders, r.Cents)
	if r.Violations > 0 || r.Orders.Unanswered > 0 {
		t.Errorf("%d orders have no answer, and the audit has %d errors: %q", r.Orders.Unanswered, r.Violations, r.Complaints)
	}
}

// sessionOf returns the session of the member with this name, or "".
func sessionOf(node *cajun.Node, name string) string {
	for _, m := range node.Cluster().Members {
		if m.Name == name {
			return m.Session
		}
	}
	return ""
}

// clientProcess is a child process with clients. Nothing restarts it.
type clientProcess struct {
	process *exec.Cmd
	answers atomic.Int64
	// finish lets the process end after its last answers, and waits for that.
	finish func() error
}

func startClients(t *testing.T, s harness.Settings, plan demo.Plan, dir, name string, first, until int) *clientProcess {
	args := s.ChildArgs(name, "-role", "clients", "-dir", dir, "-lease", s.LeaseTTL.String(),
		"-seed", fmt.Sprint(plan.Seed), "-clients", fmt.Sprint(plan.Clients), "-accounts", fmt.Sprint(plan.Accounts),
		"-first", fmt.Sprint(first), "-until", fmt.Sprint(until))
	c := &clientProcess{process: exec.CommandContext(t.Context(), os.Args[0], args...)}
	c.process.Stderr = os.Stderr
	in, err := c.process.StdinPipe()
	check(t, err)
	out, err := c.process.StdoutPipe()
	check(t, err)
	check(t, c.process.Start())

	var exit error
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			if strings.HasPrefix(lines.Text(), "answered") {
				c.answers.Add(1)
			}
		}
		exit = c.process.Wait()
	}()
	t.Cleanup(func() { <-ended }) // the end of the test's context kills the process

	c.finish = func() error {
		in.Close()
		<-ended
		return exit
	}
	return c
}

// awaitAnswers waits until the clients have got so many further answers.
func (c *clientProcess) awaitAnswers(t *testing.T, n int64) {
	t.Helper()
	goal := c.answers.Load() + n
	began := time.Now()
	for c.answers.Load() < goal {
		if time.Since(began) > time.Minute {
			t.Fatalf("after a minute, %d of %d answers are missing", goal-c.answers.Load(), n)
		}
		sleep.For(t.Context(), 10*time.Millisecond)
	}
}
