// Package emptymaps keeps the empty maps of a state across a rollback. Decoding leaves them nil, so a handler or a hook that relies on a
// map from the constructor would panic.
package emptymaps

import (
	"reflect"

	"google.golang.org/protobuf/proto"
)

// mapUse has the sorts of values that a map field has in the messages of a state.
type mapUse uint8

const (
	mapNil mapUse = 1 << iota
	mapEmpty
	mapFilled
)

// Uses has the use of each map field in a state.
type Uses []mapUse

// Uses returns how a state uses its map fields.
func (l *Layout) Uses(state proto.Message) Uses {
	if l.mapFields == 0 {
		return nil
	}
	uses := make(Uses, l.mapFields)
	l.root.eachMap(reflect.ValueOf(state).Elem(), 0, func(i int, m reflect.Value) {
		switch {
		case m.IsNil():
			uses[i] |= mapNil
		case m.Len() == 0:
			uses[i] |= mapEmpty
		default:
			uses[i] |= mapFilled
		}
	})
	return uses
}

// Keep calls restore, which may decode the state again. Decoding leaves empty maps nil, so Keep then makes those
// on which the instance relies. A map that the activation has left nil stays nil, because handlers may take that as a sign
// of the first use. For types of messages that the activation has not seen, the state before restore decides.
// activated has the Uses of the state after the activation, and Keep adds to it.
func (l *Layout) Keep(activated Uses, state proto.Message, restore func() error) error {
	var present Uses
	for i, use := range activated {
		if use == 0 {
			if present == nil {
				present = l.Uses(state)
			}
			activated[i] = present[i] & mapEmpty
		}
	}
	if err := restore(); err != nil || activated == nil {
		return err
	}
	l.root.eachMap(reflect.ValueOf(state).Elem(), 0, func(i int, m reflect.Value) {
		use := activated[i]
		if use == 0 {
			use = present[i]
		}
		if m.IsNil() && (use&mapEmpty != 0 || use&mapNil == 0) {
			// The opaque API of protobuf has unexported fields.
			reflect.NewAt(m.Type(), m.Addr().UnsafePointer()).Elem().Set(reflect.MakeMap(m.Type()))
		}
	})
	return nil
}

// eachMap calls f for each map field in v, with the number of the field counted from 0.
func (p *part) eachMap(v reflect.Value, depth int, f func(int, reflect.Value)) {
	depth++
	if p == nil || !p.hasMaps || depth > maxDepth {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for _, field := range p.fields {
			if field.mapNumber > 0 {
				f(field.mapNumber-1, v.Field(field.index))
			}
			field.eachMap(v.Field(field.index), depth, f)
		}
	case reflect.Pointer:
		if !v.IsNil() {
			p.elem.eachMap(v.Elem(), depth, f)
		}
	case reflect.Interface:
		if !v.IsNil() {
			p.variants[v.Elem().Type()].eachMap(v.Elem(), depth, f)
		}
	case reflect.Slice:
		for i := range v.Len() {
			p.elem.eachMap(v.Index(i), depth, f)
		}
	case reflect.Map:
		for entry := v.MapRange(); p.elem.hasMaps && entry.Next(); {
			p.elem.eachMap(entry.Value(), depth, f)
		}
	}
}
