package render

import (
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/dave/jennifer/jen"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/names"
	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/schema"
)

// The packages of the framework that generated code uses.
const (
	cajunPath     = "github.com/cajun-go/cajun"
	guaranteePath = cajunPath + "/guarantee"
)

// The identifiers that generated functions declare.
const (
	localCtx   = "ctx"
	localFrom  = "from"
	localKey   = "key"
	localPid   = "p"
	localReq   = "req"
	localSpawn = "spawn"
	// localProcesses exists only in the code of actors with processes.
	localProcesses = "processes"
	// localSelf exists only in the code of actors with collections.
	localSelf = "self"
)

// declareImports sets the name under which out imports each package, because out does not know the
// packages' real names.
func declareImports(out *jen.File, f *schema.File) {
	out.ImportName("context", "context")
	out.ImportName("iter", "iter")
	out.ImportName("time", "time")
	out.ImportName(guaranteePath, "guarantee")
	out.ImportName(cajunPath, "cajun")
	packages := packagesUsed(f)
	for importPath, alias := range choose(packages, takenNames(f)) {
		if alias == packages[importPath] && alias == path.Base(importPath) {
			// An alias that equals the last element of the path is redundant.
			out.ImportName(importPath, alias)
		} else {
			out.ImportAlias(importPath, alias)
		}
	}
}

// packagesUsed returns the names of the other packages whose messages f uses, by import path.
func packagesUsed(f *schema.File) map[string]string {
	packages := make(map[string]string)
	use := func(types ...schema.Message) {
		for _, t := range types {
			if t.Package.Path != "" && t.Package.Path != "time" {
				packages[t.Package.Path] = t.Package.Name
			}
		}
	}
	packages[f.Messages.Path] = f.Messages.Name // for the descriptor
	for _, a := range f.Actors {
		if a.State != nil {
			use(*a.State)
		}
		for _, x := range a.Indexes {
			for _, c := range x.Columns {
				use(c.Type)
			}
		}
		for _, c := range a.Collections {
			use(*a.Rows, c.Row)
			use(c.Key...)
		}
		for _, m := range a.Methods {
			use(m.Request)
			if !m.OneWay {
				use(m.Response)
			}
		}
	}
	delete(packages, f.Package.Path)
	return packages
}

// fixedNames returns the identifiers that generated code always uses, or that Go reserves.
func fixedNames() map[string]bool {
	return map[string]bool{
		"init": true, "_": true,
		"context": true, "iter": true, "time": true, "guarantee": true, "cajun": true,
		localCtx: true, localFrom: true, localKey: true, localPid: true, localReq: true, localSpawn: true,
	}
}

// takenNames returns the identifiers that are not available as names of imports.
func takenNames(f *schema.File) map[string]bool {
	taken := fixedNames()
	for _, a := range f.Actors {
		var methods []string
		for _, m := range a.Methods {
			methods = append(methods, m.GoName)
		}
		var indexes []string
		for _, x := range a.Indexes {
			indexes = append(indexes, x.GoName())
			for _, name := range parameters(a, x) {
				taken[name] = true
			}
		}
		if a.HasProcesses() {
			taken[localProcesses] = true
		}
		if a.Rows != nil {
			taken[localSelf] = true
		}
		for _, id := range names.Actor(a.GoName).All(methods, a.State != nil, a.HasProcesses(), a.Rows != nil, indexes) {
			taken[id] = true
		}
	}
	return taken
}

// choose selects a free name for the import of every package: the package's own name in lower case,
// or that name with a number. The map packages holds names by import path.
func choose(packages map[string]string, taken map[string]bool) map[string]string {
	chosen := make(map[string]string, len(packages))
	claim := func(path, name string) bool {
		if taken[name] || jen.IsReservedWord(name) {
			return false
		}
		taken[name] = true
		chosen[path] = name
		return true
	}
	var left []string
	for _, path := range slices.Sorted(maps.Keys(packages)) {
		if !claim(path, strings.ToLower(packages[path])) {
			left = append(left, path)
		}
	}
	for _, path := range left {
		name := strings.ToLower(packages[path])
		for n := 2; !claim(path, name+strconv.Itoa(n)); n++ {
		}
	}
	return chosen
}

// groupImports separates the imports of the standard library from the others by a blank line.
func groupImports(source []byte) []byte {
	const begin, end = "\nimport (\n", "\n)\n"
	head, rest, ok := strings.Cut(string(source), begin)
	if !ok {
		return source
	}
	block, tail, _ := strings.Cut(rest, end)
	var standard, others []string
	for line := range strings.SplitSeq(block, "\n") {
		// The path of a module may have no dot, so a dot does not distinguish the standard library.
		if path := strings.TrimSpace(line); path == `"context"` || path == `"iter"` || path == `"time"` {
			standard = append(standard, line)
		} else {
			others = append(others, line)
		}
	}
	if len(standard) > 0 && len(others) > 0 {
		standard = append(standard, "")
	}
	return []byte(head + begin + strings.Join(append(standard, others...), "\n") + end + tail)
}
