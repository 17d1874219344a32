package index_test

import (
	"bytes"
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
)

// stateMessage returns a message with a field of each type that can be indexed. The number of a field is its type.
// Fields with 100 more are optional. Field 200 contains a message of the same type.
func stateMessage(t testing.TB) protoreflect.MessageDescriptor {
	t.Helper()
	m := &descriptorpb.DescriptorProto{Name: proto.String("State")}
	add := func(number int32, kind descriptorpb.FieldDescriptorProto_Type, message string) {
		f := &descriptorpb.FieldDescriptorProto{
			Name: proto.String("f" + string(rune('a'+number/26%26)) + string(rune('a'+number%26))), Number: &number, Type: &kind,
			Label: descriptorpb.FieldDescriptorProto_LABEL_OPTIONAL.Enum(),
		}
		if message != "" {
			f.TypeName = &message
		}
		if number > 100 && number < 200 {
			f.Proto3Optional, f.OneofIndex = proto.Bool(true), proto.Int32(int32(len(m.GetOneofDecl())))
			m.OneofDecl = append(m.OneofDecl, &descriptorpb.OneofDescriptorProto{Name: proto.String("_" + f.GetName())})
		}
		m.Field = append(m.Field, f)
	}
	for kind := descriptorpb.FieldDescriptorProto_TYPE_DOUBLE; kind <= descriptorpb.FieldDescriptorProto_TYPE_SINT64; kind++ {
		switch kind {
		case descriptorpb.FieldDescriptorProto_TYPE_GROUP, descriptorpb.FieldDescriptorProto_TYPE_MESSAGE:
		case descriptorpb.FieldDescriptorProto_TYPE_ENUM:
			add(int32(kind), kind, ".google.protobuf.NullValue")
		default:
			add(int32(kind), kind, "")
			add(int32(kind)+100, kind, "")
		}
	}
	add(200, descriptorpb.FieldDescriptorProto_TYPE_MESSAGE, ".test.State")
	add(201, descriptorpb.FieldDescriptorProto_TYPE_MESSAGE, ".google.protobuf.Timestamp")
	file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{
		Name: proto.String("state.proto"), Package: proto.String("test"), Syntax: proto.String("proto3"),
		Dependency:  []string{"google/protobuf/timestamp.proto", "google/protobuf/struct.proto"},
		MessageType: []*descriptorpb.DescriptorProto{m},
	}, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	return file.Messages().Get(0)
}

// interesting returns a random value of a type, often a border case.
func interesting(rnd *rand.Rand, f protoreflect.FieldDescriptor) protoreflect.Value {
	number := [...]uint64{0, 1, 2, 255, 256, 1 << 31, 1<<31 - 1, 1<<32 - 1, 1 << 63, 1<<63 - 1, math.MaxUint64,
		math.MaxUint64 - 1, rnd.Uint64(), rnd.Uint64() >> 40}[rnd.IntN(14)]
	floating := [...]float64{0, math.Copysign(0, -1), 1, -1, math.Inf(1), math.Inf(-1), math.NaN(), math.SmallestNonzeroFloat32,
		-math.MaxFloat32, rnd.NormFloat64()}[rnd.IntN(10)]
	word := strings.Repeat([]string{"", "a", "b", "\x00", "\x01", "\x02", "é"}[rnd.IntN(7)], rnd.IntN(3)) +
		[]string{"", "a", "\x00", "\x01", "\x00\x01", "\x01\x00", "ab"}[rnd.IntN(7)]
	switch f.Kind() {
	case protoreflect.BoolKind:
		return protoreflect.ValueOfBool(number%2 == 0)
	case protoreflect.EnumKind:
		return protoreflect.ValueOfEnum(protoreflect.EnumNumber(number))
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return protoreflect.ValueOfInt32(int32(number))
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind:
		return protoreflect.ValueOfInt64(int64(number))
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return protoreflect.ValueOfUint32(uint32(number))
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return protoreflect.ValueOfUint64(number)
	case protoreflect.FloatKind:
		return protoreflect.ValueOfFloat32(float32(floating))
	case protoreflect.DoubleKind:
		return protoreflect.ValueOfFloat64(floating)
	case protoreflect.StringKind:
		return protoreflect.ValueOfString(word)
	case protoreflect.BytesKind:
		return protoreflect.ValueOfBytes([]byte(word))
	}
	at := timestamppb.New(time.Unix(int64(number)>>20, int64(rnd.IntN(3))*499_999_999))
	return protoreflect.ValueOfMessage(at.ProtoReflect())
}

// compare compares two values as Go does.
func compare(a, b any) int {
	switch a := a.(type) {
	case bool:
		return cmp.Compare(map[bool]int{true: 1}[a], map[bool]int{true: 1}[b.(bool)])
	case protoreflect.EnumNumber:
		return cmp.Compare(a, b.(protoreflect.EnumNumber))
	case int32:
		return cmp.Compare(a, b.(int32))
	case int64:
		return cmp.Compare(a, b.(int64))
	case uint32:
		return cmp.Compare(a, b.(uint32))
	case uint64:
		return cmp.Compare(a, b.(uint64))
	case float32:
		return cmp.Compare(a, b.(float32))
	case float64:
		return cmp.Compare(a, b.(float64))
	case string:
		return cmp.Compare(a, b.(string))
	case []byte:
		return bytes.Compare(a, b.([]byte))
	}
	return timeOf(a).Compare(timeOf(b))
}

func timeOf(m any) time.Time {
	at := new(timestamppb.Timestamp)
	proto.Merge(at, m.(protoreflect.Message).Interface())
	return at.AsTime()
}

// goValue returns a value with the Go type that generated code uses.
func goValue(v protoreflect.Value) any {
	switch v := v.Interface().(type) {
	case protoreflect.EnumNumber:
		return structpb.NullValue(v)
	case protoreflect.Message:
		return timeOf(v)
	default:
		return v
	}
}

// TestOrder compares the order of entries with the order of the fields, for random values of all types, in indexes with
// one to four fields. The fields are also in nested messages. Queries must encode values like
// states.
func TestOrder(t *testing.T) {
	desc := stateMessage(t)
	rnd := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		var paths [][]protoreflect.FieldDescriptor
		var names []string
		for range 1 + rnd.IntN(index.MaxFields) {
			f := desc.Fields().Get(rnd.IntN(desc.Fields().Len()))
			if f.Number() == 200 {
				continue
			}
			path := []protoreflect.FieldDescriptor{f}
			for range rnd.IntN(2) {
				path = slices.Insert(path, 0, desc.Fields().ByNumber(200))
			}
			name, ok := index.Column(path)
			if !ok {
				t.Fatalf("%v cannot be indexed", f)
			}
			paths, names = append(paths, path), append(names, name)
		}
		if len(paths) == 0 {
			continue
		}
		name := strings.Join(names, ",")
		entries, err := index.Entries(name)
		if err != nil {
			t.Fatal(err)
		}
		values, err := index.ValuesOf(name)
		if err != nil {
			t.Fatal(err)
		}
		var encoded [2]string
		var want [2][]any
		for side := range 2 {
			m := dynamicpb.NewMessage(desc)
			for _, path := range paths {
				to := protoreflect.Message(m)
				for _, f := range path[:len(path)-1] {
					to = to.Mutable(f).Message()
				}
				if f := path[len(path)-1]; rnd.IntN(5) > 0 && !to.Has(f) {
					to.Set(f, interesting(rnd, f))
				}
			}
			all := true
			for _, path := range paths {
				from := protoreflect.Message(m)
				for _, f := range path[:len(path)-1] {
					from = from.Get(f).Message()
				}
				f := path[len(path)-1]
				if f.HasPresence() && !from.Has(f) {
					want[side], all = append(want[side], nil), false
					continue
				}
				want[side] = append(want[side], from.Get(f).Interface())
			}
			b, err := proto.Marshal(m)
			if err != nil {
				t.Fatal(err)
			}
			got := entries("", b)
			if len(got) != 1 || got[0].Index != name || len(got[0].Value) > state.MaxValueBytes {
				t.Fatalf("%s: got %q", name, got)
			}
			encoded[side] = got[0].Value
			if !all {
				continue
			}
			var query []any
			for _, v := range want[side] {
				query = append(query, goValue(protoreflect.ValueOf(v)))
			}
			if got := values.Prefix(query...); got != encoded[side] {
				t.Fatalf("%s: the query %v has the bytes %x, and the entry has %x", name, query, got, encoded[side])
			}
		}
		order := 0
		for i := range want[0] {
			switch a, b := want[0][i], want[1][i]; {
			case order != 0 || (a == nil && b == nil):
			case a == nil || b == nil:
				order = map[bool]int{true: -1, false: 1}[a == nil]
			default:
				order = compare(a, b)
			}
		}
		if got := strings.Compare(encoded[0], encoded[1]); got != order {
			t.Fatalf("%s: %v compared with %v is %d, want %d\n%x\n%x", name, want[0], want[1], got, order, encoded[0], encoded[1])
		}
	}
}

// FuzzTexts checks that the entries of texts are equal only for equal texts, also if they are cut. Texts that are not
// cut have the order of their bytes.
func FuzzTexts(f *testing.F) {
	long := strings.Repeat("x", 1000)
	for _, cut := range []int{475, 476, 477, 1000} {
		f.Add(long[:cut], long, "", "")
		f.Add(long[:cut]+"\x00", long[:cut]+"\x01", "", "\xff")
		f.Add("\x00"+long[:cut], "\x01"+long, "b", "a")
	}
	f.Add("a", "a\x00", "\xff", "")
	one, _ := index.ValuesOf("1:bytes")
	two, _ := index.ValuesOf("1:bytes,2:bytes")
	f.Fuzz(func(t *testing.T, a, b, c, d string) {
		x := one.Prefix(a)
		y := one.Prefix(b)
		if len(x) > state.MaxValueBytes || len(two.Prefix(a, b)) > state.MaxValueBytes {
			t.Errorf("the entry has %d and %d bytes", len(x), len(two.Prefix(a, b)))
		}
		if (x == y) != (a == b) {
			t.Errorf("equal: %t, want %t", x == y, a == b)
		}
		if equal := two.Prefix(a, c) == two.Prefix(b, d); equal != (a == b && c == d) {
			t.Errorf("two fields, equal: %t", equal)
		}
		if len(x) < 470 && len(y) < 470 && strings.Compare(x, y) != strings.Compare(a, b) {
			t.Errorf("%q and %q have another order: %x, %x", a, b, x, y)
		}
		if end := index.After(x); end <= x || (a < b && len(x) < 470 && end > y) {
			t.Errorf("the end %x is not between %x and %x", end, x, y)
		}
	})
}

func TestAfter(t *testing.T) {
	for prefix, want := range map[string]string{"": "", "a": "b", "a\xff": "b", "\xff\xff": "", "\x00": "\x01"} {
		if got := index.After(prefix); got != want {
			t.Errorf("%q: got %q, want %q", prefix, got, want)
		}
	}
}

func TestInvalidNames(t *testing.T) {
	for _, name := range []string{"", "1", "1:", "x:int", "1:what", "0:int", "1:int,0:bytes", "0:bytes?", "1.:int", "1:int,", "1:int,2:int,3:int,4:int,5:int"} {
		if _, err := index.Entries(name); err == nil {
			t.Errorf("%q was accepted", name)
		}
	}
	if _, err := index.Entries("1:int", "1:int"); err == nil {
		t.Error("an index that appears twice was accepted")
	}
}

// FuzzStates checks that no state makes Entries panic.
func FuzzStates(f *testing.F) {
	entries, err := index.Entries("1:int", "2.1:bytes?,3:time?", "3.1:int", "4:float,5:sfixed", "2.2.3:bool")
	if err != nil {
		f.Fatal(err)
	}
	f.Add([]byte("\x08\x01\x12\x03\x0a\x01a\x1a\x02\x08\x05"))
	f.Fuzz(func(t *testing.T, encoded []byte) {
		if got := entries("", encoded); len(got) != 5 {
			t.Errorf("got %q", got)
		}
	})
}

func BenchmarkEntries(b *testing.B) {
	entries, err := index.Entries("1:int")
	if err != nil {
		b.Fatal(err)
	}
	encoded := []byte("\x08\x01\x12\x03\x0a\x01a\x1a\x02\x08\x05")
	for b.Loop() {
		entries("", encoded)
	}
}

// TestUniqueNames checks the names, which stores keep. Release v0.3.0 refuses those with "=" or "0:".
func TestUniqueNames(t *testing.T) {
	for name, want := range map[string]string{
		"1:int": "!1:int", "0:bytes": "!0:bytes", "0:bytes,1:int": "!0:bytes,1:int", "1:bytes,2:time?": "!1:bytes,2:time?",
		"1:bytes,2.1:bool": "!1:bytes,=2.1:bool", "0:bytes,1:int,2:int?": "!0:bytes,=1:int,2:int?",
	} {
		if got := index.Unique(name); got != want || !index.IsValid(got) {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestHomeIn(t *testing.T) {
	values, _ := index.ValuesOf("0:bytes")
	a := values.Prefix("a")
	odd := values.Prefix("\x01\x00\x01\x02")
	long := values.Prefix(strings.Repeat("x", 500))
	for _, c := range []struct{ index, from, to, want string }{
		{"0:bytes", a, a + "\x00", "a"}, {"!0:bytes,1:int", a + "5", index.After(a), "a"}, {"0:bytes", odd, odd + "\x00", "\x01\x00\x01\x02"},
		{"1:bytes", a, a + "\x00", ""}, {"0:bytes", a, "", ""}, {"0:bytes", "a", "b", ""}, {"0:bytes", "a", index.After(a), ""},
		{"0:bytes", a, values.Prefix("a\x00") + "\x00", ""}, {"0:bytes", long, long + "\x00", ""}, {"0:bytes", "", a, ""},
	} {
		home, ok := index.HomeIn(state.Range{Index: c.index, From: state.Position{Value: c.from}, To: state.Position{Value: c.to}})
		if ok != (c.want != "") || (ok && home != c.want) {
			t.Errorf("%q: got %q, %v", c, home, ok)
		}
	}
}
