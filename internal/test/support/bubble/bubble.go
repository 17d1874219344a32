// Package bubble runs tests in bubbles of fake time ([testing/synctest]), also with the race
// detector.
//
// With several processors, timers in bubbles can crash the race detector
// (https://go.dev/issue/78156). The test then ends with "ThreadSanitizer: CHECK failed" or a fault.
// The reason is that the detector has one context for all timers of a bubble. A goroutine that
// reads the channel of a due timer runs this timer itself. Two goroutines that do this at the same
// time corrupt the context. On a single processor they cannot run at the same time. The detector
// still finds all races, because it does not depend on their timing.
package bubble

import (
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
)

// Test calls [synctest.Test]. If the race detector is on, the process uses one processor while a
// bubble exists. Tests in bubbles may run in parallel.
func Test(t *testing.T, f func(*testing.T)) {
	t.Helper()
	if RaceDetector {
		single.enter()
		defer single.leave()
	}
	synctest.Test(t, f)
}

// single limits the number of processors while the process has bubbles.
var single limit

type limit struct {
	mu      sync.Mutex
	bubbles int
	before  int // processors before the first bubble
}

func (l *limit) enter() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.bubbles++
	if l.bubbles == 1 {
		l.before = runtime.GOMAXPROCS(1)
	}
}

func (l *limit) leave() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.bubbles--
	if l.bubbles == 0 {
		runtime.GOMAXPROCS(l.before)
	}
}
