package journal

import (
	"errors"
	"slices"
	"time"

	"github.com/cajun-go/cajun/state"
)

// fullFor is how long a store counts as full after a refusal at least, because it still takes the writes that need no further space.
const fullFor = 30 * time.Second

// fullStore is the latest refusal of a full store. hasStored is true if the store has taken data since then.
type fullStore struct {
	err       error
	at        time.Time
	hasStored bool
}

func (f *fullStore) isOver() bool { return f == nil || (f.hasStored && time.Since(f.at) >= fullFor) }

// noteRoom takes the result of a transaction. A full store can still check and remove actors.
func (j *Journal) noteRoom(commits []state.Commit, err error) {
	if errors.Is(err, state.ErrFull) {
		j.NoteFull(err)
	}
	if f := j.full.Load(); err == nil && f != nil && !f.hasStored && slices.ContainsFunc(commits, func(c state.Commit) bool { return !c.Check && !c.Remove }) {
		j.full.CompareAndSwap(f, &fullStore{f.err, f.at, true})
	}
}

// NoteFull takes the refusal of a full store.
func (j *Journal) NoteFull(err error) {
	if j.full.Swap(&fullStore{err: err, at: time.Now()}).isOver() {
		j.logger.Error("a store is full, so changes fail until it has room again", "error", err)
	}
}

// Full returns the error of a store that is full, until it has taken data again, and has refused none for a while.
func (j *Journal) Full() error {
	if f := j.full.Load(); !f.isOver() {
		return f.err
	}
	return nil
}
