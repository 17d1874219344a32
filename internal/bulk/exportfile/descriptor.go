package exportfile

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/fieldmaskpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file makes descriptors from stored schemas, so that neither an export nor its reader needs the program.
//
// A schema does not tell where the package of a name ends. So the descriptor has no package, and each part of a name is a message. All
// its fields have presence, so a message keeps exactly the fields that were stored.

// maxNameParts limits how deeply the messages of a descriptor are nested.
const maxNameParts = 100

var errSchema = errors.New("the schema is damaged")

// checkSchema refuses a schema that no node writes.
func checkSchema(s *statev1.StateSchema) error {
	encoded, err := encode(s)
	if err == nil {
		_, err = stateschema.Decode(encoded)
	}
	if err != nil {
		return err
	}
	for _, m := range s.GetMessages() {
		for i, f := range m.GetFields() {
			if i > 0 && f.GetNumber() <= m.Fields[i-1].GetNumber() {
				return errSchema
			}
			if isMap(f) && slices.ContainsFunc(s.Messages[f.GetIndex()].GetFields(), isMap) {
				return errSchema
			}
		}
	}
	return nil
}

func isMap(f *statev1.SchemaField) bool {
	return f.GetCardinality() == statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP
}

// builder makes the file of one schema.
type builder struct {
	schema *statev1.StateSchema
	// known has the types that have a JSON of their own.
	known *protoregistry.Files
	// messages has the messages by their full names. That with the empty name stands for the file.
	messages map[protoreflect.FullName]*descriptorpb.DescriptorProto
}

// describe returns the first message of a schema that has passed checkSchema.
func describe(s *statev1.StateSchema) (protoreflect.MessageDescriptor, error) {
	b := &builder{s, new(protoregistry.Files), map[protoreflect.FullName]*descriptorpb.DescriptorProto{"": {}}}
	file := &descriptorpb.FileDescriptorProto{Name: proto.String("schema.proto"), Syntax: proto.String("editions"),
		Edition: descriptorpb.Edition_EDITION_2023.Enum(), Options: &descriptorpb.FileOptions{Features: &descriptorpb.FeatureSet{
			EnumType: descriptorpb.FeatureSet_CLOSED.Enum(), Utf8Validation: descriptorpb.FeatureSet_NONE.Enum()}}}
	for _, known := range []protoreflect.FileDescriptor{anypb.File_google_protobuf_any_proto, durationpb.File_google_protobuf_duration_proto,
		emptypb.File_google_protobuf_empty_proto, fieldmaskpb.File_google_protobuf_field_mask_proto, structpb.File_google_protobuf_struct_proto,
		timestamppb.File_google_protobuf_timestamp_proto, wrapperspb.File_google_protobuf_wrappers_proto} {
		if err := b.known.RegisterFile(known); err != nil {
			return nil, err
		}
		file.Dependency = append(file.Dependency, known.Path())
	}
	if err := b.addTypes(); err != nil {
		return nil, err
	}
	file.MessageType, file.EnumType = b.messages[""].NestedType, b.messages[""].EnumType
	built, err := protodesc.NewFile(file, b.known)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errSchema, err)
	}
	name := s.Messages[0].GetName()
	if known, err := b.known.FindDescriptorByName(protoreflect.FullName(name)); err == nil {
		if m, isMessage := known.(protoreflect.MessageDescriptor); isMessage {
			return m, nil
		}
	}
	var m protoreflect.MessageDescriptor
	in := built.Messages()
	for part := range strings.SplitSeq(name, ".") {
		m = in.ByName(protoreflect.Name(part))
		if m == nil {
			return nil, errSchema
		}
		in = m.Messages()
	}
	return m, nil
}

func (b *builder) addTypes() error {
	isEntry := make(map[uint32]bool)
	for _, m := range b.schema.GetMessages() {
		for _, f := range m.GetFields() {
			if isMap(f) {
				isEntry[f.GetIndex()] = true
			}
		}
	}
	isValid := func(name string) bool {
		return protoreflect.FullName(name).IsValid() && strings.Count(name, ".") < maxNameParts
	}
	for i, m := range b.schema.GetMessages() {
		if !isValid(m.GetName()) {
			return errSchema
		}
		if !isEntry[uint32(i)] && !b.isKnown(m.GetName()) {
			b.addFields(b.message(protoreflect.FullName(m.GetName())), m)
		}
	}
	for _, e := range b.schema.GetEnums() {
		if !isValid(e.GetName()) {
			return errSchema
		}
		if !b.isKnown(e.GetName()) {
			b.addEnum(e)
		}
	}
	return nil
}

func (b *builder) isKnown(name string) bool {
	_, err := b.known.FindDescriptorByName(protoreflect.FullName(name))
	return err == nil
}

// message returns the message with a name. It adds that and the messages around it if they are new.
func (b *builder) message(name protoreflect.FullName) *descriptorpb.DescriptorProto {
	if b.messages[name] == nil {
		m := &descriptorpb.DescriptorProto{Name: proto.String(string(name.Name()))}
		parent := b.message(name.Parent())
		b.messages[name], parent.NestedType = m, append(parent.NestedType, m)
	}
	return b.messages[name]
}

func (b *builder) addFields(to *descriptorpb.DescriptorProto, m *statev1.SchemaMessage) {
	fields := slices.Clone(m.GetFields()) // those of a oneof must follow each other
	slices.SortStableFunc(fields, func(x, y *statev1.SchemaField) int { return strings.Compare(x.GetOneof(), y.GetOneof()) })
	for i, f := range fields {
		field := b.field(m, f)
		if f.GetOneof() != "" {
			if i == 0 || fields[i-1].GetOneof() != f.GetOneof() {
				to.OneofDecl = append(to.OneofDecl, &descriptorpb.OneofDescriptorProto{Name: proto.String(f.GetOneof())})
			}
			field.OneofIndex = proto.Int32(int32(len(to.OneofDecl) - 1))
		}
		if isMap(f) {
			entry := &descriptorpb.DescriptorProto{Name: proto.String(entryName(f.GetName())), Options: &descriptorpb.MessageOptions{MapEntry: proto.Bool(true)}}
			b.addFields(entry, b.schema.Messages[f.GetIndex()])
			to.NestedType, field.TypeName = append(to.NestedType, entry), proto.String("."+m.GetName()+"."+entry.GetName())
		}
		to.Field = append(to.Field, field)
	}
}

func (b *builder) field(in *statev1.SchemaMessage, f *statev1.SchemaField) *descriptorpb.FieldDescriptorProto {
	field := &descriptorpb.FieldDescriptorProto{Name: proto.String(f.GetName()), JsonName: proto.String(f.GetName()),
		Number: proto.Int32(int32(f.GetNumber())), Type: descriptorpb.FieldDescriptorProto_Type(f.GetType()).Enum(),
		Label:   descriptorpb.FieldDescriptorProto_LABEL_REPEATED.Enum(),
		Options: &descriptorpb.FieldOptions{DebugRedact: proto.Bool(f.GetIsHidden() || isHiddenHere(in.GetName()+"."+f.GetName()))}}
	if f.GetCardinality() == statev1.SchemaCardinality_SCHEMA_CARDINALITY_SINGULAR {
		field.Label = descriptorpb.FieldDescriptorProto_LABEL_OPTIONAL.Enum()
	}
	switch protoreflect.Kind(f.GetType()) {
	case protoreflect.GroupKind:
		field.Type = descriptorpb.FieldDescriptorProto_TYPE_MESSAGE.Enum()
		field.Options.Features = &descriptorpb.FeatureSet{MessageEncoding: descriptorpb.FeatureSet_DELIMITED.Enum()}
		fallthrough
	case protoreflect.MessageKind:
		field.TypeName = proto.String("." + b.schema.Messages[f.GetIndex()].GetName())
	case protoreflect.EnumKind:
		field.TypeName = proto.String("." + b.schema.Enums[f.GetIndex()].GetName())
	}
	return field
}

// isHiddenHere reports whether this program hides a field. During an update, the latest stored schema may be that of another program.
func isHiddenHere(name string) bool {
	d, _ := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(name))
	f, isField := d.(protoreflect.FieldDescriptor)
	return isField && column.IsHidden(f)
}

// entryName returns the name that protobuf requires for the entries of a map.
func entryName(field string) string {
	var name strings.Builder
	for word := range strings.SplitSeq(field, "_") {
		if word != "" {
			name.WriteRune(unicode.ToUpper(rune(word[0])))
			name.WriteString(word[1:])
		}
	}
	return name.String() + "Entry"
}

func (b *builder) addEnum(e *statev1.SchemaEnum) {
	name := protoreflect.FullName(e.GetName())
	values := e.GetValues()
	if len(values) == 0 { // a reset of the schemas has removed them
		values = map[string]int32{string(name.Name()) + "_0": 0}
	}
	enum := &descriptorpb.EnumDescriptorProto{Name: proto.String(string(name.Name()))}
	zeroFirst := func(x, y string) int {
		return cmp.Or(cmp.Compare(uint32(values[x]), uint32(values[y])), strings.Compare(x, y))
	}
	for i, value := range slices.SortedFunc(maps.Keys(values), zeroFirst) {
		if i > 0 && enum.Value[i-1].GetNumber() == values[value] {
			enum.Options = &descriptorpb.EnumOptions{AllowAlias: proto.Bool(true)}
		}
		enum.Value = append(enum.Value, &descriptorpb.EnumValueDescriptorProto{Name: proto.String(value), Number: proto.Int32(values[value])})
	}
	parent := b.message(name.Parent())
	parent.EnumType = append(parent.EnumType, enum)
}
