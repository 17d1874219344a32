//go:build slow

package bulk_test

import (
	"context"
	"strings"
	"testing"

	"go.opentelemetry.io/otel/baggage"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

var flags = "flags=" + strings.Repeat("x", 8000)

// addJobsWithFlags lets one handler add jobs to a paused queue. Its caller has the baggage flags.
func (w boxes) addJobsWithFlags(n int) error {
	w.Must(cajun.QueueOf(w.box("acme/1").Work).Pause(w.Context()))
	job := w.order(increase(1))
	ctx := baggage.ContextWithBaggage(w.Context(), harness.Must(baggage.Parse(flags)))
	_, err := w.box("acme/1").Run(ctx, w.order(func(ctx context.Context, b *box) (err error) {
		for i := 0; i < n && err == nil; i++ {
			err = b.pid("acme/1").Work(ctx, job)
		}
		return err
	}))
	return err
}

// TestExportHasBaggageOfEachJob exports jobs that store their baggage once. With it, they need more than one page.
func TestExportHasBaggageOfEachJob(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const jobs = 230
		from := startBoxes(t)
		from.Must(from.addJobsWithFlags(jobs))
		file := from.export()
		var home strings.Builder
		from.Must(from.Client().Home("tenant", "acme").Export(from.Context(), &home))
		if got := strings.Count(home.String(), `"queued"`); got != jobs || strings.Contains(home.String(), `"error"`) {
			t.Errorf("the export of the home has %d of %d jobs, or an error", got, jobs)
		}

		w := startBoxesOn(t, from.boxProgram, memstate.New())
		keys, _ := w.load(file, nil)
		w.release(keys)
		if exported, imported := strings.Count(file, flags), strings.Count(w.export(), flags); exported != jobs || imported != jobs {
			t.Errorf("of %d jobs, %d have their baggage in the export, and %d after the import", jobs, exported, imported)
		}
	})
}

// TestJobsKeepOwnBaggageBesideOlderNodes has a cluster in which a node of v0.7.0 may take the queue over.
func TestJobsKeepOwnBaggageBesideOlderNodes(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := &watchedStore{after: func(c state.Commit) {
			for _, change := range c.Collections {
				for _, row := range change.Put {
					task, _ := journal.DecodeTask(row.Value)
					isJob := collection.Header{ID: change.Collection}.IsBacklog()
					if isJob && task.GetMessage().GetHeaders()["baggage"] != flags {
						t.Errorf("the job %x is stored without its baggage", row.Name)
					}
				}
			}
		}}
		w := startBoxesOn(t, new(boxProgram), store.wrap(memstate.New()), withClientOf(t, protocol.V7))
		w.Must(w.addJobsWithFlags(50))
		harness.WantError(t, w.addJobsWithFlags(230), `"baggage"`)
	})
}
