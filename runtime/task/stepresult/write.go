package stepresult

import (
	"bytes"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// maxValues bounds the work for a result whose pointers lead to the same values again and again. No step has room for so many.
const maxValues = 1 << 19

// leaveOut is the advice for parts that are no data.
const leaveOut = `return a struct with only the data that the process needs, or give the field the tag json:"-"`

// A writer converts a value to the exact form.
type writer struct {
	structs
	typeNames
	// open has the references on the path to the present value, and hidden counts the unexported fields on it.
	open          map[reference]bool
	hidden        int
	depth, values int
}

// write returns the node of an addressable value.
func (w *writer) write(v reflect.Value) (node, *refusal) {
	w.depth++
	defer func() { w.depth-- }()
	w.values++
	if w.values > maxValues || w.depth > maxDepth {
		return node{}, refuse("is in a result that is too large or too deep: return where the data are")
	}
	switch t := v.Type(); {
	case isType[time.Time](t):
		return writeTime(v.Interface().(time.Time)), nil
	case isType[*time.Location](t) && !v.IsNil():
		return writeTime(time.Unix(0, 0).In(v.Interface().(*time.Location))), nil
	case isMessage(t):
		return writeMessage(messageOf(v))
	case readsItself(t):
		return w.writeOwn(v)
	}
	return w.writeParts(v, reflect.Value{})
}

// writeOwn prefers the methods of a type, because they outlive changes of its fields. If they lose something, it writes the
// fields. If unexported fields cannot be written, it trusts that the methods keep all that counts.
func (w *writer) writeOwn(v reflect.Value) (node, *refusal) {
	back := reflect.New(v.Type()).Elem()
	b, err := marshalJSON(v.Addr())
	if err != nil || unmarshalJSON(b, back) != nil {
		return w.writeParts(v, reflect.Value{})
	}
	if same(v, back) {
		return leaf(kindJSON, string(b)), nil
	}
	n, refused := w.writeParts(v, back)
	if refused != nil && encodesItself(v.Type()) && new(comparison).same(v, back, true) {
		if again, err := marshalJSON(back.Addr()); err == nil && bytes.Equal(again, b) {
			return leaf(kindJSON, string(b)), nil
		}
	}
	return n, refused
}

// writeParts writes a value without its methods. back is what its methods have kept of it, or invalid.
func (w *writer) writeParts(v, back reflect.Value) (node, *refusal) {
	switch k := v.Kind(); {
	case k == reflect.Bool:
		return leaf(kindBool, strconv.FormatBool(v.Bool())), nil
	case k == reflect.String:
		return leaf(kindString, v.String()), nil
	case v.CanInt():
		return leaf(kindInteger, strconv.FormatInt(v.Int(), 10)), nil
	case v.CanUint() && (k != reflect.Uintptr || w.hidden == 0 || v.IsZero()):
		return leaf(kindInteger, strconv.FormatUint(v.Uint(), 10)), nil
	case v.CanFloat():
		return leaf(kindFloat, strconv.FormatFloat(v.Float(), 'g', -1, v.Type().Bits())), nil
	case v.CanComplex():
		return leaf(kindComplex, strconv.FormatComplex(v.Complex(), 'g', -1, v.Type().Bits())), nil
	case k == reflect.Struct:
		return w.writeStruct(v, back)
	case k == reflect.Array:
		return w.writeList(v)
	case v.IsZero():
		return leaf(kindNil, ""), nil
	case k == reflect.Interface:
		return w.writeTyped(v.Elem())
	case k == reflect.Pointer, k == reflect.Slice, k == reflect.Map:
		return w.writeContent(v)
	}
	return node{}, refuse("is a %v, which is no data: %s", v.Type(), leaveOut)
}

// writeContent writes what a pointer, a slice or a map refers to.
func (w *writer) writeContent(v reflect.Value) (node, *refusal) {
	r := referenceOf(v)
	if w.open[r] {
		return node{}, refuse("refers to a value that contains it, which is a cycle: %s", leaveOut)
	}
	if w.open == nil {
		w.open = make(map[reference]bool)
	}
	w.open[r] = true
	defer delete(w.open, r)
	switch {
	case v.Kind() == reflect.Slice:
		return w.writeList(v)
	case v.Kind() == reflect.Map:
		return w.writeMap(v)
	case w.hidden > 0 && hasMutex(v.Type().Elem()): // to read its maps without the lock could end the program
		return node{}, refuse("is a %v with a lock, which other goroutines may use: %s", v.Type(), leaveOut)
	}
	n, refused := w.write(v.Elem())
	if n.kind == kindNil || n.kind == kindPointer {
		n = branch(kindPointer, n)
	}
	return n, refused
}

func hasMutex(t reflect.Type) bool {
	if t.Kind() == reflect.Struct && !isMessage(t) && !isMutex(t) {
		for f := range t.Fields() {
			if isMutex(f.Type) || (f.Type.Kind() == reflect.Pointer && isMutex(f.Type.Elem())) {
				return true
			}
		}
	}
	return false
}

func (w *writer) writeList(v reflect.Value) (node, *refusal) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return leaf(kindString, string(v.Bytes())), nil
	}
	n := branch(kindList)
	for i := range v.Len() {
		part, refused := w.write(v.Index(i))
		if refused != nil {
			return n, refused.in("[%d]", i)
		}
		n.parts = append(n.parts, part)
	}
	return n, nil
}

func (w *writer) writeMap(v reflect.Value) (node, *refusal) {
	n := branch(kindMap)
	for key, value := range v.Seq2() {
		if key.Kind() == reflect.Pointer || (key.Kind() == reflect.Interface && key.Elem().Kind() == reflect.Pointer) {
			return n, refuse("has pointers as keys, which would point elsewhere in the next run: use values as keys")
		}
		k, refused := w.write(addressable(key))
		if refused != nil {
			return n, refused.in("[a key]")
		}
		part, refused := w.write(addressable(value))
		if refused != nil {
			return n, refused.in("[%.40q]", k.text)
		}
		n.parts = append(n.parts, k, part)
	}
	return n, nil
}

// isHandle reports whether the structs of a package stand for something in this program or machine, such as an open file.
func isHandle(pkg string) bool {
	return slices.Contains([]string{"os", "reflect", "runtime", "sync", "unique", "weak"}, pkg) || strings.HasPrefix(pkg, "internal/")
}

func (w *writer) writeStruct(v, back reflect.Value) (node, *refusal) {
	n := branch(kindStruct)
	t := v.Type()
	if isMutex(t) {
		return n, nil
	}
	if isHandle(t.PkgPath()) || isType[time.Timer](t) || isType[time.Ticker](t) {
		if !v.IsZero() {
			return n, refuse("is a %v, which has a meaning only in this run: %s", t, leaveOut)
		}
		return n, nil
	}
	for _, f := range w.fields(t) {
		if f.dropped && (!back.IsValid() || f.of(back).IsZero()) {
			continue
		}
		before := w.hidden
		if f.hidden {
			w.hidden++
		}
		part, refused := w.write(f.of(v))
		w.hidden = before
		if refused != nil {
			return n, refused.in(".%s", f.name)
		}
		if !f.optional || !part.isZero() || !f.of(v).IsZero() {
			n.parts = append(n.parts, leaf(kindString, f.key), part)
		}
	}
	return n, nil
}

// writeTyped writes the value in an interface.
func (w *writer) writeTyped(v reflect.Value) (node, *refusal) {
	d, ok := w.describe(v.Type())
	if ok {
		n, refused := w.write(addressable(v))
		return branch(kindTyped, d, n), refused
	}
	if _, ok := v.Interface().(error); ok {
		return node{}, refuse("is an error (%v), which errors.Is would not know in the next run: return its text or a code, "+
			"or return it as the error of the step with cajun.Final", v.Type())
	}
	return node{}, refuse("is a %v in an interface, and the next run cannot know this type: declare the type in place of the "+
		"interface, or %s", v.Type(), leaveOut)
}

func writeMessage(m proto.Message) (node, *refusal) {
	d := m.ProtoReflect().Descriptor()
	_, dynamic := m.(*dynamicpb.Message)
	if dynamic && (d == nil || descriptorOf(string(d.FullName())) != d) {
		return node{}, refuse("is a dynamic message whose descriptor is not registered: return the bytes of proto.Marshal")
	}
	b, err := proto.MarshalOptions{AllowPartial: true}.Marshal(m)
	if err != nil {
		return node{}, refuse("is no valid %s (%v): correct the message", d.FullName(), err)
	}
	n := leaf(kindMessage, string(b))
	if stateschema.CheckValues(b, d) != nil {
		n.kind = kindMisfit
	}
	if dynamic {
		n = branch(kindDynamic, leaf(kindString, string(d.FullName())), n)
	}
	return n, nil
}

func writeTime(t time.Time) node {
	integer := func(i int64) node { return leaf(kindInteger, strconv.FormatInt(i, 10)) }
	zone := t.Location().String()
	if t.Location() == time.Local {
		zone = "Local"
	}
	n := branch(kindTime, integer(t.Unix()), integer(int64(t.Nanosecond())), leaf(kindString, zone))
	short, offset := t.Zone()
	start, end := t.ZoneBounds()
	if t.Location() != time.UTC && t.Location() != time.Local && short == zone && start.IsZero() && end.IsZero() {
		n.parts = append(n.parts, integer(int64(offset)))
	}
	return n
}
