package sharing

import (
	"reflect"
	"slices"
	"sort"
	"strings"
	"unsafe"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/runtime/protoimpl"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// This file compares the memory of two messages.

// Common returns the path of a field of b with memory that a has, too, such as "settings.roles". That memory is a message, a map, an
// optional scalar, or the array of a list or of bytes, even if it is empty. Neither message may have a cycle.
func (l *Layout) Common(a, b proto.Message) (path string, found bool) {
	var ofA ranges
	l.each(a, func(_ *part, memory span) bool {
		ofA.add(memory.start, memory.end-memory.start)
		return false
	})
	ofA.merge()

	return l.each(b, func(of *part, memory span) bool {
		return of.goType != reflect.TypeFor[*emptypb.Empty]() && ofA.touches(memory)
	})
}

// HasTimestamp reports whether a message has a timestamp at any depth. It must not have a cycle.
func (l *Layout) HasTimestamp(m proto.Message) bool {
	_, found := l.each(m, func(of *part, _ span) bool { return of.goType == reflect.TypeFor[*timestamppb.Timestamp]() })
	return found
}

// each calls matches for the memory of each pointer, slice and map in a message, and returns the path of the first match.
func (l *Layout) each(m proto.Message, matches func(*part, span) bool) (path string, found bool) {
	v := visitor{matches: matches}
	found = v.pointer(l.root, reflect.ValueOf(m).UnsafePointer())
	slices.Reverse(v.names)
	return strings.Join(v.names, "."), found
}

// visitor is one walk of each. Its methods report whether they have found a match.
type visitor struct {
	matches func(*part, span) bool
	// names is the path of the match, the innermost field first.
	names []string
	// extensions has the types of the extensions so far.
	extensions parts
}

func spanOf(at unsafe.Pointer, size uintptr) span { return span{uintptr(at), uintptr(at) + size} }

func (v *visitor) value(of *part, at unsafe.Pointer) bool {
	switch of.form {
	case pointerForm:
		return v.pointer(of, *(*unsafe.Pointer)(at))
	case sliceForm:
		return v.slice(of, at)
	case mapForm:
		return v.entries(of, at)
	case oneofForm:
		return v.oneof(of, at)
	case structForm:
		return v.members(of, at)
	}
	return false
}

func (v *visitor) pointer(of *part, p unsafe.Pointer) bool {
	if p == nil {
		return false
	}
	return v.matches(of, spanOf(p, of.element.size)) || v.value(of.element, p)
}

func (v *visitor) members(of *part, at unsafe.Pointer) bool {
	for _, m := range of.members {
		field := unsafe.Add(at, m.offset)
		hasExtensions := m.form == extensionsForm && len(*(*protoimpl.ExtensionFields)(field)) > 0
		if hasExtensions && v.extensionsOf(reflect.NewAt(of.goType, at).Interface().(proto.Message)) {
			return true
		}
		if v.value(m.part, field) {
			v.name(m.name)
			return true
		}
	}
	return false
}

// name adds a field around the match. name may be empty.
func (v *visitor) name(name string) {
	if name != "" {
		v.names = append(v.names, name)
	}
}

func (v *visitor) oneof(of *part, at unsafe.Pointer) bool {
	variant, wrapper := of.wrapperAt(at)
	if wrapper == nil {
		return false
	}
	if v.matches(variant, spanOf(wrapper, variant.element.size)) {
		v.name(variant.element.members[0].name)
		return true
	}
	return v.value(variant.element, wrapper)
}

// slice visits a list or bytes. The spare capacity counts, because append writes to it.
func (v *visitor) slice(of *part, at unsafe.Pointer) bool {
	first, length, capacity := sliceAt(at)
	if capacity == 0 {
		return false
	}
	if v.matches(of, spanOf(first, capacity*of.element.size)) {
		return true
	}
	if of.element.isLeaf() {
		return false
	}

	for i := range length {
		if v.value(of.element, unsafe.Add(first, i*of.element.size)) {
			return true
		}
	}
	return false
}

func (v *visitor) entries(of *part, at unsafe.Pointer) bool {
	address := *(*unsafe.Pointer)(at)
	if address == nil {
		return false
	}
	if v.matches(of, spanOf(address, 1)) {
		return true
	}
	if of.element.isLeaf() {
		return false
	}

	value := reflect.New(of.element.goType)
	for entry := reflect.NewAt(of.goType, at).Elem().MapRange(); entry.Next(); {
		value.Elem().SetIterValue(entry)
		if v.value(of.element, value.UnsafePointer()) {
			return true
		}
	}
	return false
}

func (v *visitor) extensionsOf(m proto.Message) (found bool) {
	if v.extensions == nil {
		v.extensions = make(parts)
	}
	proto.RangeExtensions(m, func(extension protoreflect.ExtensionType, value any) bool {
		of := v.extensions.of(reflect.TypeOf(value))
		copied := reflect.New(of.goType)
		copied.Elem().Set(reflect.ValueOf(value))
		found = v.value(of, copied.UnsafePointer())
		if found {
			v.name("[" + string(extension.TypeDescriptor().FullName()) + "]")
		}
		return !found
	})
	return found
}

// isLeaf reports whether values of the type refer to no memory that can change.
func (p *part) isLeaf() bool { return p.form == scalarForm || p.form == stringForm }

// merge sorts the spans, and joins those that overlap.
func (r *ranges) merge() {
	r.sort()
	merged := r.spans[:0]
	for _, s := range r.spans {
		last := len(merged) - 1
		if last >= 0 && s.start < merged[last].end {
			merged[last].end = max(merged[last].end, s.end)
		} else {
			merged = append(merged, s)
		}
	}
	r.spans = merged
}

// touches reports whether one of the merged spans has a byte in common with s.
func (r *ranges) touches(s span) bool {
	i := sort.Search(len(r.spans), func(i int) bool { return r.spans[i].end > s.start })
	return i < len(r.spans) && r.spans[i].start < s.end
}
