package placement

import (
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestOlderHostsAreExcluded registers a new kind, and the kinds of earlier releases. Both stores must then refuse hosts before
// protocol 4. No loss of a store takes that back, also if the next node does not host the kind.
func TestOlderHostsAreExcluded(t *testing.T) {
	for name, hash := range map[string]string{"new": "", "v0.2.0": HashName, "v0.3.0": hostsSinceV3, "with rows": hostsSinceV4} {
		t.Run(name, func(t *testing.T) {
			records := memstate.New()
			ctx := t.Context()
			store, space := newStore(t)
			start := func(store metadata.Store, records state.Store, specs ...KindSpec) {
				t.Helper()
				registerAs(t, store, space, records, specs...)
				known, _, _, err := listKinds(ctx, store, space)
				copied, _, err2 := loadKinds(ctx, records)
				if err != nil || err2 != nil || known["Account"].GetHash() != hostsSinceV4 || copied["Account"].GetHash() != hostsSinceV4 {
					t.Fatalf("the stores have %v, %v and %v, %v", known, err, copied, err2)
				}
			}
			release := func(store metadata.Store) {
				released := map[string]*statev1.Kind{"Account": {Shards: 64, Hash: hash, Names: []string{"Account"}}}
				if hash == "" {
					return
				}
				if err := putKinds(ctx, store, space, metadata.Unchanged(space.Kinds(), metadata.Entry{}, false), released, []string{"Account"}); err != nil {
					t.Fatal(err)
				}
			}
			release(store)
			registerAs(t, store, space, records) // copies the record of the release to the state store
			start(store, records, KindSpec{Names: []string{"Account"}, Shards: 64})
			restored, _ := newStore(t)
			release(restored)
			start(restored, records)
			start(store, memstate.New())
		})
	}
}

// TestPauseOfRelease registers a kind in a cluster that release v0.3.0 has paused.
func TestPauseOfRelease(t *testing.T) {
	records := memstate.New()
	store, space := newStore(t)
	registerAs(t, store, space, records)
	const name = "timers and stored messages are paused, and this release of Cajun does not know that: use a newer one"
	if err := records.Commit(t.Context(), []state.Commit{{Actor: kindsActor, Fence: kindsFence, Put: []state.Row{{Name: name}}}}); err != nil {
		t.Fatal(err)
	}
	if got := registerAs(t, store, space, records, KindSpec{Names: []string{"Account"}, Shards: 64}); got[0] != "Account" {
		t.Errorf("the identity is %q", got)
	}
}
