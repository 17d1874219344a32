package process

import (
	"hash/fnv"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/stepresult"
)

// This file keeps a process from getting another answer after the type of a stored error has moved to another package.
//
// A lookalike of a cause is a type in another package that has the same name and reads its value. It also has the same text or the same
// package name. It is either the moved type or another one. Only the program that has made the error knows that it is another one. It
// answers false, and stores that with the next step. Without this record, a later program ends the run.

// maxDistinct bounds Step.distinct_errors.
const maxDistinct = 16

// lookalikes is what a process in memory knows about the lookalikes of its causes.
type lookalikes struct {
	// loaded is the latest end of a step when the process came into memory. This program has run the steps that ended later.
	loaded int64

	// mu is a lock of its own, because errors.Is can be called with or without that of the run.
	mu sync.Mutex
	// distinct has the values of Step.distinct_errors.
	distinct []uint64
}

// load notes the stored steps of a process that comes into memory.
func (l *lookalikes) load(steps map[string]*statev1.Step) {
	for _, s := range steps {
		l.loaded = max(l.loaded, s.GetEndedNanos())
		for _, pair := range s.GetDistinctErrors() {
			l.add(pair)
		}
	}
}

func (l *lookalikes) add(pair uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.distinct) < maxDistinct && !slices.Contains(l.distinct, pair) {
		l.distinct = append(l.distinct, pair)
	}
}

// DistinctErrors returns Step.distinct_errors for a new step.
func (p *Process) DistinctErrors() []uint64 { return p.lookalikes.known() }

func (l *lookalikes) known() []uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.distinct)
}

// checkMoved returns the mistake of a question for t, if that may be the moved type of a cause. It is only for a lookalike.
func (s *storedCauses) checkMoved(c *statev1.Cause, t reflect.Type) error {
	l := &s.run.Process.lookalikes
	stored, _ := parseType(c.GetType())
	pair := hashOfPair(stored, typeName(t))

	isOwnError := s.row.GetEndedNanos() > l.loaded && s.row.GetKind() != statev1.Step_KIND_CALL // a child can run another program
	if isOwnError {
		l.add(pair)
		return nil
	}
	if slices.Contains(l.known(), pair) {
		return nil
	}
	return Mistake("the error of the step %q has a stored %s, and the code asks for %s, which may be that type after a move to another "+
		"package: deploy code in which the old package still defines the type (an alias there does not), and which asks for that type "+
		`first. Then resend the workflow with "cajun dead resend"`, s.step, stored, typeName(t))
}

// hashOfPair returns a value of Step.distinct_errors. It is stored, so it must never change.
func hashOfPair(stored, asked string) uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(stored + "\n" + asked)) // a hash does not fail
	return h.Sum64()
}

// isLookalike reports whether t is a lookalike of a cause with a stored value.
func isLookalike(c *statev1.Cause, t reflect.Type) bool {
	if !isNamesake(c, t) || len(c.GetValue()) == 0 {
		return false
	}
	value, err := stepresult.DecodeValue(c.GetValue(), t)
	if err != nil {
		return false
	}
	stored, _ := parseType(c.GetType())
	hasSameText := causeText(value.Interface().(error)) == c.GetText()
	return hasSameText || packageOf(stored) == packageOf(typeName(t))
}

// packageOf returns the last element of the package path in the name of a type, apart from a major version such as v2.
func packageOf(name string) string {
	name, _, _ = strings.Cut(strings.TrimLeft(name, "*"), "[")
	pkg := strings.TrimSuffix(name, path.Ext(name))
	number, hasPrefix := strings.CutPrefix(path.Base(pkg), "v")
	if _, err := strconv.Atoi(number); hasPrefix && err == nil {
		pkg = path.Dir(pkg)
	}
	return path.Base(pkg)
}

// matchesAfterMove reports whether errors.Is would find target in a cause, if its type had not moved.
func matchesAfterMove(c *statev1.Cause, target error) bool {
	t := reflect.TypeOf(target)
	if !isNamesake(c, t) || !isRestored(t) {
		return false
	}
	if c.GetText() != causeText(target) && !isLookalike(c, t) {
		return false
	}
	matches, _ := matchesValue(c, target)
	return matches
}

// isNamesake reports whether t is an error type whose name differs from that of a cause only in packages.
func isNamesake(c *statev1.Cause, t reflect.Type) bool {
	stored, _ := parseType(c.GetType())
	asked := typeName(t)
	if stored == asked || t.Kind() == reflect.Interface || !isError(t) {
		return false
	}
	return withoutPackages(stored) == withoutPackages(asked)
}

// withoutPackages removes the paths of packages from the name of a type, also in its type arguments.
func withoutPackages(name string) string {
	var short strings.Builder
	for name != "" {
		end := strings.IndexAny(name, "*[],") + 1
		if end == 0 {
			end = len(name)
		}
		word := name[:end]
		short.WriteString(word[strings.LastIndexByte(word, '.')+1:])
		name = name[end:]
	}
	return short.String()
}
