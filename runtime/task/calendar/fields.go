package calendar

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// This file reads the five fields. It also writes them in the form that is stored. That form has
// no ?, no long names, no range that passes the end, and no step above the largest value.
// All other text stays as it is, because a timer keeps its due times only if it is set with the same text again.

// field describes one of the five fields of an expression.
type field struct {
	what     string
	min, max int
	// round is the number of different values. unit is the Go expression for the time between two values, if that is constant.
	round int
	unit  string
	// names stand for the values from min on. Their first three letters are enough.
	names []string
}

// The positions of the fields.
const (
	minuteField = iota
	hourField
	dayField
	_
	weekdayField
	fieldCount
)

// fieldsOf returns the descriptions of the five fields.
func fieldsOf() [fieldCount]field {
	return [...]field{
		{what: "minute", max: 59, round: 60, unit: "time.Minute"},
		{what: "hour", max: 23, round: 24, unit: "time.Hour"},
		{what: "day of the month", min: 1, max: 31, round: 31, unit: "24 * time.Hour"},
		{what: "month", min: 1, max: 12, round: 12,
			names: strings.Fields("JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER")},
		{what: "weekday", max: 7, round: 7, unit: "24 * time.Hour",
			names: strings.Fields("SUNDAY MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY")},
	}
}

// shortName is the length of a name in the stored form.
const shortName = 3

// setFields reads the fields of an expression, and returns their stored form. An error is the end of a sentence.
func (c *Calendar) setFields(fields []string) (string, error) {
	if len(fields) != fieldCount {
		return "", wrongCount(fields)
	}
	var stored [fieldCount]string
	sets := [...]*uint64{&c.minutes, &c.hours, &c.days, &c.months, &c.weekdays}
	for i, f := range fieldsOf() {
		parts := strings.Split(fields[i], ",")
		if fields[i] == "?" && (i == dayField || i == weekdayField) {
			parts[0] = "*"
		}
		for n, part := range parts {
			set, text, err := f.values(part)
			if err != nil {
				return "", fmt.Errorf("has the wrong %s %q: %w", f.what, part, advise(i, part, err))
			}
			*sets[i], parts[n] = *sets[i]|set, text
		}
		stored[i] = strings.Join(parts, ",")
	}
	c.weekdays |= c.weekdays >> 7 // Sunday is 0 and 7
	c.needsBoth = stored[dayField][0] == '*' || stored[weekdayField][0] == '*'
	c.repeats = stored[minuteField][0] == '*' || stored[hourField][0] == '*' || c.hours == everyHour
	text := strings.Join(stored[:], " ")
	return text, checkLength(text)
}

// values returns the values of one element of a list, and its stored form. The element is *, a value or a range, with or
// without a step.
func (f field) values(part string) (set uint64, stored string, err error) {
	span, every, hasStep := strings.Cut(part, "/")
	first := f.min
	last := f.max
	step := 1
	suffix := part[len(span):]
	if hasStep {
		step, err = f.step(every)
		if err != nil {
			return 0, "", err
		}
	}
	if span != "*" {
		from, to, isRange := strings.Cut(span, "-")
		first, span, err = f.value(from)
		if err != nil {
			return 0, "", err
		}
		if isRange {
			last, to, err = f.value(to)
			if err != nil {
				return 0, "", err
			}
			span += "-" + to
		} else if !hasStep {
			last = first
		}
		if last == 0 && first > 0 && f.what == "weekday" {
			last = 7
		}
	}
	switch {
	case step > f.max: // a whole round
		return 1 << first, f.text(first), nil
	case last >= first:
		return setOf(first, last, step), span + suffix, nil
	case step > 1 && f.what == "day of the month":
		return 0, "", errors.New("months differ in length, so a step cannot pass their end: write the days as a list, such as 28,30,1")
	}
	end := f.min + f.round - 1
	again := first // the range passes the end, and begins again
	for again <= end {
		again += step
	}
	var ranges []string
	for _, r := range [][2]int{{first, end}, {again - f.round, last}} {
		if r[0] <= r[1] {
			set, ranges = set|setOf(r[0], r[1], step), append(ranges, f.text(r[0])+"-"+f.text(r[1])+suffix)
		}
	}
	return set, strings.Join(ranges, ","), nil
}

// setOf returns the set of the values from first to last, with a step.
func setOf(first, last, step int) (set uint64) {
	for v := first; v <= last; v += step {
		set |= 1 << v
	}
	return set
}

// step reads the number after a slash.
func (f field) step(text string) (int, error) {
	step, err := strconv.Atoi(text)
	if err == nil && step >= 1 && step <= f.round {
		return step, nil
	}
	err = fmt.Errorf("the step after the slash must be a number from 1 to %d", f.round)
	if step > f.round && f.unit != "" {
		err = fmt.Errorf("%w: for a longer interval, write Every: %d * %s in place of Cron", err, step, f.unit)
	}
	return 0, err
}

// value returns the value of a number or a name, and its stored form.
func (f field) value(text string) (v int, stored string, err error) {
	for i, name := range f.names {
		if len(text) >= shortName && len(text) <= len(name) && strings.EqualFold(name[:len(text)], text) {
			return f.min + i, text[:shortName], nil
		}
	}
	v, err = strconv.Atoi(text)
	if err == nil && v >= f.min && v <= f.max {
		return v, text, nil
	}
	or := ""
	if f.names != nil {
		or = fmt.Sprintf(", or a name such as %s", f.text(f.min+1))
	}
	return 0, "", fmt.Errorf("write *, or a number from %d to %d%s", f.min, f.max, or)
}

// text returns the name of a value, or its number.
func (f field) text(v int) string {
	if v-f.min < len(f.names) {
		return f.names[v-f.min][:shortName]
	}
	return strconv.Itoa(v)
}
