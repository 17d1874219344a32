package alias

import (
	"cmp"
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
	// zoneOwn is the struct of an actor without a lock. The walk reads everything.
	zoneOwn zone = iota
	// zoneNear is behind a pointer, without a lock or a channel on the way. The walk judges maps by their types.
	zoneNear
	// zoneShared is a struct with a lock or a channel, and all behind it. The walk reads only single words.
	zoneShared
)

const (
	// maxSteps bounds a walk. An instance with more values counts as one with aliases.
	maxSteps = 1 << 17
	// maxSharedSteps is how far a walk goes into each part of zoneShared. After that, it follows only pointers whose types lead
	// to messages of the state.
	maxSharedSteps = 128
)

// walk collects the addresses in an instance that may point into its state.
type walk struct {
	*Finder
	root, rootSize uintptr
	// isFull is true if the walk also looks at zoneShared, at functions, and into messages of the state's types.
	isFull bool
	actor  reflect.Type

	addresses
	// doubts has the classes that the instance may hold where the walk cannot look.
	doubts classes
	// doubted has the addresses of these containers and closures.
	doubted []unsafe.Pointer
	// messages is a checksum of the pointers to messages outside of zoneShared.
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
	isShared bool
}

// run walks an instance.
func (w *walk) run(instance any) {
	v := reflect.ValueOf(instance)
	if w.actor = v.Type(); v.Kind() != reflect.Pointer {
		w.dynamic(instance, zoneNear)
	} else if s := w.shapeOf(w.actor).elem; !w.isRoot(v.Pointer()) && w.isNew(v.Pointer(), s, zoneOwn) {
		z := zoneOwn
		if w.actor = s.Type; s.hasLock {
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
	v := visit{address, s, z == zoneShared}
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
	case z != zoneShared:
		w.sharedSteps = 0
	case !w.isFull:
		return false
	default:
		w.sharedSteps++
	}
	if w.steps++; w.steps > maxSteps {
		w.doubts = allClasses
	}
	return w.steps <= maxSteps
}

func (w *walk) isTooFar(z zone) bool { return z == zoneShared && w.sharedSteps > maxSharedSteps }

// note records an address that may point to memory of these classes.
func (w *walk) note(p unsafe.Pointer, c classes) {
	if p != nil && c != 0 && !w.isRoot(uintptr(p)) {
		w.list, w.classes = append(w.list, uintptr(p)), w.classes|c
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
	case s.kind == reflect.Struct && (s.hasLock || s.hasChannel):
		w.fields(p, s, zoneShared)
	case s.kind == reflect.Struct:
		w.fields(p, s, z)
	case s.kind == reflect.Array:
		w.elements(p, s.Len(), s.elem, z)
	case s.kind == reflect.Interface && z == zoneShared:
		w.note(word(unsafe.Add(p, unsafe.Sizeof(p))), allClasses)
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
	case reflect.Func:
		w.function(target, z)
	case reflect.Chan:
		if s.names && reflect.NewAt(s.Type, copyOf(target)).Elem().Len() > 0 {
			w.doubt(target, s.doubts())
		}
	case reflect.Map:
		w.note(target, s.class)
		w.table(p, s, z)
	case reflect.Slice:
		length, capacity := sizes(p)
		if capacity > 0 {
			w.note(target, s.class)
		}
		if z != zoneShared {
			w.elements(target, length, s.elem, z)
		} else if s.names {
			w.doubt(p, s.doubts())
		}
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
	for i := 0; s.opens && p != nil && i < n && !w.isTooFar(z) && w.value(unsafe.Add(p, uintptr(i)*s.Size()), s, z); i++ {
	}
}

func (w *walk) pointer(target unsafe.Pointer, s *shape, z zone) {
	if target == nil || w.isRoot(uintptr(target)) {
		return
	}
	if w.note(target, s.class); s.isMessage && z != zoneShared {
		w.messages += uintptr(target)
	}
	if w.isTooFar(z) && !s.names {
		return
	}
	if s.elem.kind != reflect.Struct {
		z = zoneShared // a lock for it can only be elsewhere
	}
	messages := w.messages
	if s.elem.opens && (w.isFull || z != zoneShared && !s.elem.hasLock && !s.isMessage) && w.isNew(uintptr(target), s.elem, z) {
		w.value(target, s.elem, max(z, zoneNear))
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

// table walks a map. An empty lookup table is in doubt, too, because the undone turn may have removed its last entry.
func (w *walk) table(p unsafe.Pointer, s *shape, z zone) {
	switch m := word(p); {
	case !s.key.opens && !s.elem.opens:
	case z != zoneOwn:
		if s.names || z == zoneNear && (s.key.fits || s.elem.fits) && mapLength(m) > 0 {
			w.doubt(cmp.Or(m, p), s.doubts())
		}
	case mapLength(m) > 0:
		key, elem := reflect.New(s.key.Type), reflect.New(s.elem.Type)
		for entry := reflect.NewAt(s.Type, copyOf(m)).Elem().MapRange(); entry.Next(); {
			key.Elem().SetIterKey(entry)
			elem.Elem().SetIterValue(entry)
			if !w.value(key.UnsafePointer(), s.key, z) || !w.value(elem.UnsafePointer(), s.elem, z) {
				return
			}
		}
	}
}

// doubt notes a container or a closure that the walk cannot read, unless it is known as a dependency.
func (w *walk) doubt(p unsafe.Pointer, c classes) {
	if known := w.dependencies.Load(); known == nil || !slices.Contains(*known, p) {
		w.doubts, w.doubted = w.doubts|c, append(w.doubted, p)
	}
}

// syncMap walks a sync.Map. Behind a pointer it counts as shared, so that a large one costs little.
func (w *walk) syncMap(m *sync.Map, z zone) {
	if z != zoneOwn {
		z = zoneShared
	}
	m.Range(func(key, value any) bool {
		if !w.step(z) || w.isTooFar(z) {
			return false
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
