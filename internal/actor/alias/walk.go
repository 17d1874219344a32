package alias

import (
	"io"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"unsafe"
)

// zone says how much of some memory a walk may read. Go does not tell a helper of one actor from a dependency that other
// goroutines change. Ranging over a map during a write ends the program, and a slice or an interface can be read half written.
// A single word is always whole.
type zone uint8

const (
	// zoneOwn is the struct of an actor without a lock. The walk reads everything but maps, which it judges by their types.
	zoneOwn zone = iota
	// zoneNear is behind a pointer, without a lock or a channel on the way.
	zoneNear
	// zoneLocked is a struct with a lock or a channel, and all behind it. The walk reads only single words, and
	// judges the rest by its types.
	zoneLocked
	// zoneShared is such a struct of Go or Cajun. Only types that name messages of the state are in doubt there.
	zoneShared
)

const (
	// maxSteps bounds a walk. An instance with more values counts as one with aliases.
	maxSteps = 1 << 17
	// maxSharedSteps is how far a walk goes into each dependency and each part of zoneShared. After that, it follows only pointers whose types lead
	// to messages of the state.
	maxSharedSteps = 128
)

// walk collects the addresses in an instance that may point into its state.
type walk struct {
	*Finder
	root, rootSize uintptr
	// isFull is true if the walk also looks beside locks, at dependencies and functions, and into messages of the state's types.
	isFull bool
	actor  *shape

	// knowledge may be nil. If collects is true, the walk fills anchors. depth counts the pointers to the present value.
	knowledge              *knowledge
	collects, inDependency bool
	anchors                []anchor
	depth                  int

	addresses
	// doubts counts the places where the instance may hold memory of the state, and where the walk cannot look.
	doubts int
	// messages is a checksum of the pointers to messages that each walk reads.
	messages           uintptr
	steps, sharedSteps int
	// The first visits need no map, so that the walk of a usual actor allocates nothing.
	first  [8]visit
	visits int
	later  map[visit]struct{}
}

type visit struct {
	address  uintptr
	shape    *shape
	isLocked bool
}

// run walks an instance.
func (w *walk) run(instance any) {
	v := reflect.ValueOf(instance)
	w.actor = w.shapeOf(v.Type())
	if v.Kind() != reflect.Pointer {
		w.dynamic(instance, zoneNear)
	} else if s := w.actor.elem; !w.isRoot(v.Pointer()) && w.isNew(v.Pointer(), s, zoneOwn) {
		z := zoneOwn
		w.actor = s
		if s.hasLock {
			z = zoneNear
		}
		if s.kind == reflect.Struct {
			w.fields(v.UnsafePointer(), s, z)
		} else {
			w.value(v.UnsafePointer(), s, z)
		}
	}
	slices.Sort(w.list)
}

func (w *walk) isRoot(address uintptr) bool { return address-w.root < w.rootSize }

// isNew reports whether the walk comes to a value for the first time.
func (w *walk) isNew(address uintptr, s *shape, z zone) bool {
	v := visit{address, s, z >= zoneLocked}
	if _, seen := w.later[v]; seen || slices.Contains(w.first[:w.visits], v) {
		return false
	}
	if w.visits < len(w.first) {
		w.first[w.visits] = v
		w.visits++
		return true
	}
	if w.later == nil {
		w.later = make(map[visit]struct{})
	}
	w.later[v] = struct{}{}
	return true
}

// step counts a value, and reports whether the walk may read it.
func (w *walk) step(z zone) bool {
	switch {
	case w.isRemote(z) && !w.isFull:
		return false
	case z == zoneShared || w.inDependency:
		w.sharedSteps++
	default:
		w.sharedSteps = 0
	}
	w.steps++
	if w.steps > maxSteps {
		w.doubts++
	}
	return w.steps <= maxSteps
}

// isRemote reports whether only full walks read the present value.
func (w *walk) isRemote(z zone) bool { return z >= zoneLocked || w.inDependency }

func (w *walk) isTooFar(z zone) bool {
	return (z == zoneShared || w.inDependency) && w.sharedSteps > maxSharedSteps
}

// note records an address that may point to memory of these classes.
func (w *walk) note(p unsafe.Pointer, c classes) {
	if p != nil && c != 0 && !w.isRoot(uintptr(p)) {
		w.list = append(w.list, uintptr(p))
		w.classes = w.classes | c
	}
}

// value walks the value of shape s at p. It returns false if the walk reads nothing more in this zone.
func (w *walk) value(p unsafe.Pointer, s *shape, z zone) bool {
	if !s.opens {
		return true
	}
	if !w.step(z) {
		return false
	}
	switch {
	case s.form == formAtomic:
		w.dynamic((*atomic.Value)(p).Load(), max(z, zoneNear))
	case s.form == formSyncMap:
		w.syncMap((*sync.Map)(p), z)
	case s.kind == reflect.Struct && (s.hasLock || s.hasChannel) && s.isForeign:
		w.fields(p, s, zoneShared)
	case s.kind == reflect.Struct && (s.hasLock || s.hasChannel):
		w.fields(p, s, max(z, zoneLocked))
	case s.kind == reflect.Struct:
		w.fields(p, s, z)
	case s.kind == reflect.Array:
		w.elements(p, s.Len(), s.elem, z)
	case s.kind == reflect.Interface && z >= zoneLocked:
		w.note(word(unsafe.Add(p, unsafe.Sizeof(p))), allClasses)
		if t := reflect.TypeOf(readInterface(p, s.NumMethod() == 0)); z == zoneLocked && t != nil && w.shapeOf(t).hasRoom {
			w.suspect(p) // the type is one word, but the value may belong to another type
		}
	case s.kind == reflect.Interface:
		w.dynamic(readInterface(p, s.NumMethod() == 0), z)
	default:
		w.reference(p, s, z)
	}
	return true
}

// reference walks a value whose first word is an address.
func (w *walk) reference(p unsafe.Pointer, s *shape, z zone) {
	switch target := word(p); s.kind {
	case reflect.Pointer:
		w.pointer(target, s, z)
	case reflect.UnsafePointer:
		w.note(target, s.class)
	case reflect.Func: // Go does not tell what a function has captured, and its name and its place in memory depend on the compiler
		if target != nil && w.isFull && z != zoneShared {
			w.suspect(target)
		}
	case reflect.Chan:
		if s.elem.names && reflect.NewAt(s.Type, copyOf(target)).Elem().Len() > 0 {
			w.doubts++
		}
	case reflect.Map:
		w.note(target, s.class)
		w.table(target, s, z)
	case reflect.Slice:
		w.slice(p, s, z)
	}
}

func (w *walk) slice(p unsafe.Pointer, s *shape, z zone) {
	target := word(p)
	length, capacity := sizes(p)
	if capacity > 0 {
		w.note(target, s.class)
	}
	switch {
	case z >= zoneLocked && s.names:
		w.doubts++
	case capacity == 0 || !s.elem.opens:
	case z < zoneLocked:
		m := w.enter(target)
		w.elements(target, length, s.elem, z)
		w.leave(target, m)
	case z == zoneLocked && s.elem.hasRoom:
		w.suspect(p)
	}
}

func (w *walk) fields(p unsafe.Pointer, s *shape, z zone) {
	for _, f := range s.fields {
		if !w.value(unsafe.Add(p, f.offset), f.shape, z) {
			return
		}
	}
}

func (w *walk) elements(p unsafe.Pointer, n int, s *shape, z zone) {
	for i := 0; s.opens && p != nil && i < n && (s.names || !w.isTooFar(z)) && w.value(unsafe.Add(p, uintptr(i)*s.Size()), s, z); i++ {
	}
}

func (w *walk) pointer(target unsafe.Pointer, s *shape, z zone) {
	if target == nil && z == zoneLocked && (s.isMessage || s.elem.hasRoom) && !w.inDependency {
		w.doubts++ // the undone turn may have emptied a list or a tree
	}
	if target == nil || w.isRoot(uintptr(target)) {
		return
	}
	w.note(target, s.class)
	if s.isMessage && !w.isRemote(z) {
		w.messages += uintptr(target)
	}
	if w.isTooFar(z) && !s.names {
		return
	}
	if s.elem.kind != reflect.Struct {
		z = max(z, zoneLocked) // a lock for it can only be elsewhere
	}
	messages := w.messages
	if s.elem.opens && (w.isFull || (z < zoneLocked && !s.elem.hasLock && !s.isMessage)) && w.isNew(uintptr(target), s.elem, z) {
		m := w.enter(target)
		w.value(target, s.elem, max(z, zoneNear))
		w.leave(target, m)
	}
	if s.isMessage {
		w.messages = messages // so that the checksum is the same in both sorts of walks
	}
}

// dynamic walks the value of an interface.
func (w *walk) dynamic(x any, z zone) {
	if x == nil {
		return
	}
	switch s := w.shapeOf(reflect.TypeOf(x)); {
	case !s.opens:
	case s.kind == reflect.Pointer:
		w.pointer(reflect.ValueOf(x).UnsafePointer(), s, z)
	default:
		own := reflect.New(s.Type)
		own.Elem().Set(reflect.ValueOf(x))
		w.value(own.UnsafePointer(), s, max(z, zoneNear))
	}
}

// table judges a map by its type. It never ranges over it, because another goroutine may write it under a lock that is elsewhere.
// An empty lookup table is in doubt, too, because the undone turn may have removed its last entry.
func (w *walk) table(m unsafe.Pointer, s *shape, z zone) {
	switch {
	case m == nil && z < zoneLocked:
	case s.names && (z >= zoneLocked || w.actor.hasLock):
		w.doubts++ // also in a dependency, because each actor may register a part of its state there
	case s.names:
		if !w.knowledge.isCatalog(m) {
			w.doubts++
			w.collect(anchor{m, mapLength(m)})
		}
	case m == nil || z == zoneShared:
	case s.key.hasRoom || s.elem.hasRoom || (z < zoneLocked && (s.key.fits || s.elem.fits) && mapLength(m) > 0):
		w.suspect(m)
	}
}

// syncMap walks a sync.Map. Behind a pointer, it reads only some entries, so that a large one costs little.
func (w *walk) syncMap(m *sync.Map, z zone) {
	if z != zoneOwn && z != zoneShared {
		w.suspect(unsafe.Pointer(m))
		z = zoneShared
	}
	m.Range(func(key, value any) bool {
		if !w.step(z) || w.isTooFar(z) {
			return false
		}
		if z != zoneOwn && value != nil && w.shapeOf(reflect.TypeOf(value)).names {
			w.doubts++
		}
		w.dynamic(key, z)
		w.dynamic(value, z)
		return true
	})
}

func copyOf(p unsafe.Pointer) unsafe.Pointer { return unsafe.Pointer(&p) }

// The following functions read memory that another goroutine may write. Each word has its old or its new value, as Go's memory
// model says, and both are right for a dependency. So the race detector must not report these reads.

//go:norace
func word(p unsafe.Pointer) unsafe.Pointer { return *(*unsafe.Pointer)(p) }

//go:norace
func sizes(slice unsafe.Pointer) (length, capacity int) {
	return len(*(*[]struct{})(slice)), cap(*(*[]struct{})(slice))
}

//go:norace
func mapLength(m unsafe.Pointer) int { return len(*(*map[int]int)(unsafe.Pointer(&m))) }

//go:norace
func readInterface(p unsafe.Pointer, isEmpty bool) any {
	if isEmpty {
		return *(*any)(p)
	}
	return *(*io.Closer)(p) // all interfaces with methods have the same layout
}
