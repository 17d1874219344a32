package column

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/durationpb"
)

// Parse returns the value of a field that a person has written as text. Numbers have 64 bits, and an enum is an int64.
// A Timestamp becomes a time.Time, and a Duration a time.Duration.
func Parse(f protoreflect.FieldDescriptor, text string) (value any, err error) {
	if inner := Wrapped(f); inner != nil {
		f = inner
	}
	switch f.Kind() {
	case protoreflect.StringKind:
		return text, nil
	case protoreflect.BytesKind:
		value, err = base64.StdEncoding.DecodeString(text)
	case protoreflect.BoolKind:
		value, err = strconv.ParseBool(text)
	case protoreflect.EnumKind:
		return parseEnum(f.Enum(), text)
	case protoreflect.FloatKind:
		var wide float64
		wide, err = strconv.ParseFloat(text, 32)
		value = float64(float32(wide))
	case protoreflect.DoubleKind:
		value, err = strconv.ParseFloat(text, 64)
	case protoreflect.Uint32Kind, protoreflect.Uint64Kind, protoreflect.Fixed32Kind, protoreflect.Fixed64Kind:
		value, err = strconv.ParseUint(text, 10, 64)
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return parseMessage(f, text)
	default:
		value, err = strconv.ParseInt(text, 10, 64)
	}
	if err != nil {
		return nil, fmt.Errorf("%.40q is no value of the field %s, whose type is %v", text, f.Name(), f.Kind())
	}
	return value, nil
}

func parseEnum(e protoreflect.EnumDescriptor, text string) (any, error) {
	if v := e.Values().ByName(protoreflect.Name(text)); v != nil {
		return int64(v.Number()), nil
	}
	if number, err := strconv.ParseInt(text, 10, 32); err == nil {
		return number, nil
	}
	var names []string
	for i := range min(e.Values().Len(), 20) {
		names = append(names, string(e.Values().Get(i).Name()))
	}
	return nil, fmt.Errorf("%.40q is no value of %s: use %s", text, e.Name(), strings.Join(names, ", "))
}

func parseMessage(f protoreflect.FieldDescriptor, text string) (any, error) {
	switch MessageName(f) {
	case Duration:
		if d, err := time.ParseDuration(text); err == nil {
			return d, nil
		}
		return nil, fmt.Errorf("%.40q is no duration for the field %s: write it like 90s or 1h30m", text, f.Name())
	case Timestamp:
		for _, layout := range []string{time.RFC3339Nano, time.DateTime, "2006-01-02 15:04", time.DateOnly} {
			if t, err := time.Parse(layout, text); err == nil {
				return t, nil
			}
		}
		return nil, fmt.Errorf("%.40q is no time for the field %s: write it like 2026-12-24 or 2026-12-24T18:00:00+01:00", text, f.Name())
	}
	return nil, fmt.Errorf("the field %s has several values: name a field in it", f.Name())
}

// Get returns the value at the end of a path, with the type that Parse returns. It returns nil if a field that IsNullable is
// not set. The last field is not IsJSON.
func Get(m protoreflect.Message, path []protoreflect.FieldDescriptor) any {
	f := path[0]
	if IsNullable(f) && !m.Has(f) {
		return nil
	}
	v := m.Get(f)
	if len(path) > 1 {
		return Get(v.Message(), path[1:])
	}
	if inner := Wrapped(f); inner != nil {
		v = v.Message().Get(inner)
	}
	switch value := v.Interface().(type) {
	case int32, int64:
		return v.Int()
	case uint32, uint64:
		return v.Uint()
	case float32, float64:
		return v.Float()
	case protoreflect.EnumNumber:
		return int64(value)
	case protoreflect.Message:
		fields := f.Message().Fields()
		seconds := value.Get(fields.ByNumber(1)).Int()
		nanos := value.Get(fields.ByNumber(2)).Int()
		if MessageName(f) == Duration {
			return (&durationpb.Duration{Seconds: seconds, Nanos: int32(nanos)}).AsDuration()
		}
		return time.Unix(seconds, nanos).UTC()
	default:
		return value
	}
}

// Compare orders two values of one field. nil comes first.
func Compare(a, b any) int {
	if a == nil || b == nil {
		return compareBools(a != nil, b != nil)
	}
	switch a := a.(type) {
	case string:
		return cmp.Compare(a, b.(string))
	case int64:
		return cmp.Compare(a, b.(int64))
	case uint64:
		return cmp.Compare(a, b.(uint64))
	case float64:
		return cmp.Compare(a, b.(float64))
	case time.Duration:
		return cmp.Compare(a, b.(time.Duration))
	case time.Time:
		return a.Compare(b.(time.Time))
	case []byte:
		return bytes.Compare(a, b.([]byte))
	}
	return compareBools(a.(bool), b.(bool))
}

func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// Format returns a value of Get as text that Parse reads. It returns "" for nil.
func Format(f protoreflect.FieldDescriptor, value any) string {
	if inner := Wrapped(f); inner != nil {
		f = inner
	}
	switch v := value.(type) {
	case nil:
		return ""
	case time.Time:
		return v.Format(time.RFC3339Nano)
	case []byte:
		return base64.StdEncoding.EncodeToString(v)
	case float64:
		if f.Kind() == protoreflect.FloatKind {
			return fmt.Sprint(float32(v))
		}
	case int64:
		if e := f.Enum(); e != nil && e.Values().ByNumber(protoreflect.EnumNumber(v)) != nil {
			return string(e.Values().ByNumber(protoreflect.EnumNumber(v)).Name())
		}
	}
	return fmt.Sprint(value)
}
