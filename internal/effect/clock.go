package effect

import (
	"strings"
	"time"

	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// clock tells which times in an effect derive from the time of its attempt.
type clock struct {
	// began and ended contain the clocks of all nodes during the attempt.
	began, ended time.Time
	// ahead is how far the cluster's time is ahead of these. Handlers read that one with cajun.Now.
	ahead time.Duration
	// given has the times in the request and in the states before the attempt, in Unix nanoseconds. They derive from nothing.
	given map[int64]bool
	// isLearning is true while these are read.
	isLearning bool
}

const (
	// shortTime is the distance from now up to which a time may have any number of seconds.
	shortTime = 10 * time.Minute
	// longTime bounds the distance from now.
	longTime = 100 * 365 * 24 * time.Hour
)

// text returns "now" for the time of the attempt, and a text such as "now+15m" for whole minutes from then. Otherwise it returns "".
func (c *clock) text(t time.Time) string {
	if c.isLearning {
		c.given[t.UnixNano()] = true
	}
	if c.given[t.UnixNano()] {
		return ""
	}
	d, ok := roundDistance(t, c.began, c.ended)
	if other, also := roundDistance(t, c.began.Add(c.ahead), c.ended.Add(c.ahead)); also && (!ok || other.Abs() < d.Abs()) {
		d = other
		ok = true
	}
	switch {
	case !ok:
		return ""
	case d == 0:
		return "now"
	case d > 0:
		return "now+" + difference.ShortDuration(d)
	}
	return "now" + difference.ShortDuration(d)
}

// roundDistance returns how far t is from an attempt, if that is a round duration.
func roundDistance(t, began, ended time.Time) (time.Duration, bool) {
	if t.Sub(ended).Abs() > longTime {
		return 0, false
	}
	began, isExact := began.Truncate(time.Millisecond), t.Nanosecond() != 0
	if !isExact {
		began = began.Truncate(time.Second)
	}
	for _, step := range []time.Duration{longTime * 2, time.Minute, time.Second} {
		d := t.Sub(began).Truncate(step)
		if d > t.Sub(began) && step <= time.Minute {
			d -= step
		}
		switch from := t.Add(-d); {
		case from.Before(began) || from.After(ended):
		case d == 0:
			return 0, true
		case !isExact && t.Second() == 0, step == time.Second && (!isExact || d.Abs() > shortTime): // probably a date
		default:
			return d, true
		}
	}
	return 0, false
}

// number is text for an integer that may be a time in one of the usual units.
func (c *clock) number(n int64) string {
	for _, t := range []time.Time{time.Unix(n, 0), time.UnixMilli(n), time.UnixMicro(n), time.Unix(0, n)} {
		if min(t.Sub(c.ended).Abs(), t.Sub(c.ended.Add(c.ahead)).Abs()) < 10*365*24*time.Hour {
			if text := c.text(t); text != "" {
				return text
			}
		}
	}
	return ""
}

// String is text for a string that may be a time.
func (c *clock) String(s string) string {
	if len(s) < len(time.DateTime) || len(s) > len(time.RFC3339Nano) {
		return ""
	}
	if t, err := time.Parse(time.RFC3339Nano, strings.Replace(s, " ", "T", 1)); err == nil {
		return c.text(t)
	}
	return ""
}
