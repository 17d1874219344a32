package alias

import (
	"reflect"
	"slices"

	"google.golang.org/protobuf/proto"
)

// hasLinks reports whether a state has one message or map in two places. Decoding makes two of it.
func (l *layout) hasLinks(state proto.Message) bool {
	return l.root.repeats(make(map[uintptr]bool), reflect.ValueOf(state).Elem(), 0)
}

// repeats reports whether v has a message or a map that was seen before.
func (p *part) repeats(seen map[uintptr]bool, v reflect.Value, depth int) bool {
	if depth++; p == nil || p.below == 0 || depth > maxDepth || v.Kind() != reflect.Struct && v.IsNil() {
		return false
	}
	if v.Kind() == reflect.Map || v.Kind() == reflect.Pointer && v.Elem().Kind() == reflect.Struct {
		if seen[v.Pointer()] {
			return true
		}
		seen[v.Pointer()] = true
	}
	switch v.Kind() {
	case reflect.Struct:
		return slices.ContainsFunc(p.fields, func(f partField) bool { return f.repeats(seen, v.Field(f.index), depth) })
	case reflect.Interface:
		return p.variants[v.Elem().Type()].repeats(seen, v.Elem(), depth)
	case reflect.Pointer:
		return p.elem.repeats(seen, v.Elem(), depth)
	}
	return p.elem.below != 0 && anyElement(v, func(e reflect.Value) bool { return p.elem.repeats(seen, e, depth) })
}
