package sharing

import (
	"reflect"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// This file describes the Go types of a message once, so that a search needs no reflection apart from maps and oneofs.

// shape describes a pointer, slice, map or oneof in a generated message.
type shape struct {
	goType reflect.Type
	kind   reflect.Kind
	// fields has the fields behind a pointer, and variants the wrappers of a oneof.
	fields   []field
	variants []*shape
	// element is that of a slice or map, or nil for a scalar. elementSize is in bytes, and only set for a slice.
	element     *shape
	elementSize uintptr
	// places is how often the message can have this type, up to many.
	places int
	// isTime is true for a timestamp or a duration.
	isTime bool
}

// many stands for two or more places.
const many = 2

// field is a field of a struct, at an offset in bytes.
type field struct {
	offset uintptr
	shape  *shape
}

// shapes has one shape for each Go type.
type shapes map[reflect.Type]*shape

// of returns the shape of a type, or nil if the type has no memory that a program can change through two values.
func (all shapes) of(t reflect.Type) *shape {
	if s, isKnown := all[t]; isKnown {
		return s
	}
	kind := t.Kind()
	isReference := kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Map || kind == reflect.Interface
	if !isReference || t == reflect.TypeFor[*emptypb.Empty]() {
		return nil
	}

	s := &shape{goType: t, kind: kind}
	all[t] = s
	switch kind {
	case reflect.Pointer:
		s.isTime = t == reflect.TypeFor[*timestamppb.Timestamp]() || t == reflect.TypeFor[*durationpb.Duration]()
		s.fields = all.fieldsOf(t.Elem())
	case reflect.Slice:
		s.element = all.of(t.Elem())
		s.elementSize = t.Elem().Size()
	case reflect.Map:
		s.element = all.of(t.Elem())
	}
	return s
}

// fieldsOf returns the fields of the type that a pointer refers to.
func (all shapes) fieldsOf(t reflect.Type) (fields []field) {
	if t.Kind() == reflect.Slice { // the opaque API keeps lists behind pointers
		return []field{{shape: all.of(t)}}
	}
	if t.Kind() != reflect.Struct {
		return nil
	}

	for f := range t.Fields() {
		oneof := f.Tag.Get("protobuf_oneof")
		if oneof == "" && f.Tag.Get("protobuf") == "" {
			continue
		}
		s := all.of(f.Type)
		if s == nil {
			continue
		}
		if oneof != "" {
			for _, wrapper := range wrappersOf(t, f, oneof) {
				s.variants = append(s.variants, all.of(wrapper))
			}
		}
		fields = append(fields, field{f.Offset, s})
	}
	return fields
}

// wrappersOf returns the types that the oneof in field f of a message can have. It sets each in a sample to learn its type.
func wrappersOf(message reflect.Type, f reflect.StructField, oneof string) (wrappers []reflect.Type) {
	sample := reflect.New(message)
	generated, ok := sample.Interface().(proto.Message)
	if !ok {
		return nil
	}

	m := generated.ProtoReflect()
	members := m.Descriptor().Fields()
	for i := range members.Len() {
		member := members.Get(i)
		if o := member.ContainingOneof(); o == nil || string(o.Name()) != oneof {
			continue
		}
		m.Set(member, m.NewField(member))
		wrapper := sample.Elem().FieldByIndex(f.Index).Elem()
		wrappers = append(wrappers, wrapper.Type())
	}
	return wrappers
}

// addPlaces counts n further places of a shape, and of all that it contains. s may be nil.
func (s *shape) addPlaces(n int) {
	if s == nil || s.places == many {
		return
	}
	s.places = min(s.places+n, many)

	for _, f := range s.fields {
		f.shape.addPlaces(n)
	}
	for _, v := range s.variants {
		v.addPlaces(n)
	}
	s.element.addPlaces(many)
}

// prune removes the parts that a search can skip, and reports whether that is the whole shape. A shape with many places contains only
// such shapes, and so the recursion ends.
func (s *shape) prune() (isNeedless bool) {
	if s.places == many {
		return false
	}
	s.fields = slices.DeleteFunc(s.fields, func(f field) bool { return f.shape.prune() })
	s.variants = slices.DeleteFunc(s.variants, (*shape).prune)
	return len(s.fields) == 0 && len(s.variants) == 0 && s.element == nil
}
