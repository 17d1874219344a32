package sharing

import (
	"maps"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/runtime/protoimpl"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/gofeaturespb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"
	"google.golang.org/protobuf/types/known/typepb"
)

// everything has each form of field that the generator writes, also for the opaque API.
type everything struct {
	_ protoimpl.MessageState
	proto.Message
	Flag         bool                       `protobuf:"name=flag"`
	Small        int32                      `protobuf:"name=small"`
	Large        float64                    `protobuf:"name=large"`
	Text         string                     `protobuf:"name=text"`
	Data         []byte                     `protobuf:"name=data"`
	Optional     *int64                     `protobuf:"name=optional"`
	Numbers      []int32                    `protobuf:"name=numbers"`
	Texts        []string                   `protobuf:"name=texts"`
	Chunks       [][]byte                   `protobuf:"name=chunks"`
	Counts       map[string]int64           `protobuf:"name=counts"`
	Names        map[int32]string           `protobuf:"name=names"`
	Flags        map[bool]bool              `protobuf:"name=flags"`
	Files        map[string][]byte          `protobuf:"name=files"`
	Values       map[string]*structpb.Value `protobuf:"name=values"`
	Type         *typepb.Type               `protobuf:"name=type"`
	Mark         *emptypb.Empty             `protobuf:"name=mark"`
	Times        []*timestamppb.Timestamp   `protobuf:"name=times"`
	Features     *descriptorpb.FeatureSet   `protobuf:"name=features"`
	hiddenList   *[]*typepb.Field           `protobuf:"name=hidden_list"`
	XXX_presence [3]uint32                  //nolint:staticcheck // the generator's name
}

func filled() *everything {
	inner := &structpb.Struct{Fields: map[string]*structpb.Value{"n": structpb.NewNumberValue(1)}}
	return &everything{Text: "a", Data: []byte("abc"), Optional: new(int64(1)), Numbers: []int32{1, 2}, Texts: []string{"a", "b"},
		Chunks: [][]byte{{1}}, Counts: map[string]int64{"a": 1, "b": 2}, Names: map[int32]string{1: "a"}, Flags: map[bool]bool{true: true},
		Files:  map[string][]byte{"a": {1}},
		Values: map[string]*structpb.Value{"a": structpb.NewStructValue(inner), "b": structpb.NewStringValue("b")},
		Type:   &typepb.Type{Fields: []*typepb.Field{{Name: "a"}, {Name: "b"}}}, Mark: new(emptypb.Empty), Features: new(descriptorpb.FeatureSet),
		hiddenList: &[]*typepb.Field{{Name: "a"}}}
}

func TestChecksumShowsEachChange(t *testing.T) {
	l := NewLayout(new(everything))
	for name, change := range map[string]func(*everything){
		"bool":              func(m *everything) { m.Flag = true },
		"int32":             func(m *everything) { m.Small = 1 << 30 },
		"double":            func(m *everything) { m.Large = 2 },
		"string":            func(m *everything) { m.Text = "b" },
		"bytes":             func(m *everything) { m.Data[2]++ },
		"shorter bytes":     func(m *everything) { m.Data = m.Data[:2] },
		"optional":          func(m *everything) { *m.Optional++ },
		"cleared optional":  func(m *everything) { m.Optional = nil },
		"numbers":           func(m *everything) { m.Numbers[1]++ },
		"order of strings":  func(m *everything) { m.Texts[0], m.Texts[1] = "b", "a" },
		"border of strings": func(m *everything) { m.Texts[0], m.Texts[1] = "ab", "" },
		"bytes in a list":   func(m *everything) { m.Chunks[0][0]++ },
		"swapped values":    func(m *everything) { m.Counts["a"], m.Counts["b"] = 2, 1 },
		"entry of zeros":    func(m *everything) { m.Counts[""] = 0 },
		"deleted entry":     func(m *everything) { delete(m.Counts, "a") },
		"key":               func(m *everything) { clear(m.Names); m.Names[2] = "a" },
		"string in a map":   func(m *everything) { m.Names[1] = "b" },
		"bool in a map":     func(m *everything) { m.Flags[true] = false },
		"bytes in a map":    func(m *everything) { m.Files["a"][0]++ },
		"nested map": func(m *everything) {
			m.Values["a"].GetStructValue().Fields["n"].Kind.(*structpb.Value_NumberValue).NumberValue++
		},
		"oneof":                func(m *everything) { m.Values["b"].Kind = new(structpb.Value_NullValue) },
		"cleared oneof":        func(m *everything) { m.Values["b"].Kind = nil },
		"message in a list":    func(m *everything) { m.Type.Fields[1].Packed = true },
		"order of messages":    func(m *everything) { m.Type.Fields[0], m.Type.Fields[1] = m.Type.Fields[1], m.Type.Fields[0] },
		"unknown field":        func(m *everything) { m.Mark.ProtoReflect().SetUnknown([]byte{8, 1}) },
		"extension":            func(m *everything) { proto.SetExtension(m.Features, gofeaturespb.E_Go, new(gofeaturespb.GoFeatures)) },
		"opaque list":          func(m *everything) { (*m.hiddenList)[0].Name = "b" },
		"opaque presence":      func(m *everything) { m.XXX_presence[2] = 1 },
		"equal map":            func(m *everything) { m.Counts = maps.Clone(m.Counts) },
		"empty list with room": func(m *everything) { m.Times = make([]*timestamppb.Timestamp, 0, 1) },
		"cycle":                func(m *everything) { m.Values["a"].GetStructValue().Fields["n"] = m.Values["a"] },
	} {
		m := filled()
		before := l.Checksum(m)
		if !before.Matches(l.Checksum(m)) {
			t.Fatalf("%s: an untouched message has two checksums", name)
		}
		change(m)
		if before.Matches(l.Checksum(m)) {
			t.Errorf("%s: the checksum has stayed", name)
		}
	}
}

func TestChecksumIgnoresCaches(t *testing.T) {
	m := &typepb.Type{Fields: []*typepb.Field{{Name: "a"}}}
	l := NewLayout(m)
	before := l.Checksum(m)
	_ = proto.Size(proto.Clone(m))
	_ = proto.Size(m)
	if !before.Matches(l.Checksum(m)) {
		t.Error("reading has changed the checksum")
	}
}

func TestChecksumOfUnreadableMemoryProvesNothing(t *testing.T) {
	extended := new(descriptorpb.FeatureSet)
	proto.SetExtension(extended, gofeaturespb.E_Go, new(gofeaturespb.GoFeatures))
	deep := list()
	for range deepestSum {
		deep = list(structpb.NewListValue(deep))
	}

	for _, m := range []proto.Message{extended, deep, dynamicpb.NewMessage(extended.ProtoReflect().Descriptor())} {
		l := NewLayout(m)
		if l.Checksum(m).Matches(l.Checksum(m)) {
			t.Errorf("%T has a checksum", m)
		}
	}
}

func TestCommon(t *testing.T) {
	l := NewLayout(new(everything))
	for _, c := range []struct {
		path  string
		share func(a, b *everything)
	}{
		{"", func(_, _ *everything) {}},
		{"", func(a, b *everything) { b.Mark = a.Mark }},
		{"", func(a, b *everything) { b.Text = a.Text; b.Numbers = a.Numbers[:0:0] }},
		{"", func(a, b *everything) { b.Numbers = a.Numbers[1:]; a.Numbers = a.Numbers[:1:1] }},
		{"data", func(a, b *everything) { b.Data = a.Data[1:2] }},
		{"data", func(a, b *everything) { b.Data = a.Files["a"] }},
		{"optional", func(a, b *everything) { b.Optional = a.Optional }},
		{"numbers", func(a, b *everything) { a.Numbers = a.Numbers[:0]; b.Numbers = a.Numbers }},
		{"texts", func(a, b *everything) { b.Texts = a.Texts }},
		{"chunks", func(a, b *everything) { b.Chunks[0] = a.Chunks[0] }},
		{"counts", func(a, b *everything) { clear(a.Counts); b.Counts = a.Counts }},
		{"files", func(a, b *everything) { b.Files = maps.Clone(a.Files) }},
		{"values", func(a, b *everything) { b.Values["c"] = a.Values["b"] }},
		{"values.string_value", func(a, b *everything) { b.Values["b"].Kind = a.Values["b"].Kind }},
		{"values.struct_value.fields", func(a, b *everything) {
			b.Values["a"].GetStructValue().Fields = a.Values["a"].GetStructValue().Fields
		}},
		{"type", func(a, b *everything) { a.Type = new(typepb.Type); b.Type = a.Type }},
		{"type.fields", func(a, b *everything) { b.Type.Fields[1] = a.Type.Fields[0] }},
		{"hidden_list", func(a, b *everything) { (*b.hiddenList)[0] = (*a.hiddenList)[0] }},
		{"features.[pb.go]", func(a, b *everything) {
			shared := new(gofeaturespb.GoFeatures)
			proto.SetExtension(a.Features, gofeaturespb.E_Go, shared)
			proto.SetExtension(b.Features, gofeaturespb.E_Go, shared)
		}},
	} {
		a, b := filled(), filled()
		c.share(a, b)
		if path, found := l.Common(a, b); path != c.path || found != (c.path != "") {
			t.Errorf("the result is %q and %t, want %q", path, found, c.path)
		}
	}
}

func TestHasTimestamp(t *testing.T) {
	m := filled()
	l := NewLayout(m)
	if l.HasTimestamp(m) {
		t.Error("a message without a timestamp has one")
	}
	m.Times = append(m.Times, new(timestamppb.Timestamp))
	if !l.HasTimestamp(m) {
		t.Error("the timestamp is not found")
	}
}
