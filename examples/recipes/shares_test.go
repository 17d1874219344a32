package recipes

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// places is at_once of the pool, and of a tenant without a plan.
const places = 4

// A sharedProvider takes a second for each job. The input of a job is its tenant.
type sharedProvider struct {
	mu            sync.Mutex
	begun         []string
	running, peak int
}

func (s *sharedProvider) call(ctx context.Context, _ string, job *recipesv1.Job) (*recipesv1.JobResult, error) {
	s.mu.Lock()
	s.begun = append(s.begun, job.GetInput())
	s.running++
	s.peak = max(s.peak, s.running)
	s.mu.Unlock()
	sleep.For(ctx, time.Second)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running--
	return &recipesv1.JobResult{Output: job.GetInput()}, ctx.Err()
}

// seen returns the tenants of the jobs that have begun, and how many have run at once.
func (s *sharedProvider) seen() (begun []string, peak int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.begun), s.peak
}

func withShares(t *testing.T, test func(*testing.T, *cajuntest.Cluster, *sharedProvider)) {
	t.Helper()
	bubble.Test(t, func(t *testing.T) {
		s := &sharedProvider{}
		test(t, cajuntest.Start(t, 3, cajuntest.WithUndo(), recipesv1cajun.HostShare(newShare, provider(s.call)),
			recipesv1cajun.HostPool(newPool, provider(s.call))), s)
	})
}

// submit adds jobs of a tenant. Their callers leave after a moment, and the jobs stay.
func submit(t *testing.T, c *cajuntest.Cluster, tenant string, jobs int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	pid := recipesv1cajun.NewSharePid(c.Client(), tenant)
	var callers sync.WaitGroup
	for i := range jobs {
		ctx := cajun.WithIdempotencyKey(ctx, fmt.Sprint("job ", i))
		callers.Go(func() {
			wantCode(t, "a job", errorOf(pid.Run(ctx, &recipesv1.Job{Input: tenant})), connect.CodeDeadlineExceeded)
		})
	}
	callers.Wait()
	if status := must(cajun.QueueOfCall(pid.Run).Status(t.Context()))(t); int(status.Length) != jobs {
		t.Fatalf("the queue of %s is %+v", tenant, status)
	}
}

// TestFairShares checks that the first job of a tenant does not wait for the backlog of another, also after a crash.
func TestFairShares(t *testing.T) {
	withShares(t, func(t *testing.T, c *cajuntest.Cluster, s *sharedProvider) {
		submit(t, c, "large", 500)
		_, peak := s.seen()
		wantEqual(t, "jobs at once of a tenant that is alone", peak, places)
		for _, tenant := range []string{"small", "after a crash"} {
			before, _ := s.seen()
			result := must(recipesv1cajun.NewSharePid(c.Client(), tenant).Run(t.Context(), &recipesv1.Job{Input: tenant}))(t)
			wantEqual(t, "result", result.GetOutput(), tenant)
			begun, peak := s.seen()
			if ahead := slices.Index(begun, tenant) - len(before); ahead > places {
				t.Errorf("%d jobs have begun before that of %q", ahead, tenant)
			}
			wantEqual(t, "jobs at once", peak, places)
			crash(c, recipesv1cajun.NewPoolPid(c.Client(), "all"))
			crash(c, recipesv1cajun.NewSharePid(c.Client(), "large"))
			sleep.For(t.Context(), 5*time.Second)
		}
		wantNoDeadLetters(t, c, recipesv1cajun.ShareKind)
	})
}

// TestPlans checks that tenants with backlogs share the pool like their places.
func TestPlans(t *testing.T) {
	withShares(t, func(t *testing.T, c *cajuntest.Cluster, s *sharedProvider) {
		for tenant, atOnce := range map[string]uint32{"free": 2, "paid": 6} {
			pid := recipesv1cajun.NewSharePid(c.Client(), tenant)
			must(pid.SetPlan(t.Context(), &recipesv1.Plan{AtOnce: atOnce}))(t)
			crash(c, pid)
		}
		submit(t, c, "free", 60)
		submit(t, c, "paid", 60)
		sleep.For(t.Context(), 12*time.Second)
		begun, peak := s.seen()
		if free := len(slices.DeleteFunc(begun[:40], func(tenant string) bool { return tenant != "free" })); free < 9 || free > 11 {
			t.Errorf("the tenant with a quarter of the places has begun %d of 40 jobs", free)
		}
		wantEqual(t, "jobs at once", peak, places)
	})
}
