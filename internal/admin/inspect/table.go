package inspect

import (
	"context"
	"maps"
	"slices"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/table"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/runtime/call/rpc"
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

	source := table.Source{Actors: query.ByKey(t.node, &rpc.Kind{Name: r.GetKind()}), State: state, Types: kind.Types()}
	for _, fields := range slices.Sorted(maps.Values(t.node.serviceOf(r.GetKind()).GetIndexes())) {
		if x, _, ok := kind.Index(state.Descriptor(), fields); ok {
			source.Indexes = append(source.Indexes, x)
		}
	}
	return table.Read(ctx, source, r)
}
