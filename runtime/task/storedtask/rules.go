// Package storedtask has the rules for the stored tasks of an actor: its messages, timers, dead letters and processes. Rows go
// in, and the changes for a commit come out. Package actor runs the tasks, and stores the changes.
//
//   - add.go adds a message or a timer that is for the actor itself, within the limits of limits.go.
//   - attempt.go removes a task after its attempt, plans a retry, or makes it a dead letter.
//   - operator.go pauses and cancels, and dead.go resends and discards.
//   - child.go cancels processes, and passes the answers of children to their parents.
//   - once.go drops surplus starts of processes, and finds the latest process of a method.
//   - queue.go and unschedule.go decide what failures, Unschedule and deletions do to the elements of queues.
package storedtask

import (
	"time"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// Rules computes the changes of one actor's tasks. The caller of a method holds the lock that guards Journal.
type Rules struct {
	// Identities has the identity of each method with several names, by each of them.
	Identities map[string]string
	// Kind and Key name the actor, and Node its node.
	Kind, Key, Node string
	Journal         *journal.Actor
	// Outbox and Processes are those of the actor's shard.
	Outbox    *outbox.Outbox
	Processes *process.Processes
	// CallTimeout is how long a handler may run whose method declares no timeout.
	CallTimeout time.Duration
	// IsCrowded is true if the node has little memory left for messages. The fronts of queues then take one element at a time.
	IsCrowded bool
}

func (r Rules) now() int64 { return r.Outbox.Clock.Now() }

// NextNumber returns a number for a new row, which is higher than all earlier ones of the shard.
func (r Rules) NextNumber() uint64 { return r.Outbox.Sequencer.Next() }

// UnreadableTimer returns the failure of a timer whose calendar this node cannot read.
func (r Rules) UnreadableTimer(name string, err error) *rpc.Failure {
	return rpc.FailedPrecondition("the node %s cannot use the timer %q: %v", r.Node, name, err)
}

// Earliest returns the first of the times that are not 0. It returns 0 if all are 0.
func Earliest(times ...int64) (first int64) {
	for _, t := range times {
		if first == 0 || (t != 0 && t < first) {
			first = t
		}
	}
	return first
}

// IsSameMethod reports whether two stored names belong to one method.
func (r Rules) IsSameMethod(a, b string) bool {
	return a == b || (r.Identities[a] != "" && r.Identities[a] == r.Identities[b])
}
