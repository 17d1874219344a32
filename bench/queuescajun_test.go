package bench

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const (
	// jobsPerAdd is the number of jobs that one handler adds.
	jobsPerAdd = 5000
	// samples is the number of single additions that are timed, and loadSamples that of loads.
	samples, loadSamples = 201, 21
)

// cajunJobs is one node with an actor for each queue. It also has the code of the processes.
type cajunJobs struct {
	*queueCase
	node      *cajun.Node
	isProcess bool
	store     *loadCounter
}

// loadCounter counts the loads of actors.
type loadCounter struct {
	loads atomic.Int64
}

func (s *loadCounter) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load})
}

func (s *loadCounter) load(ctx context.Context, actor state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	s.loads.Add(1)
	return next(ctx, actor, fence)
}

func openCajunJobs(ctx context.Context, c *queueCase, isProcess bool) (jobSystem, error) {
	store, err := pgstate.Open(ctx, c.postgres)
	if err != nil {
		return nil, err
	}
	c.b.Cleanup(func() { store.Close() })
	s := &cajunJobs{queueCase: c, isProcess: isProcess, store: new(loadCounter)}
	s.node, err = cajun.Start(ctx, cajunpg.Metadata(c.postgres), cajun.WithState(s.store.wrap(store)), cajun.WithLogger(quiet()),
		benchv1cajun.HostJobs(func(self *cajun.Self) (*jobsActor, error) { return &jobsActor{self, s}, nil }, s))
	if err != nil {
		return nil, err
	}
	c.b.Cleanup(func() { s.node.Close() })
	return s, s.pause(ctx)
}

type jobsActor struct {
	self   *cajun.Self
	system *cajunJobs
}

func (a *jobsActor) Handle(_ context.Context, job *benchv1.Job) error {
	a.system.jobs.do(job.GetNumber())
	return nil
}

func (a *jobsActor) Add(ctx context.Context, r *benchv1.AddJobsRequest) (_ *emptypb.Empty, err error) {
	add := a.system.method(benchv1cajun.NewJobsPid(a.self, a.self.Key()))
	for n := r.GetFirst(); n < r.GetEnd() && err == nil; n += r.GetStride() {
		err = add(ctx, &benchv1.Job{Number: n})
	}
	return &emptypb.Empty{}, err
}

func (a *jobsActor) Unload(context.Context, *emptypb.Empty) (*emptypb.Empty, error) {
	a.self.Passivate()
	return &emptypb.Empty{}, nil
}

func (s *cajunJobs) Work(p *cajun.Process[*jobsActor], job *benchv1.Job) error {
	return p.Step("job", func(context.Context, string) error {
		s.jobs.do(job.GetNumber())
		return nil
	})
}

func (s *cajunJobs) WorkAlone(p *cajun.Process[*jobsActor], job *benchv1.Job) error {
	return s.Work(p, job)
}

// method returns the method whose queue the case uses.
func (s *cajunJobs) method(pid benchv1cajun.JobsPid) func(context.Context, *benchv1.Job) error {
	switch {
	case !s.isProcess:
		return pid.Handle
	case s.queues == 1:
		return pid.Work
	}
	return pid.WorkAlone
}

func (s *cajunJobs) pid(queue int64) benchv1cajun.JobsPid {
	return benchv1cajun.NewJobsPid(s.node, fmt.Sprint(queue))
}

// eachQueue calls f for all queues at the same time.
func (s *cajunJobs) eachQueue(f func(cajun.Queue) error) error {
	_, err := drive(int(s.queues), int(s.queues), func(i int) error { return f(cajun.QueueOf(s.method(s.pid(int64(i))))) })
	return err
}

func (s *cajunJobs) add(ctx context.Context, first, end int64) error {
	for ; first < end; first += jobsPerAdd * s.queues {
		var next atomic.Int64
		_, err := drive(16, int(min(s.queues, end-first)), func(int) error {
			n := first + next.Add(1) - 1
			_, err := s.pid(n%s.queues).Add(ctx, &benchv1.AddJobsRequest{First: n, Stride: s.queues, End: min(end, first+jobsPerAdd*s.queues)})
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *cajunJobs) enqueue(ctx context.Context, first, end int64) error {
	if end-first == 1 {
		return s.method(s.pid(0))(ctx, &benchv1.Job{Number: first})
	}
	_, err := s.pid(0).Add(ctx, &benchv1.AddJobsRequest{First: first, Stride: 1, End: end})
	return err
}

func (s *cajunJobs) resume(ctx context.Context) error {
	return s.eachQueue(func(q cajun.Queue) error { return q.Resume(ctx) })
}

func (s *cajunJobs) pause(ctx context.Context) error {
	return s.eachQueue(func(q cajun.Queue) error { return q.Pause(ctx) })
}

func (s *cajunJobs) ended(ctx context.Context) (int64, error) {
	left, err := s.length(ctx)
	return s.added - left, err
}

// length asks the actors, which answer when all that they tell is stored.
func (s *cajunJobs) length(ctx context.Context) (int64, error) {
	var left atomic.Int64
	err := s.eachQueue(func(q cajun.Queue) error {
		status, err := q.Status(ctx)
		left.Add(int64(status.Length))
		return err
	})
	return left.Load(), err
}

// measureLength reports what must not depend on the length of a queue: the heap, and the times to load the actor and to add an element.
func (s *cajunJobs) measureLength(ctx context.Context) error {
	if err := s.refill(ctx); err != nil {
		return err
	}
	s.b.ReportMetric(float64(heap())/(1<<20), "heap-MiB")
	if s.queues > 1 {
		return nil
	}
	pid := s.pid(0)
	var loads, adds []float64
	for len(loads) < loadSamples {
		if _, err := pid.Unload(ctx, &emptypb.Empty{}); err != nil {
			return err
		}
		time.Sleep(10 * time.Millisecond) // The actor leaves memory only if no call waits.
		before := s.store.loads.Load()
		began := time.Now()
		if _, err := cajun.QueueOf(s.method(pid)).Status(ctx); err != nil {
			return err
		}
		if s.store.loads.Load() > before { // Only a call that has loaded the actor counts.
			loads = append(loads, milliseconds(time.Since(began)))
		}
	}
	for ; len(adds) < samples; s.added++ {
		began := time.Now()
		if err := s.method(pid)(ctx, &benchv1.Job{Number: s.added}); err != nil {
			return err
		}
		adds = append(adds, milliseconds(time.Since(began)))
	}
	s.b.ReportMetric(median(loads), "ms/load")
	s.b.ReportMetric(median(adds), "ms/add")
	_, err := s.settle(ctx) // The queue has kept all elements.
	return err
}
