package messages

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// A node that joins is behind the cluster's time until the next synchronization. An external service measures the rate with its own
// clock. So the rate must hold when the time of that node is corrected, and when a node with the right time takes over.
func TestRateHoldsOnNodeThatIsBehind(t *testing.T) {
	methods := map[string]func(queuesv1cajun.WorkerPid) jobMethod{
		"Rated":        func(p queuesv1cajun.WorkerPid) jobMethod { return p.Rated },
		"RatedProcess": func(p queuesv1cajun.WorkerPid) jobMethod { return p.RatedProcess },
	}
	events := map[string]func(c *cajuntest.Cluster, owner int){
		"corrected": func(*cajuntest.Cluster, int) {},
		"killed":    func(c *cajuntest.Cluster, owner int) { c.Kill(owner) },
	}
	for methodName, of := range methods {
		for eventName, happen := range events {
			t.Run(methodName+" "+eventName, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					const count, per, lag = 5, time.Minute, 200 * time.Millisecond
					w, owner := onNodeBehindBy(t, lag)
					var mu sync.Mutex
					var begins []time.Time
					w.Change(func(c *queues.Code) {
						c.Job = func(ctx context.Context, _ queues.Run) error {
							mu.Lock()
							defer mu.Unlock()
							begins = append(begins, time.Now())
							if behind := time.Since(cajun.Now(ctx)); len(begins) == 1 && behind < lag {
								t.Errorf("the owner is behind by %v, want %v", behind, lag)
							}
							return nil
						}
					})

					w.send(of(w.worker), span(1, 2*count)...)
					time.Sleep(100 * time.Millisecond)
					happen(w.Cluster, owner)
					time.Sleep(2*per + 10*time.Second)

					w.wantDoneInAnyOrder(span(1, 2*count)...)
					mu.Lock()
					defer mu.Unlock()
					for i := count; i < len(begins); i++ {
						if d := begins[i].Sub(begins[i-count]); d < per {
							t.Errorf("the attempts %d to %d began within %v, and the rate is %d in %v", i-count, i, d, count, per)
						}
					}
				})
			})
		}
	}
}

// onNodeBehindBy returns a cluster whose worker is on a node that has just joined, and the number of that node.
func onNodeBehindBy(t *testing.T, lag time.Duration) (_ workers, owner int) {
	t.Helper()
	p := new(queues.Program)
	w := newWorkers(harness.Start(t, 1, p.Host()), p)
	time.Sleep(lag)
	owner = w.Add()

	for i := range 100 {
		w.worker = queuesv1cajun.NewWorkerPid(w.client, fmt.Sprint("w", i))
		w.wantDone() // the first call places the worker
		if w.Owner(w.worker) == owner {
			return w, owner
		}
	}
	t.Fatal("the new node has no worker")
	return workers{}, 0
}
