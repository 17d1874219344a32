package alias

import (
	"reflect"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
)

// classes is a set of the types that occur in the memory of a state. Each type has a bit. Types share bits if there are more
// than 64, which only makes a search longer.
type classes uint64

const allClasses = ^classes(0)

// maxDepth bounds the walks of a state. Protobuf reads 10,000 levels of messages, and each has up to four levels of Go values.
const maxDepth = 40_000

// layout describes the Go types of a state. It does not change after newLayout.
type layout struct {
	root  *part
	parts map[reflect.Type]*part
	// bits has the class of each type that a pointer or a slice can point to in a state, and of each map. The fields of the root
	// are not among them, because the root stays where it is.
	bits map[any]classes
	// messages are the struct types of the messages below the root.
	messages []reflect.Type
	// mapFields is the number of the map fields of all messages.
	mapFields int
}

// part is a Go type in a state.
type part struct {
	// own has the classes of the memory that a pointer, slice or map of this type points to. below adds those of its parts.
	own, below classes
	// hasMaps is true if a value of the type can contain a map.
	hasMaps bool
	// isValue is the result of the function isValue.
	isValue  bool
	elem     *part
	fields   []partField
	variants map[reflect.Type]*part // of a oneof
}

// partField is a field of a message. mapNumber counts the map fields of the layout from 1, and is 0 for other fields.
type partField struct {
	*part
	index, mapNumber int
	name             string
}

func newLayout(state proto.Message) *layout {
	l := &layout{parts: make(map[reflect.Type]*part), bits: make(map[any]classes)}
	l.root = l.describe(reflect.TypeOf(state).Elem())
	for changed := true; changed; { // messages can contain each other
		changed = false
		for _, p := range l.parts {
			changed = p.inherit() || changed
		}
	}
	return l
}

// inherit adds what the parts of p contain, and reports whether that was new.
func (p *part) inherit() bool {
	before := *p
	add := func(q *part) {
		p.below = p.below | q.below
		p.hasMaps = p.hasMaps || q.hasMaps
	}
	p.below |= p.own
	if p.elem != nil {
		add(p.elem)
	}
	for _, f := range p.fields {
		add(f.part)
	}
	for _, v := range p.variants {
		add(v)
	}
	return p.below != before.below || p.hasMaps != before.hasMaps
}

func (l *layout) describe(t reflect.Type) *part {
	if p := l.parts[t]; p != nil {
		return p
	}
	p := &part{isValue: isValue(t)}
	l.parts[t] = p
	switch t.Kind() {
	case reflect.Map:
		p.own, p.hasMaps, p.elem = l.register(t), true, l.describe(t.Elem())
	case reflect.Pointer, reflect.Slice:
		if isMessage(t.Elem()) {
			l.messages = append(l.messages, t.Elem())
		}
		p.own, p.elem = l.register(t.Elem()), l.describe(t.Elem())
		for _, f := range dataFields(t.Elem()) {
			p.own |= l.register(f.Type)
		}
	case reflect.Struct:
		for _, f := range dataFields(t) {
			field := partField{part: l.describe(f.Type), index: f.Index[0], name: t.Name() + "." + f.Name}
			if f.Type.Kind() == reflect.Map {
				l.mapFields++
				field.mapNumber = l.mapFields
			}
			p.fields = append(p.fields, field)
		}
		l.describeOneofs(t, p)
	}
	return p
}

// describeOneofs finds the Go types of the oneofs of a message. It sets each of their fields once, because reflection cannot list
// the types that implement an interface.
func (l *layout) describeOneofs(t reflect.Type, p *part) {
	if !isMessage(t) {
		return
	}
	v := reflect.New(t)
	m := v.Interface().(proto.Message).ProtoReflect()
	for i, fields := 0, m.Descriptor().Fields(); i < fields.Len(); i++ {
		if fields.Get(i).ContainingOneof() == nil {
			continue
		}
		m.Set(fields.Get(i), m.NewField(fields.Get(i)))
		for _, f := range p.fields {
			if set := v.Elem().Field(f.index); set.Kind() == reflect.Interface && !set.IsNil() {
				if f.variants == nil {
					f.variants = make(map[reflect.Type]*part)
				}
				f.variants[set.Elem().Type()] = l.describe(set.Elem().Type())
			}
		}
	}
}

func (l *layout) register(t reflect.Type) classes {
	key := l.key(t, 0)
	if l.bits[key] == 0 {
		l.bits[key] = 1 << (len(l.bits) % 64)
	}
	return l.bits[key]
}

// classOf returns the class of a type, or 0 if no state contains it.
func (l *layout) classOf(t reflect.Type) classes { return l.bits[l.key(t, 0)] }

// key returns the same value for types that a program can convert into each other, such as a map and a named type of it.
func (l *layout) key(t reflect.Type, depth int) any {
	const deepest = 4 // no field of a message has more levels, and a type can contain itself
	switch k := t.Kind(); {
	case depth > deepest, k == reflect.Interface:
		return t
	case k == reflect.Pointer, k == reflect.Slice:
		return [2]any{k, l.key(t.Elem(), depth+1)}
	case k == reflect.Map:
		return [3]any{k, t.Key().Kind(), l.key(t.Elem(), depth+1)}
	case k == reflect.Struct:
		if i := slices.IndexFunc(l.messages, t.ConvertibleTo); i >= 0 && !isMessage(t) {
			return l.messages[i]
		}
		return t
	default:
		return k
	}
}

// isMessage reports whether t is the struct of a generated message. A struct that embeds a message is none.
func isMessage(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && t.NumField() > 0 && t.Field(0).Name == "state" &&
		strings.HasPrefix(t.Field(0).Type.PkgPath(), protobufModule) && reflect.PointerTo(t).Implements(reflect.TypeFor[proto.Message]())
}

const protobufModule = "google.golang.org/protobuf/"

// dataFields returns the fields of a struct, without those that protobuf keeps for itself. Other types have no fields.
func dataFields(t reflect.Type) (fields []reflect.StructField) {
	if t.Kind() != reflect.Struct {
		return nil
	}
	message := isMessage(t)
	for f := range t.Fields() {
		if !message || f.Tag.Get("protobuf") != "" || f.Tag.Get("protobuf_oneof") != "" || f.Name == "XXX_presence" {
			fields = append(fields, f)
		}
	}
	return fields
}

// addresses are pointers of an instance that may point into a state.
type addresses struct {
	list    []uintptr // sorted before a search
	classes classes
}

// hit reports whether an address lies in the memory of this size at start.
func (a *addresses) hit(start, size uintptr) bool {
	i, _ := slices.BinarySearch(a.list, start)
	return i < len(a.list) && a.list[i]-start < size
}

// contains reports whether one of the addresses lies in the memory that v points to, at any depth.
func (p *part) contains(v reflect.Value, a *addresses, depth int) bool {
	if p == nil || p.below&a.classes == 0 {
		return false
	}
	depth++
	if depth > maxDepth {
		return true
	}
	switch v.Kind() {
	case reflect.Pointer:
		return !v.IsNil() && (a.hit(v.Pointer(), v.Type().Elem().Size()) || p.elem.contains(v.Elem(), a, depth))
	case reflect.Interface:
		return !v.IsNil() && p.variants[v.Elem().Type()].contains(v.Elem(), a, depth)
	case reflect.Struct:
		return slices.ContainsFunc(p.fields, func(f partField) bool { return f.contains(v.Field(f.index), a, depth) })
	case reflect.Slice:
		if a.hit(v.Pointer(), uintptr(v.Cap())*v.Type().Elem().Size()) {
			return true
		}
	case reflect.Map:
		if a.hit(v.Pointer(), 1) {
			return true
		}
	}
	return p.elem.below&a.classes != 0 && anyElement(v, func(e reflect.Value) bool { return p.elem.contains(e, a, depth) })
}

// anyElement reports whether f returns true for a value in a slice or a map.
func anyElement(v reflect.Value, f func(reflect.Value) bool) bool {
	if v.Kind() == reflect.Map {
		for entry := v.MapRange(); entry.Next(); {
			if f(entry.Value()) {
				return true
			}
		}
		return false
	}
	for i := range v.Len() {
		if f(v.Index(i)) {
			return true
		}
	}
	return false
}
