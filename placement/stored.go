package placement

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/state"
)

// StoredKinds returns the kinds in the state store's copy, ordered by identity. It writes nothing.
func StoredKinds(ctx context.Context, records state.Store) (all []KindInfo, err error) {
	kinds, _, err := loadKinds(ctx, records)
	if errors.As(err, new(*state.FencedError)) { // no node has made the copy
		return nil, nil
	}
	for _, identity := range slices.Sorted(maps.Keys(kinds)) {
		k := kinds[identity]
		if hashOf(k) != HashName {
			return nil, fmt.Errorf("placement: the kind %q has the unknown hash function %q: use a newer release", identity, k.GetHash())
		}
		isMark := func(name string) bool { return !protoreflect.FullName(name).IsValid() }
		all = append(all, KindInfo{Identity: identity, Names: slices.DeleteFunc(k.GetNames(), isMark), Shards: int(k.GetShards()), Home: k.GetHome()})
	}
	return all, err
}
