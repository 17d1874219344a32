package inspect

import (
	"context"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/view/query"
	"github.com/cajun-go/cajun/internal/view/table"
)

// tables implements the part of the API that reads states.
type tables struct{ node *Local }

// ReadTable implements the API.
func (t tables) ReadTable(ctx context.Context, r *adminv1.ReadTableRequest) (*adminv1.ReadTableResponse, error) {
	kind, err := t.node.Kinds.Kind(ctx, r.GetKind())
	if err != nil {
		return nil, err
	}
	state, err := kind.State()
	if err != nil {
		return nil, err
	}
	return table.Read(ctx, table.Source{Actors: query.ByKey(t.node, &rpc.Kind{Name: r.GetKind()}), State: state, Types: kind.Types()}, r)
}
