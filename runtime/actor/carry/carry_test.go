package carry_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/actor/carry"
)

type (
	item  = wrapperspb.StringValue
	topic = cajun.Topic[*item]
	room  struct {
		item  *item
		topic topic
	}
	// station has a topic in each sort of place.
	station struct {
		mu      sync.Mutex
		value   topic
		pointer *topic
		lazy    *topic
		helper  *room
		dynamic any
		byName  map[string]*topic
		rooms   map[string]*room
		list    []*topic
		synced  sync.Map
		current atomic.Pointer[topic]
	}
)

func newStation() *station {
	return &station{pointer: new(topic), helper: new(room), dynamic: new(room), rooms: map[string]*room{"stored": {item: new(item)}}}
}

// firstEvent subscribes to a topic. read publishes to another one unless it is nil, and returns the error of the first event.
func firstEvent(t *testing.T, from *topic) (read func(to *topic) error) {
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	events := from.Subscribe(ctx)
	return func(to *topic) error {
		if to != nil {
			_ = to.Publish(ctx, &item{})
		}
		defer cancel()
		for _, err := range events {
			return err
		}
		return nil
	}
}

func TestReadersFollowTheirTopics(t *testing.T) {
	old := newStation()
	next := newStation()
	old.lazy, old.byName, old.list, old.rooms["lazy"] = new(topic), map[string]*topic{"a": {}}, []*topic{{}}, new(room)
	old.synced.Store("a", new(topic))
	old.current.Store(new(topic))
	places := map[string]func(*station) *topic{
		"value":          func(s *station) *topic { return &s.value },
		"pointer":        func(s *station) *topic { return s.pointer },
		"lazy pointer":   func(s *station) *topic { return s.lazy },
		"helper":         func(s *station) *topic { return &s.helper.topic },
		"interface":      func(s *station) *topic { return &s.dynamic.(*room).topic },
		"map":            func(s *station) *topic { return s.byName["a"] },
		"map of helpers": func(s *station) *topic { return &s.rooms["stored"].topic },
		"slice":          func(s *station) *topic { return s.list[0] },
		"sync.Map":       func(s *station) *topic { v, _ := s.synced.Load("a"); return v.(*topic) },
		"atomic.Pointer": func(s *station) *topic { return s.current.Load() },
	}
	readers := make(map[string]func(*topic) error)
	for name, place := range places {
		readers[name] = firstEvent(t, place(old))
	}
	orphan := firstEvent(t, &old.rooms["lazy"].topic)
	if c := new(carry.Carrier).Carry(old, next, nil); !c.IsComplete || c.HadChannels {
		t.Fatalf("the result is %+v", c)
	}
	for name, place := range places {
		if err := readers[name](place(next)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := orphan(nil); connect.CodeOf(err) != connect.CodeUnavailable || next.rooms["lazy"] != nil {
		t.Errorf("the reader of a topic without a successor gets %v", err)
	}
}

type holder[T any] struct{ value T }

func hold[T any](value T) *holder[T] { return &holder[T]{value} }

func TestSuccessorInheritsNoPartOfTheOldState(t *testing.T) {
	inherits(t, "a name", "text", true)
	inherits(t, "a message", new(item), false)
	inherits(t, "a field", new(int64), false)
	inherits(t, "a list", []string{"a"}, false)
	inherits(t, "a map", map[string]int64{}, false)
	inherits(t, "a closure", func() {}, false)
}

// inherits checks whether a successor gets a helper that has a topic and this value.
func inherits[T any](t *testing.T, name string, value T, want bool) {
	type helper struct {
		value T
		topic topic
	}
	next := hold[*helper](nil)
	new(carry.Carrier).Carry(hold(&helper{value: value, topic: topic{}}), next, nil)
	if got := next.value != nil; got != want {
		t.Errorf("a helper with %s: inherited is %v", name, got)
	}
}

func TestCarryReportsWhatItLeaves(t *testing.T) {
	shared := make(chan int)
	f := new(carry.Carrier)
	if f.Carry(hold(shared), hold(shared), nil).HadChannels || !f.Carry(hold([]chan int{shared}), hold[[]chan int](nil), nil).HadChannels {
		t.Error("only channels that the successor lacks must be reported")
	}
	busy := newStation()
	busy.mu.Lock()
	defer busy.mu.Unlock()
	if f.Carry(busy, newStation(), nil).IsComplete {
		t.Error("Carry has read an instance whose lock is held")
	}
}
