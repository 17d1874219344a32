package stateschema

import (
	"errors"
	"fmt"
	"math"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// CheckValues returns an error if protobuf would read a value of an encoded message as another value or as unset. That
// happens if another program has declared a field differently. Examples are an int64 that does not fit into an int32,
// and a list in a field for one value.
func CheckValues(encoded []byte, m protoreflect.MessageDescriptor) error {
	fields := m.Fields()
	last := protowire.Number(0)
	for len(encoded) > 0 {
		number, wire, n := protowire.ConsumeTag(encoded)
		if n < 0 {
			return protowire.ParseError(n)
		}
		encoded = encoded[n:]
		size := protowire.ConsumeFieldValue(number, wire, encoded)
		if size < 0 {
			return protowire.ParseError(size)
		}
		if f := fields.ByNumber(number); f != nil {
			if number == last && f.Cardinality() != protoreflect.Repeated {
				return misfit(f, "the stored data contains a list")
			}
			if err := checkField(encoded[:size], wire, f); err != nil {
				return err
			}
		}
		encoded = encoded[size:]
		last = number
	}
	return nil
}

// checkField checks the value of one field, or a packed list of values.
func checkField(value []byte, wire protowire.Type, f protoreflect.FieldDescriptor) error {
	want := wireType(f.Kind())
	if wire != want && !(f.IsList() && wire == protowire.BytesType) {
		return misfit(f, "the stored value has another type")
	}
	switch {
	case want == protowire.VarintType && wire == protowire.BytesType:
		list, n := protowire.ConsumeBytes(value)
		if n < 0 {
			return protowire.ParseError(n)
		}
		for len(list) > 0 {
			v, n := protowire.ConsumeVarint(list)
			if n < 0 {
				return protowire.ParseError(n)
			}
			if !fits(v, f.Kind()) {
				return misfit(f, "a stored value does not fit")
			}
			list = list[n:]
		}
	case want == protowire.VarintType:
		if v, _ := protowire.ConsumeVarint(value); !fits(v, f.Kind()) {
			return misfit(f, "the stored value does not fit")
		}
	case f.Kind() == protoreflect.MessageKind:
		inner, _ := protowire.ConsumeBytes(value)
		return CheckValues(inner, f.Message())
	case f.Kind() == protoreflect.GroupKind:
		inner, _ := protowire.ConsumeGroup(f.Number(), value)
		return CheckValues(inner, f.Message())
	}
	return nil
}

// fits reports whether a type contains a stored value.
func fits(v uint64, k protoreflect.Kind) bool {
	switch k {
	case protoreflect.Int32Kind, protoreflect.EnumKind:
		return int64(v) == int64(int32(v))
	case protoreflect.Uint32Kind, protoreflect.Sint32Kind:
		return v <= math.MaxUint32
	case protoreflect.BoolKind:
		return v <= 1
	}
	return true
}

// ErrMisfit is returned by CheckValues for a value that the program's declaration cannot hold.
var ErrMisfit = errors.New("another version of the program has written it with another declaration")

func misfit(f protoreflect.FieldDescriptor, what string) error {
	return fmt.Errorf("%s, field %s = %d: %s: %w", f.Parent().FullName(), f.Name(), f.Number(), what, ErrMisfit)
}
