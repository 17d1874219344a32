//go:build slow

package bulk_test

import (
	"errors"
	"io"
	"math"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/admin/table"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

const allTypes = `syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/protobuf/duration.proto";
import "google/protobuf/wrappers.proto"; import "google/protobuf/struct.proto";
message State { string key = 1; optional string text = 2; bytes raw = 3; optional bytes more = 4; bool is = 5; Mood mood = 6; int32 a = 7; sint32 b = 8;
  sfixed32 c = 9; int64 d = 10; sint64 e = 11; sfixed64 f = 12; uint32 g = 13; fixed32 h = 14; uint64 i = 15; fixed64 j = 16; float k = 17; double l = 18;
  google.protobuf.Timestamp at = 19; google.protobuf.Duration long = 20; google.protobuf.StringValue wrapped = 21; google.protobuf.DoubleValue rate = 22;
  State inner = 23; repeated State list = 24; repeated sint64 numbers = 25; repeated string texts = 26; repeated google.protobuf.Duration waits = 27;
  map<string, Mood> moods = 28; map<sint32, State> parts = 29; map<bool, bytes> flags = 30; oneof one { int32 left = 31; State right = 32; }
  google.protobuf.Struct free = 33; }
enum Mood { MOOD_UNSPECIFIED = 0; MOOD_GOOD = 1; MOOD_BAD = -1; }`

// messageSampler makes random messages. Unless isExact, it avoids the texts that the CSV for spreadsheets cannot tell from others.
type messageSampler struct {
	seed.Random
	isExact bool
}

func (s messageSampler) text() (text string) {
	parts := []string{"a", "é", " ", "\"", ",", ";", "\t", "\n", "\r", "=", "-1", "+", "@", "\x00", `\N`, `\.`, "NULL", "1.2E+15", "0", "07", ".", "Total", "{", "\u00a0", "'", `\000`}
	if !s.isExact {
		parts = parts[:len(parts)-2]
	}
	for range s.IntN(4) {
		text += parts[s.IntN(len(parts))]
	}
	return text
}

func (s messageSampler) fill(m protoreflect.Message, depth int) protoreflect.Value {
	fields := m.Descriptor().Fields()
	sign := int64(1 - 2*s.IntN(2))
	switch m.Descriptor().FullName() {
	case column.Timestamp, column.Duration:
		m.Set(fields.Get(0), protoreflect.ValueOf(sign*s.Int64N(6e10)>>s.IntN(40)))
		if m.Descriptor().FullName() == column.Timestamp {
			sign = 1
		}
		m.Set(fields.Get(1), protoreflect.ValueOf(int32(sign*s.Int64N(1e9)*s.Int64N(2))))
		return protoreflect.ValueOf(m)
	case "google.protobuf.Value":
		m.Set(fields.ByName("string_value"), protoreflect.ValueOf(s.text()))
		return protoreflect.ValueOf(m)
	}
	for _, f := range column.AllFields(m.Descriptor()) {
		switch {
		case s.IntN(2+depth*depth*3) > 0:
		case f.IsMap():
			entries := m.Mutable(f).Map()
			entries.Set(s.value(f.MapKey(), nil, depth).MapKey(), s.value(f.MapValue(), entries.NewValue, depth))
		case f.IsList():
			for list := m.Mutable(f).List(); s.IntN(2) == 0; {
				list.Append(s.value(f, list.NewElement, depth))
			}
		default:
			m.Set(f, s.value(f, func() protoreflect.Value { return m.NewField(f) }, depth))
		}
	}
	return protoreflect.ValueOf(m)
}

func (s messageSampler) value(f protoreflect.FieldDescriptor, empty func() protoreflect.Value, depth int) protoreflect.Value {
	if f.Message() != nil {
		return s.fill(empty().Message(), depth+1)
	}
	bits := uint64(int64(s.Uint64()) >> s.IntN(65))
	float := []float64{1.234, -12.5, 1e21, 1e-7, math.Inf(-1), math.NaN(), math.Copysign(0, -1), s.NormFloat64()}[s.IntN(8)]
	switch f.Kind() {
	case protoreflect.StringKind:
		return protoreflect.ValueOf(s.text())
	case protoreflect.BytesKind:
		return protoreflect.ValueOf([]byte("\xf8"[:s.IntN(2)] + s.text()))
	case protoreflect.BoolKind:
		return protoreflect.ValueOf(bits%2 == 0)
	case protoreflect.EnumKind:
		return protoreflect.ValueOf(protoreflect.EnumNumber(s.IntN(5) - 2))
	case protoreflect.FloatKind:
		return protoreflect.ValueOf(float32(float))
	case protoreflect.DoubleKind:
		return protoreflect.ValueOf(float)
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return protoreflect.ValueOf(int32(bits))
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return protoreflect.ValueOf(uint32(bits))
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return protoreflect.ValueOf(bits)
	}
	return protoreflect.ValueOf(int64(bits))
}

// TestCSVIsImportedUnchanged also checks that the import gives no other value without its flag.
func TestCSVIsImportedUnchanged(t *testing.T) {
	state := dynamicpb.NewMessageType(protosource.Compile(t, allTypes).Messages().Get(0))
	random := seed.For(t)
	for round := range 300 {
		s := messageSampler{random, round%2 == 0}
		want := query.Stored{Key: s.text() + "k", State: s.fill(state.New(), 0).Message().Interface()}
		file, err := table.CSVOf(table.Source{State: state, Types: protoregistry.GlobalTypes}, want, s.isExact)
		if err != nil {
			t.Fatal(err)
		}
		for _, options := range []tablefile.Options{{Exact: s.isExact, Unescape: !s.isExact}, {}} {
			in, err := tablefile.Open(strings.NewReader(file), tablefile.Target{Message: state.Descriptor()}, options)
			if err != nil {
				t.Fatal(err)
			}
			record, err := in.Next()
			if err != nil && options.IsZero() && strings.Contains(err.Error(), "--exact") {
				continue
			} else if err != nil {
				t.Fatalf("%v\n%q", err, file)
			}
			got := state.New().Interface()
			if err := proto.Unmarshal(record.Value, got); err != nil || string(record.Key) != want.Key || !proto.Equal(got, want.State) {
				t.Fatalf("%+v, %q: %v\ngot  %q %v\nwant %q %v", options, file, err, record.Key, got, want.Key, want.State)
			}
			if _, err := in.Next(); !errors.Is(err, io.EOF) {
				t.Fatalf("%v\n%q", err, file)
			}
		}
	}
}
