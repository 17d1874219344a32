package process

import (
	"time"

	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file bounds the time for which the result of a Step is only in memory. The code gets it before its commit, so that it shares that
// commit with the begin of the next step.

// holdTime is how long a result waits for the code behind its step. It decides no result, only the number of commits.
const holdTime = 10 * time.Millisecond

// holdResults stores the results if the code that gets them is slow, or if the shard has to move meanwhile. The caller must call release.
func (d *driver) holdResults() (release func()) {
	timer := time.NewTimer(holdTime)
	d.pass.SetInterlude(script.Interlude{Due: timer.C, Urgent: d.Process.Draining(), Do: func() {
		d.log.addResults(d.results)
		_ = d.storeLog() // the entries stay pending, so the next commit reports a lasting error
	}})
	return func() {
		timer.Stop()
		d.pass.SetInterlude(script.Interlude{})
	}
}
