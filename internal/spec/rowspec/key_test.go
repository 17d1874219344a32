package rowspec

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

// TestEncodingNeverChanges has the keys as they are stored. Never edit a line, because stored rows would not be found any more.
func TestEncodingNeverChanges(t *testing.T) {
	for _, tt := range []struct {
		value any
		want  string
	}{
		{int64(0), "8000000000000000"},
		{int64(-1), "7fffffffffffffff"},
		{int64(math.MinInt64), "0000000000000000"},
		{int64(math.MaxInt64), "ffffffffffffffff"},
		{int32(-258), "7ffffffffffffefe"},
		{uint32(math.MaxUint32), "80000000ffffffff"},
		{uint64(258), "0000000000000102"},
		{uint64(math.MaxUint64), "ffffffffffffffff"},
		{false, "8000000000000000"},
		{true, "8000000000000001"},
		{protoreflect.EnumNumber(-2), "7ffffffffffffffe"},
		{"", "00"},
		{"aä", "61c3a400"},
		{[]byte{0, 1, 2, 255}, "0101010202ff00"},
		{time.Unix(258, 999_999_999), "80000000000001023b9ac9ff"},
		{time.Unix(0, -1), "7fffffffffffffff3b9ac9ff"},
	} {
		if got := hex.EncodeToString([]byte(Encode(tt.value))); got != tt.want {
			t.Errorf("the %T %[1]v is encoded as %s, want %s", tt.value, got, tt.want)
		}
	}
}

// everyType returns a message with a field of each type that a key can have.
func everyType(t *testing.T) protoreflect.MessageDescriptor {
	var fields strings.Builder
	for i, name := range strings.Fields("int32 sint32 sfixed32 int64 sint64 sfixed64 uint32 fixed32 uint64 fixed64 bool string bytes E " +
		"google.protobuf.Timestamp") {
		fmt.Fprintf(&fields, "%s f%d = %[2]d;", name, i+1)
	}
	return protosource.Compile(t, `syntax = "proto3"; import "google/protobuf/timestamp.proto"; enum E { E_ZERO = 0; }
		message Row {`+fields.String()+"}").Messages().Get(0)
}

// randomValue prefers the limits of a type, and often repeats a value.
func randomValue(r *rand.Rand, f protoreflect.FieldDescriptor) protoreflect.Value {
	n := []int64{0, 1, -1, 255, 256, math.MaxInt32, math.MinInt32, math.MaxInt64, math.MinInt64, int64(r.Uint64())}[r.IntN(10)]
	text := make([]byte, r.IntN(3))
	for i := range text {
		text[i] = "\x00\x01\x02\xff"[r.IntN(4)]
	}
	if f.Message() != nil {
		return protoreflect.ValueOf(timestamppb.New(time.Unix(n%1e10, []int64{0, 1, 999_999_999}[r.IntN(3)])).ProtoReflect())
	}
	for _, v := range []any{int32(n), n, uint32(n), uint64(n), n > 0, protoreflect.EnumNumber(n), string(text), text} {
		if fmt.Sprintf("%T", v) == fmt.Sprintf("%T", f.Default().Interface()) {
			return protoreflect.ValueOf(v)
		}
	}
	panic(f.Kind())
}

func compareValues(a, b protoreflect.Value) int {
	switch v := a.Interface().(type) {
	case int32, int64:
		return cmp.Compare(a.Int(), b.Int())
	case uint32, uint64:
		return cmp.Compare(a.Uint(), b.Uint())
	case protoreflect.EnumNumber:
		return cmp.Compare(v, b.Enum())
	case []byte:
		return bytes.Compare(v, b.Bytes())
	case protoreflect.Message:
		return v.Interface().(*timestamppb.Timestamp).AsTime().Compare(b.Message().Interface().(*timestamppb.Timestamp).AsTime())
	}
	return cmp.Compare(a.String(), b.String()) // also "false" and "true"
}

// TestKeysHaveTheOrderOfTheirFields compares random rows with random keys.
func TestKeysHaveTheOrderOfTheirFields(t *testing.T) {
	row := everyType(t)
	r := rand.New(rand.NewPCG(1, 2))
	for range 10_000 {
		s := &Spec{Row: row}
		a := dynamicpb.NewMessage(row)
		b := dynamicpb.NewMessage(row)
		want := 0
		var fields []string
		for _, i := range r.Perm(row.Fields().Len())[:1+r.IntN(3)] {
			f := row.Fields().Get(i)
			x := randomValue(r, f)
			y := randomValue(r, f)
			a.Set(f, x)
			b.Set(f, y)
			s.Key, fields, want = append(s.Key, f), append(fields, EncodeField(f, x)), cmp.Or(want, compareValues(x, y))
		}
		if got := cmp.Compare(s.KeyOf(a), s.KeyOf(b)); got != want {
			t.Fatalf("the keys of {%v} and {%v} compare as %d, want %d", a, b, got, want)
		}
		if got := s.Split(s.KeyOf(a)); !slices.Equal(got, fields) {
			t.Fatalf("the key of {%v} is split into %q, want %q", a, got, fields)
		}
	}
}

// TestEncodeAlike compares its answers with the keys of the value zero.
func TestEncodeAlike(t *testing.T) {
	row := dynamicpb.NewMessage(everyType(t))
	fields := row.Descriptor().Fields()
	for i := range fields.Len() {
		for j := range fields.Len() {
			a := fields.Get(i)
			b := fields.Get(j)
			if want := EncodeField(a, row.Get(a)) == EncodeField(b, row.Get(b)); EncodeAlike(a.Kind(), b.Kind()) != want {
				t.Errorf("EncodeAlike(%v, %v) is not %v", a.Kind(), b.Kind(), want)
			}
		}
	}
}
