package alias

import (
	"reflect"

	"google.golang.org/protobuf/proto"
)

// Owned has the addresses of the messages and maps that decoding has made for a state. Other memory in the state may be shared,
// such as a default value that a constructor has put there, so Revert does not write to it.
type Owned map[uintptr]struct{}

// Owned returns the memory of a state. Call it when the state has just been decoded.
func (f *Finder) Owned(state proto.Message) Owned {
	o := make(Owned)
	o.add(f.root, reflect.ValueOf(state).Elem(), 0)
	return o
}

func (o Owned) add(p *part, v reflect.Value, depth int) {
	if depth++; p == nil || p.below == 0 || depth > maxDepth || v.Kind() != reflect.Struct && v.IsNil() {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for _, f := range p.fields {
			o.add(f.part, v.Field(f.index), depth)
		}
	case reflect.Interface:
		o.add(p.variants[v.Elem().Type()], v.Elem(), depth)
	case reflect.Pointer:
		o[v.Pointer()] = struct{}{}
		o.add(p.elem, v.Elem(), depth)
	case reflect.Map, reflect.Slice:
		if o[v.Pointer()] = (struct{}{}); p.elem.below != 0 {
			anyElement(v, func(e reflect.Value) bool { o.add(p.elem, e, depth); return false })
		}
	}
}

func (o Owned) has(address uintptr) bool {
	_, ok := o[address]
	return ok
}

// Revert gives a state the values of want again, after a constructor or a hook has changed it. It changes the state in
// place, so that the aliases of the instance stay valid. A change stays if the instance may refer to memory that would leave
// the state, because writes to this memory would be lost. Revert takes parts of want.
func (f *Finder) Revert(instance any, state, want proto.Message, owned Owned) {
	r := reverting{walk: f.newWalk(state, true), owned: owned}
	r.inState = f.Owned(state) // an alias of a message does not hold the parts of the message
	r.run(instance)
	r.revert(f.root, reflect.ValueOf(state).Elem(), reflect.ValueOf(want).Elem())
}

type reverting struct {
	walk
	owned Owned
}

// revert sets v to want. Both have an address.
func (r *reverting) revert(p *part, v, want reflect.Value) {
	v, want = unlocked(v), unlocked(want)
	switch k := v.Kind(); {
	case k == reflect.Struct:
		for _, f := range p.fields {
			r.revert(f.part, v.Field(f.index), want.Field(f.index))
		}
	case isEqual(v, want):
	case k == reflect.Pointer && !v.IsNil() && !want.IsNil() && r.owned.has(v.Pointer()):
		r.revert(p.elem, v.Elem(), want.Elem())
	case k == reflect.Map && !v.IsNil() && (r.owned.has(v.Pointer()) || r.hit(v.Pointer(), 1)):
		r.revertMap(p, v, want)
	case k == reflect.Slice && v.Len() > want.Len() && isEqual(v.Slice(0, want.Len()), want):
		if !r.hit(v.Pointer(), 1) && !r.holds(p, v.Slice(want.Len(), v.Len())) {
			v.Set(v.Slice3(0, want.Len(), want.Len()))
		}
	case r.holds(p, v):
	case k == reflect.Map && want.IsNil():
		v.Set(reflect.MakeMap(v.Type()))
	default:
		v.Set(want)
	}
}

func (r *reverting) revertMap(p *part, v, want reflect.Value) {
	for _, key := range v.MapKeys() {
		if !want.MapIndex(key).IsValid() && !r.holds(p.elem, v.MapIndex(key)) {
			v.SetMapIndex(key, reflect.Value{})
		}
	}
	for entry := want.MapRange(); entry.Next(); {
		value := entry.Value()
		if present := v.MapIndex(entry.Key()); present.IsValid() {
			value = addressable(present)
			r.revert(p.elem, value, addressable(entry.Value()))
		}
		v.SetMapIndex(entry.Key(), value)
	}
}

// holds reports whether the instance may refer to the memory that v points to. Memory that the instance cannot reach by
// its type is not in doubt.
func (r *reverting) holds(p *part, v reflect.Value) bool {
	mayBeInTable := r.doubts&p.below != 0 && !v.IsZero() && (v.Kind() != reflect.Slice || p.elem.below != 0)
	return mayBeInTable || p.contains(v, &r.addresses, 0)
}

// isEqual reports whether two values of a field have the same contents.
func isEqual(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Pointer, reflect.Interface:
		if a.IsNil() || b.IsNil() {
			return a.IsNil() == b.IsNil()
		}
		if m, ok := a.Interface().(proto.Message); ok {
			return proto.Equal(m, b.Interface().(proto.Message))
		}
		return a.Elem().Type() == b.Elem().Type() && isEqual(a.Elem(), b.Elem())
	case reflect.Struct: // the wrapper of a oneof's field
		return isEqual(unlocked(a.Field(0)), unlocked(b.Field(0)))
	case reflect.Slice, reflect.Map:
		if a.Len() != b.Len() {
			return false
		}
		for key, value := range a.Seq2() {
			if a.Kind() == reflect.Slice && !isEqual(value, b.Index(int(key.Int()))) ||
				a.Kind() == reflect.Map && (!b.MapIndex(key).IsValid() || !isEqual(value, b.MapIndex(key))) {
				return false
			}
		}
		return true
	}
	return a.Equal(b)
}

// unlocked returns a value with an address in a form that can be set, also if it is an unexported field.
func unlocked(v reflect.Value) reflect.Value {
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
}

// addressable returns a copy of v that has an address.
func addressable(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}
