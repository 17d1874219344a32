package alias

import (
	"io"
	"runtime"
	"strings"
	"unsafe"
)

// function judges a function value. Go does not tell what a closure has captured, and its name depends on the compiler and on inlining.
// So each closure is in doubt unless it is a dependency.
func (w *walk) function(closure unsafe.Pointer, z zone) {
	if closure == nil || !w.isFull || z == zoneShared {
		return
	}
	code := *(*uintptr)(closure)
	if code < uintptr(closure) && uintptr(closure) < uintptr(unsafe.Pointer(&io.EOF)) {
		return // it lies between the program's code and its variables, so it is a constant that has captured nothing
	}
	switch name := runtime.FuncForPC(code).Name(); {
	case !strings.HasSuffix(name, "-fm"):
		w.suspect(closure)
	case strings.Contains(name, ".(*"): // a method value, whose second word is its receiver
		w.receiver(word(unsafe.Add(closure, unsafe.Sizeof(code))), packageOf(name), z)
	case packageOf(name) == w.actor.PkgPath(), !w.isLibrary(packageOf(name)): // its receiver is a copy, such as of a map
		w.suspect(closure)
	}
}

// receiver judges the receiver of a method value, whose type is in the package with this path. Most are dependencies, such as a
// clock. So one that is not beside a lock is in doubt only after instances were compared.
func (w *walk) receiver(p unsafe.Pointer, path string, z zone) {
	switch w.note(p, allClasses); {
	case p == nil || w.isRoot(uintptr(p)) || uintptr(p)-w.self < w.actor.Size() || w.isLibrary(path):
	case z == zoneLocked || w.knowledge != nil:
		w.suspect(p)
	default:
		w.collect(anchor{address: p})
	}
}

// packageOf returns the path of a function's package. Names of functions escape the dots in its last element.
func packageOf(function string) string {
	return strings.ReplaceAll(strings.TrimSuffix(function, "."+localName(function)), "%2e", ".")
}

// localName returns the name of a function without its package.
func localName(function string) string {
	_, local, _ := strings.Cut(function[strings.LastIndex(function, "/")+1:], ".")
	return local
}
