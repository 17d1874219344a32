package recipes

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type report struct {
	self  *cajun.Self
	state *recipesv1.ReportState
}

func newReport(self *cajun.Self, state *recipesv1.ReportState) (*report, error) {
	return &report{self, state}, nil
}

// Order starts the process, once for each key.
func (r *report) Order(ctx context.Context, req *recipesv1.ReportRequest) (*emptypb.Empty, error) {
	if r.state.Request == nil {
		r.state.Request = req
		return &emptypb.Empty{}, recipesv1cajun.NewReportPid(r.self, r.self.Key()).Produce(ctx, req)
	}
	if !proto.Equal(r.state.Request, req) {
		return nil, connect.NewError(connect.CodeAlreadyExists, "another report has this key")
	}
	return &emptypb.Empty{}, nil
}

func (r *report) Result(context.Context, *emptypb.Empty) (*recipesv1.ReportState, error) {
	if r.state.Request == nil {
		return nil, connect.NewError(connect.CodeNotFound, "nobody has ordered this report, or it has expired")
	}
	return proto.CloneOf(r.state), nil
}

// A renderer is the outside service. It returns a cajun.Final error for a wrong query.
type renderer func(ctx context.Context, key, query string) (url string, err error)

func (render renderer) Produce(p *cajun.Process[*report], req *recipesv1.ReportRequest) error {
	url, failure := cajun.Step(p, "render", func(ctx context.Context, key string) (string, error) {
		if cajun.AttemptFrom(ctx).Elapsed > time.Hour { // a dead letter would give the readers no result
			return "", cajun.Final(connect.NewError(connect.CodeUnavailable, "the report has failed for an hour"))
		}
		return render(ctx, key, req.GetQuery())
	})
	return p.Turn("store result", func(_ context.Context, r *report) error {
		if failure != nil {
			r.state.Result = &recipesv1.ReportState_Failure{Failure: failure.Error()}
		} else {
			r.state.Result = &recipesv1.ReportState_Url{Url: url}
		}
		return nil
	})
}

// await returns a report when it has a result. After an error, the process goes on, and you can call await again.
func await(ctx context.Context, node *cajun.Node, key string) (state *recipesv1.ReportState, err error) {
	for state, err = range cajun.Watch(ctx, recipesv1cajun.NewReportPid(node, key).Result, &emptypb.Empty{}) {
		if state.GetResult() != nil || connect.CodeOf(err) == connect.CodeNotFound {
			break // the watch goes on after other errors, and its last one says why it has ended
		}
	}
	return state, err
}
