package rpc

import (
	"reflect"
	"runtime"
	"sync"
	"unsafe"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file finds the type of a cause in the running program. The linker lists the pointer to each named type that the program has, for
// reflect.PointerTo. Go promises to keep these two functions, see go.dev/issue/67401.

//go:linkname typelinks reflect.typelinks
func typelinks() (sections []unsafe.Pointer, offsets [][]int32)

//go:linkname toType reflect.toType
func toType(unsafe.Pointer) reflect.Type

// errorTypes returns the error types of the program by their stored names. The type is nil if several have the name, which is possible
// inside of functions.
var errorTypes = sync.OnceValue(func() map[string]reflect.Type {
	types := make(map[string]reflect.Type)
	add := func(t reflect.Type) {
		name := typeName(t)
		if other, isTaken := types[name]; isTaken && other != t {
			t = nil
		}
		types[name] = t
	}

	sections, offsets := typelinks()
	for i, section := range sections {
		for _, offset := range offsets[i] {
			t := toType(unsafe.Add(section, offset))
			if t.Kind() != reflect.Pointer || !hasMethodError(t) {
				continue
			}
			add(t)
			if hasMethodError(t.Elem()) {
				add(t.Elem())
			}
		}
	}
	return types
})

// hasMethodError reports whether values of t can be errors in this program. The linker removes the methods of a type whose values never get
// into an interface.
func hasMethodError(t reflect.Type) (has bool) {
	if t.Kind() == reflect.Interface || !isError(t) {
		return false
	}
	m, _ := t.MethodByName("Error")
	return runtime.FuncForPC(m.Func.Pointer()).Name() != "runtime.unreachableMethod"
}

// lacksType reports whether a cause has a type that programs can ask for, and that this one does not have.
func lacksType(c *statev1.Cause) bool {
	name := nameOf(c)
	if !canMove(name) {
		return false
	}
	_, has := errorTypes()[name]
	return !has
}

// usableType returns the type of a cause, or nil if the program has none or several with its name.
func usableType(c *statev1.Cause) reflect.Type { return errorTypes()[nameOf(c)] }
