package mcp

import (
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
	for _, k := range found {
		for _, m := range k.methods {
			all = append(all, newTool(s, k.kind, m))
		}
	}
	var names []string
	for _, t := range all {
		name := toolName(t, all)
		names = append(names, name)
		server.AddTool(t.describe(name), t.handle)
	}
	server.RemoveTools(slices.DeleteFunc(l.names, func(name string) bool { return slices.Contains(names, name) })...)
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
