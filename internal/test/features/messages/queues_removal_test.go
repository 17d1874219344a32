package messages

import (
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
)

func TestActorWithoutStateLeavesTheStore(t *testing.T) {
	for _, end := range []string{"run", "clear"} {
		t.Run(end, func(t *testing.T) {
			store := newWatchedStore()
			withWorkers(t, func(w workers) {
				relay := queuesv1cajun.NewRelayPid(w.client, "r")
				for range 2 { // the second time, the positions begin again
					w.send(relay.Pass, span(1, 70)...)
					if len(store.names(w.TB)) < 68 {
						w.Fatalf("the store has %q", store.names(w.TB))
					}
					w.Advance(0)
					if end == "clear" {
						w.Must(cajun.QueueOf(relay.Pass).Clear(w.TB.Context()))
					} else {
						w.Advance(35 * 7 * day)
					}
					w.Advance(9 * day)
					if len(store.names(w.TB)) > 0 {
						w.Fatalf("the store still has %q", store.names(w.TB))
					}
				}
				if got, want := len(w.Runs("Pass")), map[string]int{"run": 140, "clear": 4}[end]; got != want {
					w.Fatalf("%d runs, want %d", got, want)
				}
			}, cajun.WithState(store.open()))
		})
	}
}
