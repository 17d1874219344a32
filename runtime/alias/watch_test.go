package alias_test

import (
	"bytes"
	"container/list"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/alias"
)

type (
	file = descriptorpb.FileDescriptorProto
	item = descriptorpb.DescriptorProto
)

// newFile returns a state with lists, bytes, optional fields and messages.
func newFile() *file {
	return &file{Name: new("f"), Dependency: []string{"a", "b", "c"}, MessageType: []*item{{Name: new("x")}, {Name: new("y")}},
		Options: &descriptorpb.FileOptions{UninterpretedOption: []*descriptorpb.UninterpretedOption{{StringValue: []byte("bytes")}}}}
}

// holder is an actor with one field besides its state.
type holder[T any] struct {
	state proto.Message
	field T
}

func hold[T any](state proto.Message, field T) any { return &holder[T]{state, field} }

type (
	index       struct{ byName map[string]*item }
	lockedIndex struct {
		mu     sync.Mutex
		byName map[string]*item
	}
	itemHeap []*item
	wrapped  item
)

// chain is a dependency with many values.
type chain struct {
	next  *chain
	value any
}

func newChain(n int) (c *chain) {
	for range n {
		c = &chain{next: c, value: n}
	}
	return c
}

func refers(instance any, state proto.Message) bool {
	f := alias.NewFinder(state, nil)
	w := f.Watch(instance, state)
	f.BeforeTurn(&w, instance, state)
	return f.Refers(&w, instance, state)
}

//go:noinline
func renamer(m *item) func(string) { return func(name string) { m.Name = &name } }

func TestAliasesAreFound(t *testing.T) {
	s := newFile()
	first, table := s.MessageType[0], map[string]*item{"x": s.MessageType[0]}
	queue, linked, synced, pointer, value := make(chan *item, 1), list.New(), new(sync.Map), new(atomic.Pointer[item]), new(atomic.Value)
	queue <- first
	linked.PushBack(first)
	synced.Store("x", first)
	pointer.Store(first)
	value.Store(first)
	for name, instance := range map[string]any{
		"message":            hold(s, s.Options),
		"slice":              hold(s, s.MessageType),
		"part of a slice":    hold(s, s.Dependency[1:2]),
		"element":            hold(s, &s.Dependency[2]),
		"bytes":              hold(s, s.Options.UninterpretedOption[0].StringValue[2:]),
		"buffer":             hold(s, bytes.NewBuffer(s.Options.UninterpretedOption[0].StringValue)),
		"optional field":     hold(s, s.Name),
		"field of a message": hold(s, &first.ReservedName),
		"table":              hold(s, table),
		"set":                hold(s, map[*item]bool{first: true}),
		"table of anything":  hold(s, map[string]any{"x": first}),
		"helper":             hold(s, &struct{ deep []*index }{[]*index{{table}}}),
		"helper of anything": hold(s, &struct{ m map[int]any }{map[int]any{1: first}}),
		"helper with a lock": hold(s, &lockedIndex{mu: sync.Mutex{}, byName: table}),
		"behind a large dependency": hold(s, &struct {
			sync.Mutex
			large *chain
			index *index
		}{large: newChain(1000), index: &index{table}}),
		"embedded":            hold(s, struct{ *item }{first}),
		"interface":           hold[any](s, index{table}),
		"array":               hold(s, [2]*item{1: first}),
		"heap":                hold(s, &itemHeap{first}),
		"converted":           hold(s, (*wrapped)(first)),
		"another message":     hold(s, &descriptorpb.FileDescriptorSet{File: []*file{{Options: s.Options}}}),
		"channel":             hold(s, queue),
		"list":                hold(s, linked),
		"sync.Map":            hold(s, synced),
		"atomic.Pointer":      hold(s, pointer),
		"atomic.Value":        hold(s, value),
		"view of a message":   hold(s, first.ProtoReflect()),
		"view of a list":      hold(s, s.Options.ProtoReflect().Mutable(s.Options.ProtoReflect().Descriptor().Fields().ByNumber(999)).List()),
		"method value":        hold(s, first.Reset),
		"closure":             hold(s, renamer(first)),
		"actor as a value":    holder[*item]{s, first},
		"more than the bound": hold(s, make([]any, 1<<18)),
	} {
		if !refers(instance, s) {
			t.Errorf("%s: the alias is not found", name)
		}
	}
	inner := &structpb.ListValue{}
	tree := &structpb.Struct{Fields: map[string]*structpb.Value{"list": structpb.NewListValue(inner)}}
	type named map[string]*structpb.Value
	if !refers(hold(tree, inner), tree) || !refers(hold(tree, named(tree.Fields)), tree) {
		t.Error("a message in a oneof, or a map with a type of its own, is not found")
	}
}

func TestOtherFieldsAreNoAliases(t *testing.T) {
	s, calls := newFile(), 0
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for name, instance := range map[string]any{
		"root":              hold(s, &struct{ root *file }{s}),
		"field of the root": hold(s, &s.Dependency),
		"view of the root":  hold(s, s.ProtoReflect()),
		"counters":          hold(s, map[string]int{"a": 1}),
		"own list":          hold(s, []string{"a"}),
		"copies":            hold(s, map[string]*item{"x": {NestedType: []*item{{}}}}),
		"copy of the state": hold(s, proto.CloneOf(s)),
		"topics": hold(s, &struct {
			m map[string]*cajun.Topic[*item]
		}{map[string]*cajun.Topic[*item]{"a": {}}}),
		"Self": hold(s, new(cajun.Self)),
		"large dependency": hold(s, &struct {
			sync.Mutex
			large *chain
		}{large: newChain(1 << 18)}),
		"database":     hold(s, sql.OpenDB(nil)),
		"logger":       hold(s, slog.New(slog.NewTextHandler(t.Output(), nil)).With("a", 1)),
		"client":       hold(s, &http.Client{Transport: http.DefaultTransport}),
		"test":         hold(s, t),
		"context":      hold(s, ctx),
		"function":     hold(s, time.Now),
		"closure":      hold(s, func() { calls++ }),
		"method value": hold(s, t.Name),
		"plugins":      hold(s, &struct{ m map[string]http.Handler }{map[string]http.Handler{"a": http.NewServeMux()}}),
	} {
		if refers(instance, s) {
			t.Errorf("%s counts as an alias", name)
		}
		if h, ok := instance.(*holder[*sql.DB]); ok {
			h.field.Close()
		}
	}
}

// TestAliasesOfTurnsAreFound has aliases that the state no longer shows when the turn is undone.
func TestAliasesOfTurnsAreFound(t *testing.T) {
	type actor struct {
		table map[string]*item
		names []string
	}
	for name, c := range map[string]struct{ earlier, undone func(*actor, *file) }{
		"the turn detaches a list": {
			func(a *actor, s *file) { a.names = s.Dependency },
			func(_ *actor, s *file) { s.Dependency = nil }},
		"the turn removes the last entry": {
			func(a *actor, s *file) { a.table["x"] = s.MessageType[0] },
			func(a *actor, _ *file) { clear(a.table) }},
		"the turn takes a message out": {
			func(*actor, *file) {},
			func(a *actor, s *file) { a.table["x"], s.MessageType = s.MessageType[0], nil }},
		"the turn makes the alias": {
			func(*actor, *file) {},
			func(a *actor, s *file) { a.names = s.Dependency }},
	} {
		a, s := &actor{table: make(map[string]*item)}, newFile()
		f := alias.NewFinder(s, nil)
		w := f.Watch(a, s)
		c.earlier(a, s)
		f.BeforeTurn(&w, a, s)
		if c.undone(a, s); !f.Refers(&w, a, s) {
			t.Errorf("%s: the alias is not found", name)
		}
	}
}

// TestBusyDependenciesAreSafe ends the program, or fails with -race, if a walk reads what another goroutine writes.
func TestBusyDependenciesAreSafe(t *testing.T) {
	type recorder struct {
		mu     sync.Mutex
		seen   map[int]any
		events []any
		names  []string
		last   any
	}
	locked, lockless := &recorder{seen: map[int]any{}}, &struct{ seen map[int]*item }{map[int]*item{}}
	var writer sync.WaitGroup
	var done atomic.Bool
	writer.Go(func() {
		for i := 0; !done.Load(); i = (i + 1) % 100 {
			locked.mu.Lock()
			locked.seen[i], locked.events, locked.names = i, append(locked.events[:i:i], i), []string{"a"}
			locked.last = []any{i, "text", &index{}}[i%3]
			locked.mu.Unlock()
			lockless.seen[i] = new(item)
		}
	})
	defer writer.Wait()
	defer done.Store(true)
	s := newFile()
	f := alias.NewFinder(s, nil)
	for range 20_000 {
		a := hold(s, locked)
		if w := f.Watch(a, s); f.Refers(&w, a, s) {
			t.Fatal("a recorder counts as an alias")
		}
		f.Watch(hold(s, lockless), s)
		f.Carry(hold(s, locked), a, nil)
	}
}

func TestSharedTableIsLearned(t *testing.T) {
	s, catalog := newFile(), &index{map[string]*item{"x": {}}}
	f := alias.NewFinder(s, nil)
	f.Learn(hold(s, catalog), hold(s, catalog), s)
	own := &index{maps.Clone(catalog.byName)}
	f.Learn(hold(s, &index{maps.Clone(catalog.byName)}), hold(s, own), s)
	for helper, want := range map[*index]bool{catalog: false, own: true} {
		a := hold(s, helper)
		if w := f.Watch(a, s); f.Refers(&w, a, s) != want {
			t.Errorf("Refers is %v for the table that is shared: %v", !want, helper == catalog)
		}
	}
}

func TestOnlyMapsOfTheActivationAreMadeAgain(t *testing.T) {
	for _, made := range []map[string]*structpb.Value{nil, {}} {
		s := &structpb.Struct{Fields: made}
		f := alias.NewFinder(s, nil)
		w := f.Watch(hold(s, 0), s)
		s.Fields = map[string]*structpb.Value{"undone": {}}
		if err := f.KeepMaps(&w, s, func() error { return proto.Unmarshal(nil, s) }); err != nil || (s.Fields == nil) != (made == nil) {
			t.Errorf("the map %#v of the activation is %#v after an undo: %v", made, s.Fields, err)
		}
	}
}

func BenchmarkBeforeTurn(b *testing.B) {
	s := newFile()
	type dependencies struct {
		log    *slog.Logger
		client *http.Client
		now    func() time.Time
		topic  *cajun.Topic[*item]
	}
	copies := make(map[string]*item)
	for i := range 100 {
		copies[fmt.Sprint(i)] = &item{}
	}
	for name, a := range map[string]any{"state": &struct{ s *file }{s}, "copies": hold(s, copies),
		"dependencies": hold(s, dependencies{slog.Default(), &http.Client{Transport: http.DefaultTransport}, time.Now, nil})} {
		f := alias.NewFinder(s, nil)
		w := f.Watch(a, s)
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				f.BeforeTurn(&w, a, s)
			}
		})
	}
}
