package actoroption_test

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
)

func TestDefaults(t *testing.T) {
	const (
		exactlyOnce = cajunv1.Delivery_DELIVERY_EXACTLY_ONCE
		atMostOnce  = cajunv1.Delivery_DELIVERY_AT_MOST_ONCE
	)
	tests := map[string]struct {
		option        protoreflect.ExtensionType
		written, want *cajunv1.Actor
	}{
		"actor":                 {cajunv1.E_Actor, &cajunv1.Actor{State: "S"}, &cajunv1.Actor{State: "S", Delivery: exactlyOnce, Undo: cajunv1.Undo_UNDO_RENEW}},
		"actor without a state": {cajunv1.E_Actor, &cajunv1.Actor{}, &cajunv1.Actor{}},
		"actor with other values": {cajunv1.E_Actor, &cajunv1.Actor{State: "S", Delivery: atMostOnce, Undo: cajunv1.Undo_UNDO_KEEP},
			&cajunv1.Actor{State: "S", Delivery: atMostOnce, Undo: cajunv1.Undo_UNDO_KEEP}},
		"durable": {cajunv1.E_DurableActor, &cajunv1.Actor{State: "S", Internal: true},
			&cajunv1.Actor{State: "S", Internal: true, Delivery: exactlyOnce, Undo: cajunv1.Undo_UNDO_RENEW}},
		"durable without a state": {cajunv1.E_DurableActor, &cajunv1.Actor{}, &cajunv1.Actor{Delivery: exactlyOnce}},
		"durable with other values": {cajunv1.E_DurableActor, &cajunv1.Actor{State: "S", Delivery: atMostOnce, Undo: cajunv1.Undo_UNDO_KEEP},
			&cajunv1.Actor{State: "S", Delivery: atMostOnce, Undo: cajunv1.Undo_UNDO_KEEP}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			options := new(descriptorpb.ServiceOptions)
			proto.SetExtension(options, test.option, test.written)
			before := proto.CloneOf(options)

			if got := actoroption.Of(options); !proto.Equal(got, test.want) {
				t.Errorf("Of returns %v, want %v", got, test.want)
			}
			if !proto.Equal(options, before) {
				t.Errorf("Of has changed the options to %v", options)
			}
		})
	}
}

func TestOrdinaryServiceIsNoActor(t *testing.T) {
	for _, options := range []*descriptorpb.ServiceOptions{nil, {}} {
		if got := actoroption.Of(options); got != nil {
			t.Errorf("got %v", got)
		}
	}
}
