package queues_test

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

func TestOptionIsAddedToProcesses(t *testing.T) {
	atSite(t, func(s *site) {
		s.deploy(rules{isProcess: true})
		s.fail(cajun.RetryIn(errAway, time.Hour), 1)
		s.send(s.method(0), span(1, 10)...) // they have started, and take turns
		s.want(0)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 2, Per: time.Hour}))
		if got := s.status(s.method(0)); got.Length != 10 {
			s.t.Errorf("the status: %+v", got)
		}
		s.fail(nil, 1)
		s.want(90*time.Minute, 1, 2)
		s.send(s.method(0), 11)
		s.want(6*time.Hour, span(1, 11)...)
	})
}
