package sharing

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"
	"google.golang.org/protobuf/types/known/typepb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// sample has fields as the generator writes them, which no well-known type has.
type sample struct {
	proto.Message
	Created, Updated *timestamppb.Timestamp            `protobuf:"-"`
	Seen             map[string]*timestamppb.Timestamp `protobuf:"-"`
	Counts, Earlier  map[string]int64                  `protobuf:"-"`
	Files            map[string][]byte                 `protobuf:"-"`
	Marks            []*emptypb.Empty                  `protobuf:"-"`
	Opaque           *[]*typepb.Field                  `protobuf:"-"`
}

func list(values ...*structpb.Value) *structpb.ListValue { return &structpb.ListValue{Values: values} }

func paths(a, b []int32) proto.Message {
	return &descriptorpb.SourceCodeInfo_Location{Path: a, Span: b}
}

func TestFind(t *testing.T) {
	field := new(typepb.Field)
	number := structpb.NewNumberValue(1)
	inner := list(structpb.NewNullValue())
	numbers := make([]int32, 8)
	data := make([]byte, 8)
	counts := map[string]int64{}
	name := new("name")
	mark := new(emptypb.Empty)

	many := new(typepb.Type)
	for range 1000 {
		many.Fields = append(many.Fields, new(typepb.Field))
	}
	ring := list(number, number)
	ring.Values = append(ring.Values, structpb.NewListValue(list(structpb.NewListValue(ring))))
	mapRing := &structpb.Struct{Fields: map[string]*structpb.Value{}}
	mapRing.Fields["self"] = structpb.NewStructValue(&structpb.Struct{Fields: mapRing.Fields})

	for name, c := range map[string]struct {
		m    proto.Message
		want Result
	}{
		"long list":        {many, None},
		"end of long list": {&typepb.Type{Fields: slices.Concat(many.Fields, many.Fields[:1])}, Shared},
		"nil elements":     {&typepb.Type{Fields: []*typepb.Field{nil, nil}}, None},
		"map values":       {&structpb.Struct{Fields: map[string]*structpb.Value{"a": number, "b": number}}, Shared},
		"in oneofs":        {list(structpb.NewListValue(inner), structpb.NewListValue(inner)), Shared},
		"oneof itself":     {list(number, &structpb.Value{Kind: number.Kind}), Shared},
		"optional scalar":  {&descriptorpb.FieldDescriptorProto{Name: name, JsonName: name}, Shared},
		"empty map":        {&sample{Counts: counts, Earlier: counts}, Shared},
		"opaque list":      {&sample{Opaque: &[]*typepb.Field{field, field}}, Shared},
		"Empty":            {&sample{Marks: []*emptypb.Empty{mark, mark}}, None},
		"middle of array":  {paths(numbers, numbers[2:4:4]), Shared},
		"spare capacity":   {paths(numbers[:0], numbers[7:]), Shared},
		"adjacent arrays":  {paths(numbers[:4:4], numbers[4:]), None},
		"bytes in a map":   {&sample{Files: map[string][]byte{"a": data, "b": data[4:], "c": nil}}, Shared},
		"bytes":            {&typepb.Type{Options: []*typepb.Option{{Value: &anypb.Any{Value: data}}, {Value: &anypb.Any{Value: data}}}}, Shared},
		"cycle":            {ring, Cycle},
		"cycle in a map":   {mapRing, Cycle},
	} {
		f := NewFinder(c.m)
		for range 2 { // a search leaves nothing to the next one
			if got := f.Find(c.m); got != c.want {
				t.Errorf("%s: the result is %d, want %d", name, got, c.want)
			}
		}
		if _, isSample := c.m.(*sample); isSample || c.want == Cycle {
			continue
		}

		// Otherwise an actor would get a new instance for each call.
		encoded, err := proto.Marshal(c.m)
		decoded := c.m.ProtoReflect().New().Interface()
		if err != nil || proto.Unmarshal(encoded, decoded) != nil || f.Find(decoded) != None {
			t.Errorf("%s: the decoded message has the result %d, %v", name, f.Find(decoded), err)
		}
	}
}

func TestOverlapAmongManyRanges(t *testing.T) {
	const count, size = 1000, 1001
	for _, excess := range []uintptr{0, 1} {
		var r ranges
		for i := range uintptr(count) {
			place := i * 377 % count // each place once, in a mixed order
			length := uintptr(size)
			if place == count/2 {
				length += excess
			}
			r.add(1<<30+place*size, length)
		}
		if got := r.overlap(); got != (excess > 0) {
			t.Errorf("with an excess of %d bytes, the result is %t", excess, got)
		}
	}
}

func TestTimesAreCopied(t *testing.T) {
	now := &timestamppb.Timestamp{Seconds: 5}
	s := &sample{Created: now, Updated: now, Seen: map[string]*timestamppb.Timestamp{"ann": now}}
	f := NewFinder(s)
	if f.HasCycle(s) || s.Updated != now {
		t.Error("HasCycle has found a cycle, or has changed the message")
	}
	if got := f.Find(s); got != None {
		t.Errorf("the result is %d", got)
	}

	s.Created.Seconds++
	s.Updated.Seconds += 2
	if s.Created.Seconds != 6 || s.Updated.Seconds != 7 || s.Seen["ann"].Seconds != 5 {
		t.Errorf("the times are %v, %v and %v", s.Created, s.Updated, s.Seen)
	}
}

func TestTypesWithoutRepetitionAreSkipped(t *testing.T) {
	for _, m := range []proto.Message{new(wrapperspb.BytesValue), new(typepb.Option), new(timestamppb.Timestamp)} {
		if NewFinder(m).root != nil {
			t.Errorf("%T is searched", m)
		}
	}
}
