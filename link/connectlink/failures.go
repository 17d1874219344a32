package connectlink

import (
	"maps"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// dialBackoff gives the times for which a peer is not dialed after failed dials.
var dialBackoff = sleep.Backoff{First: 20 * time.Millisecond, Longest: 500 * time.Millisecond}

// manyFailures is the number of stored failures at which old ones are removed.
const manyFailures = 64

// failures remembers failed dials, so that many senders to a dead peer do not dial it continuously.
type failures struct {
	mu sync.Mutex
	of map[failureKey]failure
}

type failureKey struct{ session, address string }

type failure struct {
	err   error
	until time.Time
	count int // of the dials that failed in a row
}

// recent returns the error of the last dial if it is too early for another attempt, or nil.
func (fs *failures) recent(session, address string) error {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	if f, ok := fs.of[failureKey{session, address}]; ok && time.Now().Before(f.until) {
		return f.err
	}
	return nil
}

// record stores the result of a dial.
func (fs *failures) record(session, address string, err error) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	key := failureKey{session, address}
	if err == nil {
		delete(fs.of, key)
		return
	}
	now := time.Now()
	if len(fs.of) >= manyFailures {
		maps.DeleteFunc(fs.of, func(_ failureKey, f failure) bool { return now.After(f.until.Add(dialBackoff.Longest)) })
	}
	if fs.of == nil {
		fs.of = make(map[failureKey]failure)
	}
	count := fs.of[key].count + 1
	fs.of[key] = failure{err: err, until: now.Add(dialBackoff.Pause(count)), count: count}
}
