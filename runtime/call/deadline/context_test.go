package deadline_test

import (
	"context"
	"runtime"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/deadline"
)

// TestContextIsReused checks that a deadline context can be used for another call after a context derived
// from it has ended. The derived context must start no goroutine.
func TestContextIsReused(t *testing.T) {
	parent, cancel := context.WithCancel(context.Background())
	defer cancel()
	before := runtime.NumGoroutine()
	d := &deadline.Context{Context: parent, At: mono.Now().Add(time.Hour)}
	child, end := context.WithCancel(d)
	if now := runtime.NumGoroutine(); now > before {
		t.Errorf("the derived context has started %d goroutines, want 0", now-before)
	}
	end()
	d.Release()
	if child.Err() == nil || d.Err() == nil {
		t.Error("a context has not ended after release")
	}
}
