package rowspec

import (
	"encoding/binary"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// This file decodes keys, for people. See key.go.

// Decode returns the fields of a key, or of the limit of a span. Each value is a string, a []byte, a bool, a time.Time or an int64,
// or a uint64 for the unsigned types with 64 bits.
//
// A limit may have only the first fields. It lies before all keys that begin with the values, or behind them if isBehind is true.
func (s *Spec) Decode(key string) (values []any, isBehind bool) {
	for _, f := range s.Key {
		if key == "" {
			break
		}
		if f.Kind() != protoreflect.StringKind && f.Kind() != protoreflect.BytesKind {
			value, size := decodeFixed(f, key)
			values, key = append(values, value), key[min(size, len(key)):]
			continue
		}
		text, rest, isWhole := strings.Cut(key, "\x00")
		if !isWhole { // the end of a prefix has 01 in place of the 00
			text = strings.TrimSuffix(text, "\x01")
			isBehind = true
		}
		var value any = strings.NewReplacer("\x01\x01", "\x00", "\x01\x02", "\x01").Replace(text)
		if f.Kind() == protoreflect.BytesKind {
			value = []byte(value.(string))
		}
		values = append(values, value)
		key = rest
	}
	return values, isBehind || key != ""
}

// decodeFixed decodes the first field of a key, which has a fixed size. The end of a prefix may lack zeros at its end.
func decodeFixed(f protoreflect.FieldDescriptor, key string) (value any, size int) {
	var b [12]byte
	copy(b[:], key)
	n := binary.BigEndian.Uint64(b[:])
	switch signed := int64(n ^ 1<<63); {
	case f.Message() != nil:
		return time.Unix(signed, int64(binary.BigEndian.Uint32(b[8:]))).UTC(), 12
	case f.Kind() == protoreflect.Uint64Kind, f.Kind() == protoreflect.Fixed64Kind:
		return n, 8
	case f.Kind() == protoreflect.BoolKind && (signed == 0 || signed == 1):
		return signed == 1, 8
	default:
		return signed, 8
	}
}
