package alias

import (
	"maps"
	"unsafe"
)

// Memory that two instances of a kind reach is a dependency. Memory that only one reaches is its own helper.

const (
	// maxDependencies bounds the addresses that a walk collects, and those that a Finder keeps.
	maxDependencies = 256
	// maxAnchorDepth is the number of pointers behind which a walk still collects addresses.
	maxAnchorDepth = 6
)

// anchor is memory that an instance reaches, and that may be a dependency.
type anchor struct {
	address unsafe.Pointer
	// length is that of a map whose type names messages of the state. It is 0 for other memory.
	length int
}

// sample has the anchors of one instance. It keeps their memory, so that no other instance gets the same addresses.
type sample struct {
	key     string
	anchors []anchor
}

// knowledge is what the comparisons of instances have shown. It does not change.
type knowledge struct {
	// shared has the length of each dependency's anchor, or -1 if that has changed.
	shared map[unsafe.Pointer]int
}

// generation changes with each new dependency. It is 0 before the first comparison.
func (k *knowledge) generation() uint16 {
	if k == nil {
		return 0
	}
	return uint16(1 + len(k.shared))
}

// isCatalog reports whether a map of messages is shared and has never been seen to change. A map into which actors put parts of
// their states grows with each actor.
func (k *knowledge) isCatalog(m unsafe.Pointer) bool {
	return k != nil && mapLength(m) > 0 && k.shared[m] == mapLength(m)
}

// learn compares a new instance with the one before it.
func (f *Finder) learn(next sample) {
	if len(next.anchors) == 0 {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	last := f.last
	known := f.known.Load()
	f.last = next
	if last.anchors == nil {
		return
	}
	if known == nil {
		known = &knowledge{shared: make(map[unsafe.Pointer]int)}
	}
	for _, a := range next.anchors {
		for _, b := range last.anchors {
			if a.address != b.address || (a.length > 0 && a.length == b.length && next.key == last.key) {
				continue // the successor may have overwritten the entry of its own actor
			}
			if a.length != b.length {
				a.length = -1
			}
			if old, found := known.shared[a.address]; (found && old > 0 && a.length < 0) || (!found && len(known.shared) < maxDependencies) {
				known = &knowledge{shared: maps.Clone(known.shared)}
				known.shared[a.address] = a.length
			}
		}
	}
	f.known.Store(known)
}

// mark is the state of a walk before it enters some memory.
type mark struct {
	doubts, steps int
	inDependency  bool
}

// enter begins the walk of the memory at p.
func (w *walk) enter(p unsafe.Pointer) mark {
	m := mark{w.doubts, w.steps, w.inDependency}
	w.depth++
	if !w.inDependency && w.knowledge != nil {
		_, w.inDependency = w.knowledge.shared[p]
	}
	return m
}

// leave ends the walk of the memory at p. That is an anchor if a field points to it, or if it has caused doubts or much work.
func (w *walk) leave(p unsafe.Pointer, m mark) {
	if !w.inDependency && w.depth <= maxAnchorDepth && (w.depth == 1 || w.doubts > m.doubts || w.steps-m.steps > maxSharedSteps) {
		w.collect(anchor{address: p})
	}
	w.depth = w.depth - 1
	w.inDependency = m.inDependency
}

func (w *walk) collect(a anchor) {
	if w.collects && len(w.anchors) < maxDependencies {
		w.anchors = append(w.anchors, a)
	}
}

// suspect notes memory that the walk cannot read, and that has room for the state. It is in doubt unless it is a dependency.
func (w *walk) suspect(p unsafe.Pointer) {
	m := w.enter(p)
	if !w.inDependency {
		w.doubts++
	}
	w.leave(p, m)
}
