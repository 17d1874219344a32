package histories

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// patience is the number of the watchdog's ticks for which the fake time may stand still.
const patience = 20

// A watchdog notices that the fake time stands still. That happens if goroutines retry without a pause, or wait for a mutex for ever.
// It runs outside of the bubble, in real time.
type watchdog struct {
	// beats rises while the fake time passes.
	beats atomic.Int64
	// stalled is set when the fake time has stood still.
	stalled atomic.Bool
}

// start watches until the returned function is called. It calls report with the stacks when the time stands still. If the time
// does not go on after that, it calls report again with isStuck.
func (d *watchdog) start(ticks <-chan time.Time, report func(stacks string, isStuck bool)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var watching sync.WaitGroup
	watching.Go(func() {
		for last, still := int64(0), 0; ; {
			select {
			case <-ctx.Done():
				return
			case <-ticks:
			}
			if beats := d.beats.Load(); beats != last {
				last, still = beats, 0
			} else if still++; still%patience == 0 {
				report(stacks(), d.stalled.Load())
				d.stalled.Store(true)
			}
		}
	})
	return func() { cancel(); watching.Wait() }
}

// stacks returns the stacks of all goroutines.
func stacks() string {
	buffer := make([]byte, 8<<20)
	return string(buffer[:runtime.Stack(buffer, true)])
}
