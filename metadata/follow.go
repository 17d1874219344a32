package metadata

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// followBackoff gives the delays between two lists. They are random, so that the followers do not all list at once when
// a store is available again.
var followBackoff = sleep.Backoff{First: 50 * time.Millisecond, Longest: 3 * time.Second, Jitter: sleep.AroundStep}

// followListTimeout limits one list.
const followListTimeout = 10 * time.Second

// A Follower processes the contents of a prefix and its changes.
//
// One goroutine calls its methods, and not after Follow has returned. During a call, the watch buffers further events.
// If a call takes too long, another Reset follows.
type Follower interface {
	// Reset replaces the whole contents. Keys that are not in the snapshot were deleted. Reset is the first call, and
	// is called again whenever changes may have been missed.
	Reset(Snapshot)
	// Apply applies the changes of one batch, which continues the last Reset or Apply without a gap. Its Err is nil. A
	// batch without events means that there were no changes up to its Revision.
	Apply(Batch)
}

// Follow lists the contents under prefix, and then watches their changes and passes them to f. It blocks until ctx ends
// or the store is closed. If the watch breaks or falls behind, Follow logs that and starts again, with exponential
// backoff. The logger may be nil.
func Follow(ctx context.Context, store Store, prefix string, f Follower, logger *slog.Logger) {
	FollowAfter(ctx, store, prefix, 0, f, logger)
}

// FollowAfter is like Follow, for a Follower that has already listed the contents at the given revision. It starts with
// the changes since then, without a Reset.
func FollowAfter(ctx context.Context, store Store, prefix string, revision int64, f Follower, logger *slog.Logger) {
	if logger == nil {
		logger = slog.New(slog.DiscardHandler)
	}
	for failures := 1; ; failures++ {
		start := time.Now()
		err := followOnce(ctx, store, prefix, revision, f)
		revision = 0
		if ctx.Err() != nil {
			return
		}
		if errors.Is(err, ErrClosed) {
			logger.Debug("metadata: stopped following, because the store was closed", "prefix", prefix)
			return
		}
		// Only a watch that has lasted resets the backoff. Otherwise a follower that repeatedly lists, gets a batch and
		// falls behind would never slow down.
		if time.Since(start) > followListTimeout+followBackoff.Longest {
			failures = 1
		}
		pause := followBackoff.Pause(failures)
		logger.Warn("metadata: the watch of a prefix failed; listing the prefix again after a pause", "prefix", prefix,
			"pause", pause, "error", err)
		if !sleep.For(ctx, pause) {
			return
		}
	}
}

// followOnce watches the changes after a revision until the watch ends, and returns the reason. If the revision is 0,
// it lists first.
func followOnce(ctx context.Context, store Store, prefix string, revision int64, f Follower) error {
	if revision == 0 {
		// A list without a deadline could wait forever for a server that does not answer.
		listCtx, cancelList := context.WithTimeout(ctx, followListTimeout)
		snapshot, err := store.List(listCtx, prefix)
		cancelList()
		if err != nil {
			return err
		}
		f.Reset(snapshot)
		revision = snapshot.Revision
	}

	watchCtx, cancelWatch := context.WithCancel(ctx)
	batches := store.Watch(watchCtx, prefix, revision)
	defer func() {
		cancelWatch()
		for range batches { // the store closes the channel, because watchCtx has ended
		}
	}()
	for batch := range batches {
		if batch.Err != nil {
			return batch.Err
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		f.Apply(batch)
	}
	return errors.New("metadata: the watch ended without an error")
}
