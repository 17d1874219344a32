package alias

import (
	"reflect"
	"slices"
	"unsafe"

	"google.golang.org/protobuf/proto"
)

// Watch is what is known about one instance. Only the goroutine that runs the actor uses it.
type Watch struct {
	// maps says which maps of the state the activation has left nil.
	maps []mapUse
	// messages is walk.messages before the present turn.
	messages uintptr
	// pause is the number of the next turns without a walk.
	pause uint16
	// refers is true if the instance has had an alias. It stays true, because a turn can remove the alias and then be undone.
	refers bool
}

// A large instance is not walked before each turn, so that it keeps its speed. The walks read about stepsPerTurn values for each
// turn, or likelyStepsPerTurn if some of the values have types of the state.
const (
	stepsPerTurn       = 32
	likelyStepsPerTurn = 512
)

// Watch begins to watch an instance that has just been activated.
func (f *Finder) Watch(instance any, state proto.Message) Watch {
	w := f.newWalk(state, true)
	w.run(instance)
	return Watch{maps: f.mapUses(state), messages: w.messages, refers: w.found(state)}
}

// BeforeTurn looks for aliases that earlier turns have made. The next turn may detach their memory from the state, and then
// nothing would show that it has belonged to it.
func (f *Finder) BeforeTurn(watch *Watch, instance any, state proto.Message) {
	if watch.refers {
		return
	}
	if watch.pause > 0 {
		watch.pause--
		return
	}
	w := f.newWalk(state, false)
	w.run(instance)
	if watch.refers, watch.messages = w.found(state), w.messages; len(w.list) == 0 {
		watch.pause = uint16(w.steps / stepsPerTurn)
	} else {
		watch.pause = uint16(w.steps / likelyStepsPerTurn)
	}
}

// Refers reports whether an instance may refer to its state by more than the root pointer. Call it before the state is
// decoded again. A message that the turn has put into the instance counts, too, because the turn may have failed
// just after it has taken the message from the state, or just before it would have added it.
func (f *Finder) Refers(watch *Watch, instance any, state proto.Message) bool {
	if !watch.refers {
		w := f.newWalk(state, true)
		w.run(instance)
		watch.refers = w.messages != watch.messages || w.found(state)
	}
	return watch.refers
}

// maxDependencies bounds what Learn keeps for a kind.
const maxDependencies = 64

// Learn compares an instance with its successor. What is in doubt in both belongs to neither, so it is a dependency, and causes no
// further replacement.
func (f *Finder) Learn(old, next any, state proto.Message) {
	before, after := f.newWalk(state, true), f.newWalk(state, true)
	if after.run(next); len(after.doubted) == 0 {
		return
	}
	before.run(old)
	f.mu.Lock()
	defer f.mu.Unlock()
	var known []unsafe.Pointer
	if earlier := f.dependencies.Load(); earlier != nil {
		known = slices.Clip(*earlier)
	}
	for _, p := range after.doubted[:min(len(after.doubted), maxDependencies)] {
		if len(known) < maxDependencies && slices.Contains(before.doubted, p) && !slices.Contains(known, p) {
			known = append(known, p)
		}
	}
	f.dependencies.Store(&known)
}

func (f *Finder) newWalk(state proto.Message, isFull bool) walk {
	root := reflect.ValueOf(state)
	return walk{Finder: f, root: root.Pointer(), rootSize: root.Type().Elem().Size(), isFull: isFull}
}

// found reports whether the walk has found an alias of the state, or cannot rule one out.
func (w *walk) found(state proto.Message) bool {
	return w.doubts != 0 || len(w.list) > 0 && w.layout.root.contains(reflect.ValueOf(state).Elem(), &w.addresses, 0)
}
