package digest_test

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/testing/protopack"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun/internal/digest"
)

// The fields that the versions of the message R have.
const (
	cents   = `field:{name:"cents" number:1 type:TYPE_INT64 label:LABEL_OPTIONAL} `
	means   = `field:{name:"card" number:2 type:TYPE_STRING label:LABEL_OPTIONAL oneof_index:0} oneof_decl:{name:"means"} `
	cash    = `field:{name:"cash" number:3 type:TYPE_MESSAGE type_name:".R" label:LABEL_OPTIONAL oneof_index:0} `
	parts   = `field:{name:"parts" number:4 type:TYPE_MESSAGE type_name:".R" label:LABEL_REPEATED} `
	note    = `field:{name:"note" number:5 type:TYPE_STRING label:LABEL_OPTIONAL} `
	labels  = `field:{name:"labels" number:6 type:TYPE_MESSAGE type_name:".google.protobuf.Struct" label:LABEL_OPTIONAL} `
	content = `field:{name:"content" number:7 type:TYPE_MESSAGE type_name:".google.protobuf.Any" label:LABEL_OPTIONAL} `
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func version(fields string) protoreflect.MessageDescriptor {
	f := new(descriptorpb.FileDescriptorProto)
	text := `name:"r.proto" syntax:"proto3" dependency:["google/protobuf/any.proto", "google/protobuf/struct.proto"] message_type:{name:"R" ` + fields + `}`
	must(0, prototext.Unmarshal([]byte(text), f))
	return must(protodesc.NewFile(f, protoregistry.GlobalFiles)).Messages().Get(0)
}

func versions() (oldest, older, newest protoreflect.MessageDescriptor) {
	return version(cents), version(cents + means + cash + parts), version(cents + means + cash + parts + note + labels + content)
}

// at returns the digest that a node with this version calculates for an encoded request.
func at(t protoreflect.MessageDescriptor, request []byte) []byte {
	m := dynamicpb.NewMessage(t)
	must(0, proto.Unmarshal(request, m))
	return must(digest.Whole(m, must(proto.MarshalOptions{Deterministic: true}.Marshal(m))))
}

func number(field protowire.Number, v int64) []byte {
	return protopack.Message{protopack.Tag{Number: field, Type: protopack.VarintType}, protopack.Varint(v)}.Marshal()
}

func nested(field protowire.Number, fields ...[]byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, field, protowire.BytesType), bytes.Join(fields, nil))
}

func text(field protowire.Number, s string) []byte { return nested(field, []byte(s)) }

// entry returns an entry of a Struct.
func entry(key, value string) []byte { return nested(1, text(1, key), nested(2, text(3, value))) }

func join(fields ...[]byte) []byte { return bytes.Join(fields, nil) }

func TestEqualRequestsMatchOnAllVersions(t *testing.T) {
	a, b := entry("a", "1"), entry("b", "2")
	const known, unknown = "type.googleapis.com/google.protobuf.Struct", "type.googleapis.com/other.Event"
	oldest, older, newest := versions()

	for name, forms := range map[string][2][]byte{
		"oneof":          {join(number(1, 7), text(2, "4242"), text(5, "tea")), join(text(5, "tea"), number(1, 7), text(2, "4242"))},
		"nested oneof":   {nested(4, text(2, "4242"), text(5, "tea")), nested(4, text(5, "tea"), text(2, "4242"))},
		"map":            {nested(6, a, b), nested(6, b, a)},
		"nested map":     {nested(4, nested(6, a, b)), nested(4, nested(6, b, a))},
		"defaults":       {number(1, 7), join(number(1, 7), text(5, ""), number(9, 0))},
		"any":            {nested(7, text(1, known), nested(2, a, b)), nested(7, text(1, known), nested(2, b, a))},
		"unknown in any": {nested(7, text(1, unknown), nested(2, a, b)), nested(7, nested(2, b, a), text(1, unknown))},
	} {
		for i, first := range []protoreflect.MessageDescriptor{oldest, older, newest} {
			for j, second := range []protoreflect.MessageDescriptor{oldest, older, newest} {
				if !digest.Match(at(first, forms[0]), at(second, forms[1])) {
					t.Errorf("%s: no match between versions %d and %d", name, i, j)
				}
			}
		}
	}
}

func TestOtherValuesNeverMatch(t *testing.T) {
	oldest, older, newest := versions()
	for name, pair := range map[string][2][]byte{
		"number":         {number(1, 7), number(1, 8)},
		"swapped fields": {join(text(2, "ann"), text(5, "bob")), join(text(2, "bob"), text(5, "ann"))},
		"swapped values": {nested(6, entry("a", "1"), entry("b", "2")), nested(6, entry("a", "2"), entry("b", "1"))},
		"one more":       {nested(4, number(1, 7)), join(nested(4, number(1, 7)), nested(4, number(1, 7)))},
		"text like tags": {text(5, "3"), text(5, "4")},
		"empty group":    {text(5, "34"), nil},
		"other groups":   {text(5, "34"), text(5, "CD")},
		"tags reversed":  {text(5, "34"), text(5, "43")},
		"text like list": {text(5, "0102"), text(5, "0201")},
		"deep":           {nested(4, nested(4, text(5, "tea"))), nested(4, nested(4, text(5, "tee")))},
	} {
		for i, first := range []protoreflect.MessageDescriptor{oldest, older, newest} {
			if digest.Match(at(first, pair[0]), at(newest, pair[1])) || digest.Match(at(first, pair[0]), at(oldest, pair[1])) {
				t.Errorf("%s: a match with version %d", name, i)
			}
		}
	}
}

func TestOrderAndPresenceCountWhereTheyAreDeclared(t *testing.T) {
	_, _, newest := versions()
	one, two := nested(4, number(1, 1)), nested(4, number(1, 2))
	for name, pair := range map[string][2][]byte{
		"list":                  {join(one, two), join(two, one)},
		"empty choice":          {text(2, ""), nested(3)},
		"empty message":         {nil, nested(6)},
		"text like two numbers": {text(5, "(a0b"), text(5, "0b(a")},
	} {
		if digest.Match(at(newest, pair[0]), at(newest, pair[1])) {
			t.Errorf("%s: a match", name)
		}
	}
}

func TestDigestsDoNotChange(t *testing.T) {
	_, _, newest := versions()
	got := hex.EncodeToString(at(newest, join(number(1, 7), text(2, "4242"), nested(6, entry("a", "1")))))
	if want := "64a89a17649c93a349b2c5d65f7809be0a28cce8"; got != want {
		t.Errorf("the digest is %s, but stored ones are %s", got, want)
	}
}

func TestEncodeOrdersMapsInAny(t *testing.T) {
	encodings := map[string]bool{}
	for range 20 {
		fields := map[string]any{}
		for i := range 10 {
			fields[fmt.Sprint(i)] = i
		}
		inner := must(anypb.New(must(structpb.NewStruct(fields))))
		encodings[string(must(digest.Encode(must(anypb.New(inner)))))] = true
	}
	if len(encodings) != 1 {
		t.Errorf("equal messages have %d encodings", len(encodings))
	}
}

// FuzzContent checks that any bytes have a content, which a further field with a default value does not change.
func FuzzContent(f *testing.F) {
	f.Add(join(number(1, 7), nested(6, entry("a", "1"))))
	f.Add(bytes.Repeat([]byte{0x0b}, 1<<16)) // groups that never end
	f.Add([]byte{0x0a, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		request := nested(1, b)
		if !digest.Match(digest.Content(request), digest.Content(join(number(2, 0), request))) {
			t.Error("a default value has changed the content")
		}
	})
}
