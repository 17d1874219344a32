package nodes

import (
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/durationpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// describeService returns a service with one method, and with these options in its proto file.
func describeService(t *testing.T, actor *cajunv1.Actor, method *cajunv1.Method) protoreflect.ServiceDescriptor {
	t.Helper()
	ofService := new(descriptorpb.ServiceOptions)
	ofMethod := new(descriptorpb.MethodOptions)
	proto.SetExtension(ofService, cajunv1.E_Actor, actor)
	proto.SetExtension(ofMethod, cajunv1.E_Method, method)
	message := proto.String(".google.protobuf.Int64Value")
	file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{
		Name: proto.String("test/v1/counter.proto"), Package: proto.String("test.v1"), Syntax: proto.String("proto3"),
		Dependency: []string{"google/protobuf/wrappers.proto"},
		Service: []*descriptorpb.ServiceDescriptorProto{{Name: proto.String("Counter"), Options: ofService,
			Method: []*descriptorpb.MethodDescriptorProto{{Name: proto.String("Add"), InputType: message, OutputType: message, Options: ofMethod}}}},
	}, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	return file.Services().Get(0)
}

// TestOptionsWithoutGeneratedCode checks that gateways and other callers that only have a descriptor get the options that
// generated code contains. Other tests check what these options do.
func TestOptionsWithoutGeneratedCode(t *testing.T) {
	const atLeastOnce = cajunv1.Delivery_DELIVERY_AT_LEAST_ONCE
	actor := &cajunv1.Actor{Aliases: []string{"test.v0.Counter"}, Delivery: atLeastOnce, Shards: 7}
	kind, ok := rpc.DescribeKind(describeService(t, actor, new(cajunv1.Method)), "test.v1.Counter")
	if !ok || !slices.Equal(kind.Aliases, actor.GetAliases()) || kind.Delivery != guarantee.AtLeastOnce || kind.Shards != 7 {
		t.Fatalf("the options %v give the kind %+v", actor, kind)
	}
	retry := &cajunv1.Retry{InitialBackoff: durationpb.New(time.Second), MaxBackoff: durationpb.New(time.Minute), MaxAttempts: 3}
	for _, tt := range []struct {
		declared *cajunv1.Method
		want     rpc.MethodOptions
		oneWay   bool
	}{
		{declared: &cajunv1.Method{Delivery: atLeastOnce}, want: rpc.MethodOptions{Delivery: guarantee.AtLeastOnce}},
		{declared: &cajunv1.Method{Timeout: durationpb.New(time.Hour)}, want: rpc.MethodOptions{Timeout: time.Hour}},
		{declared: &cajunv1.Method{Retry: retry},
			want: rpc.MethodOptions{Retry: guarantee.RetryPolicy{InitialBackoff: time.Second, MaxBackoff: time.Minute, MaxAttempts: 3}}},
		{declared: &cajunv1.Method{Immutable: true}, want: rpc.MethodOptions{Immutable: true}},
		{declared: &cajunv1.Method{StoreWithin: durationpb.New(time.Second)}, want: rpc.MethodOptions{StoreWithin: time.Second}},
		{declared: &cajunv1.Method{OneWay: true}, oneWay: true},
		{declared: &cajunv1.Method{Process: true}, want: rpc.MethodOptions{Delivery: guarantee.ExactlyOnce, Process: true}}, // it has a reply
		{declared: &cajunv1.Method{Process: true, Once: cajunv1.Once_ONCE_EVER},
			want: rpc.MethodOptions{Delivery: guarantee.ExactlyOnce, Process: true, Once: rpc.OnceEver}},
		{declared: &cajunv1.Method{Process: true, Once: cajunv1.Once_ONCE_WHILE_OPEN},
			want: rpc.MethodOptions{Delivery: guarantee.ExactlyOnce, Process: true, Once: rpc.OnceWhileOpen}},
	} {
		got := rpc.DescribeMethod(kind, describeService(t, actor, tt.declared).Methods().Get(0))
		if got.Options != tt.want || got.OneWay != tt.oneWay {
			t.Errorf("the options %v give %+v, one-way: %v", tt.declared, got.Options, got.OneWay)
		}
	}
}
