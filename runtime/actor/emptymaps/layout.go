package emptymaps

import (
	"reflect"

	"google.golang.org/protobuf/proto"
)

// maxDepth bounds the walks of a state. Protobuf reads 10,000 levels of messages, and each has up to four levels of Go values.
const maxDepth = 40_000

// Layout says where the states of one type have maps. It does not change after NewLayout.
type Layout struct {
	root  *part
	parts map[reflect.Type]*part
	// mapFields is the number of the map fields of all messages.
	mapFields int
}

// part is a Go type in a state.
type part struct {
	// hasMaps is true if a value of the type can contain a map.
	hasMaps  bool
	elem     *part
	fields   []partField
	variants map[reflect.Type]*part // of a oneof
}

// partField is a field of a message. mapNumber counts the map fields of the layout from 1, and is 0 for other fields.
type partField struct {
	*part
	index, mapNumber int
}

// NewLayout returns the Layout of the type of a generated message.
func NewLayout(state proto.Message) *Layout {
	l := &Layout{parts: make(map[reflect.Type]*part)}
	l.root = l.describe(reflect.TypeOf(state).Elem())
	for changed := true; changed; { // messages can contain each other
		changed = false
		for _, p := range l.parts {
			changed = p.inherit() || changed
		}
	}
	return l
}

// inherit notes whether the parts of p contain maps, and reports whether that was new.
func (p *part) inherit() bool {
	before := p.hasMaps
	if p.elem != nil {
		p.hasMaps = p.hasMaps || p.elem.hasMaps
	}
	for _, f := range p.fields {
		p.hasMaps = p.hasMaps || f.hasMaps
	}
	for _, v := range p.variants {
		p.hasMaps = p.hasMaps || v.hasMaps
	}
	return p.hasMaps != before
}

func (l *Layout) describe(t reflect.Type) *part {
	if p := l.parts[t]; p != nil {
		return p
	}
	p := &part{hasMaps: t.Kind() == reflect.Map}
	l.parts[t] = p

	switch t.Kind() {
	case reflect.Map, reflect.Pointer, reflect.Slice:
		p.elem = l.describe(t.Elem())
	case reflect.Struct:
		l.describeFields(t, p)
		l.describeOneofs(t, p)
	}
	return p
}

// describeFields leaves out the fields that protobuf keeps for itself.
func (l *Layout) describeFields(t reflect.Type, p *part) {
	for f := range t.Fields() {
		if f.Tag.Get("protobuf") == "" && f.Tag.Get("protobuf_oneof") == "" {
			continue
		}
		field := partField{part: l.describe(f.Type), index: f.Index[0]}
		if f.Type.Kind() == reflect.Map {
			l.mapFields++
			field.mapNumber = l.mapFields
		}
		p.fields = append(p.fields, field)
	}
}

// describeOneofs finds the Go types of the oneofs of a message. It sets each of their fields once, because reflection cannot list
// the types that implement an interface.
func (l *Layout) describeOneofs(t reflect.Type, p *part) {
	v := reflect.New(t)
	message, isMessage := v.Interface().(proto.Message)
	if !isMessage || len(p.fields) == 0 {
		return
	}

	m := message.ProtoReflect()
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
