package placement

import (
	"context"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/state"
)

// An epoch has two parts. Both rise with each owner of a shard:
//
//   - The lower ownerBits number the owners. The messages of the shard's actors begin with this number, see
//     guarantee.FirstSequence.
//   - The upper bits are those of the time of the claim, in Unix nanoseconds. So epochs rise also after a restore, when
//     the stores have forgotten the latest owners. A record from a release without this part has the time 0.
//
// No node has to find out whether there was a restore.
const (
	ownerBits = 24
	ownerMask = 1<<ownerBits - 1
)

// highestEpoch returns the latest time and the highest number of the given epochs, as an epoch. The next owner has this
// epoch plus 1.
func highestEpoch(epochs ...uint64) uint64 {
	var at, owner uint64
	for _, e := range epochs {
		at, owner = max(at, e&^ownerMask), max(owner, e&ownerMask)
	}
	return at | owner
}

const (
	// ownerInterval is the time in which the number of the next owner rises by 1, although there was no other owner. So
	// the messages after a restore have higher numbers than all messages before it.
	ownerInterval = 2 * time.Minute
	// maxTimedOwner limits the numbers that come from the clock, because a wrong clock must not use them up. The clock
	// reaches it in 2057.
	maxTimedOwner = 1 << (ownerBits - 1)
	// ownersSince is the first of January 2026 in Unix nanoseconds. The clock counts owners from there.
	ownersSince = 1_767_225_600 * time.Second
)

// epochAt returns the epoch that each claim at a time exceeds.
func epochAt(now time.Time) uint64 {
	at := time.Duration(max(0, now.UnixNano()))
	owner := min(max(0, (at-ownersSince)/ownerInterval), maxTimedOwner)
	return uint64(at)&^ownerMask | uint64(owner)
}

// fencesPage is the number of fences that one call of the state store returns.
const fencesPage = 1000

// storedEpochs returns the epochs of the fences in the state store. The metadata store may be older than these, because
// it was restored. Later fences are never above the records.
func storedEpochs(ctx context.Context, store state.Store, hosted map[string]int) (map[state.Shard]uint64, error) {
	epochs := make(map[state.Shard]uint64)
	if store == nil || len(hosted) == 0 {
		return epochs, nil
	}
	for after := (state.Shard{}); ; {
		page, err := store.Fences(ctx, after, fencesPage)
		if err != nil {
			return nil, fmt.Errorf("placement: cannot read the fences of the state store: %w", err)
		}
		for _, f := range page {
			after = f.Shard
			if hosted[after.Kind] > 0 {
				epochs[after] = f.Fence.Epoch
			}
		}
		if len(page) < fencesPage {
			return epochs, nil
		}
	}
}
