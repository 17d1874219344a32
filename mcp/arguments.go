package mcp

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// arguments is what a model has passed to a tool.
type arguments struct {
	// key is empty if the request has it. request is protobuf's JSON.
	key     string
	request []byte
	// repeat tells equal calls apart.
	repeat uint64
}

// parse reads the arguments of a call. It accepts what describe allows, and all else that protobuf's JSON allows.
func (s *signature) parse(charge *budget.Charge, text json.RawMessage) (a arguments, err error) {
	all, err := decodeObject(text)
	if err != nil {
		return a, err
	}
	if s.keyArgument != "" {
		a.key, _ = all[s.keyArgument].(string)
		if a.key == "" {
			return a, fmt.Errorf("%s must be a string with the key of the actor", s.keyArgument)
		}
		delete(all, s.keyArgument)
	}
	a.repeat, err = s.takeRepeat(all)
	if err != nil {
		return a, err
	}
	var request any = all
	if hasOwnForm(s.method.Input()) {
		var ok bool
		request, ok = all[valueArgument]
		if !ok || len(all) > 1 {
			return a, fmt.Errorf("the whole request must be in the argument %s", valueArgument)
		}
	}
	request, err = normalize(s.types, s.method.Input(), request)
	if err != nil {
		return a, err
	}
	a.request, _ = json.Marshal(request) // it was JSON before
	m := dynamicpb.NewMessage(s.method.Input())
	if err := input.UnmarshalJSON(charge, protojson.UnmarshalOptions{Resolver: s.types}, a.request, m); err != nil {
		return a, err
	}
	isPassed := func(name string) bool { return all[name] != nil }
	if f := s.keyField; f != nil && !m.Has(f) {
		if f.Kind() == protoreflect.StringKind || !slices.ContainsFunc(append(jsonNames(f), argumentName(f)), isPassed) {
			return a, fmt.Errorf("%s must have the key of the actor", argumentName(f))
		}
		a.key = "0" // proto3 does not send this value
	}
	return a, nil
}

// decodeObject decodes the arguments, and keeps the digits of their numbers.
func decodeObject(text json.RawMessage) (all object, err error) {
	if len(text) == 0 || string(text) == "null" {
		return object{}, nil
	}
	// Package json would replace invalid characters, and drop one of two equal names.
	if err := protojson.Unmarshal(text, new(structpb.Struct)); err != nil {
		return nil, fmt.Errorf("they are no valid JSON object: %w", err)
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	err = decoder.Decode(&all)
	return all, err
}

// takeRepeat removes the number of the repeat from the arguments.
func (s *signature) takeRepeat(all object) (uint64, error) {
	if s.repeatArgument == "" {
		return 1, nil
	}
	value := all[s.repeatArgument]
	number := new(wrapperspb.UInt64Value)
	delete(all, s.repeatArgument)
	if text, _ := json.Marshal(value); value != nil && protojson.Unmarshal(text, number) != nil {
		return 0, fmt.Errorf("%s must be a whole number from 1", s.repeatArgument)
	}
	return max(number.GetValue(), 1), nil
}

// normalize turns the decoded JSON of a message into protobuf's form, and refuses numbers that a client may have rounded. It
// leaves other mistakes to package protojson.
func normalize(types column.Types, m protoreflect.MessageDescriptor, value any) (any, error) {
	members, isObject := value.(object)
	switch text, isText := value.(string); {
	case isWrapper(m):
		return normalizeValue(types, m.Fields().Get(0), value)
	case m.FullName() == column.Timestamp && isText:
		return strings.ToUpper(text), nil // RFC 3339 also allows t and z
	case m.FullName() == anyType && len(members) > 0:
		return normalizeAny(types, members)
	case hasOwnForm(m) || !isObject:
		return value, nil
	}
	result := make(object, len(members))
	for name, member := range members {
		f, ownName := findField(types, m, name)
		if _, isTwice := result[ownName]; isTwice {
			return nil, fmt.Errorf("the field %s is set twice", ownName)
		}
		var err error
		if f != nil {
			member, err = normalizeField(types, f, member)
		} else if name != "@type" {
			err = fmt.Errorf("unknown field %.100q in %s", name, m.Name())
		}
		result[ownName] = member
		if err != nil {
			return nil, err
		}
	}
	return result, nil
}

// findField returns the field of an argument, or nil, and its name in protobuf's JSON.
func findField(types column.Types, m protoreflect.MessageDescriptor, name string) (protoreflect.FieldDescriptor, string) {
	if f := fieldNamed(m, name); f != nil || name == "@type" || name == "" {
		return f, name
	}
	if x, err := types.FindExtensionByName(protoreflect.FullName(strings.Trim(name, "[]"))); err == nil {
		return x.TypeDescriptor(), name
	}
	for i := range m.Fields().Len() {
		if f := m.Fields().Get(i); argumentName(f) == name {
			return f, jsonNames(f)[0]
		}
	}
	return nil, name
}

func normalizeAny(types column.Types, members object) (any, error) {
	url, _ := members["@type"].(string)
	if url == "" {
		return nil, errors.New(`a google.protobuf.Any needs "@type", with "type.googleapis.com/" and the full name of its message`)
	}
	t, err := types.FindMessageByURL(url)
	if err != nil {
		return nil, fmt.Errorf("the actor does not know the type %.200q", url)
	}
	if value, ok := members["value"]; ok && t.Descriptor().FullName().Parent() == "google.protobuf" {
		members["value"], err = normalize(types, t.Descriptor(), value)
		return members, err
	} else if hasOwnForm(t.Descriptor()) {
		return members, nil
	}
	return normalize(types, t.Descriptor(), members)
}

func normalizeField(types column.Types, f protoreflect.FieldDescriptor, value any) (_ any, err error) {
	if items, ok := value.([]any); ok && f.IsList() {
		for i := 0; i < len(items) && err == nil; i++ {
			items[i], err = normalizeValue(types, f, items[i])
		}
		return items, err
	}
	if !f.IsMap() {
		return normalizeValue(types, f, value)
	}
	entries, _ := value.(object)
	for key, entry := range entries {
		entries[key], err = normalizeValue(types, f.MapValue(), entry)
		if err != nil {
			break
		}
	}
	return value, err
}

func normalizeValue(types column.Types, f protoreflect.FieldDescriptor, value any) (any, error) {
	switch f.Kind() {
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return normalize(types, f.Message(), value)
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind, protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		if number, ok := value.(json.Number); ok && mayBeRounded(number) {
			return nil, fmt.Errorf("the client may have rounded the number %.40s of %s: write the exact number as a string", number, f.Name())
		}
	}
	return value, nil
}

// mayBeRounded reports whether a client with 64-bit floats, such as JavaScript, can have written a number in place of another
// whole number. Other large numbers come from clients that keep all digits.
func mayBeRounded(number json.Number) bool {
	float, _ := number.Float64()
	if math.Abs(float) < 1<<53 {
		return false
	}
	digits := func(number string) string {
		mantissa, _, _ := strings.Cut(strings.ToLower(number), "e")
		return strings.Trim(strings.Replace(mantissa, ".", "", 1), "-0")
	}
	written := digits(string(number))
	return written == digits(strconv.FormatFloat(float, 'e', -1, 64)) || written == digits(strconv.FormatFloat(float, 'e', len(written)-1, 64))
}
