package export

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// The scans of a shard grow from firstScan to largestScan actors. So the last one of a home has few actors of other homes.
const firstScan, largestScan = 8, 512

// Actor is a stored actor. Its Snapshot is from a read with journal.WithFirstRows.
type Actor struct {
	ID state.Actor
	state.Snapshot
}

// Stored lists the stored actors of a selection, also tombstones, ordered by the identity of their kind, by shard and by key. It begins
// behind the actor after, or at the first one if that is zero. An error ends the list.
func Stored(ctx context.Context, store state.Store, of *adminv1.Selection, after state.Actor) iter.Seq2[Actor, error] {
	return func(yield func(Actor, error) bool) {
		from := newReading(store, nil)
		kinds, err := placement.StoredKinds(ctx, from)
		if err == nil {
			kinds, err = selectKinds(kinds, of)
		}
		if err != nil {
			yield(Actor{}, err)
			return
		}
		from.list(ctx, kinds, of, after)(yield)
	}
}

func byName(kinds []placement.KindInfo) map[string]*placement.KindInfo {
	all := make(map[string]*placement.KindInfo)
	for i, k := range kinds {
		for _, name := range append([]string{k.Identity}, k.Names...) {
			all[name] = &kinds[i]
		}
	}
	return all
}

// IsCajuns reports whether a kind belongs to Cajun itself. Nobody exports or imports these, because a file could forge an approval.
func IsCajuns(k placement.KindInfo) bool { return strings.HasPrefix(k.Identity, "cajun.") }

// selectKinds returns the kinds of a selection, at least one, in the order of all kinds.
func selectKinds(kinds []placement.KindInfo, of *adminv1.Selection) ([]placement.KindInfo, error) {
	if err := exportfile.CheckSelection(of); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrSelection, err)
	}
	if of.GetOption() == "" {
		named := byName(kinds)
		isSelected := make(map[string]bool)
		for _, name := range of.GetKinds() {
			if named[name] == nil {
				return nil, fmt.Errorf("%w: the store has no kind %q", ErrSelection, name)
			}
			if IsCajuns(*named[name]) {
				return nil, fmt.Errorf("%w: the kind %s belongs to Cajun itself", ErrSelection, name)
			}
			isSelected[named[name].Identity] = true
		}
		return slices.DeleteFunc(slices.Clone(kinds), func(k placement.KindInfo) bool { return !isSelected[k.Identity] }), nil
	}
	kinds = slices.DeleteFunc(slices.Clone(kinds), func(k placement.KindInfo) bool { return k.Home != of.GetOption() })
	if len(kinds) == 0 {
		return nil, fmt.Errorf("%w: no kind has the option home %q", ErrSelection, of.GetOption())
	}
	return kinds, nil
}

// list is Stored for the kinds of the selection.
func (r *reading) list(ctx context.Context, kinds []placement.KindInfo, of *adminv1.Selection, after state.Actor) iter.Seq2[Actor, error] {
	return func(yield func(Actor, error) bool) {
		for _, k := range kinds {
			first := uint32(0)
			end := uint32(k.Shards)
			if key := of.GetKey() + of.GetName(); key != "" {
				first, end = k.ShardOf(key), k.ShardOf(key)+1
			}
			for number := first; number < end; number++ {
				from := state.Actor{Shard: state.Shard{Kind: k.Identity, Number: number}}
				if from.Shard == after.Shard {
					from.Key = after.Key
				} else if k.Identity < after.Shard.Kind || (k.Identity == after.Shard.Kind && number < after.Shard.Number) {
					continue
				}
				if !r.listShard(ctx, from, of, yield) {
					return
				}
			}
		}
	}
}

// listShard lists the actors of a shard behind one. It returns false if the list has ended.
//
// Other homes can lie between the key "acme" and the keys that begin with "acme/", such as "acme-2". A scan begins behind a key, and "acme/"
// is one, too. So these two are loaded, and the scan begins behind the second one.
func (r *reading) listShard(ctx context.Context, after state.Actor, of *adminv1.Selection, yield func(Actor, error) bool) bool {
	var loaded []string
	home := of.GetName()
	if home != "" {
		loaded = []string{home, home + "/"}
	} else if of.GetKey() != "" {
		loaded = []string{of.GetKey()}
	}
	for _, key := range loaded {
		if key <= after.Key || len(key) > state.MaxKeyBytes {
			continue
		}
		after.Key = key
		if a, err := r.peek(ctx, after); ((err != nil || a.Version > 0) && !yield(a, err)) || err != nil {
			return false
		}
	}
	for size := firstScan; of.GetKey() == ""; size = min(4*size, largestScan) {
		page, err := r.Scan(journal.WithFirstRows(ctx), after.Shard, after.Key, size)
		if err != nil {
			yield(Actor{}, err)
			return false
		}
		for _, s := range page {
			after.Key = s.Key
			if home != "" && state.HomeOf(s.Key) != home {
				return true
			}
			if !yield(Actor{after, s.Snapshot}, nil) {
				return false
			}
		}
		if len(page) == 0 {
			break
		}
	}
	return true
}
