package actor

import (
	"bytes"
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
)

// This file checks what a constructor has put into the state.
//
// Memory that other actors get, too, has to stay out of it. A copy would not help, because the instance may have kept the original in a
// field or a closure. And Go cannot tell who else refers to some memory. So a constructor that has modified the state runs again, on another
// message, as after a rollback. What both messages have in common is foreign.
//
// Its change is stored like that of OnActivate, so that no caller sees a value that the next activation would replace. Only an actor that
// does not exist is not created for constants, or each read of an unknown key would store something.

// newInstance runs the constructor. mustStore is true if its change of the state has to commit before the first handler. state is nil if
// the kind has none, and otherwise the message of a.durable, which may get another one.
func (a *activation) newInstance(state proto.Message) (instance any, mustStore bool, err error) {
	if state == nil {
		instance, err = a.spawn(nil)
		return instance, false, err
	}

	d := a.durable
	before := d.sumState()
	instance, err = a.spawn(state)
	if err != nil || before.Matches(d.sumState()) {
		return instance, false, err
	}

	kind := a.shard.kind
	a.endContext(endRepeated)
	d.state = kind.newState()
	if err := proto.Unmarshal(d.base, d.state); err != nil {
		return nil, false, err
	}
	instance, err = a.spawn(d.state)
	if err != nil {
		return nil, false, err
	}

	mustStore, err = d.checkDefaults(state)
	return instance, mustStore, err
}

// spawn is callConstructor for a constructor that may return nil.
func (a *activation) spawn(state proto.Message) (any, error) {
	instance, err := a.callConstructor(state)
	if err == nil && isNil(instance) {
		return nil, errors.New("the function that creates it returned nil")
	}
	return instance, err
}

// checkDefaults compares the state with the one that the first run of the constructor has left. mustStore is that of newInstance.
func (d *durable) checkDefaults(first proto.Message) (mustStore bool, err error) {
	kind := d.activation.shard.kind
	if kind.sharing().HasCycle(first) || kind.sharing().HasCycle(d.state) {
		return false, connect.Errorf(connect.CodeInternal, "the state that its constructor leaves cannot be stored: %v", errCycle)
	}
	if field, found := kind.layout().Common(first, d.state); found {
		return false, connect.Errorf(connect.CodeFailedPrecondition, "its constructor puts the same memory into the field %s of each "+
			"state, so a change by one actor would reach others: give each actor a deep copy, for example with proto.CloneOf or "+
			"proto.Merge, or with maps.Clone or slices.Clone if the elements are scalars", field)
	}

	encoded := d.presentState()
	switch {
	case bytes.Equal(encoded, d.base):
		return false, nil
	case d.exists():
		return true, nil
	case kind.layout().HasTimestamp(d.state): // a clock may show the same time to both runs
		return true, nil
	}
	other, _ := encodeState(first)
	return !bytes.Equal(encoded, other), nil
}

// onlyStore is OnActivate for an actor that has none.
func onlyStore(context.Context) error { return nil }
