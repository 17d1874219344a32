// Package statefield notices that an instance of an actor has replaced its state message. The node encodes the message that it has passed
// to the constructor, so it would store no change of another one.
//
// It looks at the fields of the instance, and of the structs that the instance embeds, contains or points to. It cannot see into closures,
// slices, maps, or helpers behind interfaces.
package statefield

import (
	"math/bits"
	"reflect"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Holders is the set of the fields in which an instance keeps its state. The zero value is that of a new instance.
type Holders uint32

// maxFields is the number of bits of Holders. Further fields are not checked.
const maxFields = 32

// Checker checks the instances of one kind. It is safe for concurrent use.
type Checker struct {
	state reflect.Type
	// isRecursive is true if the state can contain messages of its own type. A field may then move from the state to one of those.
	isRecursive bool
	// fields has a []field for each reflect.Type of an instance.
	fields sync.Map
}

// NewChecker returns a Checker for states with the Go type of sample.
func NewChecker(sample proto.Message) *Checker {
	m := sample.ProtoReflect().Descriptor()
	return &Checker{state: reflect.TypeOf(sample), isRecursive: contains(m, m.FullName(), make(map[protoreflect.FullName]bool))}
}

// contains reports whether a message can contain one with a name, at any depth.
func contains(m protoreflect.MessageDescriptor, name protoreflect.FullName, seen map[protoreflect.FullName]bool) bool {
	for i := range m.Fields().Len() {
		inner := m.Fields().Get(i).Message()
		if inner == nil || seen[inner.FullName()] {
			continue
		}
		seen[inner.FullName()] = true
		if inner.FullName() == name || contains(inner, name, seen) {
			return true
		}
	}
	return false
}

// Check returns the name of a field that should have the state but does not, or "". It updates holders, which belongs to the instance.
//
// A field that has got the state must not get another message, and one of these fields must keep it. Other fields may have copies. Only if
// no field has ever had the state, any other message counts as its replacement.
func (c *Checker) Check(instance any, state proto.Message, holders *Holders) (replaced string) {
	v := reflect.ValueOf(instance)
	fields := c.fieldsOf(v.Type())
	address := reflect.ValueOf(state).Pointer()
	if *holders == 0 {
		*holders, replaced = c.findHolders(v, fields, address)
		return replaced
	}

	isHeld := false
	for rest := uint32(*holders); rest != 0; rest &= rest - 1 {
		f := &fields[bits.TrailingZeros32(rest)]
		switch held := c.messageIn(v, f); {
		case held == address:
			isHeld = true
		case held != 0 && !c.isRecursive:
			return f.name
		default:
			replaced = f.name
		}
	}
	if isHeld {
		return ""
	}
	return replaced
}

// findHolders returns the fields that have the state. If there are none, it returns the name of one with another message, or "".
func (c *Checker) findHolders(instance reflect.Value, fields []field, state uintptr) (holders Holders, other string) {
	for i := range fields {
		switch held := c.messageIn(instance, &fields[i]); {
		case held == state:
			holders |= 1 << i
		case held != 0 && other == "":
			other = fields[i].name
		}
	}
	if holders != 0 {
		return holders, ""
	}
	return 0, other
}

// isCopy is the result of messageIn for a field that has a message by value. No message has this address.
const isCopy = 1

// messageIn returns the address of the message of the state's type in a field, or 0.
func (c *Checker) messageIn(v reflect.Value, f *field) uintptr {
	for _, i := range f.indexes {
		v = reflect.Indirect(v)
		if !v.IsValid() {
			return 0
		}
		v = v.Field(i)
	}

	switch v.Kind() {
	case reflect.Struct:
		return isCopy
	case reflect.Interface:
		v = v.Elem()
		if !v.IsValid() || v.Type() != c.state {
			return 0
		}
	}
	return v.Pointer()
}

// field is a field that can have a message of the state's type.
type field struct {
	// indexes leads from the instance through the nested structs, and name has their names with dots.
	indexes []int
	name    string
}

func (c *Checker) fieldsOf(instance reflect.Type) []field {
	if fields, isKnown := c.fields.Load(instance); isKnown {
		return fields.([]field)
	}
	fields := c.list(instance)
	c.fields.Store(instance, fields)
	return fields
}

// nested is a struct that an instance reaches.
type nested struct {
	goType  reflect.Type
	indexes []int
	names   []string
	// isBehindPointer is true if other actors may share the struct.
	isBehindPointer bool
}

// maxVisits is how often list follows pointers to the same type. It ends cycles, and bounds the search in large dependencies.
const maxVisits = 4

// list returns the fields of a type of instances, the nearest ones first.
func (c *Checker) list(instance reflect.Type) (fields []field) {
	visits := map[reflect.Type]int{instance: maxVisits}
	if instance.Kind() == reflect.Pointer {
		instance = instance.Elem()
	}
	if instance.Kind() != reflect.Struct {
		return nil
	}

	for queue := []nested{{goType: instance}}; len(queue) > 0; queue = queue[1:] {
		outer := queue[0]
		for f := range outer.goType.Fields() {
			inner := nested{f.Type, slices.Concat(outer.indexes, f.Index), slices.Concat(outer.names, []string{f.Name}), outer.isBehindPointer}
			switch {
			case c.canHold(f.Type, outer.isBehindPointer):
				fields = append(fields, field{inner.indexes, strings.Join(inner.names, ".")})
			case isHelper(f.Type):
				queue = append(queue, inner)
			case f.Type.Kind() == reflect.Pointer && isHelper(f.Type.Elem()) && visits[f.Type] < maxVisits:
				visits[f.Type]++
				inner.goType = f.Type.Elem()
				inner.isBehindPointer = true
				queue = append(queue, inner)
			}
		}
	}
	return fields[:min(len(fields), maxFields)]
}

// canHold reports whether a field of a type is meant for a message of the state's type. An interface behind a pointer is not, because
// each shared dependency has some, and other goroutines write to them.
func (c *Checker) canHold(t reflect.Type, isBehindPointer bool) bool {
	if t.Kind() == reflect.Interface {
		return !isBehindPointer && c.state.Implements(t)
	}
	return t == c.state || reflect.PointerTo(t) == c.state
}

// isHelper reports whether a type is a struct, and no generated message. A struct that only embeds a message has its methods, too.
func isHelper(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return false
	}
	isGenerated := t.NumField() > 0 && t.Field(0).Tag.Get("protogen") != ""
	return !isGenerated
}
