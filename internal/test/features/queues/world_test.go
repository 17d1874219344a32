package queues_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

const day = 24 * time.Hour

var errAway = errors.New("the endpoint is away")

// method is a one-way method of a Pid.
type method = func(context.Context, *queuesv1.Job) error

// world is a cluster of two nodes in fake time. Its worker is called through a client, which outlives them.
type world struct {
	t *testing.T
	*cajuntest.Cluster
	*queues.Program
	client *cajun.Node
	worker queuesv1cajun.WorkerPid
}

func inWorld(t *testing.T, f func(w world), opts ...cajun.Option) {
	t.Helper()
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := new(queues.Program)
		c := neutral.Start(t, 2, p.Host(), cajun.Options(opts...))
		client := c.Client()
		f(world{t, c, p, client, queuesv1cajun.NewWorkerPid(client, "w")})
	})
}

func job(n int64) *queuesv1.Job { return &queuesv1.Job{Number: n} }

// span returns the numbers from first to last.
func span(first, last int64) (numbers []int64) {
	for n := first; n <= last; n++ {
		numbers = append(numbers, n)
	}
	return numbers
}

func (w world) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// send adds jobs from outside, one after the other.
func (w world) send(to method, numbers ...int64) {
	w.t.Helper()
	for _, n := range numbers {
		w.check(to(neutral.Context(w.t), job(n)))
	}
}

// handle runs code as a handler of the worker with a key.
func (w world) handle(key string, code func(ctx context.Context, a *queues.Worker) error) error {
	w.Change(func(c *queues.Code) { c.Handler = code })
	_, err := queuesv1cajun.NewWorkerPid(w.client, key).Run(neutral.Context(w.t), job(0))
	return err
}

// failing lets the runs of some jobs fail with an error, and no others.
func (w world) failing(err error, numbers ...int64) {
	w.Change(func(c *queues.Code) {
		c.Job = func(_ context.Context, r queues.Run) error {
			if slices.Contains(numbers, r.Number) {
				return err
			}
			return nil
		}
	})
}

func (w world) done() []int64 {
	w.t.Helper()
	done, err := w.worker.Get(neutral.Context(w.t), new(emptypb.Empty))
	w.check(err)
	return done.GetNumbers()
}

func (w world) wantDone(numbers ...int64) {
	w.t.Helper()
	if got := w.done(); !slices.Equal(got, numbers) {
		w.t.Fatalf("the jobs that are done: %v, want %v", got, numbers)
	}
}

func (w world) wantDoneInAnyOrder(numbers ...int64) {
	w.t.Helper()
	if got := slices.Sorted(slices.Values(w.done())); !slices.Equal(got, numbers) {
		w.t.Fatalf("the jobs that are done: %v, want %v", got, numbers)
	}
}

func (w world) status(of method) cajun.QueueStatus {
	w.t.Helper()
	s, err := cajun.QueueOf(of).Status(neutral.Context(w.t))
	w.check(err)
	return s
}

func (w world) pause(of method) { w.t.Helper(); w.check(cajun.QueueOf(of).Pause(neutral.Context(w.t))) }
func (w world) resume(of method) {
	w.t.Helper()
	w.check(cajun.QueueOf(of).Resume(neutral.Context(w.t)))
}

// operate makes a change that has to find something.
func (w world) operate(change func(context.Context) (bool, error)) {
	w.t.Helper()
	if found, err := change(neutral.Context(w.t)); err != nil || !found {
		w.t.Fatalf("the change of the queue: found %v, error %v", found, err)
	}
}

func (w world) deadLetters() (all []cajun.DeadLetter) {
	w.t.Helper()
	for letter, err := range w.Node(w.Owner(w.worker)).DeadLetters(neutral.Context(w.t), queuesv1cajun.WorkerKind) {
		w.check(err)
		all = append(all, letter)
	}
	return all
}

// crash kills the worker's node, and starts it again.
func (w world) crash() {
	owner := w.Owner(w.worker)
	w.Kill(owner)
	w.Restart(owner)
}

// wantRate fails if more than count runs of a method have begun within a period.
func (w world) wantRate(method string, count int, per time.Duration) {
	w.t.Helper()
	runs := w.Runs(method)
	for i := count; i < len(runs); i++ {
		if d := runs[i].At.Sub(runs[i-count].At); d < per {
			w.t.Fatalf("the runs %d to %d have begun within %v, and the rate is %d in %v", i-count, i, d, count, per)
		}
	}
}
