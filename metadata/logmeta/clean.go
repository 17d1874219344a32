package logmeta

import (
	"context"
	"errors"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
)

// trimStep is the number of records that are deleted at once. Other calls wait meanwhile.
const trimStep = 500

var errCleaned = errors.New("logmeta: another node cleans the log, or the log has lost records")

// cleaner deletes old records when the log has become too large.
type cleaner struct {
	*appender
	// needed rings if the log should be cleaned.
	needed sleep.Bell
}

// run cleans the log whenever it is needed, until ctx ends.
func (c *cleaner) run(ctx context.Context) {
	for c.needed.Wait(ctx) {
		_ = c.clean(ctx) // after an error, the next cleaning deletes the records
	}
}

// clean appends copies of all entries and leases, and then deletes the records before the first copy. So each entry
// always has a record in the log. All nodes may call clean at the same time, but only one of them does it.
func (c *cleaner) clean(ctx context.Context) error {
	var oldest, start int64
	var resets int
	err := c.change(ctx, func(r *replica, _ int64) (*statev1.LogRecord, error) {
		if r.size <= r.limit {
			return nil, errCleaned
		}
		oldest = r.cleaned
		start = r.position + 1
		resets = r.resets
		return &statev1.LogRecord{Purpose: statev1.LogPurpose_LOG_PURPOSE_COPYING}, nil
	})
	for next, more := "", true; more && err == nil; {
		last := ""
		err = c.change(ctx, func(r *replica, _ int64) (copies *statev1.LogRecord, _ error) {
			if r.resets != resets {
				return nil, errCleaned // copies may be lost
			}
			copies, last = r.copies(next)
			return copies, nil
		})
		next = last + "\x00"
		more = last != ""
	}
	for err == nil && oldest < start {
		oldest = min(start, oldest+trimStep)
		err = c.trim(ctx, oldest, resets)
	}
	return err
}

// trim deletes the records below a position. The call has the turn, so no other call can find out meanwhile that the log
// has lost copies.
func (c *cleaner) trim(ctx context.Context, below int64, resets int) error {
	ctx, _, leave, err := c.enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	if c.replica.resets != resets {
		return errCleaned
	}
	short, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	return c.log.Trim(short, below)
}
