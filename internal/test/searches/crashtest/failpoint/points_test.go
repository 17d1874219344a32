//go:build slow && unix

package failpoint

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// point is a step of a node's work at which the node can be made to fail.
type point struct {
	name string
	// within is the number of hits from which a campaign chooses one. Rare steps have a low number.
	within int
}

// points lists all points. A commit can have several purposes, and then hits a point for each of them.
var points = []point{
	// The handler of a turn.
	{"handler.before", 60}, {"handler.after", 60},
	// Any commit: before it is sent; after its bytes were sent to the store; after the store has acknowledged it, but
	// before the runtime knows; after the runtime knows.
	{"commit.before", 60}, {"commit.sent", 60}, {"ack.before", 60}, {"ack.after", 60},
	// A response to another node, before and after the link gets it.
	{"reply.before", 60}, {"reply.after", 60},
	// The data that a new owner reads: the agenda of a shard, and an actor with stored messages.
	{"agenda.before", 3}, {"agenda.after", 2}, {"outbox.after", 3},
	// The delivery of a message at the sender's node: the message leaves, the acknowledgement arrives, and the stored
	// message is removed.
	{"message.before", 20}, {"message.after", 20}, {"delivery.before", 20}, {"delivery.after", 20},
	{"removed.before", 20}, {"removed.after", 20},
	// A request with a higher watermark than the last one, at its sender and at its receiver.
	{"watermark.before", 40}, {"watermark.after", 40},
	// The fence of shards in the state store, and the record of a claim in the metadata store.
	{"seal.before", 2}, {"seal.sent", 2}, {"seal.after", 2},
	{"claim.before", 2}, {"claim.sent", 2}, {"claim.after", 2},
	// Commits that store messages to other actors, accept and finish messages from outside, and set or advance a
	// timer.
	{"posted.before", 15}, {"posted.after", 15}, {"accepted.before", 10}, {"accepted.after", 10},
	{"handled.before", 10}, {"handled.after", 10}, {"timer.before", 10}, {"timer.after", 10},
	// A call that joins the transaction of its caller: the call arrives at its actor, and the response leaves with
	// the prepared commit.
	{"joined.before", 15}, {"joined.after", 15}, {"prepared.before", 10}, {"prepared.after", 10},
	// Between the staging of a transaction and its result: several actors of one node are stored together, and go on
	// meanwhile.
	{"group.before", 20}, {"group.sent", 20}, {"group.after", 20},
	// The commit of a transaction with actors of several nodes.
	{"transaction.before", 5}, {"transaction.sent", 5}, {"transaction.after", 5},
	// The node of a busy actor is the storer: its response without the prepared commit leaves, and arrives. The
	// request to store the transaction leaves the node of the first actor, and arrives. The result leaves.
	{"storer.before", 3}, {"storer.after", 3}, {"returned.before", 3}, {"returned.after", 3},
	{"asked.before", 3}, {"asked.after", 3}, {"storing.before", 3}, {"storing.after", 3},
	{"settled.before", 3}, {"settled.after", 3},
	// The decision about a transaction leaves the node of the first actor, and arrives.
	{"decision.before", 5}, {"decision.after", 5}, {"decided.before", 10}, {"decided.after", 10},
	// A decision is lost: the inquiry about it leaves, and the answer leaves the node of the first actor.
	{"inquiry.before", 2}, {"inquiry.after", 2}, {"answer.before", 2}, {"answer.after", 2},
}

func pointNamed(name string) (point, bool) {
	for _, p := range points {
		if p.name == name {
			return p, true
		}
	}
	return point{}, false
}

// aim selects the hit of a point at which a process fails. The process kills itself there, or stops itself.
type aim struct {
	point string
	hit   int
	stop  bool
}

// String returns the form that the parent sends to a child process, such as "commit.sent#37" and
// "posted.before#2!stop".
func (a aim) String() string {
	if a.point == "" {
		return ""
	}
	s := fmt.Sprintf("%s#%d", a.point, a.hit)
	if a.stop {
		s += "!stop"
	}
	return s
}

func parseAim(s string) (a aim, err error) {
	if s == "" {
		return aim{}, nil
	}
	s, a.stop = strings.CutSuffix(s, "!stop")
	name, hit, _ := strings.Cut(s, "#")
	if _, known := pointNamed(name); !known {
		return a, fmt.Errorf("there is no point %q", name)
	}
	a.point = name
	a.hit, err = strconv.Atoi(hit)
	return a, err
}

// trap makes its process fail at its aim. The zero aim never fails.
type trap struct {
	out  *process.Speaker
	goOn chan struct{}

	mu   sync.Mutex
	aim  aim
	left int
	// hasSprung stays true, even if a new aim arrives before the failure.
	hasSprung bool
}

func newTrap(out *process.Speaker) *trap { return &trap{out: out, goOn: make(chan struct{})} }

// set replaces the aim. Hits count from now on.
func (t *trap) set(a aim) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.aim = a
	t.left = a.hit
}

// at counts a hit of a point. It kills or stops the process if this is the hit to fail at.
func (t *trap) at(point string) {
	if t.springs(point) {
		t.strike()
	}
}

// aimsAt reports whether the process is to fail before or after a step.
func (t *trap) aimsAt(step string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.HasPrefix(t.aim.point, step+".")
}

// springs counts a hit of a point and reports whether the process is to fail at this hit. The caller then calls
// strike.
func (t *trap) springs(point string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.aim.point != point || t.left == 0 {
		return false
	}
	t.left--
	t.hasSprung = t.hasSprung || t.left == 0
	return t.left == 0
}

// strike kills the process, or stops it until the parent continues it. Another thread may run for a moment after the
// signal, so strike also blocks the calling goroutine.
func (t *trap) strike() {
	t.mu.Lock()
	a := t.aim
	t.mu.Unlock()
	if a.stop {
		t.out.Say("stopped %v", a)
		_ = syscall.Kill(os.Getpid(), syscall.SIGSTOP)
		<-t.goOn
		return
	}
	t.out.Say("died %v", a)
	_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	select {}
}
