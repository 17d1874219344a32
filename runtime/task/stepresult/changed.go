package stepresult

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// A stored result does not name its type, and the decoders skip what they do not know. The checks in this file find changes of
// the type that added and removed fields do not explain. A renamed field looks like both at once, so a struct that has lost a
// value must not have a new field. One with omitempty is also missing if it was empty, so it counts only if it can hold that value.

func perhapsRenamed(stored, field string) *refusal {
	return refuse(`lacks the stored field %.100q, and has the new field %.100q: if it was renamed, give it the tag json:%.100q, and `+
		`otherwise keep the old field beside it`, stored, field, stored)
}

// checkJSON returns an error if v, which was read from b, has lost a whole value of b. Encode learns from it what
// other nodes read, so its decisions must not change. Only JSON with escaped HTML passes without a look at its fields.
func checkJSON(b []byte, v reflect.Value) error {
	again, err := marshalEscaped(v)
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
	if refused := cmp.Or(new(structs).findRenamed(stored, v.Type()), findLost(stored, read)); refused != nil {
		return refused
	}
	return nil
}

// findRenamed compares a value of JSON with the type that has read it.
func (s *structs) findRenamed(stored any, t reflect.Type) *refusal {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	list, _ := stored.([]any)
	object, _ := stored.(map[string]any)
	switch k := t.Kind(); {
	case readsItself(t), implements[json.Marshaler](t): // its fields do not tell the keys
	case k == reflect.Slice, k == reflect.Array:
		for i, element := range list {
			if refused := s.findRenamed(element, t.Elem()); refused != nil {
				return refused.in("[%d]", i)
			}
		}
	case k == reflect.Map:
		for key, element := range object {
			if refused := s.findRenamed(element, t.Elem()); refused != nil {
				return refused.in("[%.40q]", key)
			}
		}
	case k == reflect.Struct:
		return s.findRenamedField(object, t)
	}
	return nil
}

func (s *structs) findRenamedField(stored map[string]any, t reflect.Type) *refusal {
	fields := make(map[string]jsonField)
	s.addJSONFields(fields, t, map[reflect.Type]bool{})
	missing := maps.Clone(fields)
	lost := []string(nil)
	for key, value := range stored {
		f, isKnown := fields[strings.ToLower(key)]
		delete(missing, strings.ToLower(key))
		if isKnown {
			if refused := s.findRenamed(value, f.of); refused != nil {
				return refused.in(".%.40s", key)
			}
		} else if value != nil && !reflect.ValueOf(value).IsZero() {
			lost = append(lost, key)
		}
	}
	slices.Sort(lost)
	for _, key := range slices.Backward(lost) {
		for _, name := range slices.Sorted(maps.Keys(missing)) {
			if f := missing[name]; !f.isOptional || f.canHold(stored[key]) {
				return perhapsRenamed(key, f.name)
			}
		}
	}
	return nil
}

// jsonField is a field that package json sets.
type jsonField struct {
	name       string
	of         reflect.Type
	isOptional bool
}

// canHold reports whether the field can read a value of JSON.
func (f jsonField) canHold(value any) bool {
	b, err := json.Marshal(value)
	return err == nil && json.Unmarshal(b, reflect.New(f.of).Interface()) == nil
}

// addJSONFields adds the fields of a struct and of the structs that it embeds, by their keys in lower case.
func (s *structs) addJSONFields(to map[string]jsonField, t reflect.Type, seen map[reflect.Type]bool) {
	seen[t] = true
	for _, f := range s.fields(t) {
		declared := t.Field(f.index)
		inner := declared.Type
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		tagged, _, _ := strings.Cut(declared.Tag.Get("json"), ",")
		switch {
		case f.hidden, f.dropped:
		case !declared.Anonymous || tagged != "" || inner.Kind() != reflect.Struct:
			to[strings.ToLower(cmp.Or(tagged, f.name))] = jsonField{f.name, declared.Type, f.optional}
		case !seen[inner]:
			below := make(map[string]jsonField)
			s.addJSONFields(below, inner, seen)
			maps.Copy(below, to) // an outer field hides an inner one
			maps.Copy(to, below)
		}
	}
}

// findLost compares two values of JSON. It also works for types with their own methods.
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
		lost := ""
		common := false
		for key, value := range stored {
			if refused := findLost(value, read[key]); refused != nil {
				return refused.in(".%.40s", key)
			}
			common = common || folded[strings.ToLower(key)]
			if value != nil && !reflect.ValueOf(value).IsZero() {
				lost = max(lost, key)
			}
		}
		if !common && lost != "" && len(read) > 0 {
			return refuse("has none of the stored fields, such as %.100q", lost)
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
	return stateschema.CheckValues(b, m.Descriptor())
}
