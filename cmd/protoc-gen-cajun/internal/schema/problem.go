package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// Problem is an error in a proto file.
type Problem struct {
	// File is the path of the proto file.
	File string
	// Line and Column count from 1. Both are 0 when the descriptors carry no
	// source positions.
	Line, Column int
	// Text describes the error and the correction.
	Text string
}

// String returns the problem in the format of compiler errors.
func (p Problem) String() string {
	if p.Line == 0 {
		return p.File + ": " + p.Text
	}
	return fmt.Sprintf("%s:%d:%d: %s", p.File, p.Line, p.Column, p.Text)
}

// Problems is the error that Read returns for invalid proto files. It contains all problems, sorted
// by file and line.
type Problems []Problem

// Error returns one line per problem.
func (ps Problems) Error() string {
	lines := make([]string, len(ps))
	for i, p := range ps {
		lines[i] = p.String()
	}
	return strings.Join(lines, "\n")
}

// add appends a problem with the element at path in the file.
func (ps *Problems) add(file protoreflect.FileDescriptor, path protoreflect.SourcePath, format string, args ...any) {
	p := Problem{File: file.Path(), Text: fmt.Sprintf(format, args...)}
	if loc, ok := locate(file.SourceLocations(), path); ok {
		p.Line = loc.StartLine + 1
		p.Column = loc.StartColumn + 1
	} else if file.SourceLocations().Len() > 0 {
		// The problem concerns the whole file.
		p.Line = 1
		p.Column = 1
	}
	*ps = append(*ps, p)
}

// sorted returns the problems without duplicates, or nil if there are none.
func (ps Problems) sorted() error {
	if len(ps) == 0 {
		return nil
	}
	slices.SortStableFunc(ps, func(a, b Problem) int {
		return cmp.Or(
			strings.Compare(a.File, b.File),
			cmp.Compare(a.Line, b.Line),
			cmp.Compare(a.Column, b.Column),
			strings.Compare(a.Text, b.Text),
		)
	})
	return slices.Compact(ps)
}

// position returns the beginning of the element at path as text, for use in another problem.
func position(file protoreflect.FileDescriptor, path protoreflect.SourcePath) string {
	loc, ok := locate(file.SourceLocations(), path)
	if !ok {
		return file.Path()
	}
	return fmt.Sprintf("%s:%d:%d", file.Path(), loc.StartLine+1, loc.StartColumn+1)
}

// locate finds the source position of path. Compilers record the positions of options differently:
// for every field, for some fields, or for the whole option. If path has no position, locate
// returns the first position within it, and otherwise the position of the element around it.
func locate(locs protoreflect.SourceLocations, path protoreflect.SourcePath) (protoreflect.SourceLocation, bool) {
	for ; len(path) > 0; path = path[:len(path)-1] {
		var best protoreflect.SourceLocation
		for i := range locs.Len() {
			loc := locs.Get(i)
			if len(loc.Path) < len(path) || !slices.Equal(loc.Path[:len(path)], path) {
				continue
			}
			if best.Path == nil || closer(loc, best, len(path)) {
				best = loc
			}
		}
		if best.Path != nil {
			return best, true
		}
	}
	return protoreflect.SourceLocation{}, false
}

// closer reports whether location a is better than b for a path of n elements. A location of
// exactly that path comes first, then the location that begins first.
func closer(a, b protoreflect.SourceLocation, n int) bool {
	if exactA, exactB := len(a.Path) == n, len(b.Path) == n; exactA != exactB {
		return exactA
	}
	return cmp.Or(cmp.Compare(a.StartLine, b.StartLine), cmp.Compare(a.StartColumn, b.StartColumn)) < 0
}
