package workers

import (
	"context"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

type job struct {
	Link
	run func()
}

func (j *job) Run() { j.run() }

// TestJobsBeginDuringWait starts jobs from outside of a closed pool, as the end of a commit does. The race detector refuses that for a
// WaitGroup.
func TestJobsBeginDuringWait(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		p := new(Pool)
		release := make(chan struct{})
		p.Close()
		for range 1000 {
			done := make(chan struct{})
			go p.Run(&job{run: func() { close(done) }})
			p.Wait(t.Context())
			<-done
		}
		p.Run(&job{run: func() { <-release }})
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		if p.Wait(ended) {
			t.Error("Wait has not waited for a job")
		}
		close(release)
		if !p.Wait(t.Context()) {
			t.Error("Wait fails after the last job")
		}
	})
}
