package tablefile

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// This file encodes lists, maps and messages. Package protojson does not read the JSON of the SQL views, or names and values in the forms
// that columns can have. The functions that divide JSON rely on json.Valid.

// whereInvalid returns the place of a syntax error as a part of a sentence. It has no text of the file, which could be hidden.
func whereInvalid(text []byte) string {
	if syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(json.RawMessage))); ok {
		return fmt.Sprintf(" (see byte %d)", syntax.Offset)
	}
	return ""
}

// checkFinite returns an error if the first syntax error of a text is NaN or Infinity, which Python writes without quotes.
func checkFinite(text []byte) error {
	syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(json.RawMessage)))
	if !ok || syntax.Offset == 0 {
		return nil
	}

	rest := text[syntax.Offset-1:]
	if !bytes.HasPrefix(rest, []byte("NaN")) && !bytes.HasPrefix(rest, []byte("Infinity")) {
		return nil
	}
	return fmt.Errorf(`JSON has no NaN or Infinity (see byte %d): write null for no value, or else put the value in quotes; `+
		`"NaN" also needs --exact`, syntax.Offset)
}

// divider is a decoder with its input.
type divider struct {
	jsontext.Decoder
	in strings.Reader
}

var dividers = sync.Pool{New: func() any { return new(divider) }}

// jsonParts returns the elements of a valid array, or the names and the values of a valid object in turns.
func jsonParts(text string) []string {
	d := dividers.Get().(*divider)
	defer dividers.Put(d)
	d.in.Reset(text)
	d.Reset(&d.in, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	parts := make([]string, 0, 16)
	_, err := d.ReadToken()
	for err == nil && d.PeekKind() != ']' && d.PeekKind() != '}' {
		var value jsontext.Value
		value, err = d.ReadValue()
		end := int(d.InputOffset())
		parts = append(parts, text[end-len(value):end])
	}
	invariant.Check(err == nil, "JSON is validated before it is divided")
	return parts
}

func jsonString(raw string) (string, error) {
	if !strings.Contains(raw, `\`) {
		return raw[1 : len(raw)-1], nil
	}
	text, err := jsontext.AppendUnquote(nil, raw)
	if err != nil {
		return "", errors.New(`the text has a half of a character, such as \ud83d: correct it`)
	}
	return string(text), nil
}

// hasOwnJSON reports whether the JSON of a message is not an object with its fields.
func hasOwnJSON(m protoreflect.MessageDescriptor) bool {
	switch m.FullName() {
	case column.Any, "google.protobuf.Struct", "google.protobuf.ListValue", anyValue, fieldMask:
		return true
	}
	return false
}

const (
	anyValue  = "google.protobuf.Value"
	fieldMask = "google.protobuf.FieldMask"
)

// appendComposite appends a list, a map or a message.
func (e *encoder) appendComposite(out []byte, f *field, c cell) ([]byte, error) {
	text := c.text
	if c.form != asJSON {
		text = strings.TrimSpace(text)
		if f.isList && strings.HasPrefix(text, "{") {
			items, err := splitArray(text)
			if err != nil {
				return nil, err
			}
			return e.appendList(out, f, items)
		}
		if !json.Valid([]byte(text)) {
			err := checkFinite([]byte(text))
			if err != nil && (text[0] == '[' || text[0] == '{') {
				return nil, err
			}
			return nil, fmt.Errorf(`the field %s has several values: write them as JSON, such as ["a","b"] or {"city":"Oslo"}%s`, f.Name(), whereInvalid([]byte(text)))
		}
	}
	switch {
	case text == "null" && (f.isList || column.MessageName(f) != anyValue):
		return out, nil
	case text[0] == '"' && (f.isList || !hasOwnJSON(f.Message())) && c.form == asJSON:
		inner, err := jsonString(text) // other systems keep JSON in texts
		if err != nil || isBlank(inner) {
			return out, err
		}
		return e.appendComposite(out, f, cell{inner, quoted})
	case f.IsMap():
		return e.appendMap(out, f, text)
	case !f.isList:
		return e.appendMessage(out, f, text)
	case text[0] != '[':
		return nil, fmt.Errorf(`the field %s is a list: write it like ["a","b"]`, f.Name())
	}
	var items []cell
	for _, value := range jsonParts(text) {
		items = append(items, cell{value, asJSON})
	}
	return e.appendList(out, f, items)
}

// splitArray returns the elements of an array of PostgreSQL, such as {a,"b c"}.
func splitArray(text string) (items []cell, _ error) {
	malformed := errors.New(`the value is no list: write it like ["a","b"] or {a,b}`)
	rest, ok := strings.CutSuffix(text[1:], "}")
	if !ok {
		return nil, malformed
	}
	for isLast := isBlank(rest); !isLast; {
		item := cell{form: quoted}
		rest = strings.TrimLeft(rest, " ")
		if strings.HasPrefix(rest, `"`) {
			var b strings.Builder
			for rest = rest[1:]; rest != "" && rest[0] != '"'; rest = rest[1:] {
				if rest[0] == '\\' && len(rest) > 1 {
					rest = rest[1:]
				}
				b.WriteByte(rest[0])
			}
			if rest == "" {
				return nil, malformed
			}
			item.text, rest = b.String(), strings.TrimLeft(rest[1:], " ")
		} else {
			end := strings.IndexAny(rest, `,"{}\`)
			if end < 0 {
				end = len(rest)
			}
			item.text = strings.TrimSpace(rest[:end])
			rest = rest[end:]
			if item.text == "" || strings.EqualFold(item.text, "null") {
				item.form = null
			}
		}
		items = append(items, item)
		isLast = rest == ""
		if !isLast {
			rest, ok = strings.CutPrefix(rest, ",")
			if !ok {
				return nil, malformed
			}
		}
	}
	return items, nil
}

func (e *encoder) appendList(out []byte, f *field, items []cell) (_ []byte, err error) {
	if len(items) == 0 {
		return out, nil
	}
	isPacked := f.IsPacked()
	start := 0
	if isPacked {
		out = protowire.AppendTag(out, f.number, protowire.BytesType)
		start = len(out)
	}
	for _, item := range items {
		before := len(out)
		out, err = e.appendElement(out, f, item)
		if err != nil {
			return nil, err
		}
		if isPacked {
			out = slices.Delete(out, before, before+protowire.SizeTag(f.number))
		}
	}
	if isPacked {
		out = insertSize(out, start)
	}
	return out, nil
}

// appendElement appends a value in a list or a map, also if it is zero.
func (e *encoder) appendElement(out []byte, f *field, c cell) (_ []byte, err error) {
	before := len(out)
	switch {
	case c.form == null:
	case f.scalar != nil:
		out, err = e.appendScalar(out, f, c, true)
	case c.form == asJSON || json.Valid([]byte(c.text)):
		out, err = e.appendMessage(out, f, strings.TrimSpace(c.text))
	}
	if err == nil && len(out) == before {
		err = errors.New("a list or a map has an element without a value: remove it")
	}
	return out, err
}

func (e *encoder) appendMap(out []byte, f *field, object string) (_ []byte, err error) {
	if object[0] != '{' {
		return nil, fmt.Errorf(`the field %s is a map: write it like {"a":1}`, f.Name())
	}
	seen := make(map[string]bool)
	for member := range slices.Chunk(jsonParts(object), 2) {
		name, value := member[0], member[1]
		out = protowire.AppendTag(out, f.number, protowire.BytesType)
		start := len(out)
		out, err = e.appendElement(out, e.fieldOf(f.MapKey()), cell{name, asJSON})
		if err != nil {
			return nil, err
		}
		if seen[string(out[start:])] {
			return nil, fmt.Errorf("the map %s has a key twice: remove one", f.Name())
		}
		seen[string(out[start:])] = true
		out, err = e.appendElement(out, e.fieldOf(f.MapValue()), cell{value, asJSON})
		if err != nil {
			return nil, err
		}
		out = insertSize(out, start)
	}
	return out, nil
}

// appendMessage appends one message with its tag.
func (e *encoder) appendMessage(out []byte, f *field, text string) (_ []byte, err error) {
	e.depth++
	if e.depth > MaxDepth {
		return nil, fmt.Errorf("the value has more than %d messages in each other", MaxDepth)
	}
	out = f.open(out)
	start := len(out)
	switch m := f.Message(); {
	case hasOwnJSON(m) && (m.FullName() != fieldMask || text[0] != '{'):
		out, err = e.appendWellKnown(out, m, text)
	case text[0] == '{':
		out, err = e.appendMembers(out, m, text)
	default:
		err = fmt.Errorf(`the field %s has messages: write each like {"name":"value"}`, f.Name())
	}
	e.depth--
	if err != nil {
		return nil, err
	}
	return f.close(out, start), nil
}

func (e *encoder) appendWellKnown(out []byte, d protoreflect.MessageDescriptor, text string) ([]byte, error) {
	m := dynamicpb.NewMessage(d)
	if (protojson.UnmarshalOptions{Resolver: e.types, AllowPartial: true, RecursionLimit: 3 * MaxDepth}).Unmarshal([]byte(text), m) != nil {
		return nil, fmt.Errorf(`the value is not the JSON of a %s: see the JSON format of protobuf, in which an Any needs a known "@type". `+
			"It can have %d messages in each other", d.FullName(), 3*MaxDepth)
	}
	shown := proto.Clone(m)
	if hidden, _ := column.HideAndTell(shown.ProtoReflect(), e.types); len(hidden) > 0 && proto.Size(shown) != proto.Size(m) {
		e.hidden = protoreflect.FullName(hidden[0])
	}
	return proto.MarshalOptions{Deterministic: true, AllowPartial: true}.MarshalAppend(out, m)
}

func (e *encoder) appendMembers(out []byte, m protoreflect.MessageDescriptor, object string) (_ []byte, err error) {
	var named, set []*field
	for member := range slices.Chunk(jsonParts(object), 2) {
		value := member[1]
		name, err := jsonString(member[0])
		if err != nil {
			return nil, err
		}
		paths := slices.DeleteFunc(findPaths(m, name), func(p path) bool { return len(p) > 1 })
		if len(paths) != 1 && slices.Contains(e.options.Ignore, name) {
			continue
		} else if len(paths) != 1 {
			return nil, fmt.Errorf("%s has no field %.60q: use one of %s, or add --ignore %.60[2]q", m.Name(), name, fieldList(m))
		}
		f := e.fieldOf(paths[0][0])
		before := len(out)
		if slices.Contains(named, f) {
			return nil, fmt.Errorf("the object has the field %s twice: remove one", f.Name())
		}
		named = append(named, f)
		if column.IsHidden(f.FieldDescriptor) {
			e.hidden = f.FullName()
		}
		out, err = e.appendField(out, f, cell{value, asJSON})
		if err != nil {
			return nil, fmt.Errorf("in %s: %w", f.Name(), err)
		}
		if f.oneof != nil && len(out) > before {
			set, err = choose(set, f)
			if err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}
