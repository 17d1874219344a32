package messages

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
)

// leaveProcess deploys a strict queue of messages while the first of four processes is retried, or runs without a failure.
func (w *clerks) leaveProcess(isRunning bool) {
	w.Helper()
	strict := cajun.QueueOptions{StrictOrder: true}
	w.deploy(queuedProcess(strict))
	if isRunning {
		w.use(newClerkProgram(func(ctx context.Context, _ *queuesv1.Job) error {
			<-ctx.Done()
			return ctx.Err()
		}, nil, queuedProcess(strict)))
	}
	w.fail(errAway, 1)
	w.send(w.method(0), 1, 2, 3, 4)
	time.Sleep(10 * time.Second)

	w.deploy(queued(strict))
	w.fail(nil, 1)
	w.send(w.method(0), 5)
	time.Sleep(5 * time.Minute) // Advance would wait for the process
	if status := w.status(w.method(0)); !status.Blocked || status.Length != 5 || !strings.Contains(status.Reason, "started as a process") {
		w.Fatalf("the status: %+v", status)
	}
}

// TestLeftoverProcessEndsWithEarlierProgram also stands for a rolling upgrade, in which the actor moves between both programs.
func TestLeftoverProcessEndsWithEarlierProgram(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.leaveProcess(false)
		if _, err := cajun.QueueOf(w.method(0)).Retry(w.TB.Context()); err == nil {
			w.Error("a process without code was retried")
		}

		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		w.want(time.Hour, span(1, 5)...)
	})
}

func TestLeftoverProcessIsSkipped(t *testing.T) {
	for name, isRunning := range map[string]bool{"retried": false, "running": true} {
		t.Run(name, func(t *testing.T) {
			withClerks(t, func(w *clerks) {
				w.leaveProcess(isRunning)
				_, err := cajun.QueueOf(w.method(0)).Skip(w.TB.Context())
				w.Must(err)

				w.want(0, span(2, 5)...)
				if letters := w.deadLetters(); len(letters) != 1 || letters[0].Reason == "" {
					w.Errorf("the dead letters: %+v", letters)
				}
			})
		})
	}
}

func TestProcessesThatWaitBecomeMessages(t *testing.T) {
	withClerks(t, func(w *clerks) {
		strict := cajun.QueueOptions{StrictOrder: true}
		w.deploy(queuedProcess(strict))
		w.send(w.method(0), 1)
		w.want(0, 1)
		w.pause(w.method(0))
		w.send(w.method(0), 2, 3)

		w.deploy(queued(strict))
		w.resume(w.method(0))
		w.want(0, 1, 2, 3)
	})
}

func TestFailingMessageBecomesProcess(t *testing.T) {
	for name, failure := range map[string]error{"retried": errAway, "blocking": cajun.Final(errAway)} {
		t.Run(name, func(t *testing.T) {
			withClerks(t, func(w *clerks) {
				strict := cajun.QueueOptions{StrictOrder: true}
				w.deploy(queued(strict))
				w.fail(failure, 1)
				w.send(w.method(0), 1, 2, 3)
				w.want(10 * time.Second)

				w.deploy(queuedProcess(strict))
				w.want(10 * time.Minute)
				w.fail(nil, 1)
				_, err := cajun.QueueOf(w.method(0)).Retry(w.TB.Context())
				w.Must(err)
				w.want(10*time.Minute, 1, 2, 3)
			})
		})
	}
}
