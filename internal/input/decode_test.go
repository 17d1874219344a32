package input

import (
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/fieldmaskpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/typepb"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

func repeat(element string, n int) string { return strings.Repeat(element+",", n-1) + element }

func nest(open, inner, end string, n int) string {
	return strings.Repeat(open, n) + inner + strings.Repeat(end, n)
}

type sample struct {
	message proto.Message
	json    string
}

func (s sample) binary(t testing.TB) []byte {
	t.Helper()
	m := s.message.ProtoReflect().New().Interface()
	if err := protojson.Unmarshal([]byte(s.json), m); err != nil {
		t.Fatal(err)
	}
	encoded, err := proto.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}

// wideSamples have n elements that are as short as possible.
func wideSamples(n int) map[string]sample {
	var keys []string
	for i := range n {
		keys = append(keys, fmt.Sprintf(`"%x":0`, i))
	}
	return map[string]sample{
		"empty messages": {new(descriptorpb.DescriptorProto), `{"field":[` + repeat("{}", n) + `]}`},
		"wide messages":  {new(descriptorpb.FileDescriptorSet), `{"file":[` + repeat(`{"options":{}}`, n) + `]}`},
		"short lists":    {new(typepb.Type), `{"fields":[` + repeat(`{"options":[{}],"number":1}`, n) + `]}`},
		"strings":        {new(descriptorpb.DescriptorProto), `{"reservedName":[` + repeat(`"a"`, n) + `]}`},
		"numbers":        {new(descriptorpb.SourceCodeInfo_Location), `{"path":[` + repeat("1", n) + `]}`},
		"values":         {new(structpb.Value), `[` + repeat("0", n) + `]`},
		"empty lists":    {new(structpb.ListValue), `[` + repeat("[]", n) + `]`},
		"small maps":     {new(structpb.Value), `[` + repeat(`{"":0}`, n) + `]`},
		"one map":        {new(structpb.Struct), `{` + strings.Join(keys, ",") + `}`},
		"paths":          {new(fieldmaskpb.FieldMask), `"` + repeat("a", n) + `"`},
	}
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// TestChargeCoversHeap compares the charge with the memory of a decoded message and of its generated copy.
func TestChargeCoversHeap(t *testing.T) {
	for name, s := range wideSamples(5000) {
		encoded := s.binary(t)
		d := s.message.ProtoReflect().Descriptor()
		for _, form := range []string{"JSON", "binary", "dynamic JSON", "dynamic binary"} {
			to := s.message.ProtoReflect().New().Interface()
			if strings.HasPrefix(form, "dynamic") {
				to = dynamicpb.NewMessage(d)
			}
			client := budget.New(func() budget.Room { return budget.Room{Bytes: 1 << 30} }).NewClient(nil)
			charge := client.NewCharge()
			text := []byte(s.json)
			before := liveHeap()

			var err error
			if strings.HasSuffix(form, "JSON") {
				err = UnmarshalJSON(&charge, protojson.UnmarshalOptions{}, text, to)
			} else {
				err = UnmarshalBinary(&charge, nil, encoded, d, to)
			}
			actors := s.message.ProtoReflect().New().Interface()
			if err := errors.Join(err, proto.Unmarshal(encoded, actors)); err != nil {
				t.Fatal(err)
			}

			heap := liveHeap() - before
			runtime.KeepAlive([]any{to, actors, text, encoded})
			if charged := client.Held(); charged < heap || charged > 4*heap {
				t.Errorf("%s, %s: %d bytes are charged for %d", name, form, charged, heap)
			}
		}
	}
}

func TestDepthIsTheSameInBothEncodings(t *testing.T) {
	const anyOf = `{"@type":"type.googleapis.com/google.protobuf.`
	for name, c := range map[string]struct {
		message proto.Message
		json    func(n int) string
		most    int
	}{
		"messages": {new(descriptorpb.DescriptorProto), func(n int) string { return nest(`{"nestedType":[`, "{}", "]}", n-1) }, 100},
		"objects":  {new(structpb.Struct), func(n int) string { return nest(`{"a":`, "1", "}", n) }, 100},
		"lists":    {new(structpb.Value), func(n int) string { return nest("[", "", "]", n) }, 100},
		"Any":      {new(anypb.Any), func(n int) string { return nest(anyOf+`Any","value":`, "{}", "}", n-1) }, 10},
		"Any with its type last": {new(anypb.Any), func(n int) string {
			return nest(`{"value":`, "{}", `,"@type":"type.googleapis.com/google.protobuf.Option"}`, n-1)
		}, 9},
		"lists in Any": {new(anypb.Any), func(n int) string { return anyOf + `Value","value":` + nest("[", "", "]", n) + "}" }, 90},
	} {
		for n, want := range map[int]error{c.most: nil, c.most + 1: ErrTooDeep} {
			s := sample{c.message, c.json(n)}
			inJSON := UnmarshalJSON(nil, protojson.UnmarshalOptions{}, []byte(s.json), c.message)
			inBinary := UnmarshalBinary(nil, nil, s.binary(t), c.message.ProtoReflect().Descriptor(), c.message)
			if inJSON != want || inBinary != want {
				t.Errorf("%s, %d levels: JSON got %v, and the binary form %v", name, n, inJSON, inBinary)
			}
		}
	}

	groups := []byte(nest("\x7b", "", "\x7c", 5000)) // of the unknown field 15
	if err := UnmarshalBinary(nil, nil, groups, new(anypb.Any).ProtoReflect().Descriptor(), new(anypb.Any)); err != ErrTooDeep {
		t.Errorf("unknown groups got %v", err)
	}
}

func TestAnyInPiecesIsRefused(t *testing.T) {
	const url = "type.googleapis.com/google.protobuf.ListValue"
	wide := wideSamples(100)["empty lists"].binary(t)
	for name, c := range map[string]struct {
		first, second *anypb.Any
		want          error
	}{
		"type first": {&anypb.Any{TypeUrl: url}, &anypb.Any{Value: wide}, errSplitAny},
		"new type":   {&anypb.Any{TypeUrl: "unknown", Value: wide}, &anypb.Any{TypeUrl: url}, errSplitAny},
		"replaced":   {&anypb.Any{TypeUrl: "unknown"}, &anypb.Any{TypeUrl: url, Value: wide}, nil},
	} {
		first, _ := proto.Marshal(&typepb.Option{Value: c.first})
		both, _ := proto.MarshalOptions{}.MarshalAppend(first, &typepb.Option{Value: c.second})
		to := new(typepb.Option)
		if err := UnmarshalBinary(nil, nil, both, to.ProtoReflect().Descriptor(), to); err != c.want {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestNothingIsDecodedWithoutRoom(t *testing.T) {
	for name, s := range wideSamples(20_000) {
		charge := budget.New(func() budget.Room { return budget.Room{} }).NewClient(nil).NewCharge()
		to := s.message.ProtoReflect().New().Interface()
		inJSON := UnmarshalJSON(&charge, protojson.UnmarshalOptions{}, []byte(s.json), to)
		inBinary := UnmarshalBinary(&charge, nil, s.binary(t), to.ProtoReflect().Descriptor(), to)
		if inJSON != budget.ErrTooLarge || inBinary != budget.ErrTooLarge || proto.Size(to) > 0 {
			t.Errorf("%s: JSON got %v, the binary form %v, and %d bytes were decoded", name, inJSON, inBinary, proto.Size(to))
		}
	}
}

func fuzzSeeds() (all []sample) {
	for _, name := range []string{"wide messages", "short lists", "numbers", "small maps", "paths"} {
		all = append(all, wideSamples(2)[name])
	}
	return append(all, sample{new(typepb.Option),
		`{"name":"a\u00fc","value":{"value":{"a":[1.5e3,null,true]},"@type":"type.googleapis.com/google.protobuf.Struct"}}`})
}

// checkAgreement checks that the measurement refuses nothing that protobuf reads, apart from its own rules and from JSON that is invalid.
func checkAgreement(t *testing.T, data []byte, of proto.Message) {
	to := of.ProtoReflect().New().Interface()
	own := UnmarshalBinary(nil, nil, data, to.ProtoReflect().Descriptor(), to)
	if own != nil && own != ErrTooDeep && own != errSplitAny && proto.Unmarshal(data, to) == nil {
		t.Errorf("protobuf reads %q as %T, which got %v", data, to, own)
	}

	options := protojson.UnmarshalOptions{DiscardUnknown: true}
	own = UnmarshalJSON(nil, options, data, to)
	if own != nil && own != ErrTooDeep && json.Valid(data) && options.Unmarshal(data, to) == nil {
		t.Errorf("protojson reads %q as %T, which got %v", data, to, own)
	}
	if own == nil {
		encoded, _ := proto.Marshal(to)
		if err := UnmarshalBinary(nil, nil, encoded, to.ProtoReflect().Descriptor(), to); err != nil {
			t.Errorf("%q is accepted as %T, and its binary form got %v", data, to, err)
		}
	}
}

func FuzzUnmarshal(f *testing.F) {
	seeds := fuzzSeeds()
	for i, s := range seeds {
		f.Add(uint(i), []byte(s.json))
		f.Add(uint(i), s.binary(f))
	}
	f.Fuzz(func(t *testing.T, i uint, data []byte) { checkAgreement(t, data, seeds[i%uint(len(seeds))].message) })
}

func TestDamagedMessages(t *testing.T) {
	random := seed.For(t)
	const alphabet = "{}[]\":,\\ 0e\x00\x01\x0a\x0b\x0c\x12\x80\xff"
	for _, s := range fuzzSeeds() {
		forms := [][]byte{[]byte(s.json), s.binary(t)}
		for range 1000 {
			data := slices.Clone(forms[random.IntN(2)])
			for range 1 + random.IntN(2) {
				data[random.IntN(len(data))] = alphabet[random.IntN(len(alphabet))]
			}
			checkAgreement(t, data, s.message)
		}
	}
}
