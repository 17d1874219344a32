//go:build slow

package pgstate

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

const allTypes = `syntax = "proto3"; package t;
import "google/protobuf/timestamp.proto"; import "google/protobuf/duration.proto"; import "google/protobuf/wrappers.proto"; import "google/protobuf/any.proto";
message Inner { int32 a = 1; string b = 20; Inner again = 3; string secret = 4 [debug_redact = true]; bytes raw = 5; google.protobuf.Timestamp at = 6; }
enum E { ZERO = 0; ONE = 1; MINUS = -1; }
message State {
  string s = 1; bytes raw = 2; bool b = 3; int32 i32 = 4; int64 i64 = 5; uint32 u32 = 6; uint64 u64 = 7; sint32 s32 = 8; sint64 s64 = 9;
  fixed32 f32 = 10; fixed64 f64 = 11; sfixed32 sf32 = 12; sfixed64 sf64 = 13; float fl = 14; double db = 15; E e = 16;
  google.protobuf.Timestamp at = 17; Inner inner = 18; repeated string ls = 19; repeated sint64 li = 20; repeated E le = 21;
  repeated double ld = 22; repeated Inner lm = 23; map<string, int64> ms = 24; map<int32, Inner> mi = 25; map<bool, string> mb = 26;
  optional int32 oi = 27; optional string os = 28; oneof one { string card = 29; int64 cash = 200000; } string key = 31;
  string secret = 32 [debug_redact = true]; repeated google.protobuf.Timestamp times = 33; google.protobuf.Duration took = 34;
  google.protobuf.StringValue ws = 35; repeated google.protobuf.UInt64Value wu = 36; google.protobuf.Any any = 37;
}`

const withGroups = `syntax = "proto2"; package t;
message State { optional int32 n = 1 [default = 4]; optional group G = 2 { optional string s = 3; repeated group H = 40 { optional bool b = 1; } }
  repeated int32 unpacked = 5; optional string s = 6; }`

// TestViewDecodes compares views with random messages, without and with a copy.
func TestViewDecodes(t *testing.T) {
	for _, source := range []string{allTypes, withGroups} {
		s := newSite(t)
		table := declare(t, "t.Thing", source)
		random := rand.New(rand.NewPCG(1, 2))
		want := make(map[string]any)
		n := 150
		if thorough.On() {
			n = 3000
		}
		for i := range n {
			m := dynamicpb.NewMessage(table.State)
			key := fmt.Sprint("Zoë\x00", i)
			fillRandomly(random, m, 0)
			if encoded := shuffled(t, random, m); len(encoded) > 0 {
				s.put(table.Kind, key, encoded, i%5 == 0)
				want[strings.ReplaceAll(key, "\x00", `\000`)] = asRow(m)
			}
		}
		s.show(table)
		analyst := s.analyst()
		analyst.exec("set timezone = 'Asia/Kathmandu'; set bytea_output = 'escape'; set extra_float_digits = 3")
		compareRows(s, analyst, table, want)
		table.HasCopy = true
		s.fill(table)
		compareRows(s, analyst, table, want)
	}
}

func compareRows(s *site, db *raw, table state.Table, want map[string]any) {
	s.Helper()
	key := column.Key(table.State)
	object := "to_jsonb(t)"
	if key != "key" { // the same forms as in JSON columns
		object += ` || jsonb_build_object('raw', replace(encode(raw, 'base64'), chr(10), ''), 'took', extract(epoch from took)::numeric,
  'at', to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'))`
	}
	text, err := s.query(db, fmt.Sprintf("select jsonb_object_agg(%s, (%s) - '%[1]s')::text from {v}.thing t", key, object))
	var got map[string]any
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if err = cmp.Or(err, decoder.Decode(&got)); err != nil || len(got) != len(want) {
		s.Fatalf("%d of %d rows, %v", len(got), len(want), err)
	}
	for key := range want {
		if d := difference(got[key], want[key]); d != "" {
			s.Fatalf("with a copy: %t; %s%s", table.HasCopy, key, d)
		}
	}
}

// difference returns the path to a value of JSON that differs from a value of asRow, or "".
func difference(got, want any) string {
	switch want := want.(type) {
	case map[string]any:
		object, _ := got.(map[string]any)
		for name := range want {
			if d := difference(object[name], want[name]); d != "" {
				return "." + name + d
			}
		}
		if object != nil && len(object) == len(want) {
			return ""
		}
	case []any:
		if list, ok := got.([]any); ok && slices.EqualFunc(list, want, func(x, y any) bool { return difference(x, y) == "" }) {
			return ""
		}
	case float32, float64:
		if f, err := strconv.ParseFloat(fmt.Sprint(got), 64); err == nil && (want == any(f) || want == any(float32(f))) {
			return ""
		}
	default:
		if (got == nil) == (want == nil) && fmt.Sprint(got) == fmt.Sprint(want) {
			return ""
		}
	}
	return fmt.Sprintf(" is %v, want %v", got, want)
}

// shuffled encodes the fields of a message in a random order, with unknown fields between them.
func shuffled(t *testing.T, r *rand.Rand, m protoreflect.Message) (encoded []byte) {
	fields := column.AllFields(m.Descriptor())
	isPlain := r.IntN(2) == 0
	if !isPlain {
		r.Shuffle(len(fields), func(i, j int) { fields[i], fields[j] = fields[j], fields[i] })
	}
	for _, f := range fields {
		alone := m.New()
		if m.Has(f) {
			alone.Set(f, m.Get(f))
		}
		part, err := proto.Marshal(alone.Interface())
		if err != nil {
			t.Fatal(err)
		}
		encoded = append(encoded, part...)
		if !isPlain && r.IntN(8) == 0 {
			encoded = append(encoded, []string{"\xf8\x07\xff\x01", "\xfa\x07\x02\x08\x01", "\xfd\x071234", "\xf9\x0712345678", "\xfb\x07\x08\x01\xfc\x07"}[r.IntN(5)]...)
		}
	}
	return encoded
}

func fillRandomly(r *rand.Rand, m protoreflect.Message, depth int) {
	for _, f := range column.AllFields(m.Descriptor()) {
		switch {
		case r.IntN(2) == 0 || depth > 3:
		case f.IsMap():
			for range r.IntN(4) {
				entries := m.Mutable(f).Map()
				entries.Set(randomValue(r, f.MapKey(), protoreflect.Value{}, depth).MapKey(), randomValue(r, f.MapValue(), entries.NewValue(), depth))
			}
		case f.IsList():
			for range r.IntN(4) {
				list := m.Mutable(f).List()
				list.Append(randomValue(r, f, list.NewElement(), depth))
			}
		default:
			m.Set(f, randomValue(r, f, m.NewField(f), depth))
		}
	}
}

func randomValue(r *rand.Rand, f protoreflect.FieldDescriptor, empty protoreflect.Value, depth int) protoreflect.Value {
	n := r.Uint64() >> r.IntN(64) * uint64(1-2*r.IntN(2))
	if f.Message() == nil {
		return protoreflect.ValueOf(map[string]any{
			"string": strings.Repeat([]string{"Zoë'\"\\ ", "\x00😀"}[n%7/6], int(n%3*(n%30))), "bytes": bytes.Repeat([]byte{0, byte(n)}, int(n%80)),
			"bool": n%2 == 0, "enum": protoreflect.EnumNumber(n%5) - 2, "float": float32(r.NormFloat64()),
			"double": r.NormFloat64() * math.Pow(10, float64(r.IntN(200)-100)),
			"int32":  int32(n), "sint32": int32(n), "sfixed32": int32(n), "uint32": uint32(n), "fixed32": uint32(n),
			"int64": int64(n), "sint64": int64(n), "sfixed64": int64(n), "uint64": n, "fixed64": n,
		}[f.Kind().String()])
	}
	if name := column.MessageName(f); name == column.Timestamp || name == column.Duration {
		empty.Message().Set(f.Message().Fields().ByNumber(1), protoreflect.ValueOf(int64(n%8e9)-1e9))
		empty.Message().Set(f.Message().Fields().ByNumber(2), protoreflect.ValueOf(int32(r.IntN(2)*r.IntN(8)*125e6)))
	} else {
		fillRandomly(r, empty.Message(), depth+1)
	}
	return empty
}

// asRow returns the columns that a message must have.
func asRow(m protoreflect.Message) map[string]any {
	row := make(map[string]any)
	for _, f := range column.Fields(m.Descriptor()) {
		switch v, name := m.Get(f), string(f.Name()); {
		case f.IsMap():
			object := make(map[string]any)
			for key, value := range v.Map().Range {
				object[fmt.Sprint(asCell(f.MapKey(), key.Value()))] = asCell(f.MapValue(), value)
			}
			row[name] = object
		case f.IsList():
			list := make([]any, v.List().Len())
			for i := range list {
				list[i] = asCell(f, v.List().Get(i))
			}
			row[name] = list
		case f.HasPresence() && !m.Has(f) && !f.HasDefault():
			row[name] = nil
		default:
			row[name] = asCell(f, v)
		}
	}
	return row
}

func asCell(f protoreflect.FieldDescriptor, v protoreflect.Value) any {
	number := func(n protoreflect.FieldNumber) int64 { return v.Message().Get(f.Message().Fields().ByNumber(n)).Int() }
	switch {
	case column.MessageName(f) == column.Timestamp:
		return time.Unix(number(1), number(2)).UTC().Format("2006-01-02T15:04:05.000000Z")
	case column.MessageName(f) == column.Duration:
		return float64(number(1)) + float64(number(2))/1e9
	case column.Wrapped(f) != nil:
		return asCell(column.Wrapped(f), v.Message().Get(column.Wrapped(f)))
	case f.Message() != nil:
		return asRow(v.Message())
	case f.Enum() != nil:
		return column.Format(f, int64(v.Enum()))
	case f.Kind() == protoreflect.BytesKind:
		return base64.StdEncoding.EncodeToString(v.Bytes())
	case f.Kind() == protoreflect.StringKind:
		return strings.ReplaceAll(v.String(), "\x00", `\000`)
	}
	return v.Interface()
}

func TestViewTypes(t *testing.T) {
	s := newSite(t)
	table := declare(t, "t.Thing", `syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/protobuf/duration.proto";
import "google/protobuf/struct.proto";
message State { uint32 a = 1; fixed64 b = 2; google.protobuf.Timestamp c = 3; google.protobuf.Duration d = 4; double e = 5; google.protobuf.Struct f = 6; }`)
	s.show(table)
	s.putText(table, "k", `c { seconds: 9000000000000000000 } d { seconds: 90 } e: nan f { fields { key: "n" value { number_value: 2 } } }`)
	s.want(s.db, "select concat_ws(' ', pg_typeof(a), pg_typeof(b), pg_typeof(c), extract(year from c at time zone 'UTC'), d, e, f) from {v}.thing",
		`bigint numeric timestamp with time zone 9999 00:01:30 NaN {"n": 2}`)
	s.show(declare(t, "t.Empty", " "))
	s.want(s.db, "select count(key)::text from {v}.empty", "0")
}
