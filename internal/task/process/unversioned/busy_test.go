package unversioned

import (
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"testing"
)

// TestComputingGoroutineIsBusy needs a real processor, because fake time would wait for this goroutine.
func TestComputingGoroutineIsBusy(t *testing.T) {
	label, ctx := newLabel()
	var isDone atomic.Bool
	var all sync.WaitGroup
	began := make(chan struct{})
	all.Go(func() {
		pprof.SetGoroutineLabels(ctx)
		for close(began); !isDone.Load(); {
		}
	})
	<-began
	if seen := look(isAtChannel, new(ancestry)); !seen.busy[label] || seen.labels[label] {
		t.Errorf("the look has found %+v", seen)
	}
	isDone.Store(true)
	all.Wait()
}
