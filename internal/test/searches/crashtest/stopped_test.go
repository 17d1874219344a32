//go:build slow && unix

package crashtest

import (
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
)

// TestStoppedOwner stops a node with SIGSTOP for longer than its lease, and then resumes it. Some
// calls are in a handler, some in a mailbox, and some start after the node has resumed. The other
// nodes cannot detect the stop before the lease expires. The resumed node must not use its old
// session.
func TestStoppedOwner(t *testing.T) {
	t.Parallel()
	testStoppedOwner(t, anyMachine)
}

func testStoppedOwner(t *testing.T, m machine) {
	c := start(t, 3, usualTTL)
	const stopped = 1
	node := c.nodes[stopped]
	keys := c.place(stopped, 8)
	remote := keys[0]
	local := keys[1]
	read := keys[2]
	other := keys[3:]
	ctx := t.Context()

	type reply struct {
		node string
		err  error
	}
	call := func(level guarantee.Level, key, name string) <-chan reply {
		answer := make(chan reply, 1)
		go func() {
			node, err := c.greet(ctx, level, key, name)
			answer <- reply{node, err}
		}()
		return answer
	}
	// These calls wait in a handler: remote ones at each level, and a local one.
	inHandler := call(guarantee.AtMostOnce, remote, holdName)
	node.Await("entered " + remote)
	repeated := make(map[string]<-chan reply)
	for i, level := range []guarantee.Level{guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
		repeated[other[i]] = call(level, other[i], holdName)
		node.Await("entered " + other[i])
	}
	node.Tell("greet handler AT_MOST_ONCE %s %s", local, holdName)
	node.Await("entered " + local)
	// These calls wait in the mailboxes behind them. They arrive before the answers to the
	// following calls.
	inMailbox := call(guarantee.AtMostOnce, remote, "16")
	node.Tell("greet mailbox AT_MOST_ONCE %s 16", local)
	for range 20 {
		if _, err := c.greet(ctx, guarantee.AtMostOnce, read, "1"); err != nil {
			t.Fatal(err)
		}
	}

	node.Stop()
	began := time.Now()
	session := c.session(stopped)
	for i, other := range c.nodes {
		if i != stopped {
			other.Tell("release")
		}
	}
	// The node reads these commands after it resumes.
	node.Tell("release")
	node.Tell("tally read %s", read)
	node.Tell("greet fresh AT_MOST_ONCE %s 4096", other[2])
	// The lease of the node expires now at the earliest.
	gone := c.eventually("the stopped node's lease ends", func() bool { return !c.isMember(session) })
	first, all := c.back(stopped, append([]string{read}, other[2:]...), began)
	t.Logf("stopped: out of the members after %v, first actor back after %v, all after %v", gone, first, all)
	m.within(t, "counted from the end of the lease, its actors were back", all-usualTTL, time.Second)
	if _, err := c.greet(ctx, guarantee.AtMostOnce, read, "65536"); err != nil {
		t.Error("the actor that was taken over:", err)
	}
	wantUnanswered := func(what string, r reply) {
		t.Helper()
		if r.err == nil {
			t.Errorf("%s was answered by %s", what, r.node)
		}
	}
	wantUnanswered("the call in the handler", <-inHandler)
	queued := <-inMailbox
	wantUnanswered("the call in the mailbox", queued)

	node.Resume()
	node.Await("ended lost")
	for _, id := range []string{"handler", "mailbox"} {
		if got := node.Await("result " + id + " "); id == "handler" && !strings.HasPrefix(got, "error") {
			t.Errorf("the local caller of the %s got %q", id, got)
		}
	}
	// A caller in the resumed process may reach the new owner or get an error. It must not get the
	// state of the old owner.
	if got := node.Await("result read "); got == "ok 20" {
		t.Errorf("a read was served from the memory of the former owner: %q", got)
	}
	fresh := node.Await("result fresh ")
	if strings.HasSuffix(fresh, node.Name()) {
		t.Errorf("a call was served by the former owner: %q", fresh)
	}
	node.Wait(ctx)

	for key, answer := range repeated {
		if r := <-answer; r.err != nil || r.node == node.Name() {
			t.Errorf("a repeatable call of %s: from %q, %v", key, r.node, r.err)
		}
	}
	c.wantMarks(remote, 0)
	c.wantMarks(local, 0, 16) // the queued call may have reached the new owner
	c.wantMarks(read, 20+65536)
	if got := c.tally(other[0]).GetAtLeastOnce(); got != 1 {
		t.Errorf("AT_LEAST_ONCE across the stop took effect %d times; the former owner must not store anything", got)
	}
	if got := c.tally(other[1]).GetExactlyOnce(); got != 1 {
		t.Errorf("EXACTLY_ONCE across the stop took effect %d times", got)
	}
}

// wantMarks checks an actor's counter at AT_MOST_ONCE.
func (c *cluster) wantMarks(key string, want ...uint64) {
	c.t.Helper()
	got := c.tally(key).GetAtMostOnce()
	for _, w := range want {
		if got == w {
			return
		}
	}
	c.t.Errorf("%s has the marks %d, want one of %d", key, got, want)
}
