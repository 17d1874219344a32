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
			w.suspect(closure)
		}
	case strings.Contains(name, ".(*"): // a method value, whose second word is its receiver
		w.receiver(word(unsafe.Add(closure, unsafe.Sizeof(code))), packageOf(name), z)
	case packageOf(name) == w.actor.PkgPath(): // its receiver is a copy, such as of a map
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

// mayCapture reports whether a closure with this name may have been made with the state at hand. That holds for closures of the
// constructor and of the actor's package, unless the function just around them puts the program or a test together.
func mayCapture(closure, constructor, actorPackage string) bool {
	if constructor != "" && strings.HasPrefix(closure, constructor+".") || strings.HasPrefix(closure, "sync.Once") {
		return true
	}
	around := closure[:max(0, strings.LastIndex(closure, "."))]
	if packageOf(closure) != actorPackage || strings.HasPrefix(constructor, around+".") {
		return false
	}
	outer := localName(around)
	for _, prefix := range [...]string{"Test", "Benchmark", "Example", "Fuzz"} {
		if strings.HasPrefix(outer, prefix) {
			return strings.Contains(outer, ".")
		}
	}
	return outer != "main" && outer != "init"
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
