//go:build slow

package operate_test

import (
	"context"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// renamed is a cluster whose kind has a new name, a unique field, and nothing undeclared. Its drop ends with failure.
type renamed struct {
	*adminfake.Service
	dropped chan string
	failure error
}

func (renamed) GetCluster(context.Context, *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	return &adminv1.GetClusterResponse{Kinds: []*adminv1.Kind{{Name: "b.Invoice", Names: []string{"a.Bill", "b.Invoice"}}}}, nil
}

func (renamed) ListIndexes(context.Context, *adminv1.ListIndexesRequest) (*adminv1.ListIndexesResponse, error) {
	return &adminv1.ListIndexesResponse{Kinds: []*adminv1.KindIndexes{{Kind: "b.Invoice", Complete: []string{"!9:bytes", "*"},
		Fields: map[string]string{"!9:bytes": "email"}}}}, nil
}

func (renamed) ListMethods(context.Context, *adminv1.ListMethodsRequest) (*adminv1.ListMethodsResponse, error) {
	return &adminv1.ListMethodsResponse{Methods: []*adminv1.MethodDescription{{Name: "Finish", Aliases: []string{"Close"}, RequestTemplate: `{"n":0}`}}}, nil
}

func (renamed) GetActor(context.Context, *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	return &adminv1.GetActorResponse{Actor: &adminv1.Actor{Kind: "b.Invoice"}, Version: 1, Queues: []*adminv1.Queue{{Method: "Finish", Length: 77}}}, nil
}

func (renamed) PlanDrop(_ context.Context, r *adminv1.PlanDropRequest) (*adminv1.PlanDropResponse, error) {
	if r.GetUndeclared() {
		return new(adminv1.PlanDropResponse), nil
	}
	return &adminv1.PlanDropResponse{Stored: []*adminv1.StoredWork{{Actors: 3}, {Method: "Close", Timers: 2}}}, nil
}

func (c renamed) DropKind(_ context.Context, r *adminv1.DropKindRequest, stream adminv1connect.DropServiceDropKindServerStream) error {
	c.dropped <- r.GetKind()
	if err := stream.Send(&adminv1.DropKindResponse{Actors: 3}); err != nil {
		return err
	}
	return c.failure
}

func TestDrop(t *testing.T) {
	for _, c := range []struct {
		line, want    string
		failure       error
		code, dropped int
	}{
		{line: "drop Invoice", want: "Close   2 timers\ncajun: nothing was changed", code: 1},
		{line: "drop Bill --yes", want: "b.Invoice is dropped", dropped: 1},
		{line: "drop a.Bill --yes", want: "the drop has not ended", failure: connect.NewError(connect.CodeUnavailable, "broken"), code: 1, dropped: 1},
		{line: "drop Invoice --undeclared --yes", want: "a running node declares them", code: 1},
		{line: "drop Bil --yes", want: "the cluster has no actor type Bil", code: 1},
		{line: "actors --node typo", want: "the cluster has no node typo", code: 1},
		{line: "call Bill/a Close", want: `{"n":0}`, code: 1},
		{line: "queues Bill/a --method Close", want: "77"},
		{line: "indexes", want: "unique email, *"},
	} {
		api := renamed{adminfake.New(), make(chan string, 1), c.failure}
		start(t, api)
		if code, stdout, stderr := cajun(t, c.line); code != c.code || len(api.dropped) != c.dropped || !strings.Contains(stdout+stderr, c.want) {
			t.Errorf("cajun %s: exit code %d, %d drops\n%s%s", c.line, code, len(api.dropped), stdout, stderr)
		}
	}
}
