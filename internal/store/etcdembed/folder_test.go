//go:build slow

package etcdembed

import (
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestLockThatEndsSoon(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		first := new(Server)
		second := new(Server)
		if err := first.lock(t.Context(), dir); err != nil {
			t.Fatal(err)
		}
		if err := second.lock(t.Context(), dir); !errors.Is(err, ErrInUse) {
			t.Fatalf("a lock that stays: %v", err)
		}
		time.AfterFunc(55*time.Millisecond, func() { _ = first.unlock() })
		if err := second.lock(t.Context(), dir); err != nil {
			t.Fatalf("a lock that ends: %v", err)
		}
		_ = second.unlock()
	})
}
