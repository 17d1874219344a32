package engine_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// TestStartKeepsReason has a deadline that ends the second or the third attempt to open a store.
func TestStartKeepsReason(t *testing.T) {
	for _, limit := range []time.Duration{1500 * time.Millisecond, 2500 * time.Millisecond} {
		bubble.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), limit)
			defer cancel()
			_, err := cajun.Start(ctx, cajun.WithStores(func(ctx context.Context, _ string, _ *slog.Logger) (metadata.Store, state.Store, func() error, error) {
				select {
				case <-time.After(time.Second):
					return nil, nil, nil, errors.New("wrong certificate")
				case <-ctx.Done():
					return nil, nil, nil, ctx.Err()
				}
			}))
			if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "wrong certificate") {
				t.Errorf("after %v: %v, want the deadline and the reason", limit, err)
			}
		})
	}
}
