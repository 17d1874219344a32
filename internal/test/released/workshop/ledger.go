package workshop

import (
	"slices"
	"sync"
)

// Outcome is how far an attempt has come.
type Outcome string

// These are the outcomes of attempts.
const (
	Running Outcome = "running"
	Failed  Outcome = "failed"
	Done    Outcome = "done"
)

// Attempt is a call of the function of a step, as an outside service sees it.
type Attempt struct {
	Bench, Step string
	// Key is the idempotency key.
	Key     string
	Outcome Outcome
}

// Ledger is the outside service of all steps. Its zero value is empty.
type Ledger struct {
	mu       sync.Mutex
	attempts []Attempt
}

// Add records an attempt.
func (l *Ledger) Add(a Attempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.attempts = append(l.attempts, a)
}

// Attempts returns all attempts in their order.
func (l *Ledger) Attempts() []Attempt {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.attempts)
}
