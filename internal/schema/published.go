package schema

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/metadata"
)

// PublishedKind is a kind in the schema with a name.
type PublishedKind struct {
	*declared.Kind
	Schema string
}

// Published returns the kinds in all schemas that the metadata store still has, the oldest one first. It leaves out what it cannot read.
func Published(ctx context.Context, store metadata.Store, space metadata.Space) (kinds []PublishedKind, err error) {
	list, err := store.List(ctx, space.Schema(""))
	if err != nil {
		return nil, fmt.Errorf("the published schemas cannot be read: %w", err)
	}
	oldestFirst := func(a, b metadata.Entry) int { return cmp.Compare(a.Created, b.Created) }
	for _, e := range slices.SortedFunc(slices.Values(list.Entries), oldestFirst) {
		d, err := decode(e.Value)
		for i := 0; err == nil && i < d.main.Services().Len(); i++ {
			if k, err := declared.Of(d.main.Services().Get(i), dynamicpb.NewTypes(d.files)); k != nil && err == nil {
				kinds = append(kinds, PublishedKind{k, strings.TrimPrefix(e.Key, space.Schema(""))})
			}
		}
	}
	return kinds, nil
}
