package engine

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// upgradeReport is the time between two log lines about the conversion of stored data.
const upgradeReport = 10 * time.Second

// upgradeState converts the data of release v0.1.0 in the state store. It runs before the node becomes a member. The
// step has no timeout, because a store with a million actors takes minutes.
func upgradeState(ctx context.Context, records state.Store, logger *slog.Logger) error {
	old, ok := records.(state.Upgrader)
	if !ok {
		return nil
	}
	var actors, reported atomic.Int64
	began := time.Now()
	err := old.Upgrade(ctx, func(more int) {
		all := actors.Add(int64(more))
		before := reported.Load()
		if now := int64(time.Since(began) / upgradeReport); now > before && reported.CompareAndSwap(before, now) {
			logger.Info("the data of release v0.1.0 is being converted", "actors", all)
		}
	})
	if err != nil {
		return fmt.Errorf("the data of release v0.1.0 is converted only in part; the next start continues: %w", err)
	}
	if all := actors.Load(); all > 0 {
		logger.Info("the data of release v0.1.0 was converted", "actors", all, "took", time.Since(began))
	}
	return nil
}

// isFormat1 reports whether release v0.1.0 has created the cluster. Then some shards are older than the cluster's time,
// which that release did not have.
func isFormat1(ctx context.Context, c *Config, space metadata.Space) (bool, error) {
	if _, ok := c.State.(state.Upgrader); !ok {
		return false, nil
	}
	first, found, err := c.Metadata.Get(ctx, space.Time())
	if err != nil {
		return false, err
	}
	shards, err := c.Metadata.List(ctx, space.Shards())
	return slices.ContainsFunc(shards.Entries, func(e metadata.Entry) bool {
		return !found || e.Created < first.Created
	}), err
}
