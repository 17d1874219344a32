package history

import (
	"cmp"
	"strconv"
	"strings"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// This file erases values from the texts that package difference has written. It needs no descriptors, so it also finds removed fields.
// It erases a whole value if it cannot tell its parts.

const (
	// erasedKey takes the place of a key in the name of a change.
	erasedKey = "(erased)"
	// erasedBy begins the text that takes the place of a value. Within a message, that text is a string, because it has spaces.
	erasedBy = "(erased by "
	// longEraser bounds the bytes of the principal in that text.
	longEraser = 100
)

// eraser erases some fields from entries.
type eraser struct {
	paths []*adminv1.ErasedPath
	mark  string
	// hasFound is set when a text has one of the paths with all its names.
	hasFound bool
}

func newEraser(paths []*adminv1.ErasedPath, principal string) *eraser {
	principal = strings.ToValidUTF8(strings.ReplaceAll(cmp.Or(principal, "the program"), "\x00", "\uFFFD"), "\uFFFD")
	return &eraser{paths: paths, mark: erasedBy + cut(principal, longEraser) + ")"}
}

// Has reports whether an entry has a field with one of these paths. It modifies the entry.
func Has(entry *historyv1.Entry, paths []*adminv1.ErasedPath) bool {
	e := newEraser(paths, "")
	e.erase(entry)
	return e.hasFound
}

// erase changes an entry, and reports whether it had anything to erase.
func (e *eraser) erase(entry *historyv1.Entry) (isChanged bool) {
	for _, c := range entry.GetChanges() {
		before := [...]string{c.GetField(), c.GetOld(), c.GetNew()}
		for _, path := range e.paths {
			e.eraseChange(c, path)
		}
		isChanged = isChanged || before != [...]string{c.GetField(), c.GetOld(), c.GetNew()}
	}
	return isChanged
}

func (e *eraser) eraseChange(c *historyv1.Change, path *adminv1.ErasedPath) {
	parts := partsOf(c.GetField())
	rest := path.GetNames()
	isCut := strings.HasSuffix(c.GetField(), "…") // then the name may have led to any field behind that place
	for i, p := range parts {
		switch {
		case p.isKey && len(rest) == 0:
			parts[i].text = eraseKeys(p.text, 0)
		case len(rest) == 0:
		case p.isKey && i == 1 && path.GetKeyPosition() > 0:
			parts[i].text = eraseKeys(p.text, int(path.GetKeyPosition()))
		case p.isKey && rest[0] == anyKey, !p.isKey && p.text == rest[0]:
			rest = rest[1:]
		case p.isKey:
		case !isCut || i < len(parts)-1 || !strings.HasPrefix(rest[0], strings.TrimSuffix(p.text, "…")):
			return
		}
	}
	c.Field, e.hasFound = joinParts(parts), e.hasFound || len(rest) == 0
	for _, text := range []*string{c.Old, c.New} {
		switch {
		case text == nil || strings.HasPrefix(*text, "("): // no value, but a remark
		case len(rest) == 0 || isCut || !isComposed(*text):
			*text = e.mark
		default:
			shown, _ := e.within(*text, rest)
			if strings.HasSuffix(*text, "…") && !strings.HasSuffix(shown, "…") {
				shown += "…"
			}
			*text = shown
		}
	}
}

func isComposed(text string) bool {
	return strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[")
}

// within returns the first value in a text without the values at the end of a path, and the rest of the text.
func (e *eraser) within(text string, path []string) (shown, rest string) {
	e.hasFound = e.hasFound || len(path) == 0
	switch n := difference.ValueEnd(text); {
	case text[:n] == difference.Hidden || text[:n] == "…":
		return text[:n], text[n:]
	case len(path) == 0 || !isComposed(text):
		return strconv.Quote(e.mark), text[n:]
	case text[0] == '[':
		return difference.Items(text, func(item string) (string, string) { return e.within(item, path) })
	}
	isAny := strings.HasPrefix(text, `{"@type":`)
	return difference.Items(text, func(item string) (shown, rest string) {
		n := difference.ValueEnd(item)
		name, _ := strconv.Unquote(item[:n])
		value, hasValue := strings.CutPrefix(item[n:], ":")
		switch {
		case !hasValue || value == "":
			return item, ""
		case name == path[0] || path[0] == anyKey:
			shown, rest = e.within(value, path[1:])
		case isAny && name == "value":
			shown, rest = e.within(value, path)
		default:
			shown, rest = value[:difference.ValueEnd(value)], value[difference.ValueEnd(value):]
		}
		return item[:n] + ":" + shown, rest
	})
}

// part is a part of the name of a change: the name of a field, or keys or a position with their brackets.
type part struct {
	text  string
	isKey bool
}

// partsOf divides a name such as contacts["ann"].email. An extension has brackets, too, but stands behind a dot or at the beginning.
func partsOf(name string) (parts []part) {
	for name != "" {
		isKey := len(parts) > 0 && name[0] == '['
		if len(parts) > 0 && name[0] == '.' {
			name = name[1:]
		}
		end := strings.IndexAny(name+".", ".[")
		if strings.HasPrefix(name, "[") {
			end = difference.ValueEnd(name)
		}
		parts = append(parts, part{name[:end], isKey})
		name = name[end:]
		if name == "…" { // the name is cut behind a bracket
			parts[len(parts)-1].text, name = parts[len(parts)-1].text+name, ""
		}
	}
	return parts
}

func joinParts(parts []part) string {
	var name strings.Builder
	for i, p := range parts {
		if i > 0 && !p.isKey {
			name.WriteByte('.')
		}
		name.WriteString(p.text)
	}
	return name.String()
}

// eraseKeys returns a text such as [from "ann", 5 up to "bob"] without one field of its keys, counted from 1, or without all for 0.
func eraseKeys(text string, position int) string {
	text, isCut := strings.CutSuffix(text, "…")
	shown := difference.ReplaceKeys(text, func(i int, value string) string {
		if value != difference.Hidden && (position == 0 || position == i+1) {
			return erasedKey
		}
		return value
	})
	if isCut {
		return shown + "…"
	}
	return shown
}
