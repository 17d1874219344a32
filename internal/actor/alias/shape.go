package alias

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/call/stream"
)

// Finder inspects the instances of one kind. It is safe for concurrent use.
type Finder struct {
	*layout
	// shapes has a *shape for each reflect.Type that was met, so the types of the program bound it. mu guards additions.
	shapes sync.Map
	mu     sync.Mutex
	// undo is the option of the kind. If it is set, no instance is searched.
	undo cajunv1.Undo
	// known is nil until two instances were compared. last is the latest instance, and mu guards it.
	known atomic.Pointer[knowledge]
	last  sample
	// makesLinks is true if an activation has left one part in two places of its state.
	makesLinks atomic.Bool
}

// NewFinder returns a Finder for a kind whose states have the type of this generated message. undo is the option of the kind.
func NewFinder(state proto.Message, undo cajunv1.Undo) *Finder {
	return &Finder{layout: newLayout(state), undo: undo}
}

const module = "github.com/cajun-go/cajun"

// isPlatform reports whether a package belongs to Cajun, or to those parts of Go whose values actors often hold. Nothing is known
// about other packages, so their types count as the program's own.
func isPlatform(path string) bool {
	switch first, _, _ := strings.Cut(path, "/"); first {
	case "bufio", "bytes", "compress", "context", "crypto", "database", "encoding", "hash", "html", "internal", "io", "log", "math", "net",
		"os", "reflect", "regexp", "runtime", "strings", "sync", "syscall", "testing", "text", "time":
		return true
	}
	return strings.HasPrefix(path, protobufModule) || (strings.HasPrefix(path+"/", module+"/") && !strings.HasSuffix(path, "_test"))
}

// form is how a walk reads a type.
type form uint8

const (
	formPlain   form = iota // as its reflect.Kind says
	formOpaque              // not at all, because it cannot write to a state
	formTopic               // a stream.Topic
	formSyncMap             // a sync.Map
	formAtomic              // an atomic.Value
)

// shape is a Go type in an instance.
type shape struct {
	reflect.Type
	kind reflect.Kind
	form form
	// class has the classes of the state's memory that a value of the type can point to itself.
	class classes
	// isMessage is true for a pointer to a message of a type that occurs below the root of the state.
	isMessage bool
	// hasLock and hasChannel are true for a struct with such a field. Other goroutines probably use it.
	hasLock, hasChannel bool
	// isForeign is true for a type of Go or Cajun that is no container. The program does not put its state there.
	isForeign bool
	key, elem *shape
	fields    []shapeField
	reach
}

// reach is what a value of a type can lead to, at any depth.
type reach struct {
	// opens is true if a walk may find something. The other fields decide about containers that a walk must not read.
	opens bool
	// names is true if the type leads to a message of the state by its declaration.
	names bool
	// fits is true if the type has room for memory of the state, outside of structs with locks.
	fits bool
	// hasRoom is true if the program's types and containers have room for it, also beside locks and in functions.
	hasRoom bool
	// hasTopics is true if the type leads to a topic by its declaration, and hasChannels if it leads to a channel.
	hasTopics, hasChannels bool
}

type shapeField struct {
	*shape
	index  int
	offset uintptr
}

func (f *Finder) shapeOf(t reflect.Type) *shape {
	if s, ok := f.shapes.Load(t); ok {
		return s.(*shape)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	added := make(map[reflect.Type]*shape)
	s := f.build(t, added)
	for changed := true; changed; { // types can contain each other
		changed = false
		for _, s := range added {
			changed = s.inherit() || changed
		}
	}
	for t, s := range added {
		f.shapes.Store(t, s)
	}
	return s
}

// build returns the shape of a type, and puts new shapes into added.
func (f *Finder) build(t reflect.Type, added map[reflect.Type]*shape) *shape {
	if s, ok := f.shapes.Load(t); ok {
		return s.(*shape)
	}
	if s := added[t]; s != nil {
		return s
	}
	s := &shape{Type: t, kind: t.Kind(), form: formOf(t)}
	s.isForeign = isPlatform(t.PkgPath()) && !strings.Contains(t.Name(), "[")
	added[t] = s
	if s.form != formPlain {
		s.opens = s.form == formSyncMap || s.form == formAtomic
		s.hasTopics = s.form == formTopic
		s.hasRoom = s.opens
		return s
	}
	switch s.kind {
	case reflect.Pointer, reflect.Slice:
		s.class, s.elem = f.classOf(t.Elem()), f.build(t.Elem(), added)
		if t.Elem().Name() == "messageState" && s.elem.form == formOpaque { // the result of ProtoReflect points to its message
			s.class = allClasses
		}
		s.isMessage = s.kind == reflect.Pointer && s.elem.kind == reflect.Struct && s.class != 0
	case reflect.Map:
		s.class, s.key, s.elem = f.classOf(t), f.build(t.Key(), added), f.build(t.Elem(), added)
	case reflect.Array, reflect.Chan:
		s.elem = f.build(t.Elem(), added)
		s.hasChannels = s.kind == reflect.Chan
	case reflect.UnsafePointer:
		s.class = allClasses
	case reflect.Func:
		s.opens = true
		s.hasRoom = true
	case reflect.Interface:
		s.opens = true
		s.fits = t.NumMethod() == 0 || slices.ContainsFunc(f.messages, func(m reflect.Type) bool { return reflect.PointerTo(m).Implements(t) })
		s.hasRoom = s.fits || (!s.isForeign && t != reflect.TypeFor[error]())
	case reflect.Struct:
		f.buildFields(s, added)
	}
	if s.class != 0 {
		s.opens = true
		s.fits = true
		s.hasRoom = true
		s.names = s.isMessage
	}
	return s
}

func (f *Finder) buildFields(s *shape, added map[reflect.Type]*shape) {
	for _, field := range dataFields(s.Type) {
		t := field.Type
		if s.PkgPath() == "sync/atomic" && t.Kind() == reflect.UnsafePointer && s.Field(0).Type.Kind() == reflect.Array {
			t = s.Field(0).Type.Elem() // an atomic.Pointer declares its type in an empty array
		}
		if t.Size() > 0 {
			s.hasLock, s.hasChannel = s.hasLock || isLock(t), s.hasChannel || t.Kind() == reflect.Chan
			s.fields = append(s.fields, shapeField{f.build(t, added), field.Index[0], field.Offset})
		}
	}
}

// inherit adds what the parts of s lead to, and reports whether that was new.
func (s *shape) inherit() bool {
	before := s.reach
	add := func(p *shape) {
		if p != nil {
			s.opens = s.opens || p.opens
			s.hasTopics = s.hasTopics || p.hasTopics
			s.hasChannels = s.hasChannels || p.hasChannels
			if s.kind == reflect.Chan {
				return // its values leave it, so a table of channels is no lookup table
			}
			s.hasRoom = s.hasRoom || (p.hasRoom && !(s.isForeign && s.kind == reflect.Struct))
			s.names = s.names || (p.names && !isMessage(s.Type)) // a request with the same parts as the state is no lookup table
			s.fits = s.fits || (p.fits && !s.hasLock && !s.hasChannel)
		}
	}
	add(s.key)
	add(s.elem)
	for _, f := range s.fields {
		add(f.shape)
	}
	return s.reach != before
}

func formOf(t reflect.Type) form {
	switch path := t.PkgPath(); {
	case t == reflect.TypeFor[stream.Topic]():
		return formTopic
	case t == reflect.TypeFor[sync.Map]():
		return formSyncMap
	case t == reflect.TypeFor[atomic.Value]():
		return formAtomic
	case path == module && !strings.HasPrefix(t.Name(), "Topic[") && t.Kind() == reflect.Struct,
		path == module+"/internal/actor",              // the context of a handler
		path == "context" && t.Kind() == reflect.Func, // it only cancels
		path == "internal/abi",                        // the types in values of package reflect
		strings.HasPrefix(path, protobufModule+"internal/") && t.Name() != "mapReflect" && t.Name() != "listReflect":
		return formOpaque
	}
	return formPlain
}

func isLock(t reflect.Type) bool {
	locker := reflect.TypeFor[sync.Locker]()
	return t.Implements(locker) || reflect.PointerTo(t).Implements(locker) || t == reflect.TypeFor[*sync.Cond]()
}
