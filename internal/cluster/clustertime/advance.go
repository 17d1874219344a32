package clustertime

import (
	"context"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"
)

// AdvanceTo moves the cluster's time forwards to at, in Unix nanoseconds, for tests. Elapsed includes the skipped time.
// The time of this node is at or later when AdvanceTo returns nil, and Config.Jumped was called. The other nodes follow
// when they receive the record. Leases and timeouts do not depend on the cluster's time.
func (c *Clock) AdvanceTo(ctx context.Context, at int64) error {
	for done := false; !done; {
		err := c.read(ctx)
		if err != nil {
			return err
		}
		c.mu.Lock()
		next := proto.CloneOf(c.record)
		revision := c.revision
		now := c.now()
		c.mu.Unlock()
		if now >= at {
			break
		}
		next.NowNanos, next.WallNanos = at, int64(c.cfg.Machine.At(time.Now()).Wall)
		next.SkippedNanos += at - now
		done, err = c.write(ctx, next, revision)
		if err != nil {
			return fmt.Errorf("clustertime: cannot write the cluster's time: %w", err)
		}
	}
	c.cfg.Jumped()
	return nil
}
