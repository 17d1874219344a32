package inspect

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/emptypb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/column"
	"github.com/cajun-go/cajun/internal/base/homeclient"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/state"
)

// This file shows the requests of processes and the results of their steps, without fields that have debug_redact.
//
// The row of a step does not name the type of its result. So an encoded message is shown only if it is the reply of a child. JSON may have
// messages in it, so it loses each field with a name that has debug_redact anywhere in the program.

// maxValueText is the maximum length of a shown value in bytes.
const maxValueText = 2000

// processValues shows the values of one process.
type processValues struct {
	*Local
	// hidden is the result of hiddenNames, or nil before its first use.
	hidden map[string]bool
}

func (v *processValues) request(ctx context.Context, of state.Actor, m *statev1.Message) *adminv1.ProcessValue {
	if large, isApart := collection.ValueIn(m.GetPayload()); isApart {
		return &adminv1.ProcessValue{IsCut: true, Size: large.Size}
	}
	var line homeclient.Line
	v.addRequest(ctx, &line, of, m)
	return shownValue(line.Request, len(process.RequestOf(m)))
}

// result returns the result of a step, or nil if it has none. s may be nil.
func (v *processValues) result(ctx context.Context, s *statev1.Step) *adminv1.ProcessValue {
	stored := s.GetValue()
	switch large, isApart := collection.ValueIn(stored); {
	case isApart:
		return &adminv1.ProcessValue{IsCut: true, Size: large.Size}
	case len(stored) == 0 || hasBranches(s) || s.GetIsCancelled():
		return nil
	case s.GetKind() == statev1.Step_KIND_CALL:
		return shownValue(v.reply(ctx, s.GetChild(), stored), len(stored))
	}
	if v.hidden == nil {
		v.hidden = hiddenNames(protoregistry.GlobalFiles)
	}
	return shownValue(safeJSON(stored, v.hidden), len(stored))
}

// reply returns the reply of a child as JSON, or nil.
func (v *processValues) reply(ctx context.Context, child *statev1.Child, encoded []byte) []byte {
	kind, err := v.Kinds.Kind(ctx, child.GetKind())
	if err != nil {
		return nil
	}
	method, ok := kind.Method(child.GetMethod())
	if !ok {
		return nil
	}
	return toJSON(new(homeclient.Line), dynamicpb.NewMessage(method.Descriptor().Output()), encoded, kind.Types())
}

// shownValue returns a value with the beginning of its JSON, which may be nil.
func shownValue(text []byte, size int) *adminv1.ProcessValue {
	var compact bytes.Buffer
	_ = json.Compact(&compact, text) // it stays empty after an error
	n := min(compact.Len(), maxValueText)
	return &adminv1.ProcessValue{Json: strings.ToValidUTF8(string(compact.Bytes()[:n]), ""), IsCut: n < compact.Len(), Size: uint32(size)}
}

// safeJSON returns a stored result without the fields with hidden names. It returns nil unless the result can only be JSON. For example, a
// message with a string of ten digits is also a number after two line breaks.
func safeJSON(stored []byte, hidden map[string]bool) []byte {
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

// hiddenNames returns the plain names of all fields with debug_redact. It leaves out the API for operators, in which the option only asks
// for the right to see data.
func hiddenNames(files *protoregistry.Files) map[string]bool {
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
