package messages

import (
	"context"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

func TestPreviewOfCancel(t *testing.T) {
	for _, caller := range []string{"w", "other"} {
		t.Run(caller, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.Change(func(c *queues.Code) {
					c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error { p.Sleep("work", day); return nil }
					c.Handler = func(ctx context.Context, a *queues.Worker) error {
						return cajun.Cancel(ctx, queuesv1cajun.NewWorkerPid(a, "w").Parallel)
					}
				})
				wantStarted := func(n int) {
					w.Advance(0)
					if w.status(w.worker.Parallel).Started != n {
						w.Fatalf("the status is %+v, want %d processes", w.status(w.worker.Parallel), n)
					}
				}
				w.send(w.worker.Parallel, 1)
				wantStarted(1)
				node := w.Node(0)
				api := approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "olga" }}
				r := &adminv1.CallActorRequest{Kind: queuesv1cajun.WorkerKind, Key: caller, Method: "Run", RequestJson: "{}"}
				shown, err := api.CallActor(w.TB.Context(), r)
				w.Must(err)
				if !strings.Contains(shown.GetEffect().GetText(), "cancels the processes of Parallel in queues.v1.Worker/w\n") {
					w.Fatalf("the preview is %v", shown)
				}
				wantStarted(1)
				r.EffectId = shown.GetEffect().GetId()
				_, err = api.CallActor(w.TB.Context(), r)
				w.Must(err)
				wantStarted(0)
			})
		})
	}
}

// canceller is a cell of which only Do is called.
type canceller struct {
	promisesv1cajun.CellHandlers
	self *cajun.Self
}

func (c *canceller) Do(ctx context.Context, _ *promisesv1.Request) (*promisesv1.Reply, error) {
	return new(promisesv1.Reply), cajun.Cancel(cajun.WithIdempotencyKey(ctx, "question 7"), promisesv1cajun.NewCellPid(c.self, "a").Tree)
}

func TestPreviewOfCancelWithKey(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		spawn := func(self *cajun.Self, _ *promisesv1.CellState) (*canceller, error) {
			return &canceller{self: self}, nil
		}
		var unused struct {
			promisesv1cajun.CellProcesses[*canceller]
		}
		node := neutral.Start(t, 1, promisesv1cajun.HostCell(spawn, unused)).Node(0)
		api := approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "olga" }}
		for _, caller := range []string{"a", "other"} {
			shown, err := api.CallActor(t.Context(), &adminv1.CallActorRequest{Kind: promisesv1cajun.CellKind, Key: caller, Method: "Do", RequestJson: "{}"})
			if !strings.Contains(shown.GetEffect().GetText(), `Cell/a with the idempotency key "question 7"`) {
				t.Errorf("the preview in %s is %v: %v", caller, shown, err)
			}
		}
	})
}
