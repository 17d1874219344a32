package mcp

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun/runtime/schema"
)

// maxName is the length of a tool's name that all models accept.
const maxName = 64

// toolList keeps the tools of a server equal to the methods of the cluster.
type toolList struct {
	mu sync.Mutex
	// kinds has the tools of each kind. They stay while no node hosts it, so that an agent learns that its call may succeed later.
	kinds map[string]kindTools
	names []string
}

type kindTools struct {
	kind    *schema.Kind
	methods []*schema.Method
}

func (l *toolList) update(ctx context.Context, s *server) {
	found := make(map[string]kindTools)
	for _, name := range s.Node.KindNames() {
		kind, methods, err := s.Methods(ctx, name)
		if err == nil && (s.only == nil || slices.Contains(s.only, name) || slices.Contains(s.only, string(kind.Descriptor().FullName()))) {
			found[name] = kindTools{kind, slices.DeleteFunc(methods, (*schema.Method).Streams)}
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for name, old := range l.kinds {
		if _, ok := found[name]; !ok {
			found[name] = old
		}
	}
	if maps.EqualFunc(found, l.kinds, func(a, b kindTools) bool { return a.kind == b.kind }) {
		return
	}
	var all []*tool
	for _, k := range found {
		for _, m := range k.methods {
			all = append(all, newTool(s, k.kind, m))
		}
	}
	var names []string
	for _, t := range all {
		name := toolName(t, all)
		names = append(names, name)
		s.sdk.AddTool(t.describe(name), t.call)
	}
	s.sdk.RemoveTools(slices.DeleteFunc(l.names, func(name string) bool { return slices.Contains(names, name) })...)
	l.kinds, l.names = found, names
}

// toolName returns Service_Method, with the package if another tool has this name. A hash replaces the beginning of a long name.
func toolName(t *tool, all []*tool) string {
	short := func(t *tool) string { return string(t.kind.Descriptor().Name()) + "_" + t.method.Spec().Name }
	name, full := short(t), string(t.method.Descriptor().FullName())
	if slices.ContainsFunc(all, func(o *tool) bool { return short(o) == name && string(o.method.Descriptor().FullName()) != full }) {
		name = strings.ReplaceAll(full, ".", "_")
	}
	if len(name) > maxName {
		name = fmt.Sprintf("t%.4x_%s", sha256.Sum256([]byte(full)), name[len(name)-maxName+10:])
	}
	return name
}

// tool is one method.
type tool struct {
	*server
	kind   *schema.Kind
	method *schema.Method
	// keyArgument and repeatArgument are the names of the arguments besides the request. Each is empty if the tool does not have it.
	keyArgument, repeatArgument string
}

func newTool(s *server, kind *schema.Kind, m *schema.Method) *tool {
	t, fields := &tool{server: s, kind: kind, method: m}, m.Descriptor().Input().Fields()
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
