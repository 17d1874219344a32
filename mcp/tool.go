package mcp

import (
	"cmp"
	"math"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/spec/column"
)

const (
	// maxDescription is the length of a tool's description that all models accept.
	maxDescription = 1024
	// valueArgument has the request if that is no object with fields, such as a google.protobuf.Timestamp.
	valueArgument = "value"
)

// tool is one method.
type tool struct {
	*site
	kind      *schema.Kind
	method    *schema.Method
	signature *signature
}

func newTool(s *site, kind *schema.Kind, m *schema.Method) *tool {
	return &tool{s, kind, m, newSignature(m.Descriptor(), m.KeyField(), m.NoSideEffects(), kind.Types())}
}

// signature is the form of a tool's arguments.
type signature struct {
	method   protoreflect.MethodDescriptor
	keyField protoreflect.FieldDescriptor
	types    column.Types
	// keyArgument and repeatArgument are the names of the arguments besides the request. Each is empty if the tool does not have it.
	keyArgument, repeatArgument string
}

func newSignature(m protoreflect.MethodDescriptor, keyField protoreflect.FieldDescriptor, onlyReads bool, types column.Types) *signature {
	s := &signature{method: m, keyField: keyField, types: types}
	unused := func(name, end string) string {
		for fieldNamed(m.Input(), name) != nil || name == s.keyArgument || (name == valueArgument && hasOwnForm(m.Input())) {
			name += end
		}
		if !fits(name) {
			return hashed(m, name)
		}
		return name
	}
	if service := string(m.Parent().Name()); keyField == nil {
		s.keyArgument = unused(strings.ToLower(service[:1])+service[1:], "Key")
	}
	if !onlyReads {
		s.repeatArgument = unused("repeat", "Call")
	}
	return s
}

// describe returns the tool as a model sees it. comment returns the comments of the proto file.
func (s *signature) describe(name string, comment func(protoreflect.Descriptor) string) *sdk.Tool {
	w := &schemaWriter{comment: comment}
	request := s.method.Input()
	service := s.method.Parent()
	all := objectOf(false)
	if hasOwnForm(request) {
		addProperty(all, valueArgument, w.message(request, 2), true)
	} else {
		all = w.fields(request, column.AllFields(request), 1)
	}
	keyName := s.keyArgument
	key := object{"type": "string"}
	if s.keyField != nil {
		keyName = argumentName(s.keyField)
		if field, ok := all["properties"].(object)[keyName].(object); ok {
			key = field
		}
	}
	if s.keyField == nil || s.keyField.Kind() == protoreflect.StringKind {
		key["minLength"] = 1
	}
	if keyName != "" {
		addProperty(all, keyName, explain(key, strings.TrimSpace("The key of the "+string(service.Name())+". "+comment(service))), true)
	}
	if s.repeatArgument != "" {
		addProperty(all, s.repeatArgument, object{"type": "integer", "minimum": 1, "maximum": math.MaxInt32,
			"description": "Leave it out. Only to do exactly the same once more on purpose, set it to 2, then to 3."}, false)
	}
	description := cmp.Or(comment(s.method), "Calls "+string(s.method.FullName())+".")
	if len(description) > maxDescription {
		all["description"] = description // the limit does not hold here
		description = strings.ToValidUTF8(description[:maxDescription-len("…")], "") + "…"
	}
	return &sdk.Tool{Name: name, InputSchema: all, Description: description,
		Annotations: &sdk.ToolAnnotations{ReadOnlyHint: s.repeatArgument == "", IdempotentHint: true}}
}
