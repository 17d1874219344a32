package placement

import (
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestOlderHostsAreExcluded follows the records of a kind in both stores. No start and no loss of a store takes an exclusion back.
func TestOlderHostsAreExcluded(t *testing.T) {
	records, ctx := memstate.New(), t.Context()
	store, space := newStore(t)
	start := func(store metadata.Store, records state.Store, want protocol.Version) {
		t.Helper()
		registerAs(t, store, space, records, KindSpec{Names: []string{"Account"}, Shards: 64})
		known, _, err := listKinds(ctx, store, space)
		copied, _, err2 := loadKinds(ctx, records)
		if err != nil || err2 != nil || oldestHost(known["Account"]) != want || oldestHost(copied["Account"]) != want {
			t.Fatalf("the stores have %v, %v and %v, %v; want hosts since %v", known, err, copied, err2, want)
		}
	}
	released := map[string]*statev1.Kind{"Account": {Shards: 64, Hash: HashName, Names: []string{"Account"}}}
	if err := putKinds(ctx, store, space, metadata.Unchanged(space.Kinds(), metadata.Entry{}, false), released, []string{"Account"}); err != nil {
		t.Fatal(err)
	}
	start(store, records, protocol.V3)
	for _, oldest := range []protocol.Version{protocol.V4, protocol.V3} {
		if err := ExcludeOlderHosts(ctx, store, space, records, "Account", oldest); err != nil {
			t.Fatal(err)
		}
		start(store, records, protocol.V4)
	}
	empty, _ := newStore(t)
	start(empty, records, protocol.V4)
	start(store, memstate.New(), protocol.V4)
	err := ExcludeOlderHosts(ctx, store, space, records, "Unknown", protocol.V4)
	if err == nil || !strings.Contains(err.Error(), "not registered") {
		t.Errorf("an unknown kind: %v", err)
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
