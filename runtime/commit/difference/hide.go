package difference

import (
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file reads the texts that a Writer has written into histories. They may be cut at any place.

// A Hider takes the values out of stored entries whose fields have got debug_redact since then.
type Hider struct {
	// roots are the messages of the state and of the rows. Both may be nil.
	roots []protoreflect.MessageDescriptor
	specs []*rowspec.Spec
	past  *column.Lineage
	types column.Types
	// isStrict is true if no schema has the earlier fields, as in an Any. Then each unknown name may be that of a hidden field.
	isStrict bool
}

// NewHider returns the Hider of a kind. state may be nil. The schemas are those that programs have declared for the state and the rows.
func NewHider(state protoreflect.MessageDescriptor, specs []*rowspec.Spec, ofState, ofRows []*statev1.StateSchema) *Hider {
	var rows protoreflect.MessageDescriptor
	if i := slices.IndexFunc(specs, func(s *rowspec.Spec) bool { return s.Field != nil }); i >= 0 {
		rows = specs[i].Field.ContainingMessage()
	}
	return &Hider{roots: []protoreflect.MessageDescriptor{state, rows}, specs: specs, past: column.NewLineage(state, rows, ofState, ofRows),
		types: protoregistry.GlobalTypes}
}

// NewStrictHider returns a Hider without the schemas of earlier programs. It also hides the values of all fields that it does not know.
// state may be nil.
func NewStrictHider(state protoreflect.MessageDescriptor, specs []*rowspec.Spec, types column.Types) *Hider {
	h := NewHider(state, specs, nil, nil)
	h.types = types
	h.isStrict = true
	return h
}

// isUnreadable reports whether all values under a name are hidden. in is empty for the first name of a change.
func (h *Hider) isUnreadable(name string, in protoreflect.FullName) bool {
	return h.past.Unreadable[string(in.Append(protoreflect.Name(name)))] != 0
}

// find returns the field that has or had a name, or nil. If several had it, it prefers a hidden one.
func (h *Hider) find(name string, in protoreflect.MessageDescriptor) protoreflect.FieldDescriptor {
	if extension, ok := strings.CutPrefix(name, "["); ok {
		if t, err := h.types.FindExtensionByName(protoreflect.FullName(strings.TrimSuffix(extension, "]"))); err == nil {
			return t.TypeDescriptor()
		}
	}
	if in == nil {
		return nil
	}
	found := in.Fields().ByTextName(name)
	for i := 0; len(h.past.EarlierNames) > 0 && i < in.Fields().Len(); i++ {
		if f := in.Fields().Get(i); slices.Contains(h.past.EarlierNames[f.FullName()], name) && (found == nil || column.IsHidden(f)) {
			found = f
		}
	}
	return found
}

// Hide changes an entry, so that it has no value of a field that is hidden now.
func (h *Hider) Hide(e *historyv1.Entry) {
	for _, c := range e.GetChanges() {
		h.HideChange(c)
	}
}

// HideChange is Hide for one change.
func (h *Hider) HideChange(c *historyv1.Change) {
	roots := h.roots
	if h.isStrict {
		first := c.GetField()[:strings.IndexAny(c.GetField()+".", ".[")]
		knowing := slices.DeleteFunc(slices.Clone(roots), func(root protoreflect.MessageDescriptor) bool { return h.find(first, root) == nil })
		roots = roots[:1]
		if len(knowing) > 0 {
			roots = knowing
		}
	}
	for _, root := range roots { // a field of the state and a collection can have the same name, so the rules of both apply
		h.hideChange(c, root)
	}
}

// HideMessage returns a result of Writer.Message without the values of the fields that are hidden now.
func (h *Hider) HideMessage(text string, m protoreflect.MessageDescriptor) string {
	if !strings.HasPrefix(text, "{") { // a time or a duration
		return text
	}
	shown, _ := h.message(text, m)
	return shown
}

// hideChange is Hide for a change, if that is one of a field of root.
func (h *Hider) hideChange(c *historyv1.Change, root protoreflect.MessageDescriptor) {
	var f protoreflect.FieldDescriptor
	var isHidden bool
	c.Field, f, isHidden = h.follow(c.GetField(), root)
	for _, text := range []*string{c.Old, c.New} {
		switch {
		case text == nil || strings.HasPrefix(*text, "("): // no value, but a remark
		case isHidden:
			*text = Hidden
		default:
			shown, _ := h.value(*text, f)
			if strings.HasSuffix(*text, "…") && !strings.HasSuffix(shown, "…") {
				shown += "…"
			}
			*text = shown
		}
	}
}

// follow returns the name of a change without hidden keys. f is the field of its values, or nil if the program has none.
func (h *Hider) follow(name string, in protoreflect.MessageDescriptor) (shown string, f protoreflect.FieldDescriptor, isHidden bool) {
	for rest := name; rest != ""; {
		end := strings.IndexAny(rest+".", ".[")
		if rest[0] == '[' { // an extension
			end = ValueEnd(rest)
		}
		before := name[:len(name)-len(rest)+end]
		if (rest == name && h.isUnreadable(before, "")) || (rest != name && in != nil && h.isUnreadable(rest[:end], in.FullName())) {
			return before, nil, true
		}
		f = h.find(rest[:end], in)
		if f == nil && (h.isStrict || isExtension(rest)) {
			return before, nil, true
		}
		if f == nil {
			return name, nil, strings.HasSuffix(rest[:end], "…")
		}
		rest = rest[end:]
		if i := slices.IndexFunc(h.specs, func(s *rowspec.Spec) bool { return s.Field == f }); i >= 0 {
			// Only a list or a map of the state with this name has had more behind its key.
			keys := rest[:ValueEnd(rest)]
			if !strings.HasPrefix(rest, "[") {
				keys = ""
			}
			before, rest = before+hideKeys(keys, h.specs[i]), rest[len(keys):]
			name = before + rest
		}
		if column.IsHidden(f) {
			return before, f, true
		}
		if strings.HasPrefix(rest, "[") {
			rest = rest[ValueEnd(rest):]
			if f.IsMap() {
				f = f.MapValue()
			}
		}
		rest, in = strings.TrimPrefix(rest, "."), f.Message()
	}
	// If the name is cut, it may have led to any field of the message.
	return name, f, f != nil && f.Message() != nil && strings.HasSuffix(name, "…")
}

// isExtension reports whether a name begins with that of an extension. No schema remembers whether a removed one was hidden.
func isExtension(name string) bool { return strings.HasPrefix(name, "[") }

// hideKeys returns a text of keys without their hidden fields.
func hideKeys(text string, s *rowspec.Spec) string {
	return ReplaceKeys(text, func(i int, value string) string {
		if column.IsHidden(s.Field) || (i < len(s.Key) && column.IsHidden(s.Key[i])) {
			return Hidden
		}
		return value
	})
}

// ReplaceKeys returns a text such as [from "ann", 5 up to "bob"] with the result of replace for each field of its keys. i counts the
// fields of one key from 0.
func ReplaceKeys(text string, replace func(i int, value string) string) string {
	var shown strings.Builder
	for i := 0; text != ""; {
		n := 1
		if text[0] == ',' {
			i++
		} else if !strings.ContainsAny(text[:1], "[] ") {
			n = max(ValueEnd(text), 1)
		}
		word := text[:n]
		if slices.Contains([]string{"all", "from", "after", "before", "up", "to"}, word) {
			i = 0
		} else if !strings.ContainsAny(word[:1], "[], ") {
			word = replace(i, word)
		}
		shown.WriteString(word)
		text = text[n:]
	}
	return shown.String()
}

// value returns the first value in a text without hidden parts, and the rest of the text. f is nil if the program lacks its field.
func (h *Hider) value(text string, f protoreflect.FieldDescriptor) (shown, rest string) {
	switch {
	case h.isStrict && f != nil && f.Message() == nil && strings.HasPrefix(strings.TrimPrefix(text, "["), "{"): // it was a message
		return Hidden, text[ValueEnd(text):]
	case f == nil || f.Message() == nil || text == "" || (text[0] != '[' && text[0] != '{'):
		n := ValueEnd(text)
		return text[:n], text[n:]
	case text[0] == '[':
		return Items(text, func(item string) (string, string) { return h.value(item, f) })
	}
	return h.message(text, f.Message())
}

// message is value for a message or a map.
func (h *Hider) message(text string, m protoreflect.MessageDescriptor) (shown, rest string) {
	var packed protoreflect.MessageDescriptor // the content of an Any
	return Items(text, func(item string) (shown, rest string) {
		n := ValueEnd(item)
		name, _ := strconv.Unquote(item[:n])
		value, hasValue := strings.CutPrefix(item[n:], ":")
		if !hasValue || value == "" {
			return item, ""
		}
		switch f := h.find(name, m); {
		case m.IsMapEntry():
			shown, rest = h.value(value, m.Fields().ByNumber(2))
		case name == "@type":
			shown, rest = h.value(value, nil)
			url, _ := strconv.Unquote(shown)
			if t, err := h.types.FindMessageByURL(url); err == nil {
				packed = t.Descriptor()
			}
		case m.FullName() == column.Any && value[0] == '{' && packed != nil:
			shown, rest = (&Hider{past: h.past, types: h.types, isStrict: true}).message(value, packed)
		case m.FullName() == column.Any && value[0] == '{', f != nil && column.IsHidden(f), f == nil && (h.isStrict || isExtension(name)),
			h.isUnreadable(name, m.FullName()):
			shown, rest = Hidden, value[ValueEnd(value):]
		default:
			shown, rest = h.value(value, f)
		}
		return item[:n] + ":" + shown, rest
	})
}

// Items returns the first value in a text, which begins with a bracket or a brace, and the rest. next does the same for each item in it.
func Items(text string, next func(item string) (shown, rest string)) (shown, rest string) {
	var all strings.Builder
	for rest = text; rest != ""; {
		mark := rest[0]
		if all.Len() > 0 && mark != ',' && mark != ']' && mark != '}' { // the text is cut here
			return all.String() + "…", ""
		}
		all.WriteByte(mark)
		rest = rest[1:]
		if mark == ']' || mark == '}' {
			break
		}
		if rest != "" && rest[0] != ']' && rest[0] != '}' {
			shown, rest = next(rest)
			all.WriteString(shown)
		}
	}
	return all.String(), rest
}

// ValueEnd returns the length of the first value in a text.
func ValueEnd(text string) int {
	depth := 0
	isQuoted := false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case isQuoted && c == '\\':
			i++
		case c == '"':
			isQuoted = !isQuoted
			if !isQuoted && depth == 0 {
				return i + 1
			}
		case isQuoted:
		case c == '[' || c == '{':
			depth++
		case c == ' ' && strings.HasPrefix(text, "now") && strings.HasPrefix(text[i+1:], "("): // a time with its number
		case depth == 0 && (c == ',' || c == ' ' || c == ']' || c == '}'):
			return i
		case c == ']' || c == '}':
			depth--
			if depth == 0 {
				return i + 1
			}
		}
	}
	return len(text)
}
