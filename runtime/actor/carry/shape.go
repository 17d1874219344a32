package carry

import (
	"reflect"
	"strings"
	"sync"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/call/stream"
)

// Carrier carries the readers of topics for one kind. The zero value is ready, and it is safe for concurrent use.
type Carrier struct {
	// shapes has a *shape for each reflect.Type that was met, so the types of the program bound it. mu guards additions.
	shapes sync.Map
	mu     sync.Mutex
}

// form is how Carry reads a type.
type form uint8

const (
	formPlain   form = iota // as its reflect.Kind says
	formOpaque              // not at all, because it has no topics and does not lead to the state
	formData                // not at all, but it may lead to the state
	formTopic               // a stream.Topic
	formSyncMap             // a sync.Map
)

// shape is a Go type in an instance.
type shape struct {
	reflect.Type
	kind reflect.Kind
	form form
	// hasLock is true for a struct with such a field. Other goroutines probably use it.
	hasLock   bool
	key, elem *shape
	fields    []shapeField
	reach
}

// reach is what a value of a type can lead to, at any depth.
type reach struct {
	// hasTopics is true if the type leads to a topic by its declaration, and hasChannels if it leads to a channel.
	hasTopics, hasChannels bool
	// isDynamic is true if the type leads to an interface, so that only a value shows whether it has topics.
	isDynamic bool
	// mayShareState is true if a value may point into a state. A successor must not inherit it.
	mayShareState bool
}

type shapeField struct {
	*shape
	index int
}

func (c *Carrier) shapeOf(t reflect.Type) *shape {
	if s, ok := c.shapes.Load(t); ok {
		return s.(*shape)
	}
	c.mu.Lock()
	defer c.mu.Unlock()

	added := make(map[reflect.Type]*shape)
	s := c.build(t, added)
	for changed := true; changed; { // types can contain each other
		changed = false
		for _, s := range added {
			changed = s.inherit() || changed
		}
	}

	for t, s := range added {
		c.shapes.Store(t, s)
	}
	return s
}

// build returns the shape of a type, and puts new shapes into added.
func (c *Carrier) build(t reflect.Type, added map[reflect.Type]*shape) *shape {
	if s, ok := c.shapes.Load(t); ok {
		return s.(*shape)
	}
	if s := added[t]; s != nil {
		return s
	}

	s := &shape{Type: t, kind: t.Kind(), form: formOf(t)}
	added[t] = s
	if s.form != formPlain {
		s.hasTopics = s.form == formTopic
		s.isDynamic = s.form == formSyncMap
		s.mayShareState = s.form == formSyncMap || s.form == formData
		return s
	}

	switch s.kind {
	case reflect.Pointer, reflect.Slice:
		s.elem = c.build(t.Elem(), added)
		s.mayShareState = isScalar(t.Elem())
	case reflect.Map:
		s.key = c.build(t.Key(), added)
		s.elem = c.build(t.Elem(), added)
		s.mayShareState = isScalar(t.Elem())
	case reflect.Array, reflect.Chan:
		s.elem = c.build(t.Elem(), added)
		s.hasChannels = s.kind == reflect.Chan
	case reflect.Func, reflect.UnsafePointer:
		s.mayShareState = true
	case reflect.Interface:
		s.isDynamic = true
		s.mayShareState = true
	case reflect.Struct:
		c.buildFields(s, added)
	}
	return s
}

func (c *Carrier) buildFields(s *shape, added map[reflect.Type]*shape) {
	for field := range s.Fields() {
		t := field.Type
		if s.PkgPath() == "sync/atomic" && t.Kind() == reflect.UnsafePointer && s.Field(0).Type.Kind() == reflect.Array {
			t = s.Field(0).Type.Elem() // an atomic.Pointer declares its type in an empty array
		}
		if t.Size() > 0 {
			s.hasLock = s.hasLock || isLock(t)
			s.fields = append(s.fields, shapeField{c.build(t, added), field.Index[0]})
		}
	}
}

// inherit adds what the parts of s lead to, and reports whether that was new.
func (s *shape) inherit() bool {
	before := s.reach
	add := func(p *shape) {
		if p != nil {
			s.hasTopics = s.hasTopics || p.hasTopics
			s.hasChannels = s.hasChannels || p.hasChannels
			s.isDynamic = s.isDynamic || p.isDynamic
			s.mayShareState = s.mayShareState || p.mayShareState
		}
	}
	add(s.key)
	add(s.elem)
	for _, f := range s.fields {
		add(f.shape)
	}
	return s.reach != before
}

const module = "github.com/cajun-go/cajun"

func formOf(t reflect.Type) form {
	switch path := t.PkgPath(); {
	case t == reflect.TypeFor[stream.Topic]():
		return formTopic
	case t == reflect.TypeFor[sync.Map]():
		return formSyncMap
	case t == reflect.TypeFor[atomic.Value](), isGenerated(t), strings.HasPrefix(path, "google.golang.org/protobuf/"):
		return formData
	case path == module && !strings.HasPrefix(t.Name(), "Topic[") && t.Kind() == reflect.Struct,
		path == module+"/runtime/actor",               // the context of a handler
		path == "context" && t.Kind() == reflect.Func, // it only cancels
		path == "internal/abi":                        // the types in values of package reflect
		return formOpaque
	}
	return formPlain
}

// isGenerated reports whether t is the struct of a generated message, or of a field of a oneof. A struct that embeds a message is none.
func isGenerated(t reflect.Type) bool {
	if t.Kind() != reflect.Struct || t.NumField() == 0 {
		return false
	}
	first := t.Field(0)
	isMessage := first.Name == "state" && strings.HasPrefix(first.Type.PkgPath(), "google.golang.org/protobuf/") &&
		reflect.PointerTo(t).Implements(reflect.TypeFor[proto.Message]())
	return isMessage || first.Tag.Get("protobuf") != ""
}

// isScalar reports whether a scalar field of a message can have the kind of t.
func isScalar(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Bool, reflect.Int32, reflect.Int64, reflect.Uint8, reflect.Uint32, reflect.Uint64, reflect.Float32, reflect.Float64,
		reflect.String:
		return true
	}
	return false
}

func isLock(t reflect.Type) bool {
	locker := reflect.TypeFor[sync.Locker]()
	return t.Implements(locker) || reflect.PointerTo(t).Implements(locker) || t == reflect.TypeFor[*sync.Cond]()
}
