//go:build slow

package clustertest

import (
	"reflect"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

func methodsOf(s state.Store) (names []string) {
	for m := range reflect.TypeOf(s).Methods() {
		names = append(names, m.Name)
	}
	return names
}

// TestWrapHasTheMethodsOfItsStore fails if a store gets a method that statetest.Wrap does not pass on.
func TestWrapHasTheMethodsOfItsStore(t *testing.T) {
	// These methods belong to no interface, so no node can call them.
	own := map[reflect.Type][]string{
		reflect.TypeFor[*memstate.Store](): {"CollectionRows"},
		reflect.TypeFor[*spread.Store]():   {"Check"},
	}
	for _, store := range []state.Store{memstate.New(), new(etcdstate.Store), new(pgstate.Store), spread.New(memstate.New())} {
		wrapped := statetest.Wrap(store, statetest.Hooks{})
		want := slices.DeleteFunc(methodsOf(store), func(name string) bool { return slices.Contains(own[reflect.TypeOf(store)], name) })
		got := methodsOf(wrapped)
		if state.PrunerOf(wrapped) == nil {
			got = slices.DeleteFunc(got, func(name string) bool { return name == "AllowsPruning" || name == "Prune" })
		}
		if !slices.Equal(got, want) {
			t.Errorf("the wrapper of %T has %v, want %v", store, got, want)
		}
	}
}

// TestSpreadHasTheMethodsOfItsStores fails if a store gets a method that spread does not pass on.
func TestSpreadHasTheMethodsOfItsStores(t *testing.T) {
	has := methodsOf(spread.New(memstate.New()))
	for _, name := range slices.Concat(methodsOf(new(etcdstate.Store)), methodsOf(new(pgstate.Store))) {
		if !slices.Contains(has, name) {
			t.Errorf("spread lacks %s", name)
		}
	}
}
