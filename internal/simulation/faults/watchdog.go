package faults

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// Patience is the number of the watchdog's ticks for which the fake time may stand still.
const Patience = 20

// A Watchdog notices that the fake time stands still. That happens if goroutines retry without a pause, or wait for a mutex for ever.
// It runs outside of the bubble, in real time.
type Watchdog struct {
	// Beats must rise while the fake time passes.
	Beats atomic.Int64
	// Stalled is set when the fake time has stood still.
	Stalled atomic.Bool
}

// Start watches until the returned function is called. It calls report with the stacks when the time stands still. If the time
// does not go on after that, it calls report again with isStuck.
func (d *Watchdog) Start(ticks <-chan time.Time, report func(stacks string, isStuck bool)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var watching sync.WaitGroup
	watching.Go(func() {
		for last, still := int64(0), 0; ; {
			select {
			case <-ctx.Done():
				return
			case <-ticks:
			}
			if beats := d.Beats.Load(); beats != last {
				last = beats
				still = 0
				continue
			}
			still++
			if still%Patience == 0 {
				report(Stacks(), d.Stalled.Load())
				d.Stalled.Store(true)
			}
		}
	})
	return func() { cancel(); watching.Wait() }
}

// Stacks returns the stacks of all goroutines.
func Stacks() string {
	buffer := make([]byte, 8<<20)
	return string(buffer[:runtime.Stack(buffer, true)])
}
