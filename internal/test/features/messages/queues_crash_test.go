package messages

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// blamedCrashes counts the lines of a log that blame a crash on a run.
func blamedCrashes(log *harness.Log) int { return len(linesWith(log, "a node crashed while it ran")) }

// After a crash, elements store a mark before they run. One that only waits for the rate has not run at the next crash.
func TestCrashIsNoFailureOfElementThatWaitsForRate(t *testing.T) {
	for name, r := range map[string]rules{
		"messages":  queued(cajun.QueueOptions{Rate: 1, Per: time.Hour}),
		"processes": queuedProcess(cajun.QueueOptions{Rate: 1, Per: time.Hour, AtOnce: 8}),
	} {
		t.Run(name, func(t *testing.T) {
			log := new(harness.Log)
			withClerks(t, func(w *clerks) {
				w.deploy(r)
				w.addMany(1, 8)
				w.Advance(time.Minute)
				for range 8 {
					w.Crash(w.node)
					w.Advance(time.Hour + 10*time.Second)
					if got := w.status(w.method(0)); got.Attempts > 0 || blamedCrashes(log) > 0 {
						w.Fatalf("%d crashes have counted as attempts: %+v", blamedCrashes(log), got)
					}
				}
				if done, err := w.done(w.TB.Context(), w.client); err != nil || len(done) != 8 {
					w.Fatalf("the jobs that are done: %v, %v", done, err)
				}
			}, log.Option())
		})
	}
}
