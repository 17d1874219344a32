// Package queue runs the queues of actors.
//
// A queue is a row with its rules and positions, a front of a few elements that are loaded with the actor, and a backlog in a
// collection. A handler of a method with a queue only runs for an element, whichever way its message has come. So no way passes the rules.
//
//  1. Method.Add puts a new element into the front if the backlog is empty, and otherwise into the backlog (add.go).
//  2. A job moves it to the front (upkeep.go). Most elements enter and leave the front within one commit, which then only deletes a range
//     of the backlog.
//  3. Queues.Next returns it when it is stored, because the turn that has added it could still be rolled back (run.go). From there on it is an
//     accepted message, so retries, dead letters and the marks of crashes are the same. After a crash, the new owner stores each element
//     in the front before it runs, so that it can count further crashes.
//     Where a queue runs several processes at once, Queues.StartMany takes most elements before that, without a turn (start.go).
//  4. Queues.Begin lets it run if the rate allows that. Before attempts begin, the actor stores a grant that counts them at a time in the near
//     future, and it uses the grant only before that time. So the next owner never knows too few attempts (package rate).
//
// The dead letter of a strict queue stays in memory, and closes the queue. A rate closes it until a stored time, so the actor can leave
// memory meanwhile. limits.go has the limits that handlers set. request.go and status.go are for operators.
//
// Package journal orders the rows. Package storedtask decides what failures, Unschedule and the deletion of the actor do to elements.
package queue

import (
	"cmp"
	"fmt"
	"iter"
	"sync/atomic"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// Method is what a node knows about the queue of a method.
type Method struct {
	// Names has all names of the method, its identity first.
	Names []string
	// Rules is set for each one-way method, because an earlier program may have left a queue.
	Rules *statev1.QueueRules
	// IsDeclared is true if the method has the option queue.
	IsDeclared bool
	// Runs counts the attempts that its queues have begun.
	Runs atomic.Uint64
}

// Rules returns the rules that a method declares. Without the option, they are those for the rest of an earlier program's queue.
func Rules(o *queuespec.Options, isProcess bool) *statev1.QueueRules {
	o = cmp.Or(o, new(queuespec.Options))
	return &statev1.QueueRules{IsProcess: isProcess, StrictOrder: o.StrictOrder, AtOnce: uint32(max(o.AtOnce, 1)),
		RateCount: uint32(o.Rate), RatePerNanos: int64(o.Per), MaxLength: uint32(o.MaxLength)}
}

// NameInUse returns the name of the queue and the start order of processes that new work of the method enters. A program that lacked an alias may
// have left some under another name than the identity. New work follows that until it has ended.
func (m *Method) NameInUse(j *journal.Actor) string {
	if len(m.Names) > 1 {
		for _, name := range m.Names {
			if isInUse(j, name) {
				return name
			}
		}
	}
	return m.Names[0]
}

// isInUse reports whether an actor has processes under a name, or a queue that is not at rest.
func isInUse(j *journal.Actor, name string) bool {
	return isBusy(j.Queue(name)) || len(j.InStartOrder(name)) > 0
}

// isBusy reports whether a queue exists, and is not at rest.
func isBusy(q *journal.Queue) bool { return q != nil && !q.IsAtRest() }

// HasLeftovers reports whether an earlier program has left elements in the queue of the method. New messages follow them until it is empty.
func (m *Method) HasLeftovers(j *journal.Actor) bool { return isBusy(j.Queue(m.NameInUse(j))) }

// Kind has the methods of a kind. The zero value has none.
type Kind struct {
	byName   map[string]*Method
	declared []*Method
}

// Add adds a method under all its names.
func (k *Kind) Add(m *Method) {
	if k.byName == nil {
		k.byName = make(map[string]*Method)
	}
	for _, name := range m.Names {
		k.byName[name] = m
	}
	if m.IsDeclared {
		k.declared = append(k.declared, m)
	}
}

// IsDeclared reports whether a method has the option queue.
func (k *Kind) IsDeclared() bool { return len(k.declared) > 0 }

// rulesOf returns the rules of the option for the queue with a name, or nil if the kind has no such one-way method.
func (k *Kind) rulesOf(name string) *statev1.QueueRules {
	if m := k.byName[name]; m != nil {
		return m.Rules
	}
	return nil
}

// Check returns an error if a node cannot host the queues of these methods. Each comes with whether it is a process.
func Check(methods iter.Seq2[*rpc.Method, bool], hasStore bool) error {
	backlogs := make(map[uint32]string)
	for m, isProcess := range methods {
		if m.Options.Queue == nil {
			continue
		}
		if err := m.Options.Queue.Check(isProcess); err != nil {
			return fmt.Errorf("cajun: the queue of %s is invalid: %w", m.Path(), err)
		}
		switch {
		case !m.OneWay && !isProcess:
			return fmt.Errorf("cajun: %s has a queue, and must be one-way", m.Path())
		case !hasStore:
			return fmt.Errorf("cajun: %s has a queue, and the node has no state store: add cajunpg.With, cajunetcd.With or WithState", m.Path())
		}
		for _, name := range append([]string{m.Name}, m.Aliases...) {
			if collection.BacklogOf(name) == collection.ValuesNumber {
				return fmt.Errorf("cajun: the name %s of a queue of %s has a reserved hash: rename it", name, m.Kind.Name)
			}
			if other := backlogs[collection.BacklogOf(name)]; other != "" {
				return fmt.Errorf("cajun: the names %s and %s of queues of %s have the same hash: rename the new one", name, other, m.Kind.Name)
			}
			backlogs[collection.BacklogOf(name)] = name
		}
	}
	return nil
}

// tasks adds the rules of queues to those of all stored tasks.
type tasks struct{ storedtask.Rules }
