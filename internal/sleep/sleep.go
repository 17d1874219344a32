// Package sleep waits between attempts.
package sleep

import (
	"context"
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
	return ctx.Err() != nil || ok && !time.Now().Before(deadline)
}
