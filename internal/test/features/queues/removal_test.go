package queues_test

import (
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
)

func TestActorWithoutStateLeavesTheStore(t *testing.T) {
	for _, end := range []string{"run", "clear"} {
		t.Run(end, func(t *testing.T) {
			store := newWatchedStore()
			inWorld(t, func(w world) {
				relay := queuesv1cajun.NewRelayPid(w.client, "r")
				for range 2 { // the second time, the positions begin again
					w.send(relay.Pass, span(1, 70)...)
					if len(store.names(w.t)) < 68 {
						w.t.Fatalf("the store has %q", store.names(w.t))
					}
					w.Advance(0)
					if end == "clear" {
						w.check(cajun.QueueOf(relay.Pass).Clear(w.t.Context()))
					} else {
						w.Advance(35 * 7 * day)
					}
					w.Advance(9 * day)
					if len(store.names(w.t)) > 0 {
						w.t.Fatalf("the store still has %q", store.names(w.t))
					}
				}
				if got, want := len(w.Runs("Pass")), map[string]int{"run": 140, "clear": 4}[end]; got != want {
					w.t.Fatalf("%d runs, want %d", got, want)
				}
			}, cajun.WithState(store.open()))
		})
	}
}
