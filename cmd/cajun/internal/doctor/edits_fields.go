package doctor

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file lists the edits of stored messages that a start accepts. Only numbers are stored, so a start cannot tell a new name
// from a new meaning. An edit is harmless only if nothing suggests a new meaning.

const (
	moveValue    = `see "Move a value to another field" in docs/data.md`
	newField     = "keep the old field, and add one with another number: " + moveValue
	readsOldWay  = "the earlier program reads new values with the old meaning"
	refusesWider = "the earlier program refuses values that only this one can hold"
)

// use is a place where a kind uses a message, such as "the request of Pay".
type use struct {
	what string
	// part is "" if there is nothing to count.
	part declared.Part
}

// messageEdit is an edit of a message or an enum, with all uses that it concerns.
type messageEdit struct {
	difference
	uses []use
}

// addInMessage adds an edit of a message. A kind can use a message in several places, and the edit is still one.
func (d *differ) addInMessage(u use, e difference) {
	for _, known := range d.inMessages {
		if known.change != e.change || known.where != e.where {
			continue
		}
		known.uses = append(known.uses, u)
		if e.verdict > known.verdict {
			known.difference = e
		}
		return
	}
	d.inMessages = append(d.inMessages, &messageEdit{e, []use{u}})
}

// merged returns the edit with its uses in the text, and with the parts to count.
func (m *messageEdit) merged() difference {
	var places []string
	var ofActors, ofMethods []declared.Part
	for _, u := range m.uses {
		if !slices.Contains(places, u.what) {
			places = append(places, u.what)
		}
		if u.part.Method() != "" {
			ofMethods = append(ofMethods, u.part)
		} else if u.part != "" {
			ofActors = append(ofActors, u.part)
		}
	}
	if len(slices.Compact(ofActors)) > 1 { // a sum would count an actor several times
		ofActors = []declared.Part{declared.State}
	}

	e := m.difference
	e.change = fmt.Sprintf("changes %s: %s", strings.Join(places, " and "), e.change)
	if parts := slices.Concat(ofActors, ofMethods); len(parts) > 0 {
		e.part = parts[0]
		e.otherNames = parts[1:]
	}
	return e
}

// messageWalk compares the messages of one use with those of the latest earlier program.
type messageWalk struct {
	*differ
	use         use
	now, before *statev1.StateSchema
	// problems are the edits that a start refuses. They are in the plan already.
	problems []stateschema.Problem
	seen     map[[2]uint32]bool
	// isOnlySent is true for a request or a reply that is not stored. compareHidden compares its debug_redact.
	isOnlySent bool
}

// messagePair is a message in the project, and the one that the earlier program has at the same place.
type messagePair struct {
	source      protoreflect.MessageDescriptor
	now, before *statev1.SchemaMessage
}

// isReplaced reports whether the two have different names. The package does not count.
func (p messagePair) isReplaced() bool {
	return !p.source.IsMapEntry() && shortName(p.now.Name) != shortName(p.before.Name)
}

// label returns the name of a field for people.
func (p messagePair) label(f *statev1.SchemaField) string {
	return shortName(p.now.Name) + "." + f.Name
}

func shortName(full string) string { return string(protoreflect.FullName(full).Name()) }

func fieldIn(m *statev1.SchemaMessage, number uint32) *statev1.SchemaField {
	for _, f := range m.Fields {
		if f.Number == number {
			return f
		}
	}
	return nil
}

func (w *messageWalk) note(at protoreflect.Descriptor, e difference) {
	e.where = w.at(at)
	if w.isOnlySent {
		e = forCalls(e)
	}
	w.addInMessage(w.use, e)
}

func (w *messageWalk) isRefused(parent, name string) bool {
	return slices.ContainsFunc(w.problems, func(p stateschema.Problem) bool { return p.Message == parent && p.Name == name })
}

// root compares a state, a request or a reply.
func (w *messageWalk) root(source protoreflect.MessageDescriptor) {
	p := messagePair{source, w.now.Messages[0], w.before.Messages[0]}
	if isOtherStandardType(p) {
		w.note(source, otherType("has the type "+p.now.Name, p.before.Name))
		return
	}
	w.message(source, 0, 0)
}

// collections compares the message that declares the collections. compareOptions and findMissing list new and removed ones.
func (w *messageWalk) collections(source protoreflect.MessageDescriptor) {
	p := messagePair{source, w.now.Messages[0], w.before.Messages[0]}
	if p.now.Name != p.before.Name && len(p.now.Fields) > 0 && len(p.before.Fields) > 0 {
		w.use = use{what: "the stored rows"}
		w.note(source, difference{change: fmt.Sprintf("uses the message %s in place of %s", p.now.Name, p.before.Name)})
	}

	for _, f := range p.now.Fields {
		old := fieldIn(p.before, f.Number)
		if old == nil || w.isRefused(p.now.Name, f.Name) {
			continue
		}
		w.use = use{"the stored rows of " + f.Name, declared.Collection(f.Number)}
		clear(w.seen)
		w.field(p, f, old)
	}
}

// message compares the messages with these indexes.
func (w *messageWalk) message(source protoreflect.MessageDescriptor, now, before uint32) {
	if w.seen[[2]uint32{now, before}] {
		return
	}
	w.seen[[2]uint32{now, before}] = true

	p := messagePair{source, w.now.Messages[now], w.before.Messages[before]}
	if p.now.Name != p.before.Name && !source.IsMapEntry() && (now == 0 || !w.isOtherType(p)) {
		w.note(source, difference{change: fmt.Sprintf("uses the message %s in place of %s", p.now.Name, p.before.Name)})
	}

	for _, f := range p.now.Fields {
		old := fieldIn(p.before, f.Number)
		switch {
		case w.isRefused(p.now.Name, f.Name):
		case old == nil:
			w.addedField(p, f)
		default:
			w.field(p, f, old)
		}
	}

	for _, old := range p.before.Fields {
		if fieldIn(p.now, old.Number) != nil || w.isRefused(p.now.Name, old.Name) {
			continue
		}
		w.note(source, difference{
			change: "removes " + p.label(old), verdict: risky,
			effect: "the program no longer reads its stored values, and no other field gets them",
			do:     fmt.Sprintf("if the values are still needed, keep the field until they are moved: %s; otherwise reserve the number %d", moveValue, old.Number),
			back:   "the field is empty or outdated where this program has written",
		})
	}
}

func (w *messageWalk) addedField(p messagePair, f *statev1.SchemaField) {
	e := difference{change: "adds " + p.label(f)}
	if f.GetOptions().GetIsRequired() {
		e.verdict = risky
		e.effect = "the field is required, so stored messages without it are invalid"
		e.do = "make the field optional"
	}
	w.note(p.source.Fields().ByNumber(protoreflect.FieldNumber(f.Number)), e)
}

// field compares two fields with the same number.
func (w *messageWalk) field(p messagePair, f, old *statev1.SchemaField) {
	source := p.source.Fields().ByNumber(protoreflect.FieldNumber(f.Number))
	isSameType := f.Type == old.Type && f.Cardinality == old.Cardinality && f.DefaultValue == old.DefaultValue

	if f.Name != old.Name {
		w.note(source, renamedField(p, f, old, isSameType))
	} else if !isSameType {
		w.note(source, retypedField(p.label(f), f, old))
	}
	if f.IsHidden != old.IsHidden && !w.isOnlySent {
		w.note(source, redaction(p.label(f), f.IsHidden))
	}
	if f.Options != nil && old.Options != nil && f.Cardinality == old.Cardinality {
		for _, e := range fieldOptionEdits(p.label(f), f.Options, old.Options) {
			w.note(source, e)
		}
	}

	switch {
	case f.Type != old.Type:
	case source.Enum() != nil:
		w.enum(source.Enum(), w.now.Enums[f.Index], w.before.Enums[old.Index])
	case source.Message() != nil:
		below := messagePair{source.Message(), w.now.Messages[f.Index], w.before.Messages[old.Index]}
		if w.isOtherType(below) {
			w.note(source, otherType(fmt.Sprintf("gives %s the type %s", p.label(f), below.now.Name), below.before.Name))
		}
		if !isOtherStandardType(below) {
			w.message(below.source, f.Index, old.Index)
		}
	}
}

// isOtherType reports whether a field has another message, and not the same one under a new name.
func (w *messageWalk) isOtherType(p messagePair) bool {
	if !p.isReplaced() || len(p.before.Fields) == 0 {
		return false
	}
	newOneExisted := slices.ContainsFunc(w.before.Messages, func(m *statev1.SchemaMessage) bool { return m.Name == p.now.Name })
	return isOtherStandardType(p) || newOneExisted || w.declares(p.before.Name)
}

// declares reports whether a proto file of the project has a declaration with this full name.
func (k projectKind) declares(name string) bool {
	for _, f := range k.set.Files {
		if f.Linked != nil && f.Linked.FindDescriptorByName(protoreflect.FullName(name)) != nil {
			return true
		}
	}
	return false
}

// isOtherStandardType reports whether a message replaces one of Google's, or the reverse. Nobody renames those.
func isOtherStandardType(p messagePair) bool {
	isStandard := strings.HasPrefix(p.now.Name, "google.") || strings.HasPrefix(p.before.Name, "google.")
	return isStandard && p.isReplaced() && len(p.now.Fields) > 0 && len(p.before.Fields) > 0
}

func otherType(change, before string) difference {
	return difference{
		change: change + " in place of " + before, verdict: risky,
		effect: "stored values are read as the new type, without a conversion", do: newField, back: readsOldWay,
	}
}

// renamedField judges a field that has another name.
func renamedField(p messagePair, f, old *statev1.SchemaField, isSameType bool) difference {
	e := difference{
		change: fmt.Sprintf("renames %s to %s", p.label(old), f.Name),
		effect: fmt.Sprintf("stored values of %s are read as %s", old.Name, f.Name),
	}
	if unit := unitChange(old.Name, f.Name); unit != "" {
		e.verdict = risky
		e.effect = unit
		e.do = newField
		e.back = "the earlier program reads new values in the old unit"
		return e
	}

	mayBeSuccessor := func(other *statev1.SchemaField) bool {
		return fieldIn(p.before, other.Number) == nil && (other.Type == old.Type || other.Name == old.Name)
	}
	switch successor := slices.IndexFunc(p.now.Fields, mayBeSuccessor); {
	case p.isReplaced() && f.Key == nil:
		e.effect += ", although the message was " + shortName(p.before.Name) + " before"
	case !isSameType:
		e.effect += ", which has another type"
	case successor >= 0:
		e.effect += ", and the new field " + p.now.Fields[successor].Name + " is empty"
	default:
		return e
	}
	e.verdict = risky
	e.back = readsOldWay
	e.do = "if the meaning is the same, nothing is lost; otherwise " + newField
	return e
}

// retypedField judges a field that has another type. A start also accepts a narrower one if an earlier program has had it.
func retypedField(label string, f, old *statev1.SchemaField) difference {
	from := protoreflect.Kind(old.Type)
	to := protoreflect.Kind(f.Type)
	e := difference{change: fmt.Sprintf("gives another type to %s, %s in place of %s", label, typeText(f), typeText(old))}

	isSingle := func(f *statev1.SchemaField) bool {
		return f.Cardinality == statev1.SchemaCardinality_SCHEMA_CARDINALITY_SINGULAR
	}
	keepsCount := f.Cardinality == old.Cardinality || isSingle(old)
	switch {
	case f.DefaultValue != old.DefaultValue:
		e.effect = "the field has another default where no value is stored"
	case keepsCount && (from == to || isWider(from, to)):
		e.effect = "stored values stay the same"
		e.back = refusesWider
		return e
	case keepsCount && (from == protoreflect.BoolKind || from == protoreflect.EnumKind || to == protoreflect.EnumKind):
		e.effect = "each stored value is read as the value with its number, such as true as 1"
	default:
		e.effect = "a stored value that does not fit fails with data_loss"
	}
	e.verdict = risky
	e.do = "check that this is right for each stored value; otherwise " + newField
	e.back = refusesWider
	return e
}

// isWider reports whether a type has all values of another one, with the same meaning.
func isWider(from, to protoreflect.Kind) bool {
	switch from {
	case protoreflect.Int32Kind:
		return to == protoreflect.Int64Kind
	case protoreflect.Uint32Kind:
		return to == protoreflect.Int64Kind || to == protoreflect.Uint64Kind
	case protoreflect.Sint32Kind:
		return to == protoreflect.Sint64Kind
	case protoreflect.StringKind:
		return to == protoreflect.BytesKind
	}
	return false
}

func typeText(f *statev1.SchemaField) string {
	text := protoreflect.Kind(f.Type).String()
	if f.Cardinality == statev1.SchemaCardinality_SCHEMA_CARDINALITY_REPEATED {
		text = "repeated " + text
	}
	if f.DefaultValue != "" {
		text += " [default = " + f.DefaultValue + "]"
	}
	return text
}

// redaction returns the edit that adds or removes debug_redact.
func redaction(label string, isHidden bool) difference {
	if isHidden {
		return difference{change: "adds debug_redact to " + label, effect: "its values are hidden, and stay in the store",
			back: "the values are visible again"}
	}
	return difference{
		change: "removes debug_redact from " + label, verdict: risky,
		effect: "its values become visible, for example in the console, in exports and in SQL views",
		do:     "keep the option, unless each reader of these may see the values",
		back:   "what was shown or written into a history stays known",
	}
}

// fieldOptionEdits compares the standard options of a field, other than debug_redact.
func fieldOptionEdits(label string, now, before *statev1.SchemaFieldOptions) (edits []difference) {
	const checkReaders = "check the code and the queries that test whether the field is set"
	if now.HasPresence && !before.HasPresence {
		edits = append(edits, difference{change: "makes " + label + " optional", verdict: risky,
			effect: "a stored zero or empty value is read as not set", do: checkReaders})
	}
	if !now.HasPresence && before.HasPresence {
		edits = append(edits, difference{change: "removes optional from " + label, verdict: risky,
			effect: "a field that is not set is read as zero or empty, and the next commit loses the difference", do: checkReaders,
			back: "a zero that this program has written is read as not set"})
	}
	if now.IsRequired && !before.IsRequired {
		edits = append(edits, difference{change: "makes " + label + " required", verdict: risky,
			effect: "stored messages without it are invalid", do: "keep the field optional"})
	}
	if !now.IsRequired && before.IsRequired {
		edits = append(edits, difference{change: "removes required from " + label, verdict: risky,
			effect: "messages without it can be stored", do: checkReaders, back: "stored messages without it are invalid"})
	}
	if now.JsonName != before.JsonName {
		edits = append(edits, difference{effect: "JSON clients get the new name", change: fmt.Sprintf("changes json_name of %s from %s to %s",
			label, cmp.Or(before.JsonName, "none"), cmp.Or(now.JsonName, "none"))})
	}
	if now.IsDeprecated != before.IsDeprecated {
		edits = append(edits, difference{change: fmt.Sprintf("sets deprecated of %s to %t", label, now.IsDeprecated)})
	}
	return edits
}

// enum compares two enums. The name of a value is all its meaning, so only the prefix with the name of the enum can change harmlessly.
func (w *messageWalk) enum(source protoreflect.EnumDescriptor, now, before *statev1.SchemaEnum) {
	if now.Name != before.Name {
		w.note(source, difference{change: fmt.Sprintf("uses the enum %s in place of %s", now.Name, before.Name)})
	}
	label := shortName(now.Name) + "."

	successors := make(map[string]bool)
	for _, name := range slices.Sorted(maps.Keys(before.Values)) {
		if _, stays := now.Values[name]; stays { // a start refuses another number
			continue
		}
		number := before.Values[name]
		value := source.Values().ByNumber(protoreflect.EnumNumber(number))
		if value == nil {
			w.note(source, difference{change: "removes " + label + name, verdict: risky,
				effect: fmt.Sprintf("stored values keep the number %d, which has no name any more", number),
				do:     "change the stored values first, and then reserve the number"})
			continue
		}

		successor := string(value.Name())
		successors[successor] = true
		e := difference{change: fmt.Sprintf("renames %s%s to %s", label, name, successor),
			effect: fmt.Sprintf("each stored %s is read as %s", name, successor)}
		if withoutPrefix(name, before) != withoutPrefix(successor, now) {
			e.verdict = risky
			e.back = readsOldWay
			e.do = "if the meaning is the same, update the queries and JSON clients that use the name; otherwise add a value with another number"
		}
		if !w.isRefused(now.Name, successor) {
			w.note(value, e)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(now.Values)) {
		if _, existed := before.Values[name]; !existed && !successors[name] && !w.isRefused(now.Name, name) {
			w.note(source.Values().ByName(protoreflect.Name(name)), difference{change: "adds " + label + name})
		}
	}
}

// withoutPrefix returns "open" for the value ORDER_STATUS_OPEN of the enum OrderStatus.
func withoutPrefix(value string, e *statev1.SchemaEnum) string {
	plain := func(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }
	return strings.TrimPrefix(plain(value), plain(shortName(e.Name)))
}

// compareHidden compares debug_redact in a request or a reply that is not stored.
func (d *differ) compareHidden(what string, root protoreflect.MessageDescriptor, now, before []string) {
	note := func(f protoreflect.FieldDescriptor, isHidden bool) {
		e := redaction(string(f.ContainingMessage().Name()+"."+f.Name()), isHidden)
		e.where = d.at(f)
		d.addInMessage(use{what: what}, e)
	}

	wasHidden := make(map[protoreflect.FieldDescriptor]bool)
	for _, path := range before {
		f, isHidden := declared.FieldAt(root, path)
		wasHidden[f] = true
		if f != nil && !isHidden {
			note(f, false)
		}
	}
	for _, path := range now {
		if f, _ := declared.FieldAt(root, path); !wasHidden[f] {
			note(f, true)
		}
	}
}
