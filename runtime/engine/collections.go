package engine

import (
	"context"
	"fmt"

	"github.com/cajun-go/cajun/internal/commit/collection"
)

// hasCollections reports whether the program declares a collection or a queue, whose backlog is one.
// It returns an error if the state store cannot keep it.
func (n *Parts) hasCollections(ctx context.Context) (bool, error) {
	for _, k := range n.hosted {
		what := "collections"
		if len(k.Collections()) == 0 {
			what = "queues, which are collections"
			if !k.HasQueues() {
				continue
			}
		}
		if err := collection.CheckStore(ctx, n.config.State); err != nil {
			return false, fmt.Errorf("cajun: %s has %s, and %w", k.Spec().Name, what, err)
		}
		return true, nil
	}
	return false, nil
}
