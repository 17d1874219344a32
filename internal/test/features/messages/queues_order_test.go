package messages

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestNothingPassesForDays(t *testing.T) {
	for name, of := range map[string]func(queuesv1cajun.WorkerPid) jobMethod{"messages": strict,
		"processes": func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess }} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.failing(cajun.RetryIn(errAway, time.Hour), 2)
				w.send(of(w.worker), 1, 2, 3)
				w.send(of(queuesv1cajun.NewWorkerPid(w.Node(0), "w")), 4) // another sender
				w.Advance(2 * day)
				w.crashOwner()
				w.Advance(day + time.Minute)
				w.wantDone(1)
				s := w.status(of(w.worker))
				if s.Length != 3 || s.Blocked || s.Attempts < 70 || s.Attempts > 75 || s.Reason == "" || s.NextRun.IsZero() || s.Age < 3*day {
					w.Fatalf("the status: %+v", s)
				}
				w.failing(nil)
				w.operate(cajun.QueueOf(of(w.worker)).Retry)
				w.Advance(0)
				w.wantDone(1, 2, 3, 4)
			})
		})
	}
}

func TestElementThatIsGivenUpBlocks(t *testing.T) {
	type remedy struct {
		do   func(w workers, q cajun.Queue)
		done []int64
		dead int
	}
	remedies := map[string]remedy{
		"retry":   {func(w workers, q cajun.Queue) { w.operate(q.Retry) }, []int64{1, 2, 3}, 0},
		"skip":    {func(w workers, q cajun.Queue) { w.operate(q.Skip) }, []int64{2, 3}, 1},
		"resend":  {func(w workers, _ cajun.Queue) { w.Must(w.client.Resend(w.TB.Context(), w.deadLetters()[0])) }, []int64{1, 2, 3}, 0},
		"discard": {func(w workers, _ cajun.Queue) { w.Must(w.client.Discard(w.TB.Context(), w.deadLetters()[0])) }, []int64{2, 3}, 0},
	}
	causes := map[string]struct {
		of  func(queuesv1cajun.WorkerPid) jobMethod
		err error
	}{
		"max_attempts":  {func(p queuesv1cajun.WorkerPid) jobMethod { return p.Limited }, errAway},
		"final message": {strict, cajun.Final(errAway)},
		"final process": {func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess }, cajun.Final(errAway)},
	}
	for cause, c := range causes {
		for name, r := range remedies {
			t.Run(cause+"/"+name, func(t *testing.T) {
				withWorkers(t, func(w workers) {
					w.failing(c.err, 1)
					w.send(c.of(w.worker), 1, 2, 3)
					w.Advance(time.Minute)
					w.crashOwner()
					w.failing(nil)
					w.Advance(3 * day)
					w.wantDone()
					if s := w.status(c.of(w.worker)); !s.Blocked || s.Length != 2 || s.Reason == "" {
						w.Fatalf("the status: %+v", s)
					}
					r.do(w, cajun.QueueOf(c.of(w.worker)))
					w.Advance(time.Minute)
					w.wantDone(r.done...)
					if len(w.deadLetters()) != r.dead {
						w.Fatalf("the dead letters: %v", w.deadLetters())
					}
				})
			})
		}
	}
}

func TestSkipOfElementThatIsRetried(t *testing.T) {
	for name, of := range map[string]func(queuesv1cajun.WorkerPid) jobMethod{"message": strict,
		"process": func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess }} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				q := cajun.QueueOf(of(w.worker))
				if found, err := q.Skip(w.TB.Context()); found || err != nil {
					w.Fatalf("Skip in an empty queue: %v, %v", found, err)
				}
				w.failing(errAway, 1)
				w.send(of(w.worker), 1, 2)
				w.Advance(time.Minute)
				w.operate(q.Skip)
				w.failing(nil)
				w.Advance(time.Hour)
				w.wantDone(2)
				w.Must(w.client.Resend(w.TB.Context(), w.deadLetters()[0]))
				w.Advance(time.Minute)
				w.wantDone(2, 1)
			})
		})
	}
}

func TestWithoutStrictOrderFailuresLeave(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.failing(errAway, 1)
		w.send(w.worker.Loose, 1, 2)
		w.send(queuesv1cajun.NewWorkerPid(w.Node(0), "w").Loose, 3)
		w.Advance(0)
		w.wantDone(3) // only the same sender waits
		w.Advance(2 * time.Minute)
		w.wantDone(3, 2)
		if len(w.deadLetters()) != 1 || w.deadLetters()[0].NextAttempt.IsZero() {
			w.Fatalf("the dead letters: %v", w.deadLetters())
		}
		w.pause(w.worker.Loose)
		before := len(w.Runs("Loose"))
		w.Advance(2 * day)
		if len(w.Runs("Loose")) != before {
			w.Fatal("the dead letter was retried during the pause")
		}
		w.resume(w.worker.Loose)
		w.Advance(time.Hour) // the pause has not used up the time of the retries
		w.failing(nil)
		w.Advance(time.Hour)
		w.wantDone(3, 2, 1)
		if len(w.deadLetters()) != 0 {
			w.Fatalf("the dead letters: %v", w.deadLetters())
		}
	})
}

func TestManyFailuresLeaveRoomForOtherMethods(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withWorkers(t, func(w workers) {
		w.failing(cajun.RetryIn(errAway, time.Hour), span(1, 1100)...)
		w.fill(loose, 1, 1200)
		w.Advance(0)
		w.send(w.worker.Plain, 0)
		w.Advance(0)
		w.wantDoneInAnyOrder(append([]int64{0}, span(1101, 1200)...)...)
		w.failing(nil)
		w.Advance(2 * time.Hour)
		w.wantDoneInAnyOrder(span(0, 1200)...)
	})
}

func TestNamedPause(t *testing.T) {
	ways := map[string]func(w workers){
		"Loose":    func(w workers) { w.send(w.worker.Loose, 1) },
		"Parallel": func(w workers) { w.send(w.worker.Parallel, 1) },
		"Plain": func(w workers) {
			w.Must(w.handle("other", func(ctx context.Context, a *queues.Worker) error {
				return queuesv1cajun.NewWorkerPid(a, "w").Plain(ctx, job(1))
			}))
		},
	}
	for name, send := range ways {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.failing(errors.Join(errors.New("wrapped"), cajun.RetryIn(errAway, 17*time.Minute)), 1)
				send(w)
				w.Advance(time.Hour)
				runs := w.Runs(name)
				if len(runs) != 4 || runs[1].At.Sub(runs[0].At).Round(time.Minute) != 17*time.Minute {
					w.Fatalf("the runs: %v", runs)
				}
			})
		})
	}
}

func TestPauseOfWholeQueue(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.failing(cajun.RetryAllIn(errAway, time.Hour), 1)
		w.send(w.worker.Parallel, 1)
		w.Advance(0)
		w.failing(nil)
		w.send(w.worker.Parallel, 2, 3)
		w.crashOwner()
		w.Advance(50 * time.Minute)
		w.wantDone()
		w.Advance(20 * time.Minute)
		if done := w.done(); len(done) != 3 || !slices.Contains(done, 1) {
			w.Fatalf("the jobs that are done: %v", done)
		}
	})
}

func TestParseRetryAfter(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		for value, want := range map[string]time.Duration{"": 0, "soon": 0, "-1": 0, "NaN": 0, "0": 0, " 7 ": 7 * time.Second, "0.5": time.Second / 2,
			"1e999": day, "99999999999999999999": day, "Sat, 01 Jan 2000 00:02:00 GMT": 2 * time.Minute, "Fri, 31 Dec 1999 23:00:00 GMT": 0} {
			if got := cajun.ParseRetryAfter(value); got != want {
				t.Errorf("ParseRetryAfter(%q) = %v, want %v", value, got, want)
			}
		}
	})
}
