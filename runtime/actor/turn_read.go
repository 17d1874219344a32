package actor

import (
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file keeps the cost of a read, which is a turn of a method with NO_SIDE_EFFECTS, apart from the size of the state.
//
// Each other turn encodes the state to find its changes, and a read fails if it has made one. A read of a large state does not: it ends with
// durable.base, whatever its handler has done to the message, and its failure needs no undo. The message is compared before other code of
// the program can store something from it. So a forbidden change is never stored, but later reads of the actor can see it.
// Once the node has found such a change, it compares after each turn of the methods that may have made it.

// largeState is the size in bytes from which a state is not compared after each read.
const largeState = 4 << 10

// forbiddenChange is the log message about a read that has changed a large state.
const forbiddenChange = "a NO_SIDE_EFFECTS method changed the actor's state; the change is undone, and further calls that change it fail"

// readHasChanged returns the failure of a read that has changed the state.
func readHasChanged(m *rpc.Method) *rpc.Failure {
	return rpc.Unstorable(connect.CodeFailedPrecondition, "%s has the option NO_SIDE_EFFECTS, but has changed the actor's state, so the "+
		"turn is undone: change a copy, or remove the option from the method", m.Path())
}

// methodSet has the bits of some methods of a kind. Methods share a bit if the kind has more than 32 reads.
type methodSet uint32

// numberReads gives a bit to each method whose turns may skip the comparison.
func (k *Hosted) numberReads() {
	n := 0
	for _, m := range k.declared {
		if m.spec.Options.NoSideEffects {
			m.read = 1 << (n % 32)
			n++
		}
	}
}

// namesOf returns the names of the methods in a set.
func (k *Hosted) namesOf(set methodSet) string {
	var names []string
	for _, m := range k.declared {
		if m.read&set != 0 {
			names = append(names, m.spec.Name)
		}
	}
	return strings.Join(names, " or ")
}

// skipsComparison reports whether the turn of c leaves the state uncompared.
func (d *durable) skipsComparison(c *call) bool {
	if c.method.read == 0 || len(d.base) < largeState {
		return false
	}
	suspects := methodSet(d.activation.shard.kind.suspectReads.Load())
	return c.method.read&suspects == 0
}

// undoReads compares the state if reads have skipped that, and undoes what they have changed.
func (d *durable) undoReads() {
	a := d.activation
	reads := d.uncompared
	d.uncompared = 0
	if reads == 0 || !d.isChanged() {
		return
	}
	a.shard.kind.suspectReads.Or(uint32(reads))
	a.shard.node.Logger.Error(forbiddenChange, a.logFields("method", a.shard.kind.namesOf(reads))...)
	if err := d.rollback(); err != nil {
		a.dropMemory()
	}
}
