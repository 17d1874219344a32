package actor

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
)

// This file lets the state store delete the expired idempotency keys of the node's shards.

// pruneInterval is the time between two looks for shards that are due. A look does not ask the store.
const pruneInterval = 15 * time.Minute

// keepPruning calls PruneKeys until the node stops.
func (sys *System) keepPruning() {
	keepRounds(sys.Context, pruneInterval, sys.keysArrived, func(bool) error { return sys.pruneAllKeys(sys.Context) })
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

	shards := slices.Collect(sys.shards)
	sys.sortForRound(shards)
	for _, s := range shards {
		if err := s.pruneKeys(ctx); err != nil {
			failure = err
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
