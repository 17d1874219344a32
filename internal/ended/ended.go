// Package ended returns errors for contexts that have ended.
package ended

import (
	"context"
	"errors"
	"fmt"
)

// Why returns the reason why ctx has ended. The error matches both ctx.Err() and the context's
// cause with errors.Is. Why returns nil if ctx has not ended.
func Why(ctx context.Context) error {
	err := ctx.Err()
	cause := context.Cause(ctx)
	if err == nil || errors.Is(cause, err) {
		return cause
	}
	return fmt.Errorf("%w: %w", err, cause)
}
