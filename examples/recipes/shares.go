package recipes

import (
	"context"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type share struct{ self *cajun.Self }

func newShare(self *cajun.Self) (*share, error) { return &share{self}, nil }

type pool struct{}

func newPool(*cajun.Self) (*pool, error) { return &pool{}, nil }

// A provider is the outside service with the limit.
type provider func(ctx context.Context, key string, job *recipesv1.Job) (*recipesv1.JobResult, error)

// Run keeps a place of its tenant while the job waits in the pool, and while it runs there.
func (provider) Run(p *cajun.Process[*share], job *recipesv1.Job) (*recipesv1.JobResult, error) {
	return cajun.Await(p, "pool", recipesv1cajun.NewPoolPid(p, "all").Work, job)
}

func (call provider) Work(p *cajun.Process[*pool], job *recipesv1.Job) (*recipesv1.JobResult, error) {
	return cajun.Step(p, "call", func(ctx context.Context, key string) (*recipesv1.JobResult, error) {
		return call(ctx, key, job)
	})
}

// SetPlan gives the tenant another number of places.
func (s *share) SetPlan(ctx context.Context, plan *recipesv1.Plan) (*emptypb.Empty, error) {
	jobs := cajun.QueueOfCall(recipesv1cajun.NewSharePid(s.self, s.self.Key()).Run)
	return &emptypb.Empty{}, jobs.SetLimits(ctx, cajun.QueueLimits{AtOnce: int(plan.GetAtOnce())})
}
