package placement

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// Adopted is a kind that gets the option home in a copy of a stopped cluster.
type Adopted struct {
	KindInfo
	// Record replaces the kind's record in the metadata store, and its row in the state store. See IsKindsActor.
	Record []byte
	// Fence is the fence of all its shards. It is as high as each of their epochs, so the epoch and the numbers of the messages of an
	// actor rise in whichever shard it is afterwards.
	Fence state.Fence
}

// IsKindsActor reports whether the rows of an actor are the state store's copy of the kinds. Their names are the identities.
func IsKindsActor(a state.Actor) bool { return a == kindsActor }

// Adopt returns the kinds with their new options by identity. homes has the option for full names of kinds, and fences has all fences of
// the state store. Adopt writes nothing. It refuses what Register would refuse afterwards.
func Adopt(ctx context.Context, store metadata.Store, space metadata.Space, records state.Store, homes map[string]string,
	fences []state.Seal) (map[string]Adopted, error) {
	known, _, _, err := listKinds(ctx, store, space)
	if err != nil {
		return nil, err
	}
	copied, _, _, err := recallKinds(ctx, space, records, known)
	if err != nil {
		return nil, err
	}
	owner := ownersOfNames(known)
	options := make(map[string]string)
	for _, name := range slices.Sorted(maps.Keys(homes)) {
		identity := owner[name]
		switch option, isNamed := options[identity]; {
		case copied[identity] == nil:
			return nil, fmt.Errorf("the state store has no kind %q: use one of the full names %s", name,
				strings.Join(slices.Sorted(maps.Keys(ownersOfNames(copied))), ", "))
		case homes[name] == "" || (isNamed && option != homes[name]):
			return nil, fmt.Errorf("the kind %s needs exactly one option home", identity)
		}
		options[identity], known[identity].Home = homes[name], homes[name]
	}
	adopted := make(map[string]Adopted, len(options))
	for _, identity := range slices.Sorted(maps.Keys(options)) {
		a := Adopted{KindInfo: kindInfo(identity, known[identity]), Fence: state.Fence{Epoch: 1, Session: "adoption"}}
		if err := checkAdopted(a.KindInfo, known); err != nil {
			return nil, err
		}
		a.Record, err = encodeKind(identity, known[identity])
		if err != nil {
			return nil, err
		}
		a.Fence.Epoch, err = highestOf(ctx, store, space, identity, fences)
		if err != nil {
			return nil, err
		}
		adopted[identity] = a
	}
	return adopted, nil
}

// checkAdopted refuses an invalid option, and a kind whose shards differ from those of another one with the option.
func checkAdopted(k KindInfo, known map[string]*statev1.Kind) error {
	if err := checkSpecs([]KindSpec{{Names: k.Names, Shards: k.Shards, Home: k.Home}}); err != nil {
		return err
	}
	for _, other := range slices.Sorted(maps.Keys(known)) {
		if known[other].GetHome() == k.Home && int(known[other].GetShards()) != k.Shards {
			return fmt.Errorf("%w: %q has %d shards and %q has %d, but kinds with %s need the same number, and the copy does not change it",
				ErrKindRefused, k.Identity, k.Shards, other, known[other].GetShards(), homeText(k.Home))
		}
	}
	return nil
}

// highestOf returns an epoch that no fence and no record of a kind's shards exceeds in one of its parts.
func highestOf(ctx context.Context, store metadata.Store, space metadata.Space, identity string, fences []state.Seal) (uint64, error) {
	epoch := uint64(1)
	for _, f := range fences {
		if f.Shard.Kind == identity {
			epoch = highestEpoch(epoch, f.Fence.Epoch)
		}
	}
	list, err := store.List(ctx, space.ShardsOf(identity))
	if err != nil {
		return 0, fmt.Errorf("placement: cannot list the shards of %s: %w", identity, err)
	}
	for _, e := range list.Entries {
		r, err := Decode(e)
		if err != nil {
			return 0, err
		}
		epoch = highestEpoch(epoch, r.Epoch)
	}
	return epoch, nil
}
