package messages

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestDeadProcessesStopNoQueue(t *testing.T) {
	for name, load := range map[string]struct{ dead, bytes int64 }{"some": {150, 1}, "many": {cajun.MaxProcesses + 20, 1}, "large": {340, 100_000}} {
		t.Run(name, func(t *testing.T) {
			if name != "some" {
				thorough.Slow(t, "its simulation is long")
			}
			withWorkers(t, func(w workers) {
				var charges atomic.Int64
				w.Change(func(c *queues.Code) {
					c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
						_, err := cajun.Step(p, "charge", func(context.Context, string) (*queuesv1.Job, error) {
							return &queuesv1.Job{Number: charges.Add(1), Padding: make([]byte, load.bytes)}, nil
						})
						return err
					}
				})
				w.failing(cajun.Final(errAway), span(1, load.dead)...)
				w.send(w.worker.Parallel, span(1, load.dead+1)...)
				w.Advance(time.Minute)
				w.wantDone(load.dead + 1)

				w.crashOwner()
				w.failing(nil)
				w.wantDone(load.dead + 1)
				letters := w.deadLetters()
				w.Must(w.client.Discard(w.TB.Context(), letters[0]))
				_, err := extend.Engine(w.client).Admin().ChangeProcess(w.TB.Context(), &adminv1.ChangeProcessRequest{Kind: letters[1].Kind, Key: "w",
					Id: letters[1].ID, Change: adminv1.ProcessChange_PROCESS_CHANGE_RETRY})
				w.Must(err)
				for _, letter := range letters[2:] {
					if !strings.Contains(letter.Reason, errAway.Error()) {
						w.Fatal(letter.Reason)
					}
					w.Must(w.client.Resend(w.TB.Context(), letter))
				}
				w.Advance(time.Minute)
				w.wantDoneInAnyOrder(span(2, load.dead+1)...)
				if left := len(w.deadLetters()); left > 0 || charges.Load() != load.dead+1 {
					w.Errorf("%d dead letters are left, and %d processes have charged %d times", left, load.dead+1, charges.Load())
				}
			}, cajun.WithProcessReplay(false), harness.Quiet())
		})
	}
}
