package stepresult

import (
	"math"
	"math/big"
	"reflect"
	"time"

	"google.golang.org/protobuf/proto"
)

// same reports whether a value has come back as it was. Both are addressable and have one type.
func same(was, back reflect.Value) bool { return new(comparison).same(was, back, false) }

type comparison struct {
	structs
	// seen has the pairs whose comparison has begun, so that cycles end.
	seen map[[2]reference]bool
}

// A reference identifies what a pointer, a map or a slice refers to.
type reference struct {
	address uintptr
	length  int
	of      reflect.Type
}

func referenceOf(v reflect.Value) reference {
	r := reference{address: v.Pointer(), of: v.Type()}
	if v.Kind() == reflect.Slice {
		r.length = v.Len()
	}
	return r
}

// same compares two values. If trusted is true, a type around them answers for their unexported and dropped fields.
func (c *comparison) same(was, back reflect.Value, trusted bool) bool {
	switch was.Kind() {
	case reflect.Struct:
		return c.sameStruct(was, back, trusted)
	case reflect.Array:
		return c.sameElements(was, back, trusted)
	case reflect.Float32, reflect.Float64:
		return sameFloat(was.Float(), back.Float())
	case reflect.Func:
		return was.IsNil() && back.IsNil()
	case reflect.Pointer, reflect.Interface, reflect.Slice, reflect.Map:
		if was.IsNil() || back.IsNil() {
			return was.IsNil() == back.IsNil()
		}
		return c.sameContent(was, back, trusted)
	}
	return was.Equal(back)
}

func (c *comparison) sameContent(was, back reflect.Value, trusted bool) bool {
	if was.Kind() == reflect.Interface {
		return was.Elem().Type() == back.Elem().Type() && c.same(addressable(was.Elem()), addressable(back.Elem()), trusted)
	}
	pair := [2]reference{referenceOf(was), referenceOf(back)}
	if pair[0] == pair[1] || c.seen[pair] {
		return true
	}
	if c.seen == nil {
		c.seen = make(map[[2]reference]bool)
	}
	c.seen[pair] = true
	switch was.Kind() {
	case reflect.Pointer:
		return c.same(was.Elem(), back.Elem(), trusted)
	case reflect.Slice:
		return c.sameElements(was, back, trusted)
	}
	if was.Len() != back.Len() {
		return false
	}
	for key, value := range was.Seq2() {
		other := back.MapIndex(key)
		if !other.IsValid() || !c.same(addressable(value), addressable(other), trusted) {
			return false
		}
	}
	return true
}

func (c *comparison) sameElements(was, back reflect.Value, trusted bool) bool {
	if was.Len() != back.Len() {
		return false
	}
	for i := range was.Len() {
		if !c.same(was.Index(i), back.Index(i), trusted) {
			return false
		}
	}
	return true
}

func (c *comparison) sameStruct(was, back reflect.Value, trusted bool) bool {
	t := was.Type()
	switch {
	case isType[time.Time](t):
		return sameTime(was.Interface().(time.Time), back.Interface().(time.Time))
	case isMessage(t):
		return proto.Equal(messageOf(was), messageOf(back))
	}
	trusted = trusted || (encodesItself(t) && saysEqual(was, back))
	for _, f := range c.fields(t) {
		// A dropped field counts only if the methods of the type carry it.
		if ((f.hidden || f.dropped) && trusted) || (f.dropped && (!encodesItself(t) || f.of(back).IsZero())) {
			continue
		}
		if !c.same(f.of(was), f.of(back), trusted) {
			return false
		}
	}
	return true
}

func sameFloat(a, b float64) bool {
	return math.Float64bits(a) == math.Float64bits(b) || (math.IsNaN(a) && math.IsNaN(b))
}

// sameTime compares the moment and the zone. The local zone is not the same on all nodes, so only its offset counts.
func sameTime(was, back time.Time) bool {
	_, offset := was.Zone()
	_, backOffset := back.Zone()
	zone := was.Location().String()
	return was.Equal(back) && offset == backOffset && (was.Location() == time.Local || zone == "" || zone == back.Location().String())
}

// saysEqual asks the method Equal, Cmp or Compare of a type. For example, a decimal has several forms of one number.
func saysEqual(a, b reflect.Value) (equal bool) {
	if isType[big.Float](a.Type()) { // Cmp ignores the precision, which later calculations use
		return false
	}
	defer recoverAsError(new(error))
	// The names are constants, because the linker otherwise keeps all methods of the program.
	p := a.Addr()
	for _, m := range []reflect.Value{p.MethodByName("Equal"), p.MethodByName("Cmp"), p.MethodByName("Compare")} {
		if !m.IsValid() || m.Type().NumIn() != 1 || m.Type().NumOut() != 1 {
			continue
		}
		for _, other := range []reflect.Value{b, b.Addr()} {
			if m.Type().In(0) == other.Type() {
				answer := m.Call([]reflect.Value{other})[0].Interface()
				return answer == true || answer == 0
			}
		}
	}
	return false
}
