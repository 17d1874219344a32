package operate

import (
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
)

// clock is how far the cluster's time is ahead of this machine's. Timers, messages, processes and dead letters have the cluster's time.
type clock time.Duration

// clock returns the cluster's clock as the latest reply has shown it.
func (s *session) clock() clock { return clock(s.Ahead()) }

// moment returns a time of the cluster as a time of this machine, or nil if it is missing.
func (c clock) moment(t *timestamppb.Timestamp) *time.Time {
	if t == nil {
		return nil
	}
	return new(t.AsTime().Add(-time.Duration(c)))
}

// age returns how long ago a time was, or nothing if it is missing.
func (c clock) age(t *timestamppb.Timestamp) string {
	if t == nil {
		return ""
	}
	return human.Duration(time.Since(*c.moment(t)))
}

// until returns the distance to a time in the future, or nothing if it is missing. A time in the past is overdue.
func (c clock) until(t *timestamppb.Timestamp) string {
	if t == nil {
		return ""
	}
	if left := time.Until(*c.moment(t)); left > 0 {
		return "in " + human.Duration(left)
	}
	return "overdue for " + c.age(t)
}
