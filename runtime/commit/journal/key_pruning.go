package journal

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file lets a state.Pruner delete the expired idempotency keys of a whole shard. Its actors are not loaded, and store no plan.
//
// An actor in memory need not know about it, because it treats an expired key like an absent one. If the key is used again meanwhile,
// its row has another value, and stays. A node with another store plans a sweep when it loads such an actor.

// pruneTimeout limits a step. Its rows may be on a slow disk.
const pruneTimeout = 30 * time.Second

// KeyPruning is the progress of the passes over the keys of a shard. It is not stored, so each owner begins with a pass.
type KeyPruning struct {
	// from is where a pass goes on. It is zero between two passes.
	from state.RowPosition
	// firstExpiry is that of the keys which the latest pass has seen, and of those that are stored after its start. It is 0 before the first.
	firstExpiry int64
}

// PruneKeys makes the next step, if one is due. It reports whether the pass needs more steps.
func (s *Shard) PruneKeys(ctx context.Context, p *KeyPruning) (more bool, err error) {
	j := s.Journal
	first := p.firstExpiry
	if p.from == (state.RowPosition{}) {
		if j.pruner == nil || (first != 0 && keyAge(j.clock, first) < KeyRetention+sweepDelay) {
			return false, nil
		}
		first = keyExpiry(j.clock)
	}
	ctx, cancel := context.WithTimeout(ctx, pruneTimeout)
	defer cancel()
	row := new(statev1.KeyRow)
	now := j.clock.Elapsed() / int64(time.Second)
	next, err := j.pruner.Prune(ctx, state.Pruning{Shard: s.ID, Fence: s.Fence, From: p.from, Prefix: keyRow, IsOld: func(value []byte) bool {
		if proto.Unmarshal(value, row) != nil {
			return false
		}
		first = min(first, max(row.GetExpires(), now)) // an expired key counts too, because the store may leave it
		return isOver(j.clock, row.GetExpires())
	}})
	if err != nil {
		return false, err
	}
	*p = KeyPruning{from: next, firstExpiry: first}
	return next != state.RowPosition{}, nil
}
