package queues_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
)

// leaveProcess deploys a strict queue of messages while the first of four processes is retried, or runs without a failure.
func (s *site) leaveProcess(isRunning bool) {
	s.t.Helper()
	strict := cajun.QueueOptions{StrictOrder: true}
	s.deploy(queuedProcess(strict))
	if isRunning {
		s.use(newProgram(func(ctx context.Context, _ *queuesv1.Job) error {
			<-ctx.Done()
			return ctx.Err()
		}, nil, queuedProcess(strict)))
	}
	s.fail(errAway, 1)
	s.send(s.method(0), 1, 2, 3, 4)
	time.Sleep(10 * time.Second)

	s.deploy(queued(strict))
	s.fail(nil, 1)
	s.send(s.method(0), 5)
	time.Sleep(5 * time.Minute) // Advance would wait for the process
	if status := s.status(s.method(0)); !status.Blocked || status.Length != 5 || !strings.Contains(status.Reason, "started as a process") {
		s.t.Fatalf("the status: %+v", status)
	}
}

// TestLeftoverProcessEndsWithEarlierProgram also stands for a rolling upgrade, in which the actor moves between both programs.
func TestLeftoverProcessEndsWithEarlierProgram(t *testing.T) {
	atSite(t, func(s *site) {
		s.leaveProcess(false)
		if _, err := cajun.QueueOf(s.method(0)).Retry(s.t.Context()); err == nil {
			s.t.Error("a process without code was retried")
		}

		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		s.want(time.Hour, span(1, 5)...)
	})
}

func TestLeftoverProcessIsSkipped(t *testing.T) {
	for name, isRunning := range map[string]bool{"retried": false, "running": true} {
		t.Run(name, func(t *testing.T) {
			atSite(t, func(s *site) {
				s.leaveProcess(isRunning)
				_, err := cajun.QueueOf(s.method(0)).Skip(s.t.Context())
				s.check(err)

				s.want(0, span(2, 5)...)
				if letters := s.letters(); len(letters) != 1 || letters[0].Reason == "" {
					s.t.Errorf("the dead letters: %+v", letters)
				}
			})
		})
	}
}

func TestProcessesThatWaitBecomeMessages(t *testing.T) {
	atSite(t, func(s *site) {
		strict := cajun.QueueOptions{StrictOrder: true}
		s.deploy(queuedProcess(strict))
		s.send(s.method(0), 1)
		s.want(0, 1)
		s.pause(s.method(0))
		s.send(s.method(0), 2, 3)

		s.deploy(queued(strict))
		s.resume(s.method(0))
		s.want(0, 1, 2, 3)
	})
}

func TestFailingMessageBecomesProcess(t *testing.T) {
	for name, failure := range map[string]error{"retried": errAway, "blocking": cajun.Final(errAway)} {
		t.Run(name, func(t *testing.T) {
			atSite(t, func(s *site) {
				strict := cajun.QueueOptions{StrictOrder: true}
				s.deploy(queued(strict))
				s.fail(failure, 1)
				s.send(s.method(0), 1, 2, 3)
				s.want(10 * time.Second)

				s.deploy(queuedProcess(strict))
				s.want(10 * time.Minute)
				s.fail(nil, 1)
				_, err := cajun.QueueOf(s.method(0)).Retry(s.t.Context())
				s.check(err)
				s.want(10*time.Minute, 1, 2, 3)
			})
		})
	}
}
