package simulation

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file reads stacks, mostly to shorten them for reports.

const (
	// maxGoroutines and maxFrames bound the stacks in a report.
	maxGoroutines, maxFrames = 5, 4
	module                   = "github.com/cajun-go/cajun"
)

// ownHeader returns the first line of the stack of the goroutine that calls it.
func ownHeader() string {
	buffer := make([]byte, 256)
	header, _, _ := strings.Cut(string(buffer[:runtime.Stack(buffer, false)]), "\n")
	return header
}

// stateOf returns the part of a header between its brackets, such as "select (durable), synctest bubble 1". It leaves out the profiler
// labels, which can have any text. They follow the closing bracket.
func stateOf(header string) string {
	_, state, _ := strings.Cut(header, "[")
	state, _, _ = strings.Cut(state, "]")
	return state
}

// bubbleOf returns the number of the bubble in a header, or "".
func bubbleOf(header string) string {
	_, bubble, _ := strings.Cut(stateOf(header), ", synctest bubble ")
	return bubble
}

// goroutines describes those of the run that are in the code of the program. With onlyAwake, it leaves out those that let the time
// pass. The caller holds r.mu.
func (r *Run) goroutines(stacks string, onlyAwake bool) string {
	invariant.Held(&r.mu)

	var found []string
	for stack := range strings.SplitSeq(stacks, "\n\n") {
		header, frames, _ := strings.Cut(stack, "\n")
		status, _, _ := strings.Cut(stateOf(header), ",")
		if bubbleOf(header) != r.bubble || (onlyAwake && strings.Contains(status, "(durable)")) {
			continue
		}
		if places := programFrames(frames); places != "" {
			if text := fmt.Sprintf("a goroutine in %s:\n%s", strings.TrimSuffix(status, " (durable)"), places); !slices.Contains(found, text) {
				found = append(found, text)
			}
		}
	}
	slices.Sort(found)
	return strings.Join(found[:min(len(found), maxGoroutines)], "")
}

// programFrames returns a line for each of the first frames of a stack that are neither Go's nor Cajun's.
func programFrames(stack string) string {
	var b strings.Builder
	lines := strings.Split(stack, "\n")
	n := 0
	for i := 1; i < len(lines) && n < maxFrames; i++ {
		place, isPlace := strings.CutPrefix(lines[i], "\t")
		function := lines[i-1]
		end := strings.LastIndex(function, "(")
		if !isPlace || end < 0 || strings.HasPrefix(function, "created by ") {
			continue
		}
		function = function[:end]
		if isOfProgram(function, place) {
			place, _, _ = strings.Cut(place, " +0x")
			fmt.Fprintf(&b, "    %s  %s\n", place, function[strings.LastIndex(function, "/")+1:])
			n++
		}
	}
	return b.String()
}

// isOfProgram reports whether a function in a file belongs neither to Go nor to Cajun, apart from their tests and examples.
func isOfProgram(function, file string) bool {
	if rest, isCajun := strings.CutPrefix(function, module); isCajun && strings.IndexAny(rest, "/.") == 0 {
		return strings.Contains(file, "_test.go") || strings.HasPrefix(rest, "/examples/")
	}
	root, _, _ := strings.Cut(function, "/")
	root, _, _ = strings.Cut(root, ".")
	return !slices.Contains([]string{"runtime", "panic", "testing", "time", "sync", "internal", "context", "iter"}, root)
}
