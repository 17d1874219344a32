package protocopy

import (
	"bytes"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/emptypb"

	formsv1 "github.com/cajun-go/cajun/internal/test/support/gen/forms/v1"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

func copierOf(m proto.Message) *Copier { return For(m.ProtoReflect().Type) }

func TestCopiesEqualEncodings(t *testing.T) {
	g := generator{seed.For(t).Rand}
	for _, sample := range []proto.Message{
		new(formsv1.Scalars), new(formsv1.Mixed), new(formsv1.Extended), new(formsv1.Required), new(formsv1.Opaque), new(emptypb.Empty),
		new(descriptorpb.FieldOptions), dynamicpb.NewMessage(new(formsv1.Scalars).ProtoReflect().Descriptor()),
	} {
		c := copierOf(sample)
		for range 300 {
			compareCopies(t, c, g.message(sample.ProtoReflect().New(), 2).Interface())
		}
	}
}

func TestOtherMessagesThanThoseOfTheCopier(t *testing.T) {
	type wrapper struct{ *formsv1.Scalars }
	own := &formsv1.Scalars{Bytes: []byte("b"), Int32: -1}
	for _, c := range []*Copier{nil, copierOf(own), copierOf(new(emptypb.Empty))} {
		for _, m := range []proto.Message{nil, (*formsv1.Scalars)(nil), own, wrapper{own}, &formsv1.Mixed{State: "\xff"}} {
			compareCopies(t, c, m)
		}
	}
}

func TestCopiesShareNoBytes(t *testing.T) {
	m := &formsv1.Scalars{Bytes: []byte("bytes"), String_: "string"}
	want := proto.Clone(m)
	clone := copierOf(m).Clone(m)
	clear(m.Bytes)
	if !proto.Equal(clone, want) {
		t.Errorf("got %v, want %v", clone, want)
	}
}

// compareCopies compares encodings, because proto.Equal takes -0.0 for 0.0 in some fields.
func compareCopies(t *testing.T, c *Copier, m proto.Message) {
	t.Helper()
	options := proto.MarshalOptions{Deterministic: true}
	want, wantErr := options.Marshal(m)
	checkErr := c.Check(m)
	copied, copyErr := c.Copy(m)
	if (checkErr == nil) != (wantErr == nil) || (copyErr == nil) != (wantErr == nil) {
		t.Fatalf("%T %v: Check returns %v, and Copy %v; want %v", m, m, checkErr, copyErr, wantErr)
	}
	if wantErr != nil {
		if got := c.Clone(m); !proto.Equal(got, proto.Clone(m)) && !proto.Equal(got, m) {
			t.Fatalf("%T: clone %v, want %v", m, got, m)
		}
		return
	}

	for _, clone := range []proto.Message{copied, c.Clone(m), Clone(m)} {
		if got, _ := options.Marshal(clone); !bytes.Equal(got, want) {
			t.Fatalf("%T: copy %v, want %v", m, clone, m)
		}
	}
}

type generator struct{ *rand.Rand }

func pick[T any](g generator, values ...T) T { return values[g.IntN(len(values))] }

// message fills m.
func (g generator) message(m protoreflect.Message, depth int) protoreflect.Message {
	var fields []protoreflect.FieldDescriptor
	for i := range m.Descriptor().Fields().Len() {
		fields = append(fields, m.Descriptor().Fields().Get(i))
	}
	if extension := formsv1.E_Extension.TypeDescriptor(); extension.ContainingMessage() == m.Descriptor() {
		fields = append(fields, extension)
	}

	for _, f := range fields {
		isRare := f.HasPresence() || f.Cardinality() == protoreflect.Repeated
		switch {
		case isRare && (depth == 0 || g.IntN(8) > 0):
		case f.IsMap():
			g.message(m.Mutable(f).Map().Mutable(g.scalar(f.MapKey()).MapKey()).Message(), depth-1)
		case f.IsList() && f.Message() != nil:
			g.message(m.Mutable(f).List().AppendMutable().Message(), depth-1)
		case f.IsList():
			m.Mutable(f).List().Append(g.scalar(f))
		case f.Message() != nil:
			g.message(m.Mutable(f).Message(), depth-1)
		default:
			m.Set(f, g.scalar(f))
		}
	}
	if g.IntN(8) == 0 {
		m.SetUnknown(protowire.AppendVarint(protowire.AppendTag(nil, 100, protowire.VarintType), g.Uint64()))
	}
	return m
}

func (g generator) scalar(f protoreflect.FieldDescriptor) protoreflect.Value {
	bits := g.Uint64() >> g.IntN(64)
	bits = pick(g, 0, bits, -bits)
	float := pick(g, 0, math.Copysign(0, -1), math.NaN(), g.NormFloat64())
	text := pick(g, "", "a", "grüße", strings.Repeat("long", 40))
	if g.IntN(16) == 0 {
		text = "\xff"
	}

	switch f.Kind() {
	case protoreflect.BoolKind:
		return protoreflect.ValueOf(bits != 0)
	case protoreflect.EnumKind:
		return protoreflect.ValueOf(protoreflect.EnumNumber(bits))
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return protoreflect.ValueOf(int32(bits))
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return protoreflect.ValueOf(uint32(bits))
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind:
		return protoreflect.ValueOf(int64(bits))
	case protoreflect.FloatKind:
		return protoreflect.ValueOf(float32(float))
	case protoreflect.DoubleKind:
		return protoreflect.ValueOf(float)
	case protoreflect.StringKind:
		return protoreflect.ValueOf(text)
	case protoreflect.BytesKind:
		return protoreflect.ValueOf([]byte(text))
	}
	return protoreflect.ValueOf(bits)
}

// BenchmarkCopy shows what the check of a message costs.
func BenchmarkCopy(b *testing.B) {
	m := &formsv1.Mixed{State: "account-1234", Nested: &formsv1.Scalars{String_: "ann", Int64: 7}, Numbers: []int32{1, 2, 3}}
	c := copierOf(m)
	b.Run("proto.Clone", func(b *testing.B) {
		for b.Loop() {
			proto.Clone(m)
		}
	})
	b.Run("Copy", func(b *testing.B) {
		for b.Loop() {
			_, _ = c.Copy(m)
		}
	})
}
