package actor

import (
	"errors"
	"fmt"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/runtime/actor/sharing"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// This file keeps the state in memory equivalent to its encoding. An instance must keep the message that the node encodes, and memory that
// is in two places of that message must not outlast the turn.

// errCycle is why a message cannot be encoded.
var errCycle = errors.New("a message contains itself: refer to it by an index or a key")

// encode encodes the state in memory. isShared is true if that has some memory in two places.
func (d *durable) encode() (encoded []byte, isShared bool, err error) {
	if d.isUndecoded {
		return d.base, false, nil
	}
	found := d.activation.shard.kind.sharing().Find(d.state)
	if found == sharing.Cycle {
		return nil, true, errCycle
	}
	encoded, err = encodeState(d.state)
	return encoded, found == sharing.Shared, err
}

// endSharing makes the next handler find the state as it would after a move. A new instance gets a decoded state anyway.
func (d *durable) endSharing() {
	a := d.activation
	a.shard.node.Logger.Debug("a state has one message, list or map in two places, so it is decoded again, as after a rollback", a.logFields()...)
	if err := d.restore(d.base, a.shard.kind.keepsInstances); err != nil {
		a.dropMemory()
	}
}

// checkStateField returns an error if the instance has replaced its state message.
func (a *activation) checkStateField() error {
	checker := a.shard.kind.stateFields
	if checker == nil || a.actor == nil {
		return nil
	}
	d := a.durable
	field := checker.Check(a.actor, d.state, &d.holders)
	if field == "" {
		return nil
	}
	return fmt.Errorf("the field %s of %T does not have the state message that the constructor has received, and only that message is "+
		"stored: change it in place, for example with proto.Reset and proto.Merge", field, a.actor)
}

// dropIfStateReplaced is checkStateField for an instance that has run turns. It drops one that has replaced its state. As after a panic, no
// hook runs, because it would use the wrong message.
func (a *activation) dropIfStateReplaced() error {
	err := a.checkStateField()
	if err != nil {
		a.shard.kind.metrics.Count(telemetry.Passivation)
		a.dropInstance()
	}
	return err
}

// refuseReplacedState returns a failure if the handler of the call has replaced the state message.
func (c *call) refuseReplacedState() *rpc.Failure {
	err := c.activation.dropIfStateReplaced()
	if err == nil {
		return nil
	}
	return rpc.Unstorable(connect.CodeFailedPrecondition, "the turn of %s is undone, because %v", c.method.spec.Path(), err)
}
