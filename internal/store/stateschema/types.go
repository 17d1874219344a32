package stateschema

import (
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// wider returns the types whose every value a field of another type reads unchanged. The list follows protobuf's
// language guide, without the changes that cut off large values, or read negative numbers as positive ones.
func wider(than protoreflect.Kind) []protoreflect.Kind {
	switch than {
	case protoreflect.BoolKind:
		return []protoreflect.Kind{protoreflect.Int32Kind, protoreflect.Int64Kind, protoreflect.Uint32Kind,
			protoreflect.Uint64Kind, protoreflect.EnumKind}
	case protoreflect.EnumKind:
		return []protoreflect.Kind{protoreflect.Int32Kind, protoreflect.Int64Kind}
	case protoreflect.Int32Kind:
		return []protoreflect.Kind{protoreflect.Int64Kind, protoreflect.EnumKind}
	case protoreflect.Uint32Kind:
		return []protoreflect.Kind{protoreflect.Int64Kind, protoreflect.Uint64Kind}
	case protoreflect.Sint32Kind:
		return []protoreflect.Kind{protoreflect.Sint64Kind}
	case protoreflect.StringKind:
		return []protoreflect.Kind{protoreflect.BytesKind}
	}
	return nil
}

// misread returns what would happen to stored values if a field had the declaration now, or "" if they are read
// unchanged.
func misread(before, now *statev1.SchemaField) string {
	const (
		repeated = statev1.SchemaCardinality_SCHEMA_CARDINALITY_REPEATED
		mapped   = statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP
	)
	old := protoreflect.Kind(before.Type)
	kind := protoreflect.Kind(now.Type)
	switch {
	case before.Cardinality != now.Cardinality && (before.Cardinality == mapped || now.Cardinality == mapped):
		return "a map is stored in another way"
	case before.Cardinality == repeated && now.Cardinality != repeated:
		return "only one element of each stored list would be read"
	case before.Cardinality != now.Cardinality && wireType(old) != protowire.BytesType:
		return "programs with the old declaration cannot read a list of numbers"
	case wireType(old) != wireType(kind):
		return "stored values would be read as unset"
	case old != kind && !slices.Contains(wider(old), kind):
		return "some stored values would be read as other values"
	case before.DefaultValue != now.DefaultValue:
		return "fields without a stored value would have another value"
	}
	return ""
}

// wireType returns how protobuf stores a single value.
func wireType(k protoreflect.Kind) protowire.Type {
	switch k {
	case protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind, protoreflect.FloatKind:
		return protowire.Fixed32Type
	case protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind, protoreflect.DoubleKind:
		return protowire.Fixed64Type
	case protoreflect.StringKind, protoreflect.BytesKind, protoreflect.MessageKind:
		return protowire.BytesType
	case protoreflect.GroupKind:
		return protowire.StartGroupType
	}
	return protowire.VarintType
}
