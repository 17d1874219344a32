// Package timer has the rules of stored timers: when the next call is due, and for how many due times a call stands. It only
// computes rows. Package actor makes the calls and stores the rows.
package timer

import (
	"bytes"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/task/calendar"
)

const (
	// MaxTicks is how many due times of a calendar are counted for one call.
	MaxTicks = 10_000
	// Unknown is the next due time of a timer whose calendar this node cannot read.
	Unknown = -1
)

// Describe writes the name and the due times of a timer into the message that sets it. after is the time at which task.After is over.
func Describe(m *statev1.Message, task link.Task, after int64) {
	m.Timer, m.EveryNanos, m.Calendar = task.Name, int64(task.Every), task.Calendar
	m.DueNanos = task.Due
	if task.Due == 0 && task.Calendar == "" {
		m.DueNanos = after
	}
}

// New returns the row of a timer that a message sets. The row old has the same name, or is nil. A program may set the same
// timer at each start, so a timer with the same due times keeps the next one, and the same call keeps its ID and its retries.
// A pause stays in any case.
func New(m *statev1.Message, old *statev1.StoredTask, now int64, sequence uint64) (*statev1.StoredTask, error) {
	m.Task = uint32(link.TaskDeliver)
	row := &statev1.StoredTask{Message: m, DueNanos: m.GetDueNanos(), EveryNanos: m.GetEveryNanos(), Sequence: sequence}
	if text := m.GetCalendar(); text != "" {
		c, err := calendar.Restore(text)
		if err != nil {
			return nil, err
		}
		setDue(row, c, c.Next(time.Unix(0, now)))
	}
	if old == nil {
		return row, nil
	}
	was := old.GetMessage()
	if was.GetDueNanos() == m.GetDueNanos() && was.GetEveryNanos() == m.GetEveryNanos() && was.GetCalendar() == m.GetCalendar() {
		row.DueNanos, row.EveryNanos = old.GetDueNanos(), old.GetEveryNanos()
		if was.GetMethod() == m.GetMethod() && bytes.Equal(was.GetPayload(), m.GetPayload()) {
			row.Sequence, row.Retry = old.GetSequence(), old.GetRetry()
		}
	}
	row.IsPaused = old.GetIsPaused()
	return row, nil
}

// setDue sets the next due time of a timer with a calendar.
func setDue(row *statev1.StoredTask, c *calendar.Calendar, at time.Time) {
	row.DueNanos, row.EveryNanos = nanos.Of(at), int64(c.Next(at).Sub(at))
}

// Ticks returns the number of due times of a timer up to now, for which it makes one call, and the next due time. That is 0
// if the timer ends.
func Ticks(row *statev1.StoredTask, now int64) (n, next int64, err error) {
	due := row.GetDueNanos()
	every := row.GetEveryNanos()
	switch text := row.GetMessage().GetCalendar(); {
	case text != "":
		c, err := calendar.Restore(text)
		if err != nil {
			return 1, Unknown, err
		}
		end := time.Unix(0, now)
		at := c.Next(time.Unix(0, due))
		for n = 1; !at.After(end); n++ {
			if n == MaxTicks {
				return n, nanos.Of(c.Next(end)), nil
			}
			at = c.Next(at)
		}
		return n, nanos.Of(at), nil
	case every == 0:
		return 1, 0, nil
	}
	n = 1 + max(0, now-due)/every
	return n, nanos.Add(due+(n-1)*every, time.Duration(every)), nil
}

// After returns the row after a call, with the next due time. It returns nil if that is 0. The next call gets a sequence of
// its own, because its ID must differ in a cluster that was started from a copy of the state.
func After(row *statev1.StoredTask, next int64, sequence uint64) *statev1.StoredTask {
	if next == 0 {
		return nil
	}
	row = proto.CloneOf(row)
	row.Retry = nil
	row.Sequence = sequence
	row.DueNanos = next
	if text := row.GetMessage().GetCalendar(); text != "" {
		if c, err := calendar.Restore(text); err == nil { // otherwise next would be unknown
			setDue(row, c, time.Unix(0, next))
		}
	}
	return row
}

// Change returns the row after the timer was paused or resumed, or has skipped its next call. It returns nil if
// the timer makes no further call.
func Change(row *statev1.StoredTask, change link.TaskKind, now int64, sequence uint64) (*statev1.StoredTask, error) {
	row = proto.CloneOf(row)
	switch {
	case change == link.TaskPauseTimer:
		row.IsPaused = true
	case change == link.TaskResumeTimer && row.GetIsPaused():
		row.IsPaused = false
		if row.GetRetry() != nil { // a call that has failed keeps its number of attempts, and runs at once
			row.Retry.RetryNanos = 0
		}
	case change == link.TaskSkipTimer:
		_, next, err := Ticks(row, max(now, row.GetDueNanos()))
		if err != nil {
			return nil, err
		}
		row = After(row, next, sequence)
	}
	return row, nil
}
