//go:build !unix

package operate

import (
	"context"
	"io"
)

// whileRead returns ctx. On this system, only a write notices that the reader of a pipe has ended.
func whileRead(ctx context.Context, _ io.Writer) (_ context.Context, stop func()) {
	return ctx, func() {}
}
