package alias

import (
	"io"
	"runtime"
	"strings"
	"unsafe"
)

// function judges a function value by its name, because Go does not tell what a closure has captured.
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
		if mayCapture(name, w.constructor, w.actor.PkgPath()) {
			w.doubt(closure, allClasses)
		}
	case strings.Contains(name, ".(*"): // a method value, whose second word is its receiver
		w.note(word(unsafe.Add(closure, unsafe.Sizeof(code))), allClasses)
	case isIn(name, w.actor.PkgPath()): // its receiver is a copy, such as of a map
		w.doubt(closure, allClasses)
	}
}

// mayCapture reports whether a closure with this name may have been made with the state at hand. That holds for closures of the
// constructor, and for those of the actor's package, unless their function puts the program or a test together.
func mayCapture(closure, constructor, actorPackage string) bool {
	if constructor != "" && strings.HasPrefix(closure, constructor+".") {
		return true
	}
	if !isIn(closure, actorPackage) {
		return false
	}
	outer, _, _ := strings.Cut(localName(closure), ".")
	if around, _, isLiteral := strings.Cut(localName(constructor), ".func"); isLiteral && strings.HasPrefix(localName(closure), around+".") {
		return false
	}
	for _, prefix := range [...]string{"Test", "Benchmark", "Example", "Fuzz"} {
		if strings.HasPrefix(outer, prefix) {
			return false
		}
	}
	return outer != "main" && outer != "init"
}

// isIn reports whether a function belongs to the package with this path. Names of functions escape the dots in its last element.
func isIn(function, path string) bool {
	return strings.ReplaceAll(strings.TrimSuffix(function, "."+localName(function)), "%2e", ".") == path
}

// localName returns the name of a function without its package.
func localName(function string) string {
	_, local, _ := strings.Cut(function[strings.LastIndex(function, "/")+1:], ".")
	return local
}
