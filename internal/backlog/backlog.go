// Package backlog measures how long requests wait for something that they share, such as the state store.
package backlog

import (
	"sync"
	"time"
)

// A Backlog has the requests that have begun and not ended. The zero value is ready to use.
type Backlog struct {
	mu    sync.Mutex
	count int64
	// sum is the sum of the begins of the requests, since origin.
	origin time.Time
	sum    time.Duration
	// fastest is the duration of the fastest request since Relearn, or 0.
	fastest time.Duration
}

// Begin adds a request. Pass the result to End.
func (b *Backlog) Begin() time.Time {
	now := time.Now()
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.count++; b.count == 1 {
		b.origin = now
	}
	b.sum += now.Sub(b.origin)
	return now
}

// End removes a request. Only one that has succeeded shows how long a request has to take.
func (b *Backlog) End(began time.Time, succeeded bool) {
	took := max(time.Since(began), 1)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.count--
	b.sum -= began.Sub(b.origin)
	if succeeded && (b.fastest == 0 || took < b.fastest) {
		b.fastest = took
	}
}

// Durations returns how long a request takes now, and how long it takes without others. The first is twice the mean age of the
// requests, because the average one is half done. So a queue shows before its requests end, and one stuck request counts little.
func (b *Backlog) Durations() (present, fastest time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.count > 0 {
		// The terms may overflow, but their difference does not.
		present = 2 * (time.Since(b.origin)*time.Duration(b.count) - b.sum) / time.Duration(b.count)
	}
	return present, b.fastest
}

// Relearn forgets the fastest request, because requests may take longer now even without others.
func (b *Backlog) Relearn() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.fastest = 0
}
