package calendar

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// This file reads what people copy from other programs. It accepts a form that has one meaning. For other forms, its errors
// name a form that works.

// maxLength is the maximum length of an expression. A list of all values in each field is shorter.
const maxLength = 512

func checkLength(cron string) error {
	if len(cron) > maxLength {
		return fmt.Errorf("has %d bytes, at most %d are allowed", len(cron), maxLength)
	}
	return nil
}

// quotes are the marks around an expression or a zone in the files of other programs.
const quotes = "\"'`"

// split returns the fields of an expression and its time zone, which the expression or the argument zone can name. An error is
// the end of a sentence.
func split(cron, zone string, load func(string) (*time.Location, error)) (fields []string, _ string, err error) {
	if err := checkLength(cron); err != nil {
		return nil, "", err
	}
	fields = words(cron)
	var zones []string
	if len(fields) > 0 {
		if name, value, ok := strings.Cut(fields[0], "="); ok && (strings.EqualFold(name, "CRON_TZ") || strings.EqualFold(name, "TZ")) {
			zones = append(zones, strings.Trim(value, quotes))
			fields = fields[1:]
			if zones[0] == "" {
				return nil, "", errors.New(`has no time zone after the =: write it like "CRON_TZ=Europe/Berlin 0 2 * * *"`)
			}
		}
	}
	if len(fields) > 0 && fields[0][0] == '@' {
		long, err := shorthand(fields[0], fields[1:])
		if err != nil {
			return nil, "", err
		}
		fields = append(strings.Fields(long), fields[1:]...)
	}
	if len(fields) == fieldCount+1 { // as Calendar.String writes it
		if _, err := load(fields[fieldCount]); err == nil {
			zones = append(zones, fields[fieldCount])
			fields = fields[:fieldCount]
		}
	}
	for _, own := range zones {
		if zone != "" && zone != own {
			return nil, "", fmt.Errorf("has the time zone %q, and the timer also has %q: leave out one of them", own, zone)
		}
		zone = own
	}
	return fields, zone, nil
}

// words cuts an expression at its spaces. It leaves out quotes, a comment at the end, and spaces inside of lists.
func words(cron string) (all []string) {
	for word := range strings.FieldsSeq(strings.ReplaceAll(cron, "\u2013", "-")) { // text editors replace hyphens by dashes
		last := len(all) - 1
		word = strings.Trim(word, quotes)
		switch {
		case word == "":
		case word[0] == '#' && (len(word) == 1 || word[1] < '0' || word[1] > '9'): // #2 may belong to a weekday
			return all
		case last >= 0 && (word[0] == ',' || (strings.HasSuffix(all[last], ",") && word[0] != '*')):
			all[last] += word
		default:
			all = append(all, word)
		}
	}
	return all
}

// shorthand returns the expression that a word such as @daily stands for.
func shorthand(word string, rest []string) (string, error) {
	switch strings.ToLower(word) {
	case "@yearly", "@annually":
		return "0 0 1 1 *", nil
	case "@monthly":
		return "0 0 1 * *", nil
	case "@weekly":
		return "0 0 * * 0", nil
	case "@daily", "@midnight":
		return "0 0 * * *", nil
	case "@hourly":
		return "0 * * * *", nil
	case "@minutely", "@every_minute":
		return "* * * * *", nil
	case "@every":
		d, err := time.ParseDuration(strings.Join(rest, ""))
		if err != nil || d <= 0 {
			d = time.Hour
		}
		return "", fmt.Errorf("is an interval, and no calendar: write After: d, Every: d in place of Cron, where d is %s", goSyntax(d))
	case "@reboot":
		return "", errors.New("has no due times: to call once after each start, leave out Cron, and call Schedule when the program starts")
	}
	return "", errors.New(`has an unknown word: write @hourly, @daily, @weekly, @monthly, @yearly, or five fields such as "0 2 * * MON-FRI"`)
}

// goSyntax returns a duration as programs write it.
func goSyntax(d time.Duration) string {
	for i, unit := range []time.Duration{time.Hour, time.Minute, time.Second} {
		if d%unit == 0 {
			return fmt.Sprintf("%d * time.%s", d/unit, []string{"Hour", "Minute", "Second"}[i])
		}
	}
	return fmt.Sprintf("%d * time.Millisecond", max(1, d.Milliseconds()))
}

// wrongCount returns the error for an expression without five fields. Six fields have two meanings, because some programs
// begin with the second, and others end with the year.
func wrongCount(fields []string) error {
	text := fmt.Sprintf(`has %d fields: write minute, hour, day of the month, month and weekday, such as "0 2 * * MON-FRI", `+
		"without a second, a year or a command", len(fields))
	if len(fields) <= fieldCount {
		return errors.New(text)
	}
	fields = slices.Clone(fields)
	fields[0], fields[len(fields)-1] = strings.TrimPrefix(fields[0], "cron("), strings.TrimSuffix(fields[len(fields)-1], ")")
	works := func(five []string) bool {
		_, err := new(Calendar).setFields(five)
		return err == nil
	}
	form := func(five []string) string {
		if strings.ContainsAny(five[weekdayField], "1234567") {
			return fmt.Sprintf("%q, but with names of weekdays, because some programs count Sunday as 1", strings.Join(five, " "))
		}
		return strconv.Quote(strings.Join(five, " "))
	}
	isYear := func(text string) bool {
		return text == "*" || (len(text) >= 4 && strings.Trim(text, "0123456789,-/") == "")
	}
	front := fields[:fieldCount]
	back := fields[1 : fieldCount+1]
	rest := fields[fieldCount+1:]
	hasSeconds := (len(rest) == 0 || (len(rest) == 1 && isYear(rest[0]))) && works(back)
	if _, err := strconv.Atoi(fields[0]); hasSeconds && err == nil {
		text += ". If the first field is the second, write " + form(back)
	} else if hasSeconds {
		text += ". If the first field is the second, write Every in place of Cron, which calls at most once a minute"
	}
	switch {
	case !works(front):
	case len(rest) == 0 && isYear(fields[fieldCount]):
		text += ". If the last field is the year, write " + form(front)
	case !hasSeconds:
		text += fmt.Sprintf(". If a command follows, write %q", strings.Join(front, " "))
	}
	return errors.New(text)
}

// advise returns the error for an element of a field. If other programs know the element, the error says how to get its effect.
func advise(position int, part string, err error) error {
	part = strings.ToUpper(part)
	name, nth, isNth := strings.Cut(part, "#")
	_, _, noValue := fieldsOf()[position].value(strings.TrimRight(name, "LW"))
	switch n, _ := strconv.Atoi(nth); {
	case part == "H" || part == "R" || strings.HasPrefix(part, "H/") || strings.HasPrefix(part, "H(") || strings.Contains(part, "~"):
		return fmt.Errorf("a calendar chooses no random values: %w", err)
	case position == dayField && (part == "LW" || (noValue == nil && strings.HasSuffix(part, "W"))):
		return errors.New("a calendar has no nearest working day: write * with the weekdays MON-FRI, and let the handler check the date")
	case position == dayField && part == "L":
		return errors.New("a calendar has no last day: write 28-31, and let the handler check that the next day is the 1st")
	case position == dayField && strings.HasPrefix(part, "L-"):
		return errors.New("a calendar does not count from the end of a month: write *, and let the handler check the date")
	case position == weekdayField && noValue == nil && isNth && n >= 1 && n <= 5:
		return fmt.Errorf("a calendar does not count weekdays: write the name of the weekday alone, and let the handler check that the "+
			"day of the month is from %d to %d", 7*n-6, min(7*n, 31))
	case position == weekdayField && noValue == nil && strings.HasSuffix(part, "L"):
		return errors.New("a calendar has no last weekday: write the name of the weekday alone, and let the handler check that the " +
			"date a week later is in another month")
	}
	return err
}

// checkZone refuses files in the list of time zones that are no zone of IANA. Restore accepts them, because stored timers may
// have them.
func checkZone(name string) error {
	clean := path.Clean(name)
	if zone, ok := strings.CutPrefix(clean, "right/"); ok {
		return fmt.Errorf("the time zone %q counts leap seconds, and Go does not: use %q", name, zone)
	}
	if slices.Contains([]string{"local", "localtime", "posixrules"}, strings.ToLower(path.Base(clean))) {
		return fmt.Errorf(`the time zone %q differs between machines: use a name such as "Europe/Berlin"`, name)
	}
	return nil
}
