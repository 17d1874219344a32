package rowspec

import (
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// This file encodes keys, so that their bytes have the order of their values. The encoding is stored, and must never change. A key
// is its fields one after another, and no encoded value is a prefix of another one:
//
//   - Integers, enums and bools have eight bytes, big-endian. The sign bit is inverted, except for uint64. So a type can be widened.
//   - A timestamp is its seconds as an integer, and four bytes for its nanoseconds.
//   - Strings and bytes end with 00. Within them, 00 becomes 01 01, and 01 becomes 01 02.

// KeyOf returns the encoded key of a row.
func (s *Spec) KeyOf(row protoreflect.Message) (key string) {
	for _, f := range s.Key {
		key += EncodeField(f, row.Get(f))
	}
	return key
}

// NumberIn returns the value of a key that is one integer, and otherwise 0. That is not only for logs, because a later program may
// widen the type, and append.
func (s *Spec) NumberIn(key string) int64 {
	if kind := s.Key[0].Kind(); len(s.Key) > 1 || len(key) != 8 || kind == protoreflect.StringKind || kind == protoreflect.BytesKind ||
		kind == protoreflect.Uint64Kind || kind == protoreflect.Fixed64Kind {
		return 0
	}
	return int64(binary.BigEndian.Uint64([]byte(key)) ^ 1<<63)
}

// Split returns the encoded fields of a whole key.
func (s *Spec) Split(key string) (fields []string) {
	for _, f := range s.Key {
		n := 8
		switch f.Kind() {
		case protoreflect.StringKind, protoreflect.BytesKind:
			n = strings.IndexByte(key, 0) + 1
		case protoreflect.MessageKind, protoreflect.GroupKind:
			n = 12
		}
		n = min(n, len(key))
		fields = append(fields, key[:n])
		key = key[n:]
	}
	return fields
}

// EncodeAlike reports whether fields of two types give the same key for each value that both can have. A message is a timestamp.
func EncodeAlike(a, b protoreflect.Kind) bool { return encodingOf(a) == encodingOf(b) }

// encodingOf returns one type that stands for all with the same encoding.
func encodingOf(k protoreflect.Kind) protoreflect.Kind {
	switch k {
	case protoreflect.StringKind, protoreflect.BytesKind:
		return protoreflect.BytesKind
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return protoreflect.MessageKind
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return protoreflect.Uint64Kind
	}
	return protoreflect.Int64Kind
}

// CanBeKey reports whether a field has a type that a key can have.
func CanBeKey(f protoreflect.FieldDescriptor) bool {
	return f.Cardinality() != protoreflect.Repeated && (f.Message() == nil || isTimestamp(f)) &&
		f.Kind() != protoreflect.FloatKind && f.Kind() != protoreflect.DoubleKind
}

// EncodeField encodes the value of a field that can be a key.
func EncodeField(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	if f.Message() != nil {
		return Encode(timeOf(v.Message()))
	}
	return Encode(v.Interface())
}

func timeOf(timestamp protoreflect.Message) time.Time {
	fields := timestamp.Descriptor().Fields()
	return time.Unix(timestamp.Get(fields.Get(0)).Int(), timestamp.Get(fields.Get(1)).Int())
}

// Encode encodes one field of a key, which has the type that generated code uses for it.
func Encode(v any) string {
	switch v := v.(type) {
	case string:
		return strings.ReplaceAll(strings.ReplaceAll(v, "\x01", "\x01\x02"), "\x00", "\x01\x01") + "\x00"
	case []byte:
		return Encode(string(v))
	case int64:
		return signed(v)
	case int32:
		return signed(int64(v))
	case uint32:
		return signed(int64(v))
	case uint64:
		return unsigned(v)
	case protoreflect.EnumNumber:
		return signed(int64(v))
	case protoreflect.Enum:
		return signed(int64(v.Number()))
	case time.Time:
		return signed(v.Unix()) + unsigned(uint64(v.Nanosecond()))[4:]
	case bool:
		if v {
			return signed(1)
		}
		return signed(0)
	}
	panic(fmt.Sprintf("cajun: a %T is no key of a collection", v)) // generated code has only the types above
}

func signed(n int64) string { return unsigned(uint64(n) ^ 1<<63) }

func unsigned(n uint64) string {
	var b [8]byte
	binary.BigEndian.PutUint64(b[:], n)
	return string(b[:])
}
