package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
)

// This file lets the state store delete the expired idempotency keys of the node's shards.

// pruneInterval is the time between two looks for shards that are due. A look does not ask the store. The first one comes after
// firstPruning, because some nodes never get old.
const pruneInterval, firstPruning = 15 * time.Minute, time.Minute

// keepPruning calls PruneKeys until the node stops.
func (sys *System) keepPruning() {
	for pause := firstPruning; sleep.For(sys.Context, pause); {
		pause = pruneInterval
		if sys.pruneAllKeys(sys.Context) != nil {
			pause = upkeepRetry
		}
	}
}

// PruneKeys makes the passes that are due. They run one after the other, so they use one connection of the store.
func (sys *System) PruneKeys(ctx context.Context) {
	_ = sys.pruneAllKeys(ctx) // it reports its failure
}

// pruneAllKeys implements PruneKeys. It reports and returns the last failure.
func (sys *System) pruneAllKeys(ctx context.Context) (failure error) {
	if sys.journal == nil {
		return nil
	}
	hasToken := sys.pruning.Take(ctx)
	if !hasToken {
		return nil
	}
	defer sys.pruning.Release()

	for _, h := range sys.Kinds {
		for s := range h.served {
			if err := s.pruneKeys(ctx); err != nil {
				failure = err
			}
		}
	}
	if ctx.Err() != nil {
		return nil
	}

	sys.Stalled.Note(stall.Task{Work: stall.KeyPruning}, failure)
	if failure != nil {
		sys.Logger.Warn("expired idempotency keys cannot be deleted from the state store; trying again later", "error", failure)
	}
	return failure
}

// pruneKeys makes the pass of a shard, if it is due. It rests between its steps for half of the time. The caller has System.pruning.
func (s *Shard) pruneKeys(ctx context.Context) error {
	for s.phase.Load() == shardServing {
		began := time.Now()
		more, err := s.stored.PruneKeys(ctx, &s.keyPruning)
		if !more {
			return err
		}
		if !sleep.For(ctx, time.Since(began)) {
			return err
		}
	}
	return nil
}
