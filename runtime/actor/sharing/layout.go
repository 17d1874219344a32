package sharing

import (
	"hash/maphash"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/runtime/protoimpl"
)

// This file describes all memory that decides the encoding of a message. A shape has only the part that can be in two places.

// Layout reads the memory of the messages of one type. It is safe for concurrent use.
type Layout struct {
	root *part
	// seed and keys make checksums unpredictable.
	seed    maphash.Seed
	keys    [2]uint64
	summers sync.Pool
}

// NewLayout returns the Layout of the messages with the Go type of sample. Its methods take only messages of this type.
func NewLayout(sample proto.Message) *Layout {
	l := &Layout{
		root: make(parts).of(reflect.TypeOf(sample)),
		seed: maphash.MakeSeed(),
		keys: [2]uint64{rand.Uint64(), rand.Uint64()},
	}
	l.summers.New = func() any { return &summer{seed: l.seed, keys: l.keys} }
	return l
}

// form is how the values of a Go type lie in memory.
type form uint8

const (
	scalarForm form = iota // it has no pointers
	stringForm
	pointerForm
	sliceForm
	mapForm
	oneofForm
	structForm
	extensionsForm
	foreignForm // protoc-gen-go has not written it, as for a dynamic message
)

// part describes a Go type in a message.
type part struct {
	goType reflect.Type
	form   form
	size   uintptr
	// element is that of a pointer, slice or map, and key that of a map.
	element, key *part
	// members has the fields of a struct, and variants the pointers that a oneof can have.
	members  []member
	variants []*part
}

// member is a field of a struct. name is that in the proto file, and empty for a oneof and for the fields that protobuf adds.
type member struct {
	*part
	offset uintptr
	name   string
}

// parts has one part for each Go type.
type parts map[reflect.Type]*part

func (all parts) of(t reflect.Type) *part {
	if p, isKnown := all[t]; isKnown {
		return p
	}

	p := &part{goType: t, size: t.Size()}
	all[t] = p
	switch t.Kind() {
	case reflect.String:
		p.form = stringForm
	case reflect.Pointer:
		p.form = pointerForm
		p.element = all.of(t.Elem())
	case reflect.Slice:
		p.form = sliceForm
		p.element = all.of(t.Elem())
	case reflect.Map:
		p.form = mapForm
		p.key = all.of(t.Key())
		p.element = all.of(t.Elem())
	case reflect.Struct:
		p.form = foreignForm
		if isGenerated(t) {
			p.form = structForm
			p.members = all.membersOf(t)
		}
	}
	return p
}

// isGenerated reports whether a struct is a message of protoc-gen-go, or the wrapper of a field in a oneof.
func isGenerated(t reflect.Type) bool {
	if t.NumField() == 0 {
		return false
	}
	first := t.Field(0)
	isWrapper := t.NumField() == 1 && slices.Contains(tagOf(first), "oneof")
	return isWrapper || first.Type == reflect.TypeFor[protoimpl.MessageState]()
}

// membersOf leaves out the caches of protobuf, which change while a message is only read.
func (all parts) membersOf(t reflect.Type) (members []member) {
	for f := range t.Fields() {
		m := member{offset: f.Offset}
		oneof := f.Tag.Get("protobuf_oneof")
		switch {
		case oneof != "":
			m.part = &part{goType: f.Type, form: oneofForm}
			for _, wrapper := range wrappersOf(t, f, oneof) {
				m.variants = append(m.variants, all.of(wrapper))
			}
		case f.Type == reflect.TypeFor[protoimpl.ExtensionFields]():
			m.part = &part{goType: f.Type, form: extensionsForm}
		case f.Tag.Get("protobuf") != "", f.Name == "unknownFields", f.Name == "XXX_presence":
			m.part = all.of(f.Type)
			m.name = protoName(f)
		default:
			continue
		}
		members = append(members, m)
	}
	return members
}

func tagOf(f reflect.StructField) []string { return strings.Split(f.Tag.Get("protobuf"), ",") }

func protoName(f reflect.StructField) string {
	for _, item := range tagOf(f) {
		if name, found := strings.CutPrefix(item, "name="); found {
			return name
		}
	}
	return ""
}

// wrapperAt returns the wrapper in the oneof at an address, or nil.
func (p *part) wrapperAt(at unsafe.Pointer) (*part, unsafe.Pointer) {
	held := *(*interface{ isOneof() })(at) // all interfaces with methods have the same layout
	if held == nil {
		return nil, nil
	}

	wrapper := reflect.ValueOf(held)
	wrapperType := wrapper.Type()
	for _, variant := range p.variants {
		if variant.goType == wrapperType {
			return variant, wrapper.UnsafePointer()
		}
	}
	return nil, nil // protobuf ignores a wrapper that it has not generated
}

// sliceAt returns the array, the length and the capacity of the slice at an address.
func sliceAt(at unsafe.Pointer) (first unsafe.Pointer, length, capacity uintptr) {
	header := *(*[]struct{})(at) // all slices have the same header
	return unsafe.Pointer(unsafe.SliceData(header)), uintptr(len(header)), uintptr(cap(header))
}
