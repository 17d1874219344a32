package difference

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func stateType(t *testing.T) protoreflect.MessageType {
	return dynamicpb.NewMessageType(protosource.Compile(t, `edition = "2023"; import "google/protobuf/timestamp.proto";
message State {
  int64 count = 1 [features.field_presence = IMPLICIT]; double part = 2 [features.field_presence = IMPLICIT]; string text = 3;
  State inner = 4; repeated State list = 5; map<string, State> named = 6; map<sint32, double> numbered = 7;
  repeated int64 numbers = 8; repeated float parts = 9; repeated string texts = 10;
  repeated fixed64 unpacked = 11 [features.repeated_field_encoding = EXPANDED];
  oneof choice { State left = 12; bool right = 13; }
  repeated State secrets = 14 [debug_redact = true]; map<bool, State> vault = 15 [debug_redact = true]; State pin = 16 [debug_redact = true];
  repeated google.protobuf.Timestamp times = 17; repeated State groups = 18 [features.message_encoding = DELIMITED];
}`).Messages().Get(0))
}

// editor changes messages at random. It has few values, so that many are equal.
type editor struct{ *rand.Rand }

func (e editor) value(f protoreflect.FieldDescriptor, empty protoreflect.Value, depth int) protoreflect.Value {
	number := []float64{0, math.Copysign(0, -1), math.NaN(), 1}[e.IntN(4)]
	switch empty.Interface().(type) {
	case protoreflect.Message:
		for range e.IntN(3 * max(depth, 1)) {
			e.edit(empty.Message(), depth-1)
		}
		if text := f.Message().Fields().ByName("text"); text != nil && e.IntN(2) == 0 {
			empty.Message().Set(text, protoreflect.ValueOf(strings.Repeat("x", smallMessage)))
		}
		return empty
	case string:
		return protoreflect.ValueOf(strings.Repeat("é", e.IntN(4)))
	case float64:
		return protoreflect.ValueOf(number)
	case float32:
		return protoreflect.ValueOf(float32(number))
	case bool:
		return protoreflect.ValueOf(e.IntN(2) == 0)
	case int32:
		return protoreflect.ValueOf(e.Int32N(14) - 2)
	case uint64:
		return protoreflect.ValueOf(e.Uint64N(3))
	}
	return protoreflect.ValueOf(e.Int64N(3) * 100)
}

// edit makes one change. It prefers messages that are set, so that changes are deep.
func (e editor) edit(m protoreflect.Message, depth int) {
	fields := m.Descriptor().Fields()
	f := fields.Get(e.IntN(fields.Len()))
	if set := setFields(m); len(set) > 0 && e.IntN(2) == 0 {
		f = set[e.IntN(len(set))]
	}

	switch {
	case depth <= 0 && f.Message() != nil:
	case e.IntN(40) == 0:
		m.SetUnknown(protowire.AppendVarint(protowire.AppendTag(nil, 99, protowire.VarintType), e.Uint64N(2)))
	case e.IntN(15) == 0:
		m.Clear(f)
	case f.IsMap():
		e.editMap(f, m.Mutable(f).Map(), depth)
	case f.IsList():
		e.editList(f, m.Mutable(f).List(), depth)
	case f.Message() != nil && m.Has(f):
		e.edit(m.Mutable(f).Message(), depth-1)
	default:
		m.Set(f, e.value(f, m.NewField(f), depth))
	}
}

func (e editor) editMap(f protoreflect.FieldDescriptor, m protoreflect.Map, depth int) {
	key := e.value(f.MapKey(), f.MapKey().Default(), 0).MapKey()
	switch {
	case e.IntN(4) == 0:
		m.Clear(key)
	case m.Has(key) && f.MapValue().Message() != nil:
		e.edit(m.Mutable(key).Message(), depth-1)
	default:
		m.Set(key, e.value(f.MapValue(), m.NewValue(), depth))
	}
}

func (e editor) editList(f protoreflect.FieldDescriptor, list protoreflect.List, depth int) {
	var all []protoreflect.Value
	for i := range list.Len() {
		all = append(all, list.Get(i))
	}
	fresh := func() protoreflect.Value { return e.value(f, list.NewElement(), depth) }

	switch at, way := e.IntN(max(len(all), 1)), e.IntN(6); {
	case len(all) == 0 || way == 0:
		all = append(all, fresh(), fresh())
	case way == 1:
		all = slices.Insert(all, at, fresh())
	case way == 2:
		all = slices.Delete(all, at, at+1)
	case way == 3:
		all = append(all[at:], fresh())
	case f.Message() != nil:
		e.edit(all[at].Message(), depth-1)
	default:
		all[at] = fresh()
	}

	list.Truncate(0)
	for _, v := range all {
		list.Append(v)
	}
}

func encoded(t *testing.T, m protoreflect.Message) []byte {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(m.Interface())
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func newComparison() *Comparison {
	return &Comparison{Writer: &Writer{Types: protoregistry.GlobalTypes, Hides: true}}
}

func (c *Comparison) text() string {
	lines := []string{fmt.Sprint("incomplete: ", c.IsIncomplete)}
	for _, change := range c.Changes {
		lines = append(lines, change.GetField()+": "+change.GetBefore()+" -> "+change.GetAfter())
	}
	return strings.Join(lines, "\n")
}

func wantSameChanges(t *testing.T, typ protoreflect.MessageType, before, after []byte) {
	t.Helper()
	plain, fast := newComparison(), newComparison()
	plain.Messages("", plain.Decoded(typ.Zero(), before), plain.Decoded(typ.Zero(), after))
	fast.Encoded(typ, before, after)
	if fast.text() != plain.text() {
		t.Fatalf("from %x\nto %x\ngot\n%s\nwant\n%s", before, after, fast.text(), plain.text())
	}
}

func TestEncodedFindsSameChangesAsMessages(t *testing.T) {
	typ := stateType(t)
	e := editor{seed.For(t).Rand}
	for range thorough.Rounds(20, 2000) {
		state := typ.New()
		for range 50 {
			before := encoded(t, state)
			for range 1 + e.IntN(3) {
				e.edit(state, 3)
			}
			wantSameChanges(t, typ, before, encoded(t, state))
		}
	}
}

// TestEncodedReadsUnusualBytes has encodings that a decoder accepts and no encoder writes, and damaged ones.
func TestEncodedReadsUnusualBytes(t *testing.T) {
	typ := stateType(t)
	const entry, otherEntry = "\x32\x07\x0a\x01k\x12\x02\x08\x01", "\x32\x07\x0a\x01k\x12\x02\x08\x02"
	all := []string{"", entry, otherEntry, entry + otherEntry, "\x32\x03\x0a\x01k", "\x32\x07\x12\x02\x08\x01\x0a\x01k",
		"\x42\x02\x01\x02", "\x40\x01\x40\x02", "\x42\x01\x01\x42\x01\x02", "\x40\x01\x42\x01\x02", "\x42\x03\x81\x00\x02", "\x42\x00",
		"\x40\x01\x08\x01\x40\x02", "\x22\x02\x08\x01", "\x22\x02\x08\x01\x22\x03\x1a\x01t", "\x62\x00\x68\x01", "\x68\x01\x62\x00", "\x68\x01",
		"\x28\x01", "\x42\x01\x80", "\x2a\x05", "\x00"}
	for _, before := range all {
		for _, after := range all {
			if before != after {
				wantSameChanges(t, typ, []byte(before), []byte(after))
			}
		}
	}
}

// TestEncodedDecodesOnlyWhatHasChanged counts allocations. To decode one of the states takes several for each of its 2,000 items.
func TestEncodedDecodesOnlyWhatHasChanged(t *testing.T) {
	const items = 2000
	typ := stateType(t)
	field := func(name protoreflect.Name) protoreflect.FieldDescriptor {
		return typ.Descriptor().Fields().ByName(name)
	}
	item := func(n int) protoreflect.Value {
		m := typ.New()
		m.Set(field("count"), protoreflect.ValueOf(int64(n)))
		return protoreflect.ValueOf(m)
	}
	listed := func(name protoreflect.Name, numbers []int) protoreflect.Message {
		m := typ.New()
		for _, n := range numbers {
			m.Mutable(field(name)).List().Append(item(n))
		}
		return m
	}
	shapes := map[string]func([]int) protoreflect.Message{
		"list":   func(numbers []int) protoreflect.Message { return listed("list", numbers) },
		"hidden": func(numbers []int) protoreflect.Message { return listed("secrets", numbers) },
		"map": func(numbers []int) protoreflect.Message {
			m := typ.New()
			for _, n := range numbers {
				m.Mutable(field("named")).Map().Set(protoreflect.ValueOf(fmt.Sprint(max(n, -n))).MapKey(), item(n))
			}
			return m
		},
		"nested": func(numbers []int) protoreflect.Message {
			m := typ.New()
			holder := m.Mutable(field("inner")).Message().Mutable(field("named")).Map().Mutable(protoreflect.ValueOf("k").MapKey())
			holder.Message().Mutable(field("list")).List().Append(protoreflect.ValueOf(listed("list", numbers)))
			return m
		},
	}

	var numbers []int
	for n := range items {
		numbers = append(numbers, n)
	}
	edits := map[string][]int{
		"edit":   slices.Concat(numbers[:70], []int{-70}, numbers[71:]),
		"two":    slices.Concat(numbers[:1], []int{-1}, numbers[2:items-1], []int{1 - items}),
		"insert": slices.Concat(numbers[:70], []int{items}, numbers[70:]),
		"remove": slices.Concat(numbers[:70], numbers[71:]),
		"shift":  slices.Concat(numbers[1:], []int{items}),
	}
	for shape, build := range shapes {
		before := encoded(t, build(numbers))
		for edit, edited := range edits {
			after := encoded(t, build(edited))
			var c *Comparison
			allocations := testing.AllocsPerRun(1, func() {
				c = newComparison()
				c.Encoded(typ, before, after)
			})
			if allocations > items || len(c.Changes) == 0 || len(c.Changes) > 2 {
				t.Errorf("%s, %s: %v allocations for\n%.500s", shape, edit, allocations, c.text())
			}
		}
	}
}
