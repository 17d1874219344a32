package tablefile

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
)

// maxCached is the most names, and the most sets of them, that the reader of JSON Lines remembers.
const maxCached = 1024

// jsonFile is what the reader knows about JSON Lines.
type jsonFile struct {
	bindings map[string]*binding
	layouts  map[string]*layout
	// These describe the present line. signature has the names of its columns.
	columns   []*binding
	cells     []cell
	signature []byte
	copied    []byte
}

func (r *Reader) beginJSON() error {
	if r.options.Delimiter != "" {
		return errors.New("the file is JSON Lines: remove --delimiter")
	}
	r.lines = &jsonFile{bindings: make(map[string]*binding), layouts: make(map[string]*layout)}
	r.trustsPoint = true
	r.isJSONLines = true
	return nil
}

// nextObject reads one record, or a line without one.
func (r *Reader) nextObject() (isRecord bool, problem *Error) {
	j := r.lines
	line := r.line
	text := trimLine(r.takeRecord(lineSize))
	if isBlank(text) {
		return false, nil
	}
	if reason := r.checkText(text); reason != "" {
		return false, fault(line, "%s", reason)
	}
	j.copied = append(j.copied[:0], text...)
	if text[0] != '{' || !json.Valid(j.copied) {
		err := checkFinite(j.copied)
		if err != nil && text[0] == '{' {
			return false, fault(line, "%v", err)
		}
		return false, fault(line, "the line is not one whole JSON object%s: if the file is not cut off, write an object in each line, for example with jq -c",
			whereInvalid(j.copied))
	}
	j.columns = j.columns[:0]
	j.cells = j.cells[:0]
	j.signature = j.signature[:0]
	problem = r.flatten("", text)
	if problem != nil {
		problem.Line = line
		return false, problem
	}
	l := j.layouts[string(j.signature)]
	if l == nil {
		var faults []*Error
		l, faults = r.newLayout(slices.Clone(j.columns))
		if len(faults) > 0 {
			faults[0].Line = line
			return false, faults[0]
		}
		if len(j.layouts) == maxCached {
			clear(j.layouts)
		}
		if len(j.signature) <= maxName*16 {
			j.layouts[string(j.signature)] = l
		}
	}
	return true, r.build(l, j.cells)
}

// flatten makes a column of each member of an object. It enters a message, because a field that is absent there is not named either.
func (r *Reader) flatten(prefix, object string) *Error {
	j := r.lines
	for member := range slices.Chunk(jsonParts(object), 2) {
		value := member[1]
		name, err := jsonString(member[0])
		if err != nil {
			return fault(0, "%v", err)
		}
		name = prefix + name
		b, err := r.bindMember(name)
		isObject := value[0] == '{'
		isMessage := isObject && b.path != nil && hasParts(b.path[len(b.path)-1])
		isEmpty := isMessage && strings.TrimSpace(value[1:]) == "}"
		switch {
		case isEmpty && b.isOld: // it is a value, because it would otherwise be no condition
		case isEmpty:
			b = &binding{name: b.name, path: b.path, hidden: b.hidden, isEmptyObject: true}
			j.signature = append(j.signature, 1)
		case isMessage && !r.names.isMapped(b), isObject && !b.isUsed() && r.names.leadsThrough(name):
			if problem := r.flatten(name+".", value); problem != nil {
				return problem
			}
			continue
		case err != nil:
			return b.fault("", err)
		case !b.isUsed():
			continue
		}
		if len(j.columns) == MaxColumns {
			return fault(0, "the line has more than %d names", MaxColumns)
		}
		j.columns, j.cells, j.signature = append(j.columns, b), append(j.cells, cell{value, asJSON}), append(append(j.signature, name...), 0)
	}
	return nil
}

func (r *Reader) bindMember(name string) (*binding, error) {
	if b := r.lines.bindings[name]; b != nil {
		return b, nil
	}
	b, err := r.names.bind(name, 0)
	if len(r.lines.bindings) == maxCached {
		clear(r.lines.bindings)
	}
	if err == nil && len(name) <= maxName {
		r.lines.bindings[strings.Clone(name)] = b
	}
	return b, err
}

func (n *names) isMapped(b *binding) bool {
	return slices.ContainsFunc(n.mapped, func(m mapping) bool { return n.is(b, m.column) })
}

// leadsThrough reports whether an option names a member of an object.
func (n *names) leadsThrough(name string) bool {
	isInside := func(option string) bool { return strings.HasPrefix(option, name+".") }
	return slices.ContainsFunc(n.key, isInside) || slices.ContainsFunc(n.mapped, func(m mapping) bool { return isInside(m.column) })
}
