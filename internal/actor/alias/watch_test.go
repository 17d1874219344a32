package alias_test

import (
	"bytes"
	"container/list"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/actor/alias"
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
	return refersIn(alias.NewFinder(state, 0), "a", instance, state)
}

func refersIn(f *alias.Finder, key string, instance any, state proto.Message) bool {
	w := f.Watch(key, instance, state)
	f.BeforeTurn(&w, instance, state)
	return f.Refers(&w, instance, state)
}

//go:noinline
func renamer(m *item) func(string) { return func(name string) { m.Name = &name } }

// notInlined calls f, whose closures then keep the name of its package.
//
//go:noinline
func notInlined[A, R any](f func(A) R, argument A) R { return f(argument) }

func (h itemHeap) first() *item { return h[0] }

func TestAliasesAreFound(t *testing.T) {
	s := newFile()
	first := s.MessageType[0]
	table := map[string]*item{"x": s.MessageType[0]}
	queue := make(chan *item, 1)
	linked := list.New()
	synced := new(sync.Map)
	pointer := new(atomic.Pointer[item])
	value := new(atomic.Value)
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
		"embedded":             hold(s, struct{ *item }{first}),
		"interface":            hold[any](s, index{table}),
		"array":                hold(s, [2]*item{1: first}),
		"heap":                 hold(s, &itemHeap{first}),
		"converted":            hold(s, (*wrapped)(first)),
		"another message":      hold(s, &descriptorpb.FileDescriptorSet{File: []*file{{Options: s.Options}}}),
		"channel":              hold(s, queue),
		"list":                 hold(s, linked),
		"sync.Map":             hold(s, synced),
		"atomic.Pointer":       hold(s, pointer),
		"atomic.Value":         hold(s, value),
		"view of a message":    hold(s, first.ProtoReflect()),
		"view of a list":       hold(s, s.Options.ProtoReflect().Mutable(s.Options.ProtoReflect().Descriptor().Fields().ByNumber(999)).List()),
		"method value":         hold(s, first.Reset),
		"closure":              hold(s, renamer(first)),
		"closure in a test":    hold(s, func() func() { return func() { first.Reset() } }()),
		"closure of a test":    hold(s, func() { first.Reset() }),
		"closure of a library": hold(s, notInlined(slices.Values[[]*item], s.MessageType)),
		"method of a copy":     struct{ first func() *item }{itemHeap(s.MessageType).first},
		"sync.OnceValue":       hold(s, sync.OnceValue(func() *item { return first })),
		"actor as a value":     holder[*item]{s, first},
		"more than the bound":  hold(s, make([]any, 1<<18)),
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
	s := newFile()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for name, instance := range map[string]any{
		"root":                 hold(s, &struct{ root *file }{s}),
		"field of the root":    hold(s, &s.Dependency),
		"view of the root":     hold(s, s.ProtoReflect()),
		"counters":             hold(s, map[string]int{"a": 1}),
		"own list":             hold(s, []string{"a"}),
		"copies":               hold(s, []*item{{NestedType: []*item{{}}}}),
		"recorder":             hold(s, &guarded[[]string]{value: []string{"a"}}),
		"logger beside a lock": hold(s, &guarded[*slog.Logger]{value: slog.Default()}),
		"readers":              hold(s, map[int]chan *item{1: make(chan *item, 1)}),
		"copy of the state":    hold(s, proto.CloneOf(s)),
		"topics": hold(s, &struct {
			m map[string]*cajun.Topic[*item]
		}{map[string]*cajun.Topic[*item]{"a": {}}}),
		"Self":     hold(s, new(cajun.Self)),
		"database": hold(s, sql.OpenDB(nil)),
		"logger":   hold(s, slog.New(slog.NewTextHandler(t.Output(), nil)).With("a", 1)),
		"client":   hold(s, &http.Client{Transport: http.DefaultTransport}),
		"test":     hold(s, t),
		"context":  hold(s, ctx),
		"cancel":   hold(s, cancel),
		"plugins":  hold(s, &struct{ m map[string]http.Handler }{map[string]http.Handler{"a": http.NewServeMux()}}),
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
		table []*item
		names []string
	}
	for name, c := range map[string]struct{ earlier, undone func(*actor, *file) }{
		"the turn detaches a list": {
			func(a *actor, s *file) { a.names = s.Dependency },
			func(_ *actor, s *file) { s.Dependency = nil }},
		"the turn removes the last entry": {
			func(a *actor, s *file) { a.table = []*item{s.MessageType[0]} },
			func(a *actor, _ *file) { clear(a.table) }},
		"the turn takes a message out": {
			func(*actor, *file) {},
			func(a *actor, s *file) {
				a.table = []*item{s.MessageType[0]}
				s.MessageType = nil
			}},
		"the turn makes the alias": {
			func(*actor, *file) {},
			func(a *actor, s *file) { a.names = s.Dependency }},
	} {
		a := new(actor)
		s := newFile()
		f := alias.NewFinder(s, 0)
		w := f.Watch("a", a, s)
		c.earlier(a, s)
		f.BeforeTurn(&w, a, s)
		c.undone(a, s)
		if !f.Refers(&w, a, s) {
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
	locked := &recorder{seen: map[int]any{}}
	lockless := &struct{ seen map[int]*item }{map[int]*item{}}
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
	f := alias.NewFinder(s, 0)
	other := alias.NewFinder(s, 0)
	f.Watch("b", hold(s, locked), s)
	for range 5000 {
		a := hold(s, locked)
		if refersIn(f, "a", a, s) {
			t.Fatal("a recorder counts as an alias")
		}
		other.Watch("a", hold(s, lockless), s)
		other.Watch("a", hold(s, lockless.seen), s)
		other.Watch("a", hold(s, locked), s)
		f.Carry(hold(s, locked), a, nil)
	}
}

type guarded[T any] struct {
	mu    sync.Mutex
	value T
}

func guard[T any](value T) any { return &guarded[T]{mu: sync.Mutex{}, value: value} }

func (x *index) add(m *item) { x.byName[m.GetName()] = m }

// TestHelpersAreToldFromDependencies has values that a walk cannot read. They are in doubt until a second instance has them.
func TestHelpersAreToldFromDependencies(t *testing.T) {
	s := newFile()
	for name, create := range map[string]func() any{
		"emptied sync.Map": func() any { return new(sync.Map) },
		"emptied list":     func() any { return guard(list.New()) },
		"emptied tree":     func() any { return guard[*chain](nil) },
		"map of lists":     func() any { return guard(map[string][]string{}) },
		"map of pointers":  func() any { return guard(map[string]*string{}) },
		"map of anything":  func() any { return guard(map[string]any{}) },
		"rows":             func() any { return guard([][]string{{"a"}}) },
		"closure":          func() any { return guard(renamer(new(item))) },
		"bare closure":     func() any { return renamer(new(item)) },
		"closures":         func() any { return guard([]func(){s.Reset}) },
		"interface":        func() any { return guard[any](new(index)) },
		"method value":     func() any { return guard(new(index).add) },
		"bare map":         func() any { return map[string]*struct{ tags []string }{} },
		"large":            func() any { return make([]any, 1<<18) },
	} {
		f := alias.NewFinder(s, 0)
		shared := create()
		first := hold(s, shared)
		w := f.Watch("a", first, s)
		if refersIn(f, "b", hold(s, shared), s) {
			t.Errorf("%s: the dependency is in doubt", name)
		}
		f.BeforeTurn(&w, first, s)
		if f.Refers(&w, first, s) {
			t.Errorf("%s: the first instance is still in doubt", name)
		}
		own := hold(s, create())
		if !refersIn(f, "c", own, s) {
			t.Errorf("%s: the helper is not in doubt", name)
		}
		f.Retire("c", own, s)
		if !refersIn(f, "c", hold(s, create()), s) {
			t.Errorf("%s: the successor's helper is not in doubt", name)
		}
	}
}

// TestFunctionsAreInDoubtUntilShared has functions that only their names or addresses would tell from closures.
func TestFunctionsAreInDoubtUntilShared(t *testing.T) {
	s := newFile()
	for name, function := range map[string]any{
		"function":            time.Now,
		"literal":             func() {},
		"method of a helper":  new(index).add,
		"method of a library": list.New().Front,
		"type of a library":   map[string]http.HandlerFunc{"a": http.NotFound},
	} {
		f := alias.NewFinder(s, 0)
		if first, second := refersIn(f, "a", hold(s, function), s), refersIn(f, "b", hold(s, function), s); !first || second {
			t.Errorf("%s: Refers is %v for the first instance, and %v for the second", name, first, second)
		}
	}
}

func TestLinkNamesItsFields(t *testing.T) {
	for want, change := range map[string]func(*file){
		"": func(s *file) { s.Package = s.Name },
		"FileDescriptorProto.MessageType and DescriptorProto.NestedType":  func(s *file) { s.MessageType[1].NestedType = []*item{s.MessageType[0]} },
		"FileDescriptorProto.Dependency and DescriptorProto.ReservedName": func(s *file) { s.MessageType[0].ReservedName = s.Dependency },
	} {
		s := newFile()
		change(s)
		if got := alias.NewFinder(s, 0).Link(new(alias.Watch), s); got != want {
			t.Errorf("the link is %q, want %q", got, want)
		}
	}
}

func TestRegistriesAreNoCatalogs(t *testing.T) {
	bare := map[string]*item{}
	locked := &lockedIndex{byName: map[string]*item{"x": {}}}
	synced := new(sync.Map)
	catalog := map[string]*item{"x": {}}
	for i := range 1000 {
		synced.Store(i, new(descriptorpb.UninterpretedOption_NamePart))
	}
	for name, construct := range map[string]func(string, *file) any{
		"bare":     func(key string, s *file) any { bare[key] = s.MessageType[0]; return bare },
		"locked":   func(_ string, s *file) any { locked.byName["x"] = s.MessageType[0]; return locked },
		"sync.Map": func(key string, s *file) any { synced.Store(key, s.MessageType[0]); return synced },
		"catalog":  func(string, *file) any { return &index{catalog} },
	} {
		f := alias.NewFinder(newFile(), 0)
		for i, key := range []string{"a", "a", "b", "a", "b"} {
			s := newFile()
			if got := refersIn(f, key, hold(s, construct(key, s)), s); got != (name != "catalog" || i < 2) {
				t.Errorf("%s: Refers is %v for instance %d", name, got, i)
			}
		}
	}
}

func TestLinksInTheStateAreAliases(t *testing.T) {
	linked := newFile()
	later := newFile()
	linked.MessageType[1].NestedType = []*item{linked.MessageType[0]}
	f := alias.NewFinder(later, 0)
	a := hold(later, 0)
	w := f.Watch("b", a, later)
	later.MessageType[1] = later.MessageType[0]
	if f.Refers(&w, a, later) {
		t.Error("a link that no constructor would make again counts")
	}
	if !refersIn(f, "a", hold(linked, 0), linked) || !f.Refers(&w, a, later) {
		t.Error("a link is not found")
	}
}

func TestOnlyMapsOfTheActivationAreMadeAgain(t *testing.T) {
	for _, made := range []map[string]*structpb.Value{nil, {}} {
		s := &structpb.Struct{Fields: made}
		f := alias.NewFinder(s, 0)
		w := f.Watch("a", hold(s, 0), s)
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
		f := alias.NewFinder(s, 0)
		w := f.Watch("a", a, s)
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				f.BeforeTurn(&w, a, s)
			}
		})
	}
}
