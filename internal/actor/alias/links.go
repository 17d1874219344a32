package alias

import (
	"math"
	"reflect"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// A link is one message, list or map in two places of a state. Decoding makes two of it.

// linkSearch is one search for a link.
type linkSearch struct {
	skipsValues bool
	steps       int
	// fields names the two places of the link that was found.
	fields string
}

// hasLinks reports whether a state has a link.
func (l *layout) hasLinks(state proto.Message) bool { return new(linkSearch).run(l, state) }

// Link returns the Go names of two fields that have the same message, list or map, or "". It leaves out the types of isValue.
func (f *Finder) Link(watch *Watch, state proto.Message) string {
	s := linkSearch{skipsValues: true}
	s.run(f.layout, state)
	watch.linkPause = uint16(min(s.steps/stepsPerTurn, math.MaxUint16))
	return s.fields
}

// IsLinkDue counts a change of the state, and reports whether Link should look at it. A large state is not searched after each
// change, so that its actor keeps its speed.
func (watch *Watch) IsLinkDue() bool {
	if watch.linkPause == 0 {
		return true
	}
	watch.linkPause--
	return false
}

// isValue reports whether programs replace the values of a type as a whole, so that two fields may well share one.
func isValue(t reflect.Type) bool {
	switch t {
	case reflect.TypeFor[*timestamppb.Timestamp](), reflect.TypeFor[*durationpb.Duration](), reflect.TypeFor[*emptypb.Empty]():
		return true
	}
	return false
}

func (s *linkSearch) run(l *layout, state proto.Message) bool {
	return l.root.below != 0 && s.repeats(make(map[uintptr]string), l.root, reflect.ValueOf(state).Elem(), "", 0)
}

// repeats reports whether v, which lies in field, has memory that was seen before.
func (s *linkSearch) repeats(seen map[uintptr]string, p *part, v reflect.Value, field string, depth int) bool {
	k := v.Kind()
	depth++
	if p == nil || p.below == 0 || depth > maxDepth || (k != reflect.Struct && v.IsNil()) {
		return false
	}
	s.steps++
	if s.skipsValues && p.isValue {
		return false
	}
	if k == reflect.Map || (k == reflect.Pointer && v.Elem().Kind() == reflect.Struct) ||
		(k == reflect.Slice && v.Len() > 0 && v.Type().Elem().Kind() != reflect.Uint8) {
		if first, found := seen[v.Pointer()]; found {
			s.fields = first + " and " + field
			return true
		}
		seen[v.Pointer()] = field
	}
	switch k {
	case reflect.Struct:
		return slices.ContainsFunc(p.fields, func(f partField) bool { return s.repeats(seen, f.part, v.Field(f.index), f.name, depth) })
	case reflect.Interface:
		return s.repeats(seen, p.variants[v.Elem().Type()], v.Elem(), field, depth)
	case reflect.Pointer:
		return s.repeats(seen, p.elem, v.Elem(), field, depth)
	}
	return p.elem.below != 0 && anyElement(v, func(e reflect.Value) bool { return s.repeats(seen, p.elem, e, field, depth) })
}
