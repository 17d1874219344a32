package journal

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// Work is the next stored work of an actor: a timer, a message, a retry, or the end of the actor's lifetime.
type Work struct {
	Actor state.Actor
	// Due is the time of the work in Unix nanoseconds, rounded down by less than DueStep. It is 0 if the actor has
	// messages without a planned time.
	Due int64
	// Upkeep is true if only the actor's lifetime ends. See IsUpkeep.
	Upkeep bool
	// Retries is the number of the actor's planned retries. Latest is Due, if each of them were somewhat late. See lateShare.
	Retries int
	Latest  int64
}

// DueStep is the exactness of Work.Due.
const DueStep = 6 * time.Millisecond

// lateShare sets how late a retry is in Work.Latest: by this share of the time since the first failure. With a limit of
// attempts, it is this share of the longest pause at most, so that the last attempt is not much later.
const lateShare = 8

// WorkOf returns what its agenda tells about the work of an actor. If the actor has messages, only a Copy tells whether their
// handlers have failed, and the time of the next attempt. No agenda tells Work.Retries.
func WorkOf(a state.Actor, agenda state.Agenda) Work {
	due := min(agenda.Due, math.MaxInt64/1_000_000) * 1e6
	return Work{Actor: a, Due: due, Latest: due, Upkeep: IsUpkeep(agenda)}
}

// Copy has the items of an actor for a reader that does not own it. It can follow the actor's commits.
type Copy struct {
	actor   state.Actor
	version uint64
	items   items
	// headers has the header of each collection, by the name of its row.
	headers map[string]collection.Headers
}

// ReadCopy reads the items of an actor. It checks no fence.
func ReadCopy(ctx context.Context, store state.Store, a state.Actor) (*Copy, error) {
	snapshot, _, err := peekItems(ctx, store, a, new(state.Fence)) // Follow notices a later commit
	if err != nil {
		return nil, err
	}
	c := &Copy{actor: a, version: snapshot.Version, headers: make(map[string]collection.Headers)}
	return c, c.put(append(packedRows(snapshot.Rows, ""), snapshot.Rows...))
}

func (c *Copy) put(rows []state.Row) error {
	for _, row := range rows {
		var err error
		if strings.HasPrefix(row.Name, collection.HeaderRow) {
			c.headers[row.Name], err = collection.HeadersIn([]state.Row{row}, nil)
		} else {
			_, err = c.items.load(row)
		}
		if err != nil {
			return fmt.Errorf("journal: row %q of %v cannot be read: %w", row.Name, c.actor, err)
		}
	}
	return nil
}

// Follow applies a commit of the actor that is stored. If it returns false, the copy is of no use any more.
func (c *Copy) Follow(commit *state.Commit) bool {
	if commit.Check {
		return true
	}
	changesPack := slices.ContainsFunc(commit.Delete, isPack) || slices.ContainsFunc(commit.Put, func(row state.Row) bool { return isPack(row.Name) })
	if changesPack {
		return false
	}
	// Steps have no times of their own.
	isOther := func(prefix string) bool { return !removesSteps(prefix) }
	if commit.Version != c.version || commit.Remove || slices.ContainsFunc(commit.DeletePrefixes, isOther) {
		return false
	}
	for _, name := range slices.Concat(commit.DeletePrefixes, commit.Delete) {
		delete(c.headers, name)
		if prefix := name[:min(2, len(name))]; prefix == timerRow || prefix == stepRow || prefix == holdRow || c.items.table(prefix) != nil {
			c.items.apply(Change{name: name})
		}
	}
	c.version++
	return c.put(commit.Put) == nil
}

// Work returns the next work of the actor. It is due at math.MaxInt64 if there is none. idle is the difference between
// Clock.Now and Clock.Elapsed.
func (c *Copy) Work(idle int64) Work {
	w := Work{Actor: c.actor, Due: math.MaxInt64, Latest: math.MaxInt64}
	c.items.eachPlanned(func(at int64, row *statev1.StoredTask) {
		w.Due = min(w.Due, at)
		if at != 0 && at == row.GetRetry().GetRetryNanos() {
			w.Retries++
			at = nanos.Add(at, retryLateness(row, idle))
		}
		w.Latest = min(w.Latest, at)
	})
	for _, hs := range c.headers {
		if at := hs.Due() * int64(time.Millisecond); hs.HaveGaps() {
			w.Due = 0
			w.Latest = 0
		} else if at != 0 {
			w.Due, w.Latest = min(w.Due, at), min(w.Latest, at)
		}
	}
	return w
}

// retryLateness returns how late the retry of a row is in Work.Latest.
func retryLateness(row *statev1.StoredTask, idle int64) time.Duration {
	t := row.GetRetry()
	since := t.GetRetryNanos() - idle - t.GetFirstNanos()
	if t.GetFirstNanos() == 0 { // an operator has set the time
		return 0
	}
	if row.GetMessage().GetMaxAttempts() > 0 {
		since /= int64(max(t.GetAttempts(), 1))
	}
	return time.Duration(max(since, 0) / lateShare)
}

// eachPlanned calls f for each item that waits for nothing but its time, with that time in Unix nanoseconds. It is 0 for at once.
func (it *items) eachPlanned(f func(at int64, row *statev1.StoredTask)) {
	for row := range it.firstSent {
		f(row.GetRetry().GetRetryNanos(), row)
	}
	resends := it.hold == nil || it.SentFollowsLetter()
	for sequence, row := range it.dead {
		isRetried := it.hold == nil || (resends && !row.GetInbox())
		if at := it.RetryTime(sequence); at != 0 && isRetried {
			f(at, row)
		}
	}
	if it.hold != nil {
		if it.hold.GetUnpacking() != nil {
			f(0, nil)
		}
		return
	}
	for _, row := range it.FirstOfLines {
		f(row.GetRetry().GetRetryNanos(), row)
	}
	for _, row := range it.byName {
		f(WakeTime(row), row)
	}
	for _, row := range it.NextProcesses {
		f(it.ProcessDue(row), row)
	}
	it.eachQueued(f)
}

// PlansRetry reports whether a commit stores the time of a retry.
func PlansRetry(c *state.Commit) bool {
	return slices.ContainsFunc(c.Put, func(row state.Row) bool {
		var one items
		known, err := one.load(row)
		return known && err == nil && one.row(row.Name).GetRetry().GetRetryNanos() != 0
	})
}
