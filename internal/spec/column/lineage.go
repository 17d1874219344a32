package column

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// A Lineage tells how a program reads the names that the other programs of its kind have written into histories.
//
// It has one rule. A field has secrets if any program has hidden it, or something within it. If this program cannot tell from the name of
// such a field where the secrets are, all values under that name are hidden.
type Lineage struct {
	// EarlierNames has the other names of the present fields.
	EarlierNames map[protoreflect.FullName][]string
	// Unreadable has the names whose values are hidden as a whole, each with the number that its field had. The first name of a change stands
	// alone. The others follow the full name of their present message. The number of a collection is negative. See also numberIn.
	Unreadable map[string]int
	// InRemovedRows has the fields that this program hides within the rows of removed collections, by the numbers of these.
	InRemovedRows map[uint32][]protoreflect.FieldDescriptor
}

// NewLineage returns the Lineage for the messages of the state and of the rows, which may be nil, and for their stored schemas.
func NewLineage(state, rows protoreflect.MessageDescriptor, ofState, ofRows []*statev1.StateSchema) *Lineage {
	l := &Lineage{make(map[protoreflect.FullName][]string), make(map[string]int), make(map[uint32][]protoreflect.FieldDescriptor)}
	v := newVersions(state, rows, ofState, ofRows)
	for _, m := range v.present {
		for _, old := range v.fieldsOf(m.FullName()) {
			if f := old.fieldIn(m); f != nil && f.Name() != old.name && !slices.Contains(l.EarlierNames[f.FullName()], string(old.name)) {
				l.EarlierNames[f.FullName()] = append(l.EarlierNames[f.FullName()], string(old.name))
			}
			if v.isUnreadable(old, m) {
				l.Unreadable[string(m.FullName().Append(old.name))] = old.numberIn(m)
			}
		}
	}
	for _, old := range v.fieldsOf(stateRoot) {
		// A list that has become a collection is read like that. The other way round, nothing would tell the hidden fields of the keys.
		if v.isUnreadable(old, state) && (v.wasHidden(old) || !old.hasMovedTo(rows)) {
			l.Unreadable[string(old.name)] = old.numberIn(state)
		}
	}
	for _, old := range v.fieldsOf(rowsRoot) {
		if v.isUnreadable(old, rows) {
			l.Unreadable[string(old.name)] = -int(old.number)
		}
		if old.fieldIn(rows) == nil {
			l.InRemovedRows[old.number] = nil
			for _, inner := range v.hiddenWithin(old) {
				if inner.present != nil {
					l.InRemovedRows[old.number] = append(l.InRemovedRows[old.number], inner.present)
				}
			}
		}
	}
	return l
}

// declaration is a field as one program declares it.
type declaration struct {
	// in is the message that has the field. message is that of its values, if any.
	in, message protoreflect.FullName
	name        protoreflect.Name
	number      uint32
	isHidden    bool
	isMap       bool
	// present is nil if the declaration is from a stored schema.
	present protoreflect.FieldDescriptor
}

// fieldIn returns the field of m with the same number, or nil. m may be nil.
func (d declaration) fieldIn(m protoreflect.MessageDescriptor) protoreflect.FieldDescriptor {
	if m == nil {
		return nil
	}
	return m.Fields().ByNumber(protoreflect.FieldNumber(d.number))
}

// hasOtherShape reports whether a field with the number of a stored one cannot lead a reader through the messages in its values. A reset
// of the schemas allows such a change.
func (d declaration) hasOtherShape(f protoreflect.FieldDescriptor) bool {
	return d.message != "" && (f.Message() == nil || f.IsMap() != d.isMap)
}

// numberIn returns the number of a stored field for Lineage.Unreadable. If m has that number with another shape, the result is one that
// no field can have, so that no reader takes the two for one field.
func (d declaration) numberIn(m protoreflect.MessageDescriptor) int {
	if f := d.fieldIn(m); f != nil && d.hasOtherShape(f) {
		return int(protowire.MaxValidNumber) + int(d.number)
	}
	return int(d.number)
}

// hasMovedTo reports whether rows has a field with the same name and message, perhaps in another package. rows may be nil.
func (d declaration) hasMovedTo(rows protoreflect.MessageDescriptor) bool {
	if rows == nil {
		return false
	}
	f := rows.Fields().ByName(d.name)
	return f != nil && (MessageName(f) == d.message || MessageName(f) == inPackageOf(rows, d.message, d.in.Parent()))
}

// inPackageOf returns the name of a message after the package from has become that of root, which may be nil.
func inPackageOf(root protoreflect.MessageDescriptor, name, from protoreflect.FullName) protoreflect.FullName {
	if rest, ok := strings.CutPrefix(string(name), string(from)+"."); ok && root != nil {
		return root.FullName().Parent().Append(protoreflect.Name(rest))
	}
	return name
}

// These are further names of the messages of the state and of the rows.
const stateRoot, rowsRoot = "(state)", "(rows)"

// versions has the messages of all programs of a kind. Two are versions of one message if they have the same name, or if one field has had both.
type versions struct {
	// present has those that this program has, also if its kind does not use them any more.
	present []protoreflect.MessageDescriptor
	// joined leads from a name to another one of the same message. fields has the fields of all its versions under the last name.
	joined map[protoreflect.FullName]protoreflect.FullName
	fields map[protoreflect.FullName][]declaration
}

func newVersions(state, rows protoreflect.MessageDescriptor, ofState, ofRows []*statev1.StateSchema) *versions {
	v := &versions{joined: make(map[protoreflect.FullName]protoreflect.FullName), fields: make(map[protoreflect.FullName][]declaration)}
	addRoot := func(name protoreflect.FullName, now protoreflect.MessageDescriptor, schemas []*statev1.StateSchema) {
		v.addPresent(now)
		if now != nil {
			v.join(name, now.FullName())
		}
		for _, s := range schemas {
			v.join(name, protoreflect.FullName(s.GetMessages()[0].GetName()))
			v.addStored(s, cmp.Or(now, state, rows))
		}
	}
	addRoot(stateRoot, state, ofState)
	addRoot(rowsRoot, rows, ofRows)
	return v
}

// addPresent adds a message of this program, which may be nil, and those within it.
func (v *versions) addPresent(m protoreflect.MessageDescriptor) {
	if m == nil || slices.Contains(v.present, m) {
		return
	}
	v.present = append(v.present, m)
	for _, f := range append(AllFields(m), Extensions(m)...) {
		v.add(declaration{m.FullName(), MessageName(f), f.Name(), uint32(f.Number()), !IsShown(f), f.IsMap(), f})
		v.addPresent(f.Message())
	}
}

// addStored adds the messages of a schema, and those of this program with their names. root is that of inPackageOf.
func (v *versions) addStored(s *statev1.StateSchema, root protoreflect.MessageDescriptor) {
	nameOf := func(index uint32) protoreflect.FullName {
		return protoreflect.FullName(s.GetMessages()[index].GetName())
	}
	for _, m := range s.GetMessages() {
		stored := protoreflect.FullName(m.GetName())
		for _, f := range m.GetFields() {
			d := declaration{in: stored, name: protoreflect.Name(f.GetName()), number: f.GetNumber(), isHidden: f.GetIsHidden(),
				isMap: f.GetCardinality() == statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP}
			if kind := protoreflect.Kind(f.GetType()); kind == protoreflect.MessageKind || kind == protoreflect.GroupKind {
				d.message = nameOf(f.GetIndex())
			}
			v.add(d)
		}
		for _, name := range []protoreflect.FullName{stored, inPackageOf(root, stored, nameOf(0).Parent())} {
			v.join(stored, name)
			found, _ := protoregistry.GlobalFiles.FindDescriptorByName(name)
			now, _ := found.(protoreflect.MessageDescriptor)
			v.addPresent(now)
		}
	}
}

func (v *versions) add(d declaration) {
	others := v.fieldsOf(d.in)
	if slices.Contains(others, d) {
		return
	}
	v.fields[v.lastName(d.in)] = append(others, d)
	for _, other := range others {
		if other.number == d.number {
			v.join(other.message, d.message)
		}
	}
}

// join notes that two names mean one message. It leaves out Empty, which stands for unrelated ones, such as the rows of a kind without any.
func (v *versions) join(a, b protoreflect.FullName) {
	const empty = "google.protobuf.Empty"
	a = v.lastName(a)
	b = v.lastName(b)
	if a == b || a == "" || b == "" || a == empty || b == empty {
		return
	}
	v.joined[b] = a
	for _, d := range v.fields[b] {
		v.add(d)
	}
}

func (v *versions) lastName(name protoreflect.FullName) protoreflect.FullName {
	for v.joined[name] != "" {
		name = v.joined[name]
	}
	return name
}

func (v *versions) fieldsOf(message protoreflect.FullName) []declaration {
	return v.fields[v.lastName(message)]
}

// wasHidden reports whether any program hides a field.
func (v *versions) wasHidden(d declaration) bool {
	return slices.ContainsFunc(v.fieldsOf(d.in), func(other declaration) bool { return other.number == d.number && other.isHidden })
}

// hiddenWithin returns what any program hides within the values of a field, at any depth.
func (v *versions) hiddenWithin(d declaration) (hidden []declaration) {
	for messages, i := []protoreflect.FullName{v.lastName(d.message)}, 0; i < len(messages); i++ {
		for _, inner := range v.fields[messages[i]] {
			if inner.isHidden {
				hidden = append(hidden, inner)
			}
			if next := v.lastName(inner.message); !slices.Contains(messages, next) {
				messages = append(messages, next)
			}
		}
	}
	return hidden
}

// isUnreadable applies the rule of Lineage to a field and the present version of its message, which may be nil.
func (v *versions) isUnreadable(old declaration, now protoreflect.MessageDescriptor) bool {
	f := old.fieldIn(now)
	if f != nil && old.hasOtherShape(f) {
		f = nil
	}
	if old.present != nil || (f != nil && (f.Name() == old.name || IsHidden(f))) {
		return false
	}
	isAmbiguous := slices.ContainsFunc(v.fieldsOf(old.in), func(other declaration) bool { return other.name == old.name && other.number != old.number })
	return v.wasHidden(old) || ((f == nil || isAmbiguous) && len(v.hiddenWithin(old)) > 0)
}

// Extensions returns the extensions of a message that the program has, ordered by number.
func Extensions(m protoreflect.MessageDescriptor) (all []protoreflect.FieldDescriptor) {
	protoregistry.GlobalTypes.RangeExtensionsByMessage(m.FullName(), func(t protoreflect.ExtensionType) bool {
		all = append(all, t.TypeDescriptor())
		return true
	})
	slices.SortFunc(all, func(a, b protoreflect.FieldDescriptor) int { return int(a.Number() - b.Number()) })
	return all
}
