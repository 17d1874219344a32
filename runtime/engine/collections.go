package engine

import (
	"context"
	"fmt"

	"github.com/cajun-go/cajun/internal/commit/collection"
)

// hasCollections reports whether the program declares a collection. It returns an error if the state store cannot keep it.
func (n *Node) hasCollections(ctx context.Context) (bool, error) {
	for _, k := range n.hosted {
		if len(k.Collections()) == 0 {
			continue
		}
		if err := collection.CheckStore(ctx, n.config.State); err != nil {
			return false, fmt.Errorf("cajun: %s has collections, and %w", k.Spec().Name, err)
		}
		return true, nil
	}
	return false, nil
}
