package engine

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// startAttempts is how often a start tries each of its writes.
const startAttempts = 3

// repeat runs a part of the start that writes to a store, and runs it again after an error. Each write of a start goes through it,
// because a single broken connection must not end the program.
//
// write must be right whether its earlier attempt was applied, was lost, or is applied later. So it reads first, and writes under a
// condition. Stores have no common error for an unknown outcome, so a refusal is repeated, too, and comes again.
func (n *Parts) repeat(ctx context.Context, write func(context.Context) error) error {
	pauses := sleep.Backoff{First: 50 * time.Millisecond, Longest: time.Second}
	err := write(ctx)
	for attempt := 1; err != nil && attempt < startAttempts; attempt++ {
		if ctx.Err() != nil {
			break
		}
		hasWaited := pauses.Wait(ctx, attempt)
		if !hasWaited {
			break
		}

		earlier := err
		err = sleep.KeepReason(ctx, write(ctx), earlier)
		if err == nil {
			n.logger.Info("a step of the start has succeeded after an error", "error", earlier)
		}
	}
	return err
}

// repeatFor is repeat for a write with a result.
func repeatFor[T any](ctx context.Context, n *Parts, write func(context.Context) (T, error)) (result T, err error) {
	err = n.repeat(ctx, func(ctx context.Context) (err error) {
		result, err = write(ctx)
		return err
	})
	return result, err
}
