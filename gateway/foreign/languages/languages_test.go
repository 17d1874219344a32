//go:build slow

// Package languages calls actors through a gateway with gRPC for Python and for Java. It contains only tests, which generate the
// clients from the proto files. ".ci/run languages" installs the software, and runs the tests.
package languages

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const deskProtos = "gateway/internal/proto/desk"

func TestPython(t *testing.T) {
	dir := project(t, deskProtos)
	copyFolder(t, "testdata/python", dir)
	build(t, dir, strings.ReplaceAll(documented(t, "sh"), "greeter", "desk"))
	testClient(t, client{dir, []string{"python", "-u", "client.py"}})
}

func TestJava(t *testing.T) {
	dir := project(t, deskProtos)
	copyFolder(t, "testdata/java", dir)
	build(t, dir, "mvn --batch-mode --strict-checksums --quiet compile")
	classes := "target/classes" + string(filepath.ListSeparator) + "target/dependency/*"
	testClient(t, client{dir, []string{"java", "-XX:TieredStopAtLevel=1", "-cp", classes, "Client"}})
}

// client is a program from testdata, in the folder with its generated code.
type client struct {
	dir     string
	command []string
}

// run starts a scenario of the client, with the desk that has this key.
func (c client) run(t *testing.T, n *node, scenario, key string) *process {
	t.Helper()
	return launch(t, c.dir, slices.Concat(c.command, []string{n.address, scenario, key})...)
}

// lost is what a client prints if its gateway dies.
const lost = "UNAVAILABLE header=none detail=OUTCOME_UNSPECIFIED"

func testClient(t *testing.T, c client) {
	t.Run("kill before the commit", func(t *testing.T) { testKill(t, c, beforeCommit, "sum=5 replayed=false") })
	t.Run("kill before the reply", func(t *testing.T) { testKill(t, c, beforeReply, "sum=5 replayed=true") })

	n := startNode(t, noFault)
	t.Run("key", func(t *testing.T) {
		const key = "a b+c/50%"
		c.run(t, n, "look", key).want("sum=0 desk=" + key)
	})
	t.Run("errors", func(t *testing.T) {
		p := c.run(t, n, "errors", "errors")
		p.want("OUT_OF_RANGE header=ANSWERED detail=OUTCOME_ANSWERED", "cannot add -1: 100 % too small",
			"INVALID_ARGUMENT header=NOT_EXECUTED detail=OUTCOME_NOT_EXECUTED")
		p.next("the call has no key")
		// The gateway refuses this call before it looks for a method.
		p.want("INVALID_ARGUMENT header=NOT_EXECUTED detail=OUTCOME_NOT_EXECUTED")
	})
	t.Run("retry policy", func(t *testing.T) {
		c.run(t, n, "policy", "policy").want("refusal 1") // docs/gateway.md says that it does not retry an answered call
	})
	t.Run("deadline", func(t *testing.T) {
		p := c.run(t, n, "deadline", "deadline")
		// Without the deadline of the client, the handler would have 30 s.
		if left, err := strconv.Atoi(p.next("left=")); err != nil || left <= 0 || left > 21_000 {
			t.Errorf("the handler has %d ms of the client's 20 s (error: %v)", left, err)
		}
		p.want("DEADLINE_EXCEEDED", "the actor is free")
	})
	t.Run("stream", func(t *testing.T) {
		c.run(t, n, "stream", "stream").want("sum=0", "sum=1", "sum=2", "sum=3", "the actor has no reader")
	})
	t.Run("kill during a stream", func(t *testing.T) {
		p := c.run(t, n, "follow", "follow")
		p.want("sum=0")
		n.kill()
		p.want(lost)
	})
}

// testKill kills the node during a call with an idempotency key. The client repeats the call until the next node answers.
func testKill(t *testing.T, c client, f fault, answer string) {
	n := startNode(t, f)
	p := c.run(t, n, "repeat", "bob")
	n.want(string(f))
	n = n.restart()
	p.want(lost)
	// A client may need more than one attempt to notice that its connection is dead.
	line := p.next("")
	for strings.HasPrefix(line, "UNAVAILABLE ") {
		line = p.next("")
	}
	if line != answer {
		p.kill()
		t.Fatalf("the repeated call printed %q, want %q\n%s", line, answer, &p.errs)
	}
	c.run(t, n, "look", "bob").want("sum=5 desk=bob")
}
