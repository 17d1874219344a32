package faults

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// TestWritesWithoutAnswer checks that such writes have all three fates, because a search would get weaker in silence otherwise.
func TestWritesWithoutAnswer(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const writes = 100
		s := NewStores(seed.For(t))
		s.SetPace(time.Second, 0)
		var stored atomic.Int64
		for range writes {
			_, err := write(t.Context(), s.Connect(), 1, func(context.Context) (int64, error) { return stored.Add(1), nil })
			if !errors.Is(err, ErrLost) {
				t.Fatalf("the write has returned %v", err)
			}
		}
		atOnce := stored.Load()
		s.Wait()
		if atOnce == 0 || stored.Load() == atOnce || stored.Load() == writes || s.Failed() != writes {
			t.Errorf("of %d failed writes, %d are stored at once, and %d at last", s.Failed(), atOnce, stored.Load())
		}
	})
}
