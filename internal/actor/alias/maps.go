package alias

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

// mapUses returns the use of each map field in a state.
func (l *layout) mapUses(state proto.Message) []mapUse {
	if l.mapFields == 0 {
		return nil
	}
	uses := make([]mapUse, l.mapFields)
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

// KeepMaps calls restore, which may decode the state again. Decoding leaves empty maps nil, so KeepMaps then makes those
// on which the instance relies. A map that the activation has left nil stays nil, because handlers may take that as a sign
// of the first use. For types of messages that the activation has not seen, the state before restore decides.
func (f *Finder) KeepMaps(watch *Watch, state proto.Message, restore func() error) error {
	var present []mapUse
	for i, use := range watch.maps {
		if use == 0 {
			if present == nil {
				present = f.mapUses(state)
			}
			watch.maps[i] = present[i] & mapEmpty
		}
	}
	if err := restore(); err != nil || watch.maps == nil {
		return err
	}
	f.root.eachMap(reflect.ValueOf(state).Elem(), 0, func(i int, m reflect.Value) {
		use := watch.maps[i]
		if use == 0 {
			use = present[i]
		}
		if m.IsNil() && (use&mapEmpty != 0 || use&mapNil == 0) {
			unlocked(m).Set(reflect.MakeMap(m.Type()))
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
	case reflect.Slice, reflect.Map:
		if p.elem.hasMaps {
			anyElement(v, func(e reflect.Value) bool { p.elem.eachMap(e, depth, f); return false })
		}
	}
}
