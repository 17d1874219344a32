// Package sleep waits between attempts.
package sleep

import (
	"context"
	"fmt"
	"time"
)

// For waits for d. It returns true after that, or false as soon as ctx ends.
func For(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}

// IsOver reports whether ctx has ended, or is about to. A connection notices its deadline a moment before ctx does.
func IsOver(ctx context.Context) bool {
	deadline, ok := ctx.Deadline()
	return ctx.Err() != nil || (ok && !time.Now().Before(deadline))
}

// KeepReason returns the error of a last attempt. If ctx has ended, that error may say nothing else, so it gets the text of the earlier one.
// Both may be nil.
func KeepReason(ctx context.Context, last, earlier error) error {
	if last == nil || earlier == nil || !IsOver(ctx) || last.Error() == earlier.Error() {
		return last
	}
	return fmt.Errorf("%w; the attempt before has failed with: %v", last, earlier)
}
