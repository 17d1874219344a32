package alias

import (
	"reflect"

	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// Watch is what is known about one instance. Only the goroutine that runs the actor uses it.
type Watch struct {
	// maps says which maps of the state the activation has left nil.
	maps []mapUse
	// messages is walk.messages before the present turn.
	messages uintptr
	// pause is the number of the next turns without a walk, and linkPause that of the next changes without a search for links.
	pause, linkPause uint16
	// refers is true if the instance has had an alias. It stays true, because a turn can remove the alias and then be undone.
	refers bool
	// inDoubt is true if a walk could not rule out an alias. It stays true until the Finder has another generation of knowledge.
	inDoubt    bool
	generation uint16
}

// A large instance is not walked before each turn, so that it keeps its speed. The walks read about stepsPerTurn values for each
// turn, or likelyStepsPerTurn if some of the values have types of the state.
const (
	stepsPerTurn       = 32
	likelyStepsPerTurn = 512
)

// searches reports whether the kind leaves it to a search whether an instance stays.
func (f *Finder) searches() bool { return f.undo == cajunv1.Undo_UNDO_UNSPECIFIED }

// Keeps reports whether the kind keeps its instances, whatever they refer to.
func (f *Finder) Keeps() bool { return f.undo == cajunv1.Undo_UNDO_KEEP }

// Watch begins to watch an instance that has just been activated for the actor with this key.
func (f *Finder) Watch(key string, instance any, state proto.Message) Watch {
	watch := Watch{maps: f.mapUses(state)}
	if !f.searches() {
		return watch
	}
	w := f.newWalk(state, true)
	w.collects = true
	w.run(instance)
	f.learn(sample{key, w.anchors})
	watch.update(&w, state)
	if f.hasLinks(state) {
		watch.refers = true
		f.makesLinks.Store(true)
	}
	return watch
}

func (watch *Watch) update(w *walk, state proto.Message) {
	watch.refers, watch.inDoubt, watch.messages, watch.generation = w.found(state), w.doubts > 0, w.messages, w.knowledge.generation()
}

// BeforeTurn looks for aliases that earlier turns have made. The next turn may detach their memory from the state, and then
// nothing would show that it has belonged to it.
func (f *Finder) BeforeTurn(watch *Watch, instance any, state proto.Message) {
	hasLearned := watch.generation != f.known.Load().generation()
	if !f.searches() || watch.refers || (watch.inDoubt && !hasLearned) {
		return
	}
	if watch.pause > 0 && !hasLearned {
		watch.pause--
		return
	}
	w := f.newWalk(state, hasLearned)
	w.run(instance)
	watch.update(&w, state)
	if hasLearned {
		watch.pause = 0
	} else if len(w.list) == 0 {
		watch.pause = uint16(w.steps / stepsPerTurn)
	} else {
		watch.pause = uint16(w.steps / likelyStepsPerTurn)
	}
}

// Refers reports whether an instance may refer to its state by more than the root pointer. Call it before the state is
// decoded again. A message that the turn has put into the instance counts, too, because the turn may have failed
// just after it has taken the message from the state, or just before it would have added it.
func (f *Finder) Refers(watch *Watch, instance any, state proto.Message) bool {
	if !f.searches() {
		return !f.Keeps()
	}
	if !watch.refers && !watch.inDoubt {
		w := f.newWalk(state, true)
		w.run(instance)
		watch.refers = w.doubts > 0 || w.messages != watch.messages || w.found(state) || (f.makesLinks.Load() && f.hasLinks(state))
	}
	return watch.refers || watch.inDoubt
}

// Retire notes an instance that is replaced, so that Watch compares its successor with it. They may share what other actors lack.
func (f *Finder) Retire(key string, instance any, state proto.Message) {
	if !f.searches() {
		return
	}
	w := f.newWalk(state, true)
	w.collects = true
	w.run(instance)
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = sample{key, w.anchors}
}

func (f *Finder) newWalk(state proto.Message, isFull bool) walk {
	root := reflect.ValueOf(state)
	return walk{Finder: f, root: root.Pointer(), rootSize: root.Type().Elem().Size(), isFull: isFull, knowledge: f.known.Load()}
}

// found reports whether the walk has found an alias of the state.
func (w *walk) found(state proto.Message) bool {
	return len(w.list) > 0 && w.layout.root.contains(reflect.ValueOf(state).Elem(), &w.addresses, 0)
}
