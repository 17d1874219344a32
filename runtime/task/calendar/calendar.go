// Package calendar finds the times of cron expressions in a time zone.
//
// The clocks of a zone may skip times, and repeat others. Most calendars name times of a day, so none of them is lost and
// none counts twice:
//
//   - A time that the clocks skip becomes the end of the gap. In the night to summer time, 2:30 becomes 3:00.
//   - A time that the clocks repeat counts once, the first time.
//
// A calendar whose minute or hour begins with * is an interval, as in cron(8). It must not pause, so a repeated time counts
// twice. If it has every hour, a skipped time does not count.
package calendar

import (
	"fmt"
	"math/bits"
	"strings"
	"time"
)

// Calendar is a cron expression with its time zone.
type Calendar struct {
	// The values of each field, with a bit for each value. Sunday is 0.
	minutes, hours, days, months, weekdays uint64
	// needsBoth is true if a date must match days and weekdays. Otherwise one of them is enough.
	needsBoth bool
	// repeats is true if a time counts twice when the clocks show it twice.
	repeats bool
	zone    *time.Location
	text    string
}

// everyHour is the value of Calendar.hours with all hours.
const everyHour = 1<<24 - 1

// maxSearch is longer than the longest time between two matches: 29 February may be a Monday only after 40 years.
const maxSearch = 41 * 366 * 24 * time.Hour

// Parse reads an expression with five fields, and the name of a time zone in the database of IANA. The expression can name the
// zone, too. The default is UTC.
func Parse(cron, zone string) (*Calendar, error) { return parse(cron, zone, time.LoadLocation) }

func parse(cron, zone string, load func(zone string) (*time.Location, error)) (*Calendar, error) {
	fields, zone, err := split(cron, zone, load)
	if err != nil {
		return nil, fmt.Errorf("the cron expression %.100q %w", cron, err)
	}
	if zone == "" || strings.EqualFold(zone, "UTC") {
		zone = "UTC"
	}
	if err := checkZone(zone); err != nil {
		return nil, err
	}
	return build(cron, fields, zone, load)
}

// Restore reads the result of String.
func Restore(text string) (*Calendar, error) {
	cron, zone := Split(text)
	if zone == "" {
		return nil, fmt.Errorf("the calendar %q has no time zone", text)
	}
	return build(cron, strings.Fields(cron), zone, time.LoadLocation)
}

// Split returns the cron expression and the time zone in a result of String.
func Split(text string) (cron, zone string) {
	cron, zone, _ = strings.CutLast(text, " ")
	return cron, zone
}

// build returns the calendar with the fields of the expression cron.
func build(cron string, fields []string, zone string, load func(zone string) (*time.Location, error)) (*Calendar, error) {
	c := new(Calendar)
	stored, err := c.setFields(fields)
	if err != nil {
		return nil, fmt.Errorf("the cron expression %.100q %w", cron, err)
	}
	c.zone, err = loadZone(zone, load)
	if err != nil {
		return nil, err
	}
	c.text = stored + " " + zone
	if c.Next(time.Unix(0, 0)).IsZero() {
		return nil, fmt.Errorf("the cron expression %q never matches, because no such date exists", cron)
	}
	return c, nil
}

// String returns the stored form of the expression and the zone, such as "0 2 * * * Europe/Berlin".
func (c *Calendar) String() string { return c.text }

func loadZone(name string, load func(string) (*time.Location, error)) (*time.Location, error) {
	zone, err := load(name)
	if err == nil {
		return zone, nil
	}
	if _, missing := load("Etc/GMT"); missing != nil {
		return nil, fmt.Errorf("the time zone %q is unknown, because this machine has no list of time zones: install its package "+
			`tzdata, or write import _ "time/tzdata" in the program`, name)
	}
	return nil, fmt.Errorf(`the time zone %q is unknown: use a name such as "Europe/Berlin"`, name)
}

// Next returns the first time of the calendar after t, or the zero time if there is none.
func (c *Calendar) Next(t time.Time) time.Time {
	limit := t.Add(maxSearch)
	from := t.Add(c.ahead(t)).Truncate(time.Minute).Add(time.Minute) // on the clocks of the zone
	for t.Before(limit) {
		start, end := t.In(c.zone).ZoneBounds()
		switch {
		case end.IsZero() || end.After(limit):
			end = limit
		case !end.After(t): // time.Time.ZoneBounds gives leap years after 2037 only 365 days
			end = t.Add(time.Hour)
		}
		if repeated := start.Add(c.ahead(start.Add(-1))); !c.repeats && !start.IsZero() && from.Before(repeated) {
			from = repeated
		}
		if shown := c.match(from, end.Add(c.ahead(t))); !shown.IsZero() {
			return shown.Add(-c.ahead(t))
		}
		skipped := end.Add(c.ahead(t))
		t, from = end, end.Add(c.ahead(end))
		if c.hours != everyHour && !c.match(skipped, from).IsZero() {
			return end
		}
	}
	return time.Time{}
}

// ahead returns how far the clocks of the zone are ahead of UTC at the time t.
func (c *Calendar) ahead(t time.Time) time.Duration {
	_, seconds := t.In(c.zone).Zone()
	return time.Duration(seconds) * time.Second
}

// match returns the first matching minute from a time on and before another one, or the zero time. These are times on the
// clocks of the zone, written as if they were UTC.
func (c *Calendar) match(from, until time.Time) time.Time {
	if full := from.Truncate(time.Minute); full.Before(from) {
		from = full.Add(time.Minute)
	}
	for from = from.UTC(); from.Before(until); {
		year, month, day := from.Date()
		hours := c.hours >> from.Hour()
		minutes := c.minutes >> from.Minute() // the later ones
		switch {
		case c.months&(1<<month) == 0:
			from = time.Date(year, month+1, 1, 0, 0, 0, 0, time.UTC)
		case !c.hasDate(from) || hours == 0:
			from = time.Date(year, month, day+1, 0, 0, 0, 0, time.UTC)
		case hours&1 == 0:
			from = from.Truncate(time.Hour).Add(time.Duration(bits.TrailingZeros64(hours)) * time.Hour)
		case minutes == 0:
			from = from.Truncate(time.Hour).Add(time.Hour)
		case minutes&1 == 0:
			from = from.Add(time.Duration(bits.TrailingZeros64(minutes)) * time.Minute)
		default:
			return from
		}
	}
	return time.Time{}
}

func (c *Calendar) hasDate(t time.Time) bool {
	day := c.days&(1<<t.Day()) != 0
	weekday := c.weekdays&(1<<t.Weekday()) != 0
	if c.needsBoth {
		return day && weekday
	}
	return day || weekday
}
