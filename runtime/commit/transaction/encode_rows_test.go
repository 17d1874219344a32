package transaction

import (
	"testing"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/state"
)

// TestPartWithoutItsRows drops the collections of a part. What is left must not have the version that the store expects.
func TestPartWithoutItsRows(t *testing.T) {
	sent := state.Commit{Version: 7, Collections: []state.CollectionChange{{Collection: 1 << 32, Put: []state.Row{{Name: "a"}}}}}
	m := &linkv1.TransactionPart{Actor: &linkv1.ActorVersion{Version: sent.Version}}
	encodeCollections(&sent, m)
	received := state.Commit{Version: m.GetActor().GetVersion()}
	if received.Version < 1<<62 {
		t.Errorf("without its rows, the part has the version %d, which an actor can have", received.Version)
	}
	decodeCollections(m, &received)
	if received.Version != sent.Version || len(received.Collections) != 1 {
		t.Errorf("with its rows, the part is %+v", received)
	}
}
