// Package human writes values as text for people: tables, durations, and texts from outside that a terminal may show.
package human

import (
	"fmt"
	"os"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"

	"golang.org/x/term"
)

// IsTerminal reports whether an input or output is a terminal.
func IsTerminal(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// Duration returns the largest two units of d, such as 1h5m or 3d4h. It rounds down.
func Duration(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d <= 0:
		return "0s"
	case d < time.Millisecond:
		return "<1ms"
	case d < time.Second:
		return fmt.Sprintf("%dms", d.Milliseconds())
	case d < 10*time.Second && d%time.Second >= 100*time.Millisecond:
		return fmt.Sprintf("%d.%ds", d/time.Second, d%time.Second/(100*time.Millisecond))
	case d < time.Minute:
		return fmt.Sprintf("%ds", d/time.Second)
	case d < time.Hour:
		return units(d/time.Minute, "m", d%time.Minute/time.Second, "s")
	case d < day:
		return units(d/time.Hour, "h", d%time.Hour/time.Minute, "m")
	}
	return units(d/day, "d", d%day/time.Hour, "h")
}

func units(large time.Duration, unit string, small time.Duration, smallUnit string) string {
	if small == 0 {
		return fmt.Sprint(int64(large), unit)
	}
	return fmt.Sprint(int64(large), unit, int64(small), smallUnit)
}

// Clean returns the text in one line. It escapes characters that change the display of a terminal.
func Clean(text string) string {
	return strings.Join(strings.FieldsFunc(Printable(text), func(r rune) bool { return r == '\n' }), " ")
}

// Printable returns the text with its lines. It escapes characters that change the display of a terminal.
func Printable(text string) string {
	if strings.IndexFunc(text, escaped) < 0 {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		switch {
		case !escaped(r):
			b.WriteRune(r)
		case r > 0xffff:
			fmt.Fprintf(&b, `\U%08x`, r)
		default:
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}

// PrintableJSON returns JSON with the same value, whose strings have escapes for the characters that change the display of a terminal.
func PrintableJSON(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r < unicode.MaxASCII || !escaped(r) { // JSON has these control characters only as white space
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}

func escaped(r rune) bool { return r != '\n' && !unicode.IsPrint(r) }
