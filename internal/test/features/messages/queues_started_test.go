package messages

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

func TestQueueOptionIsAddedToProcesses(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.deploy(rules{isProcess: true})
		w.fail(cajun.RetryIn(errAway, time.Hour), 1)
		w.send(w.method(0), span(1, 10)...) // they have started, and take turns
		w.want(0)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 2, Per: time.Hour}))
		if got := w.status(w.method(0)); got.Length != 10 {
			w.Errorf("the status: %+v", got)
		}
		w.fail(nil, 1)
		w.want(90*time.Minute, 1, 2)
		w.send(w.method(0), 11)
		w.want(6*time.Hour, span(1, 11)...)
	})
}
