package actor

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/runtime/actor/sharing"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file spares a read, which is a turn of a method with NO_SIDE_EFFECTS, the encoding of the state.
//
// A turn encodes the state to find its changes, and a read fails if it has made one. If the memory of the state has the same checksum after
// a read as before it, the read needs neither that encoding nor, after an error, an undo. Any other read ends like a write.

// stateAccess is what the present turn may do to the state.
type stateAccess uint8

const (
	mayWrite  stateAccess = iota
	mayRead               // the checksum shows whether it has done more
	isTrusted             // its method has promised with the option immutable that it only reads
)

// beginAccess comes before a handler, when the state is that of d.base. Reads in a row share a checksum.
func (d *durable) beginAccess(m *rpc.Method) {
	switch {
	case !m.Options.NoSideEffects:
		d.forgetChecksum()
	case m.Options.Immutable:
		d.access = isTrusted
	default:
		d.access = mayRead
		if d.checksum == 0 {
			d.checksum = d.sumState()
		}
	}
}

// forgetChecksum comes before the state may change.
func (d *durable) forgetChecksum() {
	d.access = mayWrite
	d.checksum = 0
}

// isUntouchedByRead reports whether the present turn is a read, and has left the memory of the state as it was.
func (d *durable) isUntouchedByRead() bool {
	if d.access == mayRead && !d.checksum.Matches(d.sumState()) {
		d.forgetChecksum()
	}
	return d.access != mayWrite
}

func (d *durable) sumState() sharing.Checksum {
	return d.activation.shard.kind.layout().Checksum(d.state)
}

// readHasChanged returns the failure of a read that has changed the state.
func readHasChanged(m *rpc.Method) *rpc.Failure {
	return rpc.Unstorable(connect.CodeFailedPrecondition, "%s has the option NO_SIDE_EFFECTS, but has changed the actor's state, so the "+
		"turn is undone: change a copy, or remove the option from the method", m.Path())
}
