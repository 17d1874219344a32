package queues_test

import (
	"bytes"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// crashLog counts the lines of a log that blame a crash on a run.
type crashLog struct{ crashes atomic.Int64 }

func (l *crashLog) Write(line []byte) (int, error) {
	l.crashes.Add(int64(bytes.Count(line, []byte("a node crashed while it ran"))))
	return len(line), nil
}

// After a crash, elements store a mark before they run. One that only waits for the rate has not run at the next crash.
func TestCrashIsNoFailureOfElementThatWaitsForRate(t *testing.T) {
	for name, r := range map[string]rules{
		"messages":  queued(cajun.QueueOptions{Rate: 1, Per: time.Hour}),
		"processes": queuedProcess(cajun.QueueOptions{Rate: 1, Per: time.Hour, AtOnce: 8}),
	} {
		t.Run(name, func(t *testing.T) {
			log := new(crashLog)
			atSite(t, func(s *site) {
				s.deploy(r)
				s.addMany(1, 8)
				s.Advance(time.Minute)
				for range 8 {
					s.Kill(s.node)
					s.Restart(s.node)
					s.Advance(time.Hour + 10*time.Second)
					if got := s.status(s.method(0)); got.Attempts > 0 || log.crashes.Load() > 0 {
						s.t.Fatalf("%d crashes have counted as attempts: %+v", log.crashes.Load(), got)
					}
				}
				if done, err := s.program.done(s.t.Context(), s.client); err != nil || len(done) != 8 {
					s.t.Fatalf("the jobs that are done: %v, %v", done, err)
				}
			}, cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		})
	}
}
