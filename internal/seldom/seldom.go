// Package seldom keeps a lasting fault from filling the log: it allows a warning once a minute.
package seldom

import (
	"cmp"
	"maps"
	"sync"
	"time"
)

// DefaultPause is the minimum time between two warnings with the same key.
const DefaultPause = time.Minute

// Warnings remembers the recent warnings by their keys. The zero value is ready, and safe for concurrent use.
type Warnings[K comparable] struct {
	// Pause replaces DefaultPause, unless it is 0.
	Pause time.Duration

	mu     sync.Mutex
	latest map[K]time.Time
}

// Allow reports whether a warning may be logged now. If so, its pause begins. The program, not its input, must bound the number of keys.
func (w *Warnings[K]) Allow(key K) bool { return w.AllowUpTo(key, 0) }

// AllowUpTo is like Allow, but also refuses while limit other warnings are recent. A limit of 0 means none.
func (w *Warnings[K]) AllowUpTo(key K, limit int) bool {
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.isRecent(key) {
		return false
	}
	maps.DeleteFunc(w.latest, func(other K, _ time.Time) bool { return !w.isRecent(other) })
	if limit > 0 && len(w.latest) >= limit {
		return false
	}

	if w.latest == nil {
		w.latest = make(map[K]time.Time)
	}
	w.latest[key] = time.Now()
	return true
}

// IsRecent reports whether a warning is in its pause.
func (w *Warnings[K]) IsRecent(key K) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.isRecent(key)
}

func (w *Warnings[K]) isRecent(key K) bool {
	at, ok := w.latest[key]
	return ok && time.Since(at) < cmp.Or(w.Pause, DefaultPause)
}

// Warning is Warnings for a single warning.
type Warning struct{ only Warnings[struct{}] }

// Allow reports whether the warning may be logged now. If so, its pause begins.
func (w *Warning) Allow() bool { return w.only.Allow(struct{}{}) }
