package tablefile

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	noTime = "the value is no time: write it like 2026-12-24T18:00:00+01:00, with four digits for the year"
	// These are the limits of protobuf, in seconds.
	firstTime, lastTime, longestDuration = -62135596800, 253402300799, 315576000000
)

// scanner takes the parts of a time from a text. It remembers if one is missing.
//
// time.ParseInLocation gives wrong times without an error: it moves one that the zone skips, and reads an unknown zone such as EST as UTC.
type scanner struct {
	rest     string
	isBroken bool
}

// number takes least to most digits.
func (s *scanner) number(least, most int) (n int64) {
	size := min(countDigits(s.rest), most)
	for _, c := range []byte(s.rest[:size]) {
		n = n*10 + int64(c-'0')
	}
	s.rest = s.rest[size:]
	s.isBroken = s.isBroken || size < least
	return n
}

// has takes a text if it follows, in any letter case.
func (s *scanner) has(text string) bool {
	if len(s.rest) < len(text) || s.rest[0]|0x20 != text[0]|0x20 || !strings.EqualFold(s.rest[:len(text)], text) {
		return false
	}
	s.rest = s.rest[len(text):]
	return true
}

// skip takes some of the characters, and reports whether there was one.
func (s *scanner) skip(characters string) bool {
	size := len(s.rest)
	for s.rest != "" && (s.rest[0] < '0' || s.rest[0] > '9') && strings.IndexByte(characters, s.rest[0]) >= 0 {
		s.rest = s.rest[1:]
	}
	return len(s.rest) < size
}

// nanos takes the fraction of a second, if one follows.
func (s *scanner) nanos() int64 {
	if !s.has(".") && !s.has(",") {
		return 0
	}
	size := countDigits(s.rest)
	n := s.number(1, 9)
	for ; size < 9; size++ {
		n *= 10
	}
	return n
}

// month takes the English name of a month, or returns 0.
func (s *scanner) month() int64 {
	for m := time.January; m <= time.December && countDigits(s.rest) == 0; m++ {
		if s.has(m.String()) || s.has(m.String()[:3]) {
			return int64(m)
		}
	}
	return 0
}

// date takes a date. order is the option Dates.
func (s *scanner) date(order string) (year, month, day int64, err error) {
	between := func() { s.isBroken = !s.skip("-/., ") || s.isBroken }
	if countDigits(s.rest) == 4 {
		year = s.number(4, 4)
		between()
		month = s.number(1, 2)
		between()
		return year, month, s.number(1, 2), nil
	}
	month = s.month()
	if month > 0 {
		between()
		day = s.number(1, 2)
	} else {
		day = s.number(1, 2)
		between()
		month = s.month()
		if month == 0 {
			month = s.number(1, 2)
			switch {
			case order == "mdy", order == "" && month > 12:
				day, month = month, day
			case order == "" && day <= 12 && day != month:
				err = errors.New("the day or the month can be first: add --dates dmy or --dates mdy")
			}
		}
	}
	between()
	return s.number(4, 4), month, day, err
}

// clock takes the time of a day, if one follows.
func (s *scanner) clock() (seconds, nanos int64) {
	if !s.skip("Tt, ") || countDigits(s.rest) == 0 {
		return 0, 0
	}
	hour := s.number(1, 2)
	s.isBroken = !s.has(":") || s.isBroken
	minute := s.number(2, 2)
	if s.has(":") {
		seconds = s.number(2, 2)
		nanos = s.nanos()
	}
	_ = s.has(" ") || s.has("\u202f")
	if isLate := s.has("PM"); isLate || s.has("AM") {
		s.isBroken = s.isBroken || hour == 0 || hour > 12
		hour %= 12
		if isLate {
			hour += 12
		}
	}
	s.isBroken = s.isBroken || hour > 23 || minute > 59 || seconds > 59
	return hour*3600 + minute*60 + seconds, nanos
}

// parseOffset returns the seconds of a zone such as Z, UTC, +01 or -05:30.
func parseOffset(text string) (seconds int, ok bool) {
	s := scanner{rest: text}
	if (s.has("Z") || s.has("UTC") || s.has("GMT")) && s.rest == "" {
		return 0, true
	}
	isWest := s.has("-")
	s.isBroken = !isWest && !s.has("+")
	for _, unit := range [...]int64{3600, 60, 1} {
		if unit == 3600 || s.has(":") || countDigits(s.rest) > 0 {
			n := s.number(2, 2)
			seconds = seconds + int(n*unit)
			s.isBroken = s.isBroken || n > 59 || n*unit > 18*3600
		}
	}
	s.has(" UTC")
	if isWest {
		seconds = -seconds
	}
	return seconds, !s.isBroken && s.rest == ""
}

// unixUnits returns the values of the option Unix. Each is a thousandth of the one before.
func unixUnits() []string { return []string{"s", "ms", "us", "ns"} }

// parseUnix reads a number of the units of the option Unix since 1970.
func (e *encoder) parseUnix(text string, isNegative bool, whole, fraction string) (scalar, error) {
	if e.options.Unix == "" {
		return scalar{}, errors.New("the time is a number: if it counts from 1970, add its unit with --unix s, ms, us or ns, " +
			"or else write it like 2026-12-24T18:00:00+01:00")
	}

	const zeros = "000000000"
	places := len(zeros) - 3*slices.Index(unixUnits(), e.options.Unix)
	digits := "0" + zeros + whole + (fraction + zeros)[:places] // in nanoseconds
	point := len(digits) - len(zeros)
	seconds, err := strconv.ParseInt(digits[:point], 10, 64)
	nanos, _ := strconv.ParseInt(digits[point:], 10, 64) // nine digits always fit
	if isNegative {
		seconds = -seconds
		nanos = -nanos
	}
	if nanos < 0 {
		seconds = seconds - 1
		nanos = nanos + 1e9
	}

	// A time in a larger unit ends up in 1970, and so do 20261224 and the day number of a spreadsheet.
	const year = 365 * 24 * 3600
	isNearZero := max(seconds, -seconds) < year
	switch {
	case err != nil || seconds < firstTime || seconds > lastTime:
		return scalar{}, errors.New("the time is not in the years 1 to 9999: check the unit of --unix")
	case seconds == 0 && nanos == 0 && !e.options.Exact:
		return scalar{}, fmt.Errorf("the time is zero: if this stands for no date, add --null %s, which applies to all columns, "+
			"or empty these cells; add --exact if 1970-01-01 is meant", text)
	case isNearZero && !e.options.Exact:
		return scalar{}, errors.New("the time is within a year of 1970-01-01: check the unit of --unix, or add --exact if that is meant")
	}
	return scalar{bits: uint64(seconds), nanos: int32(nanos)}, nil
}

func (e *encoder) parseTime(text string) (scalar, error) {
	number, isNegative := strings.CutPrefix(text, "-")
	whole, fraction, hasPoint := strings.Cut(number, ".")
	if isDigits(whole) && (!hasPoint || isDigits(fraction)) {
		return e.parseUnix(text, isNegative, whole, fraction)
	}

	s := scanner{rest: text}
	year, month, day, err := s.date(e.options.Dates)
	hasClock := s.rest != ""
	clock, nanos := s.clock()
	s.skip(" ")
	offset, hasOffset := parseOffset(s.rest)
	date := time.Date(int(year), time.Month(month), int(day), 0, 0, 0, 0, time.UTC)
	seconds := date.Unix() + clock - int64(offset)
	switch {
	case s.isBroken || (s.rest != "" && !hasOffset):
		return scalar{}, errors.New(noTime)
	case month < 1 || month > 12 || date.Day() != int(day):
		return scalar{}, errors.New("there is no such day: correct it, or check the order of day and month")
	case err != nil:
	case hasOffset:
	case e.zone == nil:
		err = errors.New("the time has no zone: add --zone UTC, or a name such as --zone Europe/Berlin")
	default:
		seconds, err = inZone(seconds, e.zone, hasClock)
	}
	if err == nil && (seconds < firstTime || seconds > lastTime) {
		err = errors.New("the time is not in the years 1 to 9999: correct it")
	}
	return scalar{bits: uint64(seconds), nanos: int32(nanos)}, err
}

// inZone returns the moment at which the clocks of a zone show a time. A date alone is the first moment of its day.
func inZone(shown int64, zone *time.Location, hasClock bool) (int64, error) {
	offsetAt := func(moment int64) int64 {
		_, offset := time.Unix(moment, 0).In(zone).Zone()
		return int64(offset)
	}
	const day = 24 * 3600
	early := shown - offsetAt(shown-day)
	late := shown - offsetAt(shown+day)
	isEarly := early+offsetAt(early) == shown
	isLate := late+offsetAt(late) == shown
	switch {
	case isLate && !isEarly:
		return late, nil
	case isEarly && (!isLate || early == late), !hasClock:
		return early, nil
	}
	return 0, errors.New("the clocks of the zone skip or repeat this time: write it with its offset, such as +01:00")
}

// parseDuration reads the forms of Go, protobuf, PostgreSQL and ISO 8601. isSeconds is true for a number in the JSON of a view.
func parseDuration(text string, isSeconds bool) (scalar, error) {
	if isSeconds {
		text += "s"
	}
	seconds, nanos, ok := parseInterval(text)
	if d, err := time.ParseDuration(text); !ok && err == nil {
		seconds, nanos, ok = int64(d/time.Second), int64(d%time.Second), true
	}
	seconds += nanos / 1e9
	nanos = nanos % 1e9
	switch {
	case seconds > 0 && nanos < 0:
		seconds = seconds - 1
		nanos = nanos + 1e9
	case seconds < 0 && nanos > 0:
		seconds = seconds + 1
		nanos = nanos - 1e9
	}
	if ok && max(seconds, -seconds) > longestDuration {
		return scalar{}, errors.New("the duration is longer than 10000 years: correct it")
	}
	if !ok {
		if _, err := strconv.ParseFloat(text, 64); err == nil {
			return scalar{}, errors.New("the duration has no unit: write it like 90s or 1h30m")
		}
		return scalar{}, errors.New("the value is no duration of a fixed length: write it like 90s, 1h30m or 2 days 01:30:00")
	}
	return scalar{bits: uint64(seconds), nanos: int32(nanos)}, nil
}

// parseInterval reads durations such as 1.5s, "2 days -01:30:00" and P2DT1H.
func parseInterval(text string) (seconds, nanos int64, ok bool) {
	s := scanner{rest: text}
	if s.has("P") {
		for _, unit := range [...]struct {
			name    string
			seconds int64
		}{{"D", 24 * 3600}, {"H", 3600}, {"M", 60}, {"S", 1}} {
			if unit.name == "H" && !s.has("T") {
				break
			}
			part := s
			if n, fraction := part.number(1, 12), part.nanos(); part.has(unit.name) && !part.isBroken {
				s, seconds, nanos, ok = part, seconds+n*unit.seconds, nanos+fraction*unit.seconds, true
			}
		}
		return seconds, nanos, ok && s.rest == ""
	}
	for isFirst := true; ; isFirst = false {
		sign := int64(1)
		if !s.has("+") && s.has("-") {
			sign = -1
		}
		n := s.number(1, 12)
		switch {
		case isFirst && (s.has(" days") || s.has(" day")):
			seconds = sign * n * 24 * 3600
			if s.has(" ") {
				continue
			}
		case s.has(":"):
			minute := s.number(2, 2)
			hasSeconds := s.has(":")
			second := s.number(2, 2)
			seconds, nanos, s.isBroken = seconds+sign*(n*3600+minute*60+second), sign*s.nanos(), s.isBroken || !hasSeconds || minute > 59 || second > 59
		case isFirst && !strings.HasPrefix(s.rest, ","):
			seconds, nanos = sign*n, sign*s.nanos()
			s.isBroken = !s.has("s") || s.isBroken
		default:
			s.isBroken = true
		}
		return seconds, nanos, !s.isBroken && s.rest == ""
	}
}
