package cajuntest

import (
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestGateHasCollectionsOfItsStore uses a wrapper that passes the limits of a store on, and not its method Rows.
func TestGateHasCollectionsOfItsStore(t *testing.T) {
	store := memstate.New()
	if !state.HasCollections(gatedState{Store: store}) || state.HasCollections(gatedState{Store: struct{ state.Store }{store}}) {
		t.Error("a node must have collections exactly if the store of the test has them")
	}
}
