package mcp

import (
	"context"
	"maps"
	"slices"
	"sync"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/schema"
)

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

func (l *toolList) update(ctx context.Context, s *site, server *sdk.Server) {
	found := make(map[string]kindTools)
	for _, name := range s.node.KindNames() {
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
	var methods []protoreflect.MethodDescriptor
	for _, k := range found {
		for _, m := range k.methods {
			all, methods = append(all, newTool(s, k.kind, m)), append(methods, m.Descriptor())
		}
	}
	names := toolNames(methods)
	for i, t := range all {
		server.AddTool(t.signature.describe(names[i], t.kind.Comment), t.handle)
	}
	server.RemoveTools(slices.DeleteFunc(l.names, func(name string) bool { return slices.Contains(names, name) })...)
	l.kinds = found
	l.names = names
}
