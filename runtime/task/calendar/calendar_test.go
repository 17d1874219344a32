package calendar

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestNext(t *testing.T) {
	for _, c := range []struct{ cron, zone, after, want string }{
		{"0 2 * * *", "Europe/Berlin", "2026-12-24T00:00:00Z", "2026-12-24T01:00:00Z"},
		{"0 2 * * *", "Europe/Berlin", "2026-12-24T01:00:00Z", "2026-12-25T01:00:00Z"},
		{"0 2 * * *", "Europe/Berlin", "2026-12-24T00:59:59.999999999Z", "2026-12-24T01:00:00Z"},
		// Summer time: 2:30 is skipped, and becomes 3:00.
		{"30 2 * * *", "Europe/Berlin", "2026-03-28T12:00:00Z", "2026-03-29T01:00:00Z"},
		{"30 2 * * *", "Europe/Berlin", "2026-03-29T00:59:59.999999999Z", "2026-03-29T01:00:00Z"},
		{"30 2 * * *", "Europe/Berlin", "2026-03-29T01:00:00Z", "2026-03-30T00:30:00Z"},
		{"0,30 2-3 * * *", "Europe/Berlin", "2026-03-29T01:00:00Z", "2026-03-29T01:30:00Z"},
		{"15 2 * * *", "Australia/Lord_Howe", "2026-10-03T00:00:00Z", "2026-10-03T15:30:00Z"}, // half an hour is skipped
		{"0 9 30 12 *", "Pacific/Apia", "2011-12-01T00:00:00Z", "2011-12-30T10:00:00Z"},       // a day is skipped
		// Winter time: 2:30 is repeated, and counts once.
		{"30 2 * * *", "Europe/Berlin", "2026-10-24T12:00:00Z", "2026-10-25T00:30:00Z"},
		{"30 2 * * *", "Europe/Berlin", "2026-10-25T00:30:00Z", "2026-10-26T01:30:00Z"},
		{"30 2 * * *", "Europe/Berlin", "2026-10-25T01:10:00Z", "2026-10-26T01:30:00Z"},
		// An interval goes on.
		{"30 * * * *", "Europe/Berlin", "2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"},
		{"30 0-23 * * *", "Europe/Berlin", "2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"},
		{"30 * * * *", "Europe/Berlin", "2026-03-29T00:30:00Z", "2026-03-29T01:30:00Z"},
		{"*/15 0-5 * * *", "Europe/Berlin", "2026-10-25T00:45:00Z", "2026-10-25T01:00:00Z"},
		{"0 */2 * * *", "Europe/Berlin", "2026-10-25T00:00:00Z", "2026-10-25T01:00:00Z"},
		{"*/15 2 * * *", "Europe/Berlin", "2026-03-28T12:00:00Z", "2026-03-29T01:00:00Z"}, // no day is lost
		{"*/60 2 * * *", "Europe/Berlin", "2026-10-25T00:00:00Z", "2026-10-26T01:00:00Z"}, // once a day is no interval
		// Dates.
		{"0 0 */2 * MON", "", "2027-01-01T00:00:00Z", "2027-01-11T00:00:00Z"}, // both, as in cron(8)
		{"0 0 1-31/2 * MON", "", "2027-01-03T00:00:00Z", "2027-01-04T00:00:00Z"},
		{"0 9 * * MON-FRI", "", "2026-12-25T10:00:00Z", "2026-12-28T09:00:00Z"},
		{"0 0 29 2 *", "", "2096-03-01T00:00:00Z", "2104-02-29T00:00:00Z"},
		{"0 0 29 2 */7", "", "2088-03-01T00:00:00Z", "2128-02-29T00:00:00Z"}, // Sundays
		{"0 0 31 * *", "", "2026-01-31T00:00:00Z", "2026-03-31T00:00:00Z"},
		{"0 0 1,15 * 0", "", "2026-12-24T00:00:00Z", "2026-12-27T00:00:00Z"}, // one of both
		{"0 0 13 * fri", "", "2026-12-12T00:00:00Z", "2026-12-13T00:00:00Z"},
		{"*/20 8-9 * * 7", "America/New_York", "2026-12-27T13:41:00Z", "2026-12-27T14:00:00Z"},
		{"5/20 0 * jan *", "", "2026-12-27T13:41:00Z", "2027-01-01T00:05:00Z"},
		{" @daily ", "Asia/Kathmandu", "2026-12-27T13:41:00Z", "2026-12-27T18:15:00Z"},
		{"@hourly", "", "2026-12-27T13:41:00Z", "2026-12-27T14:00:00Z"},
		{"@weekly", "", "2026-12-27T13:41:00Z", "2027-01-03T00:00:00Z"},
		{"@monthly", "", "2026-12-27T13:41:00Z", "2027-01-01T00:00:00Z"},
		{"@yearly", "", "2027-01-01T00:00:00Z", "2028-01-01T00:00:00Z"},
		{"0 0 * * FRI-SUN", "", "2026-12-26T00:00:00Z", "2026-12-27T00:00:00Z"},
	} {
		found, err := Parse(c.cron, c.zone)
		if err != nil {
			t.Error(err)
			continue
		}
		after, err := time.Parse(time.RFC3339Nano, c.after)
		if err != nil {
			t.Fatal(err)
		}
		if got := found.Next(after).UTC().Format(time.RFC3339); got != c.want {
			t.Errorf("%s after %s: got %s, want %s", found, c.after, got, c.want)
		}
		again, err := Restore(found.String())
		if err != nil || !again.Next(after).Equal(found.Next(after)) {
			t.Errorf("%s is restored as %v: %v", found, again, err)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, c := range []struct{ cron, zone, want string }{
		{"", "", "has 0 fields"},
		{"0 0 2 * * *", "", "has 6 fields: write minute, hour,"},
		{"0 0 2 * * *", "", `is the second, write "0 2 * * *". If the last field is the year, write "0 0 2 * *"`},
		{"0 15 10 ? * MON-FRI 2027", "", `is the second, write "15 10 ? * MON-FRI"`},
		{"0 0 12 ? * 2", "", `write "0 12 ? * 2", but with names of weekdays`},
		{"cron(0 18 ? * MON-FRI *)", "", `is the year, write "0 18 ? * MON-FRI"`},
		{"*/10 * * * * *", "", "is the second, write Every in place of Cron"},
		{"0 2 * * * /usr/bin/backup --all", "", `If a command follows, write "0 2 * * *"`},
		{"@daily root backup", "", `If a command follows, write "0 0 * * *"`},
		{"@every 1h30m", "", "Every: d in place of Cron, where d is 90 * time.Minute"},
		{"@reboot", "", "call Schedule when the program starts"},
		{"@nightly", "", "write @hourly, @daily"},
		{"*/90 * * * *", "", "write Every: 90 * time.Minute"},
		{"0 */36 * * *", "", "write Every: 36 * time.Hour"},
		{"0 0 */45 * *", "", "write Every: 45 * 24 * time.Hour"},
		{"H/15 * * * *", "", "no random values: write *"},
		{"0 0 15W * *", "", "weekdays MON-FRI"},
		{"0 0 L-2 * *", "", "let the handler check the date"},
		{"0 0 * * 5L", "", "a week later"},
		{"0 0 * * MON #2", "", "has 6 fields"},
		{"0 0 28-3/2 * *", "", "write the days as a list"},
		{strings.Repeat("9-1,", 100) + "0 2 * * *", "", "at most 512"}, // in the stored form
		{"CRON_TZ=Asia/Tokyo 0 2 * * *", "Europe/Berlin", "leave out one of them"},
		{"CRON_TZ= 0 2 * * *", "", "no time zone after the ="},
		{"TZ=localtime 0 2 * * *", "", "differs between machines"},
		{"0 2 * * *", "./localtime", "differs between machines"},
		{"0 2 * * *", "posixrules", "differs between machines"},
		{"0 2 * * *", "right/Europe/Berlin", `use "Europe/Berlin"`},
		{"60 * * * *", "", `wrong minute "60": write *, or a number from 0 to 59`},
		{"0 ? * * *", "", `wrong hour "?": write *,`},
		{"0 0 L * *", "", `wrong day of the month "L": a calendar has no last day: write 28-31`},
		{"0 0 0 * *", "", `wrong day of the month "0"`},
		{"0 0 * * MON#2", "", "the day of the month is from 8 to 14"},
		{"0 0 * MONTAG *", "", "or a name such as FEB"},
		{"*/0 * * * *", "", "the step after the slash"},
		{"0 1, * * *", "", `wrong hour ""`},
		{"0 -1 * * *", "", `wrong hour "-1"`},
		{"0 0 31 2,4 *", "", "never matches"},
		{strings.Repeat("0,", 300) + "0 2 * * *", "", "at most 512"},
		{"0 2 * * *", "Berlin", `the time zone "Berlin" is unknown: use a name such as "Europe/Berlin"`},
		{"0 2 * * *", "Local", "differs between machines"},
		{"0 2 * * *", "../../etc/passwd", "is unknown"},
	} {
		if _, err := Parse(c.cron, c.zone); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q in %q: got %v, want %q", c.cron, c.zone, err, c.want)
		}
	}
	for _, text := range []string{"", " ", "x", "0 2 * * *", "0 2 * * * "} {
		if c, err := Restore(text); err == nil && text != "0 2 * * * " {
			t.Errorf("Restore(%q) returns %v", text, c)
		}
	}
}

func TestMissingZones(t *testing.T) {
	load := func(zone string) (*time.Location, error) {
		if zone == "UTC" {
			return time.UTC, nil
		}
		return nil, errors.New("unknown time zone " + zone)
	}
	if _, err := parse("0 2 * * *", "", load); err != nil {
		t.Error(err)
	}
	_, err := parse("0 2 * * *", "Europe/Berlin", load)
	if err == nil || !strings.Contains(err.Error(), `import _ "time/tzdata"`) {
		t.Errorf("without a list of time zones, the error is: %v", err)
	}
}

// TestSlowSearch compares Next with a search that looks at each minute.
func TestSlowSearch(t *testing.T) {
	zones := []string{"UTC", "Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Asia/Kathmandu", "Africa/Casablanca",
		"America/Havana", "Asia/Tehran", "Pacific/Apia", "Atlantic/Azores", "Africa/Cairo", "America/St_Johns", "Antarctica/Troll"}
	random := seed.For(t).Rand
	for range thorough.Rounds(100, 1000) {
		zone := zones[random.IntN(len(zones))]
		cron := randomCron(random)
		c, err := Parse(cron, zone)
		if err != nil {
			if strings.Contains(err.Error(), "never matches") {
				continue
			}
			t.Fatal(err)
		}
		begin := time.Date(1990+random.IntN(80), 1, 1+random.IntN(365), random.IntN(24), random.IntN(60), random.IntN(60), 0, time.UTC)
		if _, change := begin.In(c.zone).ZoneBounds(); !change.IsZero() && random.IntN(4) > 0 {
			begin = change.Add(-time.Duration(random.Int64N(int64(5 * time.Hour))))
		}
		want, end := slowSearch(c, begin)
		var got []time.Time
		for at := c.Next(begin); !at.IsZero() && at.Before(end); at = c.Next(at) {
			got = append(got, at)
		}
		if !slices.EqualFunc(got, want, time.Time.Equal) {
			t.Fatalf("%s after %v: got %v, want %v", c, begin, got, want)
		}
	}
}

// slowSearch returns the times of a calendar in the two days after begin. It follows the clocks minute by minute.
func slowSearch(c *Calendar, begin time.Time) (found []time.Time, end time.Time) {
	fits := func(shown time.Time) bool {
		return c.months&(1<<shown.Month()) != 0 && c.hasDate(shown) && c.hours&(1<<shown.Hour()) != 0 && c.minutes&(1<<shown.Minute()) != 0
	}
	end = begin.Add(48 * time.Hour)
	latest := time.Time{} // on the clocks
	for at := begin.Add(-50 * time.Hour).Truncate(time.Minute); at.Before(end); at = at.Add(time.Minute) {
		year, month, day := at.In(c.zone).Date()
		shown := time.Date(year, month, day, at.In(c.zone).Hour(), at.In(c.zone).Minute(), 0, 0, time.UTC)
		isCalled := fits(shown)
		if c.hours != everyHour {
			isCalled = isCalled && (c.repeats || shown.After(latest))
			for skipped := latest.Add(time.Minute); !latest.IsZero() && skipped.Before(shown); skipped = skipped.Add(time.Minute) {
				isCalled = isCalled || fits(skipped)
			}
		}
		if isCalled && at.After(begin) {
			found = append(found, at)
		}
		if shown.After(latest) {
			latest = shown
		}
	}
	return found, end
}

// randomCron returns an expression that matches often.
func randomCron(random *rand.Rand) string {
	var fields []string
	for i, f := range fieldsOf() {
		value := func() int { return f.min + random.IntN(f.max-f.min+1) }
		a := value()
		b := value()
		switch random.IntN([]int{4, 5, 8, 8, 8}[i]) {
		case 0:
			fields = append(fields, fmt.Sprintf("%d-%d/%d", min(a, b), max(a, b), 1+random.IntN(5)))
		case 1:
			fields = append(fields, fmt.Sprintf("%d,%d", a, b))
		case 2:
			fields = append(fields, fmt.Sprintf("*/%d", 1+random.IntN(f.max/2)))
		case 3:
			fields = append(fields, fmt.Sprint(a))
		default:
			fields = append(fields, "*")
		}
	}
	return strings.Join(fields, " ")
}

func BenchmarkNext(b *testing.B) {
	c, err := Parse("30 2 * * *", "Europe/Berlin")
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		c.Next(time.Unix(1e9, 0))
	}
}

func BenchmarkRestore(b *testing.B) {
	for b.Loop() {
		if _, err := Restore("30 2 * * * Europe/Berlin"); err != nil {
			b.Fatal(err)
		}
	}
}
