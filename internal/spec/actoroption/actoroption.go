// Package actoroption reads the two options that turn a service into an actor: (cajun.v1.actor) and (cajun.v1.durable_actor). They
// differ only in the default delivery level of an actor without a state. This package owns the defaults, and all other
// code sees one option.
package actoroption

import (
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// Of returns the actor option in the options of a service with its defaults, or nil if the service is no actor. The caller must not
// change the result.
//
// An actor with a state is EXACTLY_ONCE and has UNDO_RENEW, unless it declares other values. The delivery level stays unspecified only
// for (cajun.v1.actor) without a state.
func Of(serviceOptions proto.Message) *cajunv1.Actor {
	isDurable := IsDurable(serviceOptions)
	option := cajunv1.E_Actor
	if isDurable {
		option = cajunv1.E_DurableActor
	}
	actor, _ := proto.GetExtension(serviceOptions, option).(*cajunv1.Actor)
	hasState := actor.GetState() != ""
	if !isDurable && !hasState {
		return actor
	}

	actor = proto.CloneOf(actor)
	if actor.GetDelivery() == cajunv1.Delivery_DELIVERY_UNSPECIFIED {
		actor.Delivery = cajunv1.Delivery_DELIVERY_EXACTLY_ONCE
	}

	// Without a state, there is nothing to roll back.
	if actor.GetUndo() == cajunv1.Undo_UNDO_UNSPECIFIED && hasState {
		actor.Undo = cajunv1.Undo_UNDO_RENEW
	}
	return actor
}

// IsDurable reports whether the options of a service have (cajun.v1.durable_actor).
func IsDurable(serviceOptions proto.Message) bool {
	return proto.HasExtension(serviceOptions, cajunv1.E_DurableActor)
}
