package index

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"math"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// value is the value of a field. The zero value is an absent field.
type value struct {
	present bool
	// bits contains a number, a bool, or the seconds of a time.
	bits  uint64
	nanos int32
	text  []byte
}

// isEmpty reports whether a field is absent, or an empty text. Protobuf does not encode a number that is 0 without presence.
func (c *column) isEmpty(v value) bool { return !v.present || (c.encoding == text && len(v.text) == 0) }

// isCut reports whether the index keeps only the beginning of a value.
func (c *column) isCut(v value) bool {
	return !bytes.Equal(appendText(nil, v.text, c.maxText), appendText(nil, v.text, math.MaxInt))
}

// valueOf returns the value of a field with a Go type that generated code uses.
func valueOf(v any) value {
	switch v := v.(type) {
	case string:
		return value{present: true, text: []byte(v)}
	case []byte:
		return value{present: true, text: v}
	case time.Time:
		return value{present: true, bits: uint64(v.Unix()), nanos: int32(v.Nanosecond())}
	case bool:
		if v {
			return value{present: true, bits: 1}
		}
		return value{present: true}
	case int32:
		return value{present: true, bits: uint64(v)}
	case int64:
		return value{present: true, bits: uint64(v)}
	case uint32:
		return value{present: true, bits: uint64(v)}
	case uint64:
		return value{present: true, bits: v}
	case float32:
		return value{present: true, bits: math.Float64bits(float64(v))}
	case float64:
		return value{present: true, bits: math.Float64bits(v)}
	case protoreflect.Enum:
		return value{present: true, bits: uint64(v.Number())}
	}
	return value{}
}

const (
	// textOverhead is the maximum number of bytes that append adds to the cut text.
	textOverhead = 4 + sha256.Size
	signBit      = 1 << 63
)

// append appends a value, so that bytes.Compare orders the results like the values. Without presence, an absent field
// has its default value.
func (c *column) append(to []byte, v value) []byte {
	if c.optional {
		if !v.present {
			return append(to, 0)
		}
		to = append(to, 1)
	}
	switch c.encoding {
	case text:
		return appendText(to, v.text, c.maxText)
	case boolean:
		return append(to, byte(v.bits))
	case moment:
		to = binary.BigEndian.AppendUint64(to, v.bits^signBit)
		return binary.BigEndian.AppendUint32(to, uint32(v.nanos)^1<<31)
	case float:
		return binary.BigEndian.AppendUint64(to, orderedFloat(math.Float64frombits(v.bits)))
	case unsigned, fixed:
		return binary.BigEndian.AppendUint64(to, v.bits)
	}
	return binary.BigEndian.AppendUint64(to, v.bits^signBit)
}

// orderedFloat returns a number with the order of cmp.Compare: NaN comes first, and -0 equals 0.
func orderedFloat(f float64) uint64 {
	switch bits := math.Float64bits(f); {
	case f != f:
		return 0
	case f == 0:
		return signBit
	case f < 0:
		return ^bits
	default:
		return bits | signBit
	}
}

// appendText appends a text and its end, which is a zero byte. The text may contain zero bytes, so 0 and 1 are written
// as two bytes. A long text is cut, and ends with its hash. So equal entries have equal texts, but long texts with the
// same beginning have no order.
func appendText(to, text []byte, most int) []byte {
	begin := len(to)
	for _, b := range text {
		if len(to)-begin >= most {
			hash := sha256.Sum256(text)
			return append(append(to, 1), hash[:]...)
		}
		if b <= 1 {
			to = append(to, 1)
			b++
		}
		to = append(to, b)
	}
	return append(to, 0)
}
