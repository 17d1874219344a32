package processview

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun/internal/base/column"
)

// This file removes secrets from the results of steps. JSON may have messages in it, and does not name their types. So it loses each field
// with a name that has debug_redact anywhere in the program.

// MaxValueText is the maximum length of a shown value in bytes.
const MaxValueText = 2000

// SafeJSON returns a stored result without the fields with hidden names. It returns nil unless the result can only be JSON. For example, a
// message with a string of ten digits is also a number after two line breaks.
func SafeJSON(stored []byte, hidden map[string]bool) []byte {
	if !utf8.Valid(stored) || !json.Valid(stored) || proto.Unmarshal(stored, new(emptypb.Empty)) == nil {
		return nil
	}
	var value any
	decoder := json.NewDecoder(bytes.NewReader(stored))
	decoder.UseNumber()
	if decoder.Decode(&value) != nil {
		return nil
	}
	if text, isText := value.(string); isText && len(asBytes(text)) > 0 {
		return nil
	}
	removeHidden(value, hidden)
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if encoder.Encode(value) != nil {
		return nil
	}
	return text.Bytes()
}

// asBytes returns the bytes that JSON writes as this text, if any. These could be an encoded message, or a key.
func asBytes(text string) []byte {
	if b, err := base64.StdEncoding.DecodeString(text); err == nil && base64.StdEncoding.EncodeToString(b) == text {
		return b
	}
	return nil
}

// removeHidden also removes the bytes of an Any, and extensions, which protobuf's JSON writes in brackets. It replaces bytes that may be a message.
func removeHidden(value any, hidden map[string]bool) any {
	switch v := value.(type) {
	case string:
		if b := asBytes(v); len(b) > 0 && proto.Unmarshal(b, new(emptypb.Empty)) == nil {
			return "(hidden)"
		}
	case []any:
		for i, element := range v {
			v[i] = removeHidden(element, hidden)
		}
	case map[string]any:
		_, isAny := v["type_url"]
		for name, field := range v {
			if hidden[plainName(name)] || (isAny && name == "value") || strings.HasPrefix(name, "[") {
				delete(v, name)
			} else {
				v[name] = removeHidden(field, hidden)
			}
		}
	}
	return value
}

// plainName returns the same text for the names that a field has in a proto file, in Go, and in JSON.
func plainName(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

// HiddenNames returns the plain names of all fields with debug_redact. It leaves out the API for operators, in which the option only asks
// for the right to see data.
func HiddenNames(files *protoregistry.Files) map[string]bool {
	names := make(map[string]bool)
	var add func(protoreflect.MessageDescriptors)
	add = func(messages protoreflect.MessageDescriptors) {
		for i := range messages.Len() {
			for _, f := range column.AllFields(messages.Get(i)) {
				if column.IsHidden(f) {
					names[plainName(string(f.Name()))], names[plainName(f.JSONName())] = true, true
				}
			}
			add(messages.Get(i).Messages())
		}
	}
	files.RangeFiles(func(f protoreflect.FileDescriptor) bool {
		if !strings.HasPrefix(string(f.Package()), "cajun.admin.") {
			add(f.Messages())
		}
		return true
	})
	return names
}

// Compact returns JSON without spaces, or nothing for other text.
func Compact(text []byte) []byte {
	var compact bytes.Buffer
	_ = json.Compact(&compact, text) // it stays empty after an error
	return compact.Bytes()
}
