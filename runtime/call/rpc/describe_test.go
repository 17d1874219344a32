package rpc_test

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// FuzzKeyIn compares the key that is read from the encoding with the key of the decoded request. The requests come
// from outside, so they may be invalid.
func FuzzKeyIn(f *testing.F) {
	f.Add([]byte("\x0a\x01a"))
	f.Add([]byte("\x08\x07"))
	f.Add([]byte("\x08\x00")) // the default value, encoded explicitly
	f.Add([]byte("\x0a\x00"))
	f.Add([]byte("\x0a\x01a\x0a\x01b\x0b"))
	fields := []protoreflect.FieldDescriptor{
		(*probev1.KeyRequest)(nil).ProtoReflect().Descriptor().Fields().ByNumber(1),
		(*probev1.NumberRequest)(nil).ProtoReflect().Descriptor().Fields().ByNumber(1),
		(*probev1.ColorRequest)(nil).ProtoReflect().Descriptor().Fields().ByNumber(1),
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, field := range fields {
			raw := new(cajunv1.Retry) // any other message type
			raw.ProtoReflect().SetUnknown(b)
			got, has := rpc.KeyIn(field, raw)
			typed := dynamicpb.NewMessage(field.ContainingMessage())
			if proto.Unmarshal(b, typed) != nil {
				continue
			}
			if want, set := rpc.KeyIn(field, typed); got != want || has != set {
				t.Errorf("%s of %x: key from the encoding %q, %v; key from the decoded request %q, %v",
					field.FullName(), b, got, has, want, set)
			}
		}
	})
}
