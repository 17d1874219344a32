//go:build slow

package layout

import (
	"go/ast"
	"maps"
	"slices"
	"strings"
	"testing"
)

// The ways in which code can depend on details of Go that are no API.
const (
	memory   = "unsafe memory access"
	stacks   = "stack text"
	frames   = "function names of frames"
	profiles = "profiles"
)

// reachIntoGo lists the files that programs can link and that use these ways. Read them before you support a new version of Go.
// An addition needs a reason, and must not make a result depend on a guess.
var reachIntoGo = map[string][]string{
	// After a rollback, topics pass their readers on, and empty maps are made again. Both may be in unexported fields.
	"runtime/actor/carry/carry.go":         {memory},
	"runtime/actor/carry/shape.go":         {memory},
	"runtime/actor/emptymaps/emptymaps.go": {memory},

	// Each change of a state is searched for memory in two places, and each read takes a checksum. Reflection would take longer than the encoding.
	"runtime/actor/sharing/checksum.go": {memory},
	"runtime/actor/sharing/common.go":   {memory},
	"runtime/actor/sharing/layout.go":   {memory},
	"runtime/actor/sharing/sharing.go":  {memory},

	// A stream shares the encoding of a topic's events only if its iterator is the subscription itself, and Go does not compare functions.
	"runtime/call/stream/encoding.go": {memory},

	// The results and errors of steps are stored with their private fields.
	"runtime/call/rpc/cause_value.go":  {memory},
	"runtime/task/stepresult/read.go":  {memory},
	"runtime/task/stepresult/types.go": {memory},

	// An error is rebuilt with its type, and a workflow stops if the program has lost that. Only the linker lists the types.
	"runtime/call/rpc/cause_program.go": {frames, memory},

	// The search for deadlocks finds the step that a goroutine runs.
	"internal/goroutineid/id.go": {stacks},

	// The replay refuses steps outside of its own goroutines, and during a panic.
	"runtime/task/script/code.go": {frames},

	// A request with a foreign context is refused. Only return addresses are compared.
	"internal/ctxowner/stack.go": {frames},

	// Old generated code does not list the methods of its Pids.
	"runtime/dispatch/capture_fallback.go": {frames},

	// Reports pick the stack of one goroutine, or the line of the user's code.
	"internal/goroutines/stack.go":           {stacks},
	"internal/simulation/failure.go":         {frames, stacks},
	"internal/simulation/faults/watchdog.go": {stacks},
	"internal/simulation/stacks.go":          {stacks},
	"link/linktest/linktest.go":              {stacks},

	// These only pass a stack on to a log or an error.
	"gateway/interceptors.go":         {stacks},
	"runtime/actor/code_aside.go":     {stacks},
	"internal/invariant/invariant.go": {stacks},
	"runtime/call/stream/producer.go": {stacks},
	"runtime/task/process/run.go":     {stacks},
}

// TestFilesThatReachIntoGo checks that reachIntoGo is complete, and has nothing else.
func TestFilesThatReachIntoGo(t *testing.T) {
	isLinkable := func(name string) bool {
		isTest := strings.HasSuffix(name, "_test.go") || within(name, "internal/test") || within(name, "bench")
		return !isTest && !strings.HasSuffix(name, ".pb.go")
	}
	found := map[string][]string{}
	for name, file := range sources(t, isLinkable) {
		ways := waysOf(file)
		if len(ways) > 0 {
			found[name] = ways
		}
	}

	for name, ways := range found {
		if !slices.Equal(ways, reachIntoGo[name]) {
			t.Errorf("%s uses %q, but reachIntoGo lists %q", name, ways, reachIntoGo[name])
		}
	}
	for name := range reachIntoGo {
		if found[name] == nil {
			t.Errorf("remove %s from reachIntoGo", name)
		}
	}
}

// waysOf returns the ways that a file uses, sorted.
func waysOf(file *ast.File) []string {
	byImport := map[string]string{`"unsafe"`: memory, `"runtime/pprof"`: profiles}
	byFunction := map[string]string{
		"reflect.NewAt": memory, "runtime.Stack": stacks, "debug.Stack": stacks, "runtime.GoroutineProfile": profiles,
		"runtime.Caller": frames, "runtime.Callers": frames, "runtime.CallersFrames": frames, "runtime.FuncForPC": frames,
	}

	ways := map[string]bool{}
	for _, spec := range file.Imports {
		ways[byImport[spec.Path.Value]] = true
	}
	ast.Inspect(file, func(n ast.Node) bool {
		selector, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		if selector.Sel.Name == "UnsafePointer" {
			ways[memory] = true
		}
		if qualifier, ok := selector.X.(*ast.Ident); ok {
			ways[byFunction[qualifier.Name+"."+selector.Sel.Name]] = true
		}
		return true
	})

	delete(ways, "")
	return slices.Sorted(maps.Keys(ways))
}
