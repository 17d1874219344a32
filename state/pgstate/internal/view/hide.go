package view

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file hides the values that a history has from the time before their fields got debug_redact. It is the SQL counterpart of
// history.Hider.

//go:embed hide.sql
var hideFunctions string

// ownPaths stands for the paths until the ID is known. They have earlier names, which grow with each deployment. With these in its ID,
// a node of an older program would count as a new program, and show the values again.
const ownPaths = "{paths}"

// paths has the ways to the hidden fields, in the form that hide.sql describes.
type paths map[string]string

// pathPrefix begins an entry of the paths among the hidden fields. With these, a program also hides fields that it does not know.
const pathPrefix = "path "

// toHidden is where a hidden field leads.
const toHidden = "-"

// add notes where a name leads. If several fields have had the name, a hidden one wins, and otherwise the first one.
func (p paths) add(from protoreflect.FullName, name, to string) {
	if key := string(from) + " " + name; p[key] == "" || to == toHidden {
		p[key] = to
	}
}

// hideWholly hides the keys and values under a name, which has the form of those in state.CollectionTable.Removed.
func (p paths) hideWholly(name protoreflect.FullName) {
	p.add(name.Parent(), string(name.Name()), toHidden)
	delete(p, "[] "+string(name))
}

// step is a field of the state or of the rows, at any depth.
type step struct {
	field                          protoreflect.FieldDescriptor
	isRoot, isCollection, isHidden bool
}

// hideInChange returns a change of a history without hidden values, and a text that identifies the fields that the history records.
func (g *generator) hideInChange(change string, history *state.CollectionTable) (shown, fields string) {
	steps := g.stepsIn(history.Recorded)
	for _, s := range steps {
		fields += fmt.Sprintln(s.field.FullName(), s.field.Number(), s.isHidden)
	}
	removed := g.removedFrom(steps)
	p := pathsOf(steps, history, removed)
	for _, name := range g.alsoHidden {
		if path, ok := strings.CutPrefix(name, pathPrefix); ok {
			from, rest, _ := strings.Cut(path, " ")
			field, to, _ := strings.Cut(rest, " ")
			p.add(protoreflect.FullName(from), field, to)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(p)) {
		g.hidden = append(g.hidden, pathPrefix+key+" "+p[key])
	}
	for _, name := range removed {
		p.hideWholly(name)
		fields += fmt.Sprintln(removedPrefix, name)
	}
	if len(p) == 0 {
		return change, fields
	}
	text, _ := json.Marshal(p) // it has only texts
	g.paths = Literal(string(text))
	_, functions, _ := strings.Cut(hideFunctions, "\n\n")
	quoted := `(?:[^"\\]|\\.)*`
	cut := "…"
	if !g.isUTF8 { // the texts then have each backslash twice, and escapes for the bytes outside of ASCII
		quoted = `(?:[^"\\]|\\[0-7]|\\\\(?:[^\\]|\\[0-7\\]))*`
		cut = `\342\200\246`
	}
	g.out.WriteString(strings.NewReplacer("{f}", function(""), "{quoted}", quoted, "{cut}", Literal(cut)).Replace(functions))
	return function("hide_change") + "(" + change + ")", fields
}

// removedFrom returns the names of the entries of Removed whose fields the program lacks. They also win against new fields with these names.
func (g *generator) removedFrom(steps []step) (names []protoreflect.FullName) {
	for _, entry := range g.alsoHidden {
		field, isRemoved := strings.CutPrefix(entry, removedPrefix)
		name, number, _ := strings.Cut(field, " ")
		isPresent := func(s step) bool {
			if s.isCollection && s.field.TextName() == name {
				return fmt.Sprint(-s.field.Number()) == number
			}
			return ((s.isRoot && s.field.TextName() == name) || string(s.field.FullName()) == name) && fmt.Sprint(s.field.Number()) == number
		}
		if isRemoved && !slices.ContainsFunc(steps, isPresent) {
			names = append(names, protoreflect.FullName(name))
		}
	}
	return names
}

// stepsIn returns the fields that the roots lead to, and notes which of them the view shows.
func (g *generator) stepsIn(roots []protoreflect.MessageDescriptor) (steps []step) {
	for messages, i := slices.Clone(roots), 0; i < len(messages); i++ {
		for _, f := range append(column.AllFields(messages[i]), column.Extensions(messages[i])...) {
			name := fmt.Sprintf("in %s:%d", messages[i].Name(), f.Number()) // apart from the fields of the entry itself
			s := step{f, i < len(roots), i > 0 && i < len(roots), !column.IsShown(f) || slices.Contains(g.alsoHidden, name)}
			steps = append(steps, s)
			if s.isHidden {
				g.hidden = append(g.hidden, name)
				continue
			}
			g.shown = append(g.shown, name)
			if f.Message() != nil && !slices.Contains(messages, f.Message()) {
				messages = append(messages, f.Message())
			}
		}
	}
	return steps
}

// leadingToHidden returns the steps that are hidden or lead to a hidden or removed one. SQL leaves all other texts unread.
func leadingToHidden(steps []step, removed []protoreflect.FullName) (found []step) {
	hasHidden := make(map[protoreflect.FullName]bool)
	for _, name := range removed {
		hasHidden[name.Parent()] = name.Parent() != ""
	}
	for before := -1; len(found) > before; {
		before = len(found)
		found = slices.DeleteFunc(slices.Clone(steps), func(s step) bool { return !s.isHidden && !hasHidden[column.MessageName(s.field)] })
		for _, s := range found {
			hasHidden[s.field.ContainingMessage().FullName()] = true
		}
	}
	return found
}

func pathsOf(all []step, history *state.CollectionTable, removed []protoreflect.FullName) paths {
	p := make(paths)
	steps := leadingToHidden(all, removed)
	var ambiguous []string
	add := func(s step, name string) {
		in := s.field.ContainingMessage()
		to := string(column.MessageName(s.field))
		if s.isHidden {
			to = toHidden
		}
		if in.IsMapEntry() {
			name = "*"
		}
		p.add(in.FullName(), name, to)
		if !s.isRoot {
			return
		}
		if other := p[" "+name]; other != "" && (other != to || to == toHidden) {
			ambiguous = append(ambiguous, name)
		}
		p.add("", name, to)
		if spec, err := rowspec.Of(s.field); err == nil {
			var marks string
			for _, key := range spec.Key {
				if s.isHidden || slices.ContainsFunc(steps, func(other step) bool { return other.field == key && other.isHidden }) {
					marks += toHidden
				} else {
					marks += "+"
				}
			}
			p.add("[]", name, marks)
		}
	}
	for _, s := range steps {
		add(s, s.field.TextName())
	}
	for _, s := range steps {
		for _, name := range history.EarlierNames[s.field.FullName()] {
			add(s, name)
		}
	}
	for _, name := range ambiguous { // such as a map of the state and the collection that replaces it
		p.hideWholly(protoreflect.FullName(name))
	}
	return p
}

// removedPrefix begins an entry of Removed.
const removedPrefix = "removed "

// Removed returns the entries for alsoHidden that hide the removed fields of a history. They are not in Definition.Hidden, because an
// older program also takes the new fields for removed ones, and must keep its ID.
func Removed(t state.Table) (entries []string) {
	if t.Collection != nil {
		for name, number := range t.Collection.Removed {
			entries = append(entries, fmt.Sprint(removedPrefix, name, " ", number))
		}
	}
	slices.Sort(entries)
	return entries
}

// FieldName returns a field in the form of Definition.Shown.
func FieldName(f protoreflect.FieldDescriptor) string {
	return fmt.Sprintf("%s:%d", f.ContainingMessage().Name(), f.Number())
}

// HidesInChanges reports whether the definition of a history with this Shown and these Names is from a release that hides values in changes.
func HidesInChanges(shown, names []string) bool {
	return slices.ContainsFunc(shown, func(name string) bool { return strings.HasPrefix(name, "in ") }) ||
		slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(name, "hide_change") })
}
