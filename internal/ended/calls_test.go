package ended

import (
	"context"
	"errors"
	"testing"
	"time"
)

// TestCalls ends the context of a call that does not stop with it. It keeps its place until it returns.
func TestCalls(t *testing.T) {
	calls := NewCalls(1)
	release := make(chan struct{})
	began := make(chan struct{})
	slow := func() (int, error) {
		close(began)
		<-release
		return 1, nil
	}
	fast := func() (int, error) { return 2, nil }
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-began
		cancel()
	}()
	if n, err := Call(ctx, calls, slow); n != 0 || !errors.Is(err, context.Canceled) {
		t.Errorf("a call whose context ends returns %d, %v", n, err)
	}
	ctx, cancel = context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if n, err := Call(ctx, calls, fast); n != 0 || !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a call above the limit returns %d, %v", n, err)
	}
	close(release)
	if n, err := Call(t.Context(), calls, fast); n != 2 || err != nil {
		t.Errorf("a call after the slow one returns %d, %v", n, err)
	}
	calls.Wait()
}
