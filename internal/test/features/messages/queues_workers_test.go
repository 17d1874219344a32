package messages

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

const day = 24 * time.Hour

var errAway = errors.New("the endpoint is away")

// jobMethod is a one-way method of a Pid.
type jobMethod = func(context.Context, *queuesv1.Job) error

// queueClient is a cluster with a client that adds jobs to queues and manages them. The client outlives the nodes.
type queueClient struct {
	*harness.World
	client *cajun.Node
}

// workers is a cluster with the program of package queues. worker is the actor that most tests use.
type workers struct {
	queueClient
	*queues.Program
	worker queuesv1cajun.WorkerPid
}

// newWorkers returns the workers of a cluster that hosts p.
func newWorkers(w *harness.World, p *queues.Program) workers {
	client := w.Client()
	return workers{queueClient{w, client}, p, queuesv1cajun.NewWorkerPid(client, "w")}
}

// startWorkers starts two nodes.
func startWorkers(t *testing.T, opts ...cajun.Option) workers {
	p := new(queues.Program)
	return newWorkers(harness.Start(t, 2, p.Host(), cajun.Options(opts...)), p)
}

// withWorkers runs a test in fake time.
func withWorkers(t *testing.T, f func(w workers), opts ...cajun.Option) {
	t.Helper()
	harness.FakeTime(t, func(t *testing.T) { f(startWorkers(t, opts...)) })
}

func job(n int64) *queuesv1.Job { return &queuesv1.Job{Number: n} }

// send adds jobs from outside, one after the other.
func (w queueClient) send(to jobMethod, numbers ...int64) {
	w.Helper()
	for _, n := range numbers {
		w.Must(to(w.Context(), job(n)))
	}
}

// handle runs code as a handler of the worker with a key.
func (w workers) handle(key string, code func(ctx context.Context, a *queues.Worker) error) error {
	w.Change(func(c *queues.Code) { c.Handler = code })
	_, err := queuesv1cajun.NewWorkerPid(w.client, key).Run(w.Context(), job(0))
	return err
}

// failing lets the runs of some jobs fail with an error, and no others.
func (w workers) failing(err error, numbers ...int64) {
	w.Change(func(c *queues.Code) {
		c.Job = func(_ context.Context, r queues.Run) error {
			if slices.Contains(numbers, r.Number) {
				return err
			}
			return nil
		}
	})
}

func (w workers) done() []int64 {
	w.Helper()
	done, err := w.worker.Get(w.Context(), new(emptypb.Empty))
	w.Must(err)
	return done.GetNumbers()
}

func (w workers) wantDone(numbers ...int64) {
	w.Helper()
	if got := w.done(); !slices.Equal(got, numbers) {
		w.Fatalf("the jobs that are done: %v, want %v", got, numbers)
	}
}

func (w workers) wantDoneInAnyOrder(numbers ...int64) {
	w.Helper()
	if got := slices.Sorted(slices.Values(w.done())); !slices.Equal(got, numbers) {
		w.Fatalf("the jobs that are done: %v, want %v", got, numbers)
	}
}

func (w queueClient) status(of jobMethod) cajun.QueueStatus {
	w.Helper()
	s, err := cajun.QueueOf(of).Status(w.Context())
	w.Must(err)
	return s
}

func (w queueClient) pause(of jobMethod) {
	w.Helper()
	w.Must(cajun.QueueOf(of).Pause(w.Context()))
}
func (w queueClient) resume(of jobMethod) {
	w.Helper()
	w.Must(cajun.QueueOf(of).Resume(w.Context()))
}

// operate makes a change that has to find something.
func (w queueClient) operate(change func(context.Context) (bool, error)) {
	w.Helper()
	if found, err := change(w.Context()); err != nil || !found {
		w.Fatalf("the change of the queue: found %v, error %v", found, err)
	}
}

func (w workers) deadLetters() []cajun.DeadLetter {
	w.Helper()
	return listDeadLetters(w.World, w.Node(w.Owner(w.worker)), queuesv1cajun.WorkerKind)
}

// crashOwner kills the worker's node, and starts it again.
func (w workers) crashOwner() { w.Crash(w.Owner(w.worker)) }

// wantRate fails if more than count runs of a method have begun within a period.
func (w workers) wantRate(method string, count int, per time.Duration) {
	w.Helper()
	runs := w.Runs(method)
	for i := count; i < len(runs); i++ {
		if d := runs[i].At.Sub(runs[i-count].At); d < per {
			w.Fatalf("the runs %d to %d have begun within %v, and the rate is %d in %v", i-count, i, d, count, per)
		}
	}
}
