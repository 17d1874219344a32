package mcp

import (
	"cmp"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun/runtime/schema"
)

// tool is one method.
type tool struct {
	*site
	kind   *schema.Kind
	method *schema.Method
	// keyArgument and repeatArgument are the names of the arguments besides the request. Each is empty if the tool does not have it.
	keyArgument, repeatArgument string
}

func newTool(s *site, kind *schema.Kind, m *schema.Method) *tool {
	t, fields := &tool{site: s, kind: kind, method: m}, m.Descriptor().Input().Fields()
	unused := func(name, end string) string {
		for fields.ByJSONName(name) != nil || fields.ByTextName(name) != nil || name == t.keyArgument {
			name += end
		}
		return name
	}
	if service := string(kind.Descriptor().Name()); m.KeyField() == nil {
		t.keyArgument = unused(strings.ToLower(service[:1])+service[1:], "Key")
	}
	if !m.NoSideEffects() {
		t.repeatArgument = unused("repeat", "Call")
	}
	return t
}

func (t *tool) describe(name string) *sdk.Tool {
	d := t.method.Descriptor()
	arguments, key := (&schemaWriter{kind: t.kind}).fields(d.Input()), t.keyArgument
	properties := arguments["properties"].(object)
	if key == "" {
		key = t.method.KeyField().JSONName()
	} else {
		properties[key] = object{"type": "string", "description": strings.TrimSpace("The key of the " + string(d.Parent().Name()) + ". " + t.kind.Comment(d.Parent()))}
	}
	if arguments["required"] = []string{key}; t.repeatArgument != "" {
		properties[t.repeatArgument] = object{"type": "integer", "minimum": 1,
			"description": "Leave it out. Only to do exactly the same once more on purpose, set it to 2, then to 3."}
	}
	return &sdk.Tool{Name: name, InputSchema: arguments, Description: cmp.Or(t.kind.Comment(d), "Calls "+string(d.FullName())+"."),
		Annotations: &sdk.ToolAnnotations{ReadOnlyHint: t.method.NoSideEffects(), IdempotentHint: true}}
}
