// Package sharing finds memory that a message has in two places: a message, a map, an optional scalar, or the array of a list or of bytes.
// Decoding makes two of it, so a later change would have another effect in memory than after the actor has moved.
//
// It also finds cycles. Protobuf would follow one until the stack overflows, which ends the process.
//
// A search runs after each change of a state, so it reads the generated structs directly. It does not look into extensions, unknown fields
// and dynamic messages.
//
// A Layout finds memory that two messages have in common, and shows by a checksum that code has left a message untouched.
package sharing

import (
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"google.golang.org/protobuf/proto"
)

// Result is what a search has found.
type Result uint8

const (
	None   Result = iota
	Shared        // some memory is in two places
	Cycle         // a message contains itself
)

// Finder searches the messages of one type. It is safe for concurrent use.
type Finder struct {
	// root is nil if the type cannot have anything twice.
	root     *shape
	searches sync.Pool
}

// NewFinder returns a Finder for the messages with the Go type of sample.
func NewFinder(sample proto.Message) *Finder {
	f := new(Finder)
	f.searches.New = func() any { return new(search) }

	root := make(shapes).of(reflect.TypeOf(sample))
	if root == nil || root.kind != reflect.Pointer {
		return f
	}
	root.addPlaces(1)
	isNeedless := root.prune()
	if !isNeedless {
		f.root = root
	}
	return f
}

// Find searches a message. It replaces a repeated timestamp or duration by a copy instead of reporting it, because programs often assign
// one to several fields, and replace it as a whole.
func (f *Finder) Find(m proto.Message) Result { return f.run(m, true) }

// HasCycle reports whether a message contains itself at any depth. It changes nothing.
func (f *Finder) HasCycle(m proto.Message) bool { return f.run(m, false) == Cycle }

func (f *Finder) run(m proto.Message, copiesTimes bool) Result {
	if f.root == nil || reflect.TypeOf(m) != f.root.goType {
		return None
	}

	s := f.searches.Get().(*search)
	s.begin(copiesTimes)
	s.pointer(f.root, reflect.ValueOf(m).UnsafePointer())
	result := s.result
	if result == None && s.arrays.overlap() {
		result = Shared
	}
	f.searches.Put(s)
	return result
}

// search is one walk through a message.
type search struct {
	copiesTimes bool
	result      Result
	seen        addressSet
	arrays      ranges
	// path has the addresses of the messages that contain the present one.
	path []uintptr
}

func (s *search) begin(copiesTimes bool) {
	s.copiesTimes = copiesTimes
	s.result = None
	s.seen.clear()
	s.arrays.clear()
}

// value visits the value at an address.
func (s *search) value(of *shape, at unsafe.Pointer) {
	switch of.kind {
	case reflect.Pointer:
		slot := (*unsafe.Pointer)(at)
		if copied := s.pointer(of, *slot); copied != nil {
			*slot = copied
		}
	case reflect.Slice:
		s.slice(of, at)
	case reflect.Map:
		s.entries(of, at)
	case reflect.Interface:
		s.oneof(of, at)
	}
}

// pointer visits what p refers to. It returns nil, or a copy that the caller has to put in its place.
func (s *search) pointer(of *shape, p unsafe.Pointer) (copied unsafe.Pointer) {
	if p == nil {
		return nil
	}
	if of.places == many {
		isNew := s.seen.add(uintptr(p))
		if !isNew {
			return s.repeated(of, p)
		}
	}
	if len(of.fields) == 0 {
		return nil
	}

	s.path = append(s.path, uintptr(p))
	for _, f := range of.fields {
		s.value(f.shape, unsafe.Add(p, f.offset))
	}
	s.path = s.path[:len(s.path)-1]
	return nil
}

// repeated is pointer for an address that the search has seen before.
func (s *search) repeated(of *shape, p unsafe.Pointer) (copied unsafe.Pointer) {
	switch {
	case of.isTime && s.copiesTimes:
		original := reflect.NewAt(of.goType.Elem(), p).Interface().(proto.Message)
		return reflect.ValueOf(proto.Clone(original)).UnsafePointer()
	case slices.Contains(s.path, uintptr(p)):
		s.result = Cycle
	default:
		s.result = max(s.result, Shared)
	}
	return nil
}

// slice visits a list or bytes. The spare capacity counts, because append writes to it.
func (s *search) slice(of *shape, at unsafe.Pointer) {
	header := *(*[]struct{})(at) // all slices have the same header
	if cap(header) == 0 {
		return
	}
	first := unsafe.Pointer(unsafe.SliceData(header))
	if of.places == many {
		s.arrays.add(uintptr(first), uintptr(cap(header))*of.elementSize)
	}
	if of.element == nil {
		return
	}

	for i := range uintptr(len(header)) {
		s.value(of.element, unsafe.Add(first, i*of.elementSize))
	}
}

// entries visits a map.
func (s *search) entries(of *shape, at unsafe.Pointer) {
	address := *(*unsafe.Pointer)(at)
	if address == nil {
		return
	}
	if of.places == many {
		isNew := s.seen.add(uintptr(address))
		if !isNew {
			s.result = max(s.result, Shared) // a cycle may lead through its entries, so the search goes on
		}
	}
	if of.element == nil {
		return
	}

	m := reflect.NewAt(of.goType, at).Elem()
	var entry reflect.MapIter
	entry.Reset(m)
	for entry.Next() {
		value := entry.Value()
		if of.element.kind == reflect.Slice { // bytes
			s.arrays.add(value.Pointer(), uintptr(value.Cap()))
		} else if copied := s.pointer(of.element, value.UnsafePointer()); copied != nil {
			m.SetMapIndex(entry.Key(), reflect.NewAt(of.element.goType.Elem(), copied))
		}
	}
}

// oneof visits the wrapper in a oneof.
func (s *search) oneof(of *shape, at unsafe.Pointer) {
	held := *(*interface{ isOneof() })(at) // all interfaces with methods have the same layout
	if held == nil {
		return
	}

	wrapper := reflect.ValueOf(held)
	wrapperType := wrapper.Type()
	for _, variant := range of.variants {
		if variant.goType == wrapperType {
			s.pointer(variant, wrapper.UnsafePointer())
			return
		}
	}
}
