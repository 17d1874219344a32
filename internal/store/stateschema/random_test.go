package stateschema

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// randomFile returns a proto file whose messages have up to four fields with few numbers. So two files often declare a
// field differently.
func randomFile(r *rand.Rand) string {
	pick := func(list ...string) string { return list[r.IntN(len(list))] }
	kind := func() string {
		return pick("int32", "int64", "uint32", "uint64", "sint32", "sint64", "fixed32", "sfixed32", "fixed64", "sfixed64",
			"float", "double", "bool", "string", "bytes", "E", "F", "State", "M")
	}
	var text strings.Builder
	for _, message := range []string{"State", "M"} {
		fmt.Fprintf(&text, "message %s {\n", message)
		var inOneof string
		for number := 1; number <= 4; number++ {
			switch r.IntN(8) {
			case 0, 1, 2: // no field
			case 3:
				fmt.Fprintf(&text, "repeated %s f%d = %d;\n", kind(), number, number)
			case 4:
				fmt.Fprintf(&text, "map<%s, %s> f%d = %d;\n", pick("int32", "int64", "bool", "string"), kind(), number, number)
			case 5:
				inOneof += fmt.Sprintf("%s f%d = %d;\n", kind(), number, number)
			default:
				fmt.Fprintf(&text, "%s f%d = %d;\n", kind(), number, number)
			}
		}
		if inOneof != "" {
			fmt.Fprintf(&text, "oneof o {\n%s}\n", inOneof)
		}
		text.WriteString("}\n")
	}
	fmt.Fprintf(&text, "enum E { E0 = 0; E1 = %s; }\nenum F { F0 = 0; F1 = %s; }\n", pick("1", "2"), pick("1", "2"))
	return text.String()
}

// mutate changes the type of one field, or removes it.
func mutate(r *rand.Rand, file string) string {
	lines := strings.SplitAfter(file, "\n")
	i := r.IntN(len(lines))
	words := strings.SplitN(lines[i], " ", 2)
	switch words[0] {
	case "message", "enum", "oneof", "}\n", "", "map<int32,", "map<int64,", "map<bool,", "map<string,":
		return file
	case "repeated":
		lines[i] = words[1]
		return strings.Join(lines, "")
	}
	kinds := []string{"int32", "int64", "uint32", "uint64", "sint32", "sint64", "bool", "string", "bytes", "E", "F", "M", "State"}
	if next := r.IntN(len(kinds) + 1); next < len(kinds) {
		lines[i] = kinds[next] + " " + words[1]
	} else if !strings.Contains(file, "oneof") {
		lines[i] = "repeated " + lines[i]
	}
	return strings.Join(lines, "")
}

func randomMessage(r *rand.Rand, d protoreflect.MessageDescriptor, depth int) *dynamicpb.Message {
	m := dynamicpb.NewMessage(d)
	value := func(f protoreflect.FieldDescriptor) protoreflect.Value {
		if f.Message() != nil {
			return protoreflect.ValueOfMessage(randomMessage(r, f.Message(), depth+1))
		}
		return randomValue(r, f)
	}
	for i := range d.Fields().Len() {
		f := d.Fields().Get(i)
		if r.IntN(3) == 0 || (depth > 3 && f.Message() != nil) {
			continue
		}
		switch {
		case f.IsMap():
			for range r.IntN(3) {
				m.Mutable(f).Map().Set(randomValue(r, f.MapKey()).MapKey(), value(f.MapValue()))
			}
		case f.IsList():
			for range r.IntN(3) {
				m.Mutable(f).List().Append(value(f))
			}
		default:
			m.Set(f, value(f))
		}
	}
	return m
}

func randomValue(r *rand.Rand, f protoreflect.FieldDescriptor) protoreflect.Value {
	numbers := []int64{0, 1, 2, -1, 100, math.MaxInt32, math.MinInt32, math.MaxUint32, math.MaxInt64, math.MinInt64}
	n := numbers[r.IntN(len(numbers))]
	switch f.Kind() {
	case protoreflect.BoolKind:
		return protoreflect.ValueOfBool(n&1 == 1)
	case protoreflect.EnumKind:
		return protoreflect.ValueOfEnum(f.Enum().Values().Get(r.IntN(2)).Number())
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return protoreflect.ValueOfInt32(int32(n))
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind:
		return protoreflect.ValueOfInt64(n)
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return protoreflect.ValueOfUint32(uint32(n))
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return protoreflect.ValueOfUint64(uint64(n))
	case protoreflect.FloatKind:
		return protoreflect.ValueOfFloat32(float32(n) + 0.5)
	case protoreflect.DoubleKind:
		return protoreflect.ValueOfFloat64(float64(n) + 0.5)
	case protoreflect.StringKind:
		return protoreflect.ValueOfString([]string{"", "a", "grün"}[r.IntN(3)])
	}
	return protoreflect.ValueOfBytes([]byte{0xff, 'a'}[:r.IntN(3)])
}

// plain returns the value of a field in a form that does not depend on its type. An enum value that has a name is this
// name, if the field of the other program is an enum, too.
func plain(f, other protoreflect.FieldDescriptor, v protoreflect.Value) any {
	switch f.Kind() {
	case protoreflect.BoolKind:
		if v.Bool() {
			return "1"
		}
		return "0"
	case protoreflect.EnumKind:
		name := f.Enum().Values().ByNumber(v.Enum())
		if other.Kind() == protoreflect.EnumKind && name != nil && other.Enum().Values().ByName(name.Name()) != nil {
			return name.Name()
		}
		return fmt.Sprint(int32(v.Enum()))
	case protoreflect.BytesKind:
		return string(v.Bytes())
	}
	return v.String()
}

// difference returns the first value of a message that another program reads as another value, or "". With values, the
// other message must also have no further values.
func difference(written, read protoreflect.Message) (found string) {
	if len(written.GetUnknown()) > 0 {
		return ""
	}
	written.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		other := read.Descriptor().Fields().ByNumber(f.Number())
		if other == nil {
			return true
		}
		got := read.Get(other)
		one := func(v, got protoreflect.Value, f, other protoreflect.FieldDescriptor) string {
			if (f.Message() == nil) != (other.Message() == nil) {
				return fmt.Sprintf("%v was a message", f)
			}
			if f.Message() != nil {
				return difference(v.Message(), got.Message())
			}
			if plain(f, other, v) != plain(other, f, got) {
				return fmt.Sprintf("field %d: %v is read as %v", f.Number(), v, got)
			}
			return ""
		}
		switch {
		case f.IsMap() != other.IsMap():
			found = fmt.Sprintf("field %d was a map, or is one now", f.Number())
		case f.IsMap():
			if v.Map().Len() != got.Map().Len() {
				found = fmt.Sprintf("field %d: %v is read as %v", f.Number(), v, got)
				return false
			}
			v.Map().Range(func(k protoreflect.MapKey, v protoreflect.Value) bool {
				got.Map().Range(func(otherKey protoreflect.MapKey, got protoreflect.Value) bool {
					if plain(f.MapKey(), other.MapKey(), k.Value()) == plain(other.MapKey(), f.MapKey(), otherKey.Value()) {
						found = one(v, got, f.MapValue(), other.MapValue())
						return false
					}
					found = fmt.Sprintf("field %d lacks the key %v", f.Number(), k)
					return true
				})
				return found == ""
			})
		case f.IsList() && !other.IsList():
			if v.List().Len() != 1 {
				found = fmt.Sprintf("field %d: %v is read as %v", f.Number(), v, got)
			} else {
				found = one(v.List().Get(0), got, f, other)
			}
		case f.IsList():
			if v.List().Len() != got.List().Len() {
				found = fmt.Sprintf("field %d: %v is read as %v", f.Number(), v, got)
			}
			for i := 0; found == "" && i < v.List().Len(); i++ {
				found = one(v.List().Get(i), got.List().Get(i), f, other)
			}
		case other.IsList():
			if got.List().Len() != 1 {
				found = fmt.Sprintf("field %d: %v is read as %v", f.Number(), v, got)
			} else {
				found = one(v, got.List().Get(0), f, other)
			}
		default:
			found = one(v, got, f, other)
		}
		return found == ""
	})
	return found
}

// TestRandomSchemas encodes random messages with one program and decodes them with another one. If Compare accepts the
// change, the second program must read all values unchanged. After a rollback, the first program must read the values
// of the second one unchanged, or CheckValues must refuse them.
func TestRandomSchemas(t *testing.T) {
	r := seed.For(t).Rand
	accepted := 0
	lossy := 0
	refusedValues := 0
	hasAllCases := func() bool { return accepted >= 20 && lossy >= 100 && refusedValues >= 2 }
	for round := 0; round < 600 || (round < 6000 && !hasAllCases()); round++ { // a few seeds need more rounds
		file := randomFile(r)
		later := file
		for range 1 + r.IntN(3) {
			later = mutate(r, later)
		}
		if later == file {
			continue
		}
		old := compile(t, file)
		now := compile(t, later)
		problems := Compare(Describe(now), Describe(old))
		if len(problems) == 0 {
			accepted++
		}
		back := Compare(Describe(old), []*statev1.StateSchema{Describe(old), Describe(now)}...)
		if len(problems) == 0 && len(back) > 0 {
			t.Fatalf("a rollback is refused: %v\nbefore:\n%s\nnow:\n%s", back, file, later)
		}
		for range 20 {
			diff, checked := transfer(t, randomMessage(r, old, 0), now)
			if diff != "" {
				lossy++
			}
			if len(problems) == 0 && (diff != "" || checked != nil) {
				t.Fatalf("%s (%v)\nbefore:\n%s\nnow:\n%s", diff, checked, file, later)
			}
			if len(problems) > 0 {
				continue
			}
			diff, checked = transfer(t, randomMessage(r, now, 0), old)
			if checked != nil {
				refusedValues++
			} else if diff != "" {
				t.Fatalf("after a rollback: %s\nbefore:\n%s\nnow:\n%s", diff, file, later)
			}
		}
	}
	t.Logf("%d changes were accepted, %d messages were read wrongly, %d values were refused after a rollback", accepted, lossy,
		refusedValues)
	if !hasAllCases() {
		t.Error("the random schemas do not contain all cases")
	}
}

// transfer decodes a message with another program. It returns the first wrong value, and the error of CheckValues or of
// protobuf.
func transfer(t *testing.T, written *dynamicpb.Message, as protoreflect.MessageDescriptor) (diff string, err error) {
	t.Helper()
	encoded, err := proto.Marshal(written)
	if err != nil {
		t.Fatal(err)
	}
	read := dynamicpb.NewMessage(as)
	if err := proto.Unmarshal(encoded, read); err != nil {
		return "", err
	}
	return difference(written, read), CheckValues(encoded, as)
}

// FuzzCheckValues checks that every input ends with a result, and that CheckValues accepts what a program has written
// itself.
func FuzzCheckValues(f *testing.F) {
	f.Add(uint64(1), []byte("\x08\x01\x12\x00"))
	f.Fuzz(func(t *testing.T, seed uint64, input []byte) {
		r := rand.New(rand.NewPCG(seed, 0))
		d := compile(t, randomFile(r))
		_ = CheckValues(input, d)
		m := randomMessage(r, d, 0)
		encoded, err := proto.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		if err := CheckValues(encoded, d); err != nil {
			t.Errorf("%v: %v", m, err)
		}
		if utf8.Valid(input) && bytes.Contains(input, []byte{0}) {
			_ = CheckValues(append(encoded, input...), d)
		}
	})
}
