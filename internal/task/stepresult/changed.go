package stepresult

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// A stored result does not name its type, and the decoders skip what they do not know. The checks in this file find changes of
// the type that added and removed fields do not explain. One renamed field among others looks like both, so it passes.

func noCommonField(stored string) *refusal {
	return refuse("has none of the stored fields, such as %.100q", stored)
}

// checkJSON returns an error if v, which was read from b, has lost a whole value of b.
func checkJSON(b []byte, v reflect.Value) error {
	again, err := marshalJSON(v)
	if err != nil || bytes.Equal(again, b) {
		return nil
	}
	var stored, read any
	if json.Unmarshal(b, &stored) != nil || json.Unmarshal(again, &read) != nil {
		return nil
	}
	if stored == nil && read != nil && !readsItself(v.Type()) {
		return misfit(v)
	}
	if refused := findLost(stored, read); refused != nil {
		return refused
	}
	return nil
}

// findLost compares two values of JSON.
func findLost(stored, read any) *refusal {
	switch stored := stored.(type) {
	case []any:
		read, _ := read.([]any)
		for i := range min(len(stored), len(read)) {
			if refused := findLost(stored[i], read[i]); refused != nil {
				return refused.in("[%d]", i)
			}
		}
	case map[string]any:
		read, _ := read.(map[string]any)
		folded := make(map[string]bool, len(read))
		for key := range read {
			folded[strings.ToLower(key)] = true
		}
		lost, common := "", false
		for key, value := range stored {
			if refused := findLost(value, read[key]); refused != nil {
				return refused.in(".%.40s", key)
			}
			if common = common || folded[strings.ToLower(key)]; value != nil && !reflect.ValueOf(value).IsZero() {
				lost = max(lost, key)
			}
		}
		if !common && lost != "" && len(read) > 0 {
			return noCommonField(lost)
		}
	}
	return nil
}

// checkMessage returns an error if m was read from bytes of another type.
func checkMessage(b []byte, m protoreflect.Message) error {
	// Few messages are JSON by chance, and these have known fields.
	if len(m.GetUnknown()) > 0 && len(m.GetUnknown()) == proto.Size(m.Interface()) && json.Valid(b) {
		return errors.New("the stored result is no message")
	}
	return checkFields(m)
}

// checkFields returns an error if a field of m has the number of an unknown field. Then the stored field had another type.
func checkFields(m protoreflect.Message) (err error) {
	for b := m.GetUnknown(); len(b) > 0; {
		number, _, size := protowire.ConsumeField(b)
		if size < 0 {
			return errDamaged
		}
		if f := m.Descriptor().Fields().ByNumber(number); f != nil {
			return fmt.Errorf("the field %s was stored with another type", f.FullName())
		}
		b = b[size:]
	}
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case f.IsMap():
			if f.MapValue().Message() != nil {
				v.Map().Range(func(_ protoreflect.MapKey, v protoreflect.Value) bool {
					err = checkFields(v.Message())
					return err == nil
				})
			}
		case f.Message() == nil:
		case f.IsList():
			for i := 0; i < v.List().Len() && err == nil; i++ {
				err = checkFields(v.List().Get(i).Message())
			}
		default:
			err = checkFields(v.Message())
		}
		return err == nil
	})
	return err
}
