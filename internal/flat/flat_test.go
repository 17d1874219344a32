package flat

import (
	"bytes"
	"math"
	"math/rand/v2"
	"slices"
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

// sample is a type of message.
type sample struct {
	proto.Message
	canBeFlat bool
}

func samples() []sample {
	return []sample{
		{new(formsv1.Scalars), true},
		{new(formsv1.Mixed), true},
		{new(formsv1.Extended), true},
		{new(emptypb.Empty), true},
		{new(descriptorpb.FieldOptions), true},
		{new(formsv1.Required), false},
		{new(formsv1.Opaque), false},
		{dynamicpb.NewMessage(new(formsv1.Scalars).ProtoReflect().Descriptor()), false},
	}
}

func codecOf(m proto.Message) *Codec { return NewCodec(m.ProtoReflect().Type) }

func TestResultsEqualThoseOfProto(t *testing.T) {
	g := generator{seed.For(t).Rand}
	for _, s := range samples() {
		c := codecOf(s.Message)
		typ := s.ProtoReflect().Type()
		flat := 0
		for range 300 {
			m := g.message(typ.New(), 2).Interface()
			if _, p := c.open(m); p != nil {
				flat++
			}
			compare(t, c, m)

			encoded, _ := proto.MarshalOptions{AllowPartial: true}.Marshal(m)
			compareDecoding(t, c, typ, encoded)
			compareDecoding(t, c, typ, g.damage(encoded))
		}
		if (flat > 0) != s.canBeFlat {
			t.Errorf("%T: %d messages were flat", s.Message, flat)
		}
	}
}

func TestOtherMessagesThanThoseOfTheCodec(t *testing.T) {
	type wrapper struct{ *formsv1.Scalars }
	own := &formsv1.Scalars{Bytes: []byte("b"), Int32: -1}
	other := &formsv1.Mixed{State: "s"}
	encoded, err := proto.Marshal(other)
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []*Codec{nil, codecOf(own)} {
		for _, m := range []proto.Message{nil, (*formsv1.Scalars)(nil), own, wrapper{own}, other} {
			compare(t, c, m)
		}
		compareDecoding(t, c, other.ProtoReflect().Type(), encoded)
	}
}

func TestResultsShareNoBytes(t *testing.T) {
	m := &formsv1.Scalars{Bytes: []byte("bytes"), String_: "string"}
	want := proto.Clone(m)
	c := codecOf(m)
	encoded, _ := proto.Marshal(m)

	clone := c.Clone(m)
	decoded, err := c.Decode(m.ProtoReflect().Type(), encoded)
	clear(m.Bytes)
	clear(encoded)
	if err != nil || !proto.Equal(clone, want) || !proto.Equal(decoded, want) {
		t.Errorf("got %v and %v, %v; want %v", clone, decoded, err, want)
	}
}

func FuzzDecode(f *testing.F) {
	g := generator{seed.For(f).Rand}
	for _, s := range samples() {
		encoded, _ := proto.Marshal(g.message(s.ProtoReflect().New(), 2).Interface())
		f.Add(encoded)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, s := range samples() {
			compareDecoding(t, codecOf(s.Message), s.ProtoReflect().Type(), b)
		}
	})
}

func compare(t *testing.T, c *Codec, m proto.Message) {
	t.Helper()
	if got, want := c.Size(m), proto.Size(m); got != want {
		t.Fatalf("%T %v: size %d, want %d", m, m, got, want)
	}
	compareCopies(t, c, m)

	options := proto.MarshalOptions{Deterministic: true}
	got, err := c.Append(options, []byte("before"), m)
	want, wantErr := options.MarshalAppend([]byte("before"), m)
	if !bytes.Equal(got, want) || textOf(err) != textOf(wantErr) {
		t.Fatalf("%T %v: encoded as %x, %v; want %x, %v", m, m, got, err, want, wantErr)
	}
}

// compareCopies compares encodings, because proto.Equal takes -0.0 for 0.0 in some fields.
func compareCopies(t *testing.T, c *Codec, m proto.Message) {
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

func compareDecoding(t *testing.T, c *Codec, typ protoreflect.MessageType, b []byte) {
	t.Helper()
	got, err := c.Decode(typ, b)
	want := typ.New().Interface()
	wantErr := proto.Unmarshal(b, want)
	if textOf(err) != textOf(wantErr) || (err == nil && !proto.Equal(got, want)) {
		t.Fatalf("%T %x: decoded as %v, %v; want %v, %v", want, b, got, err, want, wantErr)
	}
}

func textOf(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

type generator struct{ *rand.Rand }

func pick[T any](g generator, values ...T) T { return values[g.IntN(len(values))] }

// message fills m. It sets few of the fields that keep a message from being flat, so that each of them is often the only one.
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

// damage returns an encoding that is cut off, has a wrong byte, has fields twice, or begins with a number that is too large for its field.
func (g generator) damage(b []byte) []byte {
	at := g.IntN(len(b) + 1)
	switch g.IntN(4) {
	case 0:
		return b[:at]
	case 1:
		return slices.Concat(b[:at], []byte{byte(g.Uint32())}, b[min(at+1, len(b)):])
	case 2:
		return slices.Concat(b, b[:at])
	}
	return protowire.AppendVarint(protowire.AppendTag(nil, protowire.Number(1+g.IntN(9)), protowire.VarintType), g.Uint64())
}

// BenchmarkFlat compares a Codec with package proto. The Codec is worth its lines as long as it is clearly faster.
func BenchmarkFlat(b *testing.B) {
	m := &formsv1.Mixed{State: "account-1234", SizeCache: 1 << 20}
	typ := m.ProtoReflect().Type()
	encoded, _ := proto.Marshal(m)
	for name, c := range map[string]*Codec{"proto": nil, "flat": codecOf(m)} {
		run := func(operation string, f func()) {
			b.Run(operation+"/"+name, func(b *testing.B) {
				for b.Loop() {
					f()
				}
			})
		}
		run("size", func() { c.Size(m) })
		run("copy", func() { _, _ = c.Copy(m) })
		run("encode", func() { encoded, _ = c.Append(proto.MarshalOptions{}, encoded[:0], m) })
		run("decode", func() { _, _ = c.Decode(typ, encoded) })
	}
}

// BenchmarkCopyOfNested shows what the check of a message costs that is not flat.
func BenchmarkCopyOfNested(b *testing.B) {
	m := &formsv1.Mixed{State: "account-1234", Nested: &formsv1.Scalars{String_: "ann", Int64: 7}, Numbers: []int32{1, 2, 3}}
	c := codecOf(m)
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
