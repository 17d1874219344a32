// Package actoroption reads the two options that turn a service into an actor: (cajun.v1.actor) and (cajun.v1.durable_actor). They
// differ only in their defaults, and this package owns those. All other code sees one option.
package actoroption

import (
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// Of returns the actor option in the options of a service, or nil if the service is no actor. For (cajun.v1.durable_actor), the
// result is a copy with the defaults filled in. The caller must not change the result.
func Of(serviceOptions proto.Message) *cajunv1.Actor {
	if !IsDurable(serviceOptions) {
		actor, _ := proto.GetExtension(serviceOptions, cajunv1.E_Actor).(*cajunv1.Actor)
		return actor
	}

	actor := proto.CloneOf(proto.GetExtension(serviceOptions, cajunv1.E_DurableActor).(*cajunv1.Actor))
	if actor.GetDelivery() == cajunv1.Delivery_DELIVERY_UNSPECIFIED {
		actor.Delivery = cajunv1.Delivery_DELIVERY_EXACTLY_ONCE
	}

	// Without a state, there is nothing to roll back.
	if actor.GetUndo() == cajunv1.Undo_UNDO_UNSPECIFIED && actor.GetState() != "" {
		actor.Undo = cajunv1.Undo_UNDO_RENEW
	}
	return actor
}

// IsDurable reports whether the options of a service have (cajun.v1.durable_actor).
func IsDurable(serviceOptions proto.Message) bool {
	return proto.HasExtension(serviceOptions, cajunv1.E_DurableActor)
}
