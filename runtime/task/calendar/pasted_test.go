package calendar

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

func TestStoredForm(t *testing.T) {
	for cron, want := range map[string]string{
		// Earlier releases have stored these in the same way.
		"05 2/3 */2 jan-Mar fri-sun": "05 2/3 */2 jan-Mar fri-sun UTC",
		"\t0  2 * * 7\n":             "0 2 * * 7 UTC",
		"@daily":                     "0 0 * * * UTC",
		// They have refused these.
		"0 0 ? * MON":                        "0 0 * * MON UTC",
		"0 0 1 * ?":                          "0 0 1 * * UTC",
		"*/60 */24 * * *":                    "0 0 * * * UTC",
		"5/60 0-23/24 * * *":                 "5 0 * * * UTC",
		"0 0 * * FRI-MON":                    "0 0 * * FRI-SAT,SUN-MON UTC",
		"0 22-2/2 28-3 NOV-FEB *":            "0 22-23/2,0-2/2 28-31,1-3 NOV-DEC,JAN-FEB * UTC",
		"0 0 * January,sept Monday-THURS":    "0 0 * Jan,sep Mon-THU UTC",
		"0, 30 9 * * MON\u2013WED , FRI":     "0,30 9 * * MON-WED,FRI UTC",
		`"0 2 * * *" # each night`:           "0 2 * * * UTC",
		"CRON_TZ=Asia/Tokyo 0 2 * * *":       "0 2 * * * Asia/Tokyo",
		"TZ='Asia/Tokyo'\n@DAILY":            "0 0 * * * Asia/Tokyo",
		"TZ=utc @minutely":                   "* * * * * UTC",
		"0 2 * * MON-FRI America/Costa_Rica": "0 2 * * MON-FRI America/Costa_Rica",
	} {
		c, err := Parse(cron, "")
		if err != nil || c.String() != want {
			t.Errorf("%q is stored as %q, %v, want %q", cron, c, err, want)
			continue
		}
		again, err := Restore(want)
		if err != nil {
			t.Fatal(err)
		}
		again.zone = c.zone
		if *again != *c {
			t.Errorf("%q is %+v, and is restored as %+v", cron, *c, *again)
		}
	}
	if _, err := Parse("CRON_TZ=Asia/Tokyo 0 2 * * *", "Asia/Tokyo"); err != nil {
		t.Errorf("with the same zone twice: %v", err)
	}
}

// TestStoredZonesStay reads a calendar with a zone that only earlier releases accept.
func TestStoredZonesStay(t *testing.T) {
	_, missing := time.LoadLocation("localtime")
	if _, err := Restore("0 2 * * * localtime"); (err == nil) != (missing == nil) {
		t.Errorf("Restore returns %v, and LoadLocation %v", err, missing)
	}
}

// TestAllRanges compares each range with a walk through the values. It reads the stored form by the rules of protocol 3.
func TestAllRanges(t *testing.T) {
	for position, f := range fieldsOf() {
		normal := func(v int) int { return f.min + (v-f.min)%f.round } // Sunday is 0 and 7
		for first := f.min; first <= f.max; first++ {
			for last := f.min; last <= f.max; last++ {
				for _, step := range []int{1, 2, 5, f.round} {
					if position == dayField && last < first && step > 1 {
						continue
					}
					end := last
					want := uint64(0)
					if last < first {
						end += f.round
					}
					for v := first; v <= end; v += step {
						want |= 1 << normal(v)
					}
					part := fmt.Sprintf("%d-%d/%d", first, last, step)
					set, stored, err := f.values(part)
					if position == weekdayField {
						set = (set | set>>7) &^ (1 << 7)
					}
					if old := inProtocol3(f, stored); err != nil || set != want || old != want {
						t.Fatalf("%s %s: got %b, %v, and %b from %q, want %b", f.what, part, set, err, old, stored, want)
					}
				}
			}
		}
	}
}

var element = regexp.MustCompile(`^(\d+|[A-Z]{3})(?:-(\d+|[A-Z]{3})/(\d+))?$`)

// inProtocol3 returns the values that a node of protocol 3 finds in a list of values and of ranges with steps. It returns 0 if the
// node refuses the list.
func inProtocol3(f field, list string) (set uint64) {
	for part := range strings.SplitSeq(list, ",") {
		m := element.FindStringSubmatch(part)
		if m == nil {
			return 0
		}
		first, _, _ := f.value(m[1])
		last := first
		step := 1
		if m[2] != "" {
			last, _, _ = f.value(m[2])
			step, _ = strconv.Atoi(m[3])
		}
		if last == 0 && first > 0 && f.what == "weekday" {
			last = 7
		}
		if last < first || step > f.max {
			return 0
		}
		for v := first; v <= last; v += step {
			set |= 1 << (f.min + (v-f.min)%f.round)
		}
	}
	return set
}
