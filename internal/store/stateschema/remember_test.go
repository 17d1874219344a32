package stateschema

import (
	"errors"
	"fmt"
	"sync"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// memory is a state store with the schemas of the kind k.
type memory struct {
	store *memstate.Store
	t     *testing.T
}

func newMemory(t *testing.T) memory {
	s := memstate.New()
	t.Cleanup(func() { s.Close() })
	return memory{s, t}
}

func (m memory) remember(fields string) error {
	return Remember(m.t.Context(), m.store, map[string]protoreflect.MessageDescriptor{"k": compile(m.t, "message State { "+fields+" }")}, "")
}

// stored returns the number of schemas, and the version of their actor.
func (m memory) stored() (schemas int, version uint64) {
	m.t.Helper()
	known, err := Load(m.t.Context(), m.store, []string{"k"})
	if err != nil {
		m.t.Fatal(err)
	}
	return len(known["k"].Schemas), known["k"].version
}

// TestHistoryStaysSmall checks that schemas are only kept if a later one does not contain them, and that a known schema
// is not stored again.
func TestHistoryStaysSmall(t *testing.T) {
	m := newMemory(t)
	fields := ""
	for i := 1; i <= 50; i++ {
		fields += fmt.Sprintf("int32 f%d = %d;", i, i)
		if err := m.remember(fields); err != nil {
			t.Fatal(err)
		}
	}
	n, version := m.stored()
	if n != 1 {
		t.Errorf("%d schemas are stored, want only the last one", n)
	}
	for range 3 {
		if err := m.remember(fields); err != nil {
			t.Fatal(err)
		}
	}
	if _, now := m.stored(); now != version {
		t.Error("a known schema was stored again")
	}
	for range 10 { // nodes of an old and a new version restart in turn
		if err := errors.Join(m.remember(`int32 f1 = 1;`), m.remember(`int32 f1 = 1; int64 f2 = 2;`)); err != nil {
			t.Fatal(err)
		}
	}
	if n, _ := m.stored(); n != 2 {
		t.Errorf("%d schemas are stored, want 2", n)
	}
	if err := m.remember(`int32 f1 = 1; string f50 = 50;`); !errors.Is(err, ErrRefused) {
		t.Errorf("the type of a field that was removed long ago has changed, and the error is %v", err)
	}
}

// TestRefusedProgramStoresNothing checks that no kind of a refused program is remembered, because the program has never
// written a state.
func TestRefusedProgramStoresNothing(t *testing.T) {
	m := newMemory(t)
	remember := func(a, b string) error {
		return Remember(t.Context(), m.store, map[string]protoreflect.MessageDescriptor{"a": compile(t, "message State {"+a+"}"),
			"b": compile(t, "message State {"+b+"}")}, "")
	}
	if err := remember("", "int32 f = 1;"); err != nil {
		t.Fatal(err)
	}
	if err := remember("int32 f = 1;", "string f = 1;"); !errors.Is(err, ErrRefused) {
		t.Fatal(err)
	}
	if err := remember("string f = 1;", "int32 f = 1;"); err != nil {
		t.Errorf("a declaration of a refused program was remembered: %v", err)
	}
}

// TestForget checks that a kind can be declared in any way after Forget, and that other kinds are not forgotten.
func TestForget(t *testing.T) {
	m := newMemory(t)
	if err := m.remember("int32 f = 1;"); err != nil {
		t.Fatal(err)
	}
	if had, err := Forget(t.Context(), m.store, "other"); had || err != nil {
		t.Errorf("Forget(other) = %v, %v", had, err)
	}
	if err := m.remember("string f = 1;"); !errors.Is(err, ErrRefused) {
		t.Errorf("another kind was forgotten: %v", err)
	}
	if had, err := Forget(t.Context(), m.store, "k"); !had || err != nil {
		t.Errorf("Forget(k) = %v, %v", had, err)
	}
	if err := m.remember("string f = 1;"); err != nil {
		t.Error(err)
	}
}

// TestManyKinds stores more schemas than fit into one commit.
func TestManyKinds(t *testing.T) {
	store := statetest.Wrap(newMemory(t).store, statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.Commits = 3
		return l
	}})
	kinds := make(map[string]protoreflect.MessageDescriptor)
	for i := range 20 {
		kinds[fmt.Sprint("k", i)] = compile(t, "message State { int32 f = 1; }")
	}
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			if err := Remember(t.Context(), store, kinds, ""); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	known, err := Load(t.Context(), store, []string{"k0", "k19"})
	if err != nil || len(known["k0"].Schemas) != 1 || len(known["k19"].Schemas) != 1 {
		t.Errorf("the stored schemas are %v, %v", known, err)
	}
}
