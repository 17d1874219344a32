package stepresult

import (
	"encoding"
	"encoding/json"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"
)

func isType[T any](t reflect.Type) bool { return t == reflect.TypeFor[T]() }

// implements reports whether a pointer to t has the methods of I.
func implements[I any](t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeFor[I]())
}

// embeds reports whether t may have the methods of I only from an embedded field. They know nothing of the other fields.
func embeds[I any](t reflect.Type) bool {
	if t.Kind() == reflect.Struct {
		for f := range t.Fields() {
			if f.Anonymous && (implements[I](f.Type) || f.Type.Implements(reflect.TypeFor[I]())) {
				return true
			}
		}
	}
	return false
}

// isMessage reports whether t is the struct of a message.
func isMessage(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && implements[proto.Message](t) && !embeds[proto.Message](t)
}

// isGenerated reports whether t is a pointer to a message that knows its descriptor.
func isGenerated(t reflect.Type) bool {
	return t.Kind() == reflect.Pointer && isMessage(t.Elem()) && !isType[dynamicpb.Message](t.Elem())
}

func messageOf(v reflect.Value) proto.Message { return v.Addr().Interface().(proto.Message) }

// readsItself reports whether package json calls a method to read t.
func readsItself(t reflect.Type) bool {
	return implements[json.Unmarshaler](t) || implements[encoding.TextUnmarshaler](t)
}

// encodesItself reports whether t has its own methods for both directions.
func encodesItself(t reflect.Type) bool {
	return readsItself(t) && (implements[json.Marshaler](t) || implements[encoding.TextMarshaler](t)) &&
		!embeds[json.Marshaler](t) && !embeds[encoding.TextMarshaler](t)
}

func isMutex(t reflect.Type) bool { return isType[sync.Mutex](t) || isType[sync.RWMutex](t) }

// A field is a field of a struct that belongs to a result.
type field struct {
	index int
	// name is the name in Go, and key the name in the exact form.
	name, key string
	// hidden is true if package json cannot see the field, dropped for the tag "-", and optional for omitempty and omitzero.
	hidden, dropped, optional bool
}

// of returns the field of an addressable struct. It can be read and set, also if it is not exported.
func (f field) of(v reflect.Value) reflect.Value {
	v = v.Field(f.index)
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
}

// structs remembers the fields of the structs in one result.
type structs struct{ known map[reflect.Type][]field }

func (s *structs) fields(t reflect.Type) []field {
	if fields, ok := s.known[t]; ok {
		return fields
	}
	var fields []field
	uses := make(map[string]int)
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Name == "_" || isMutex(f.Type) || isType[sync.Once](f.Type) || isType[sync.WaitGroup](f.Type) {
			continue
		}
		tag := f.Tag.Get("json")
		key, options, _ := strings.Cut(tag, ",")
		if key == "" || tag == "-" {
			key = f.Name
		}
		uses[key]++
		inner := f.Type
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		fields = append(fields, field{index: i, name: f.Name, key: key, dropped: tag == "-",
			hidden:   !f.IsExported() && (!f.Anonymous || inner.Kind() != reflect.Struct),
			optional: strings.Contains(options, "omitempty") || strings.Contains(options, "omitzero")})
	}
	for i, f := range fields {
		if uses[f.key] > 1 && f.key != f.name {
			fields[i].key += "," + f.name
		}
	}
	if s.known == nil {
		s.known = make(map[reflect.Type][]field)
	}
	s.known[t] = fields
	return fields
}

// addressable returns a copy of v whose fields can be reached.
func addressable(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// namedTypes returns the types that a reader finds by their names, besides messages. Go has no list of a program's types.
func namedTypes() map[string]reflect.Type {
	types := map[string]reflect.Type{"any": reflect.TypeFor[any](), "proto.Message": reflect.TypeFor[proto.Message](),
		"json.RawMessage": reflect.TypeFor[json.RawMessage](), "dynamicpb.Message": reflect.TypeFor[dynamicpb.Message]()}
	for _, v := range []any{false, "", 0, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0),
		float32(0), 0.0, complex64(0), 0i, struct{}{}, time.Time{}, time.Duration(0), json.Number(""), big.Int{}} {
		types[reflect.TypeOf(v).String()] = reflect.TypeOf(v)
	}
	return types
}

// typeNames converts between the types of values in interfaces and their nodes.
type typeNames struct {
	types map[string]reflect.Type
	names map[reflect.Type]string
}

func (n *typeNames) load() {
	if n.types == nil {
		n.types, n.names = namedTypes(), make(map[reflect.Type]string)
		for name, t := range n.types {
			n.names[t] = name
		}
	}
}

// describe returns the node of a type, or false if find cannot return the type.
func (n *typeNames) describe(t reflect.Type) (node, bool) {
	n.load()
	if name, ok := n.names[t]; ok {
		return leaf(kindString, name), true
	}
	if isMessage(t) {
		d := leaf(kindMessage, string(messageOf(reflect.New(t).Elem()).ProtoReflect().Descriptor().FullName()))
		return d, n.find(d) == t
	}
	if t.Name() != "" {
		return node{}, false
	}
	switch t.Kind() {
	case reflect.Pointer:
		elem, ok := n.describe(t.Elem())
		return branch(kindPointer, elem), ok
	case reflect.Slice:
		elem, ok := n.describe(t.Elem())
		return branch(kindList, elem), ok
	case reflect.Map:
		key, keyOK := n.describe(t.Key())
		elem, ok := n.describe(t.Elem())
		return branch(kindMap, key, elem), keyOK && ok
	}
	return node{}, false
}

// find returns the type of a node, or nil.
func (n *typeNames) find(d node) reflect.Type {
	n.load()
	var parts []reflect.Type
	for _, part := range d.parts {
		parts = append(parts, n.find(part))
	}
	switch {
	case slices.Contains(parts, nil):
	case d.kind == kindString:
		return n.types[d.text]
	case d.kind == kindMessage:
		if m, err := protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName(d.text)); err == nil {
			return reflect.TypeOf(m.Zero().Interface()).Elem()
		}
	case d.kind == kindPointer && len(parts) == 1:
		return reflect.PointerTo(parts[0])
	case d.kind == kindList && len(parts) == 1:
		return reflect.SliceOf(parts[0])
	case d.kind == kindMap && len(parts) == 2 && parts[0].Comparable():
		return reflect.MapOf(parts[0], parts[1])
	}
	return nil
}

// descriptorOf returns the descriptor of a message that the program has registered, or nil.
func descriptorOf(name string) protoreflect.MessageDescriptor {
	d, _ := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(name))
	m, _ := d.(protoreflect.MessageDescriptor)
	return m
}
