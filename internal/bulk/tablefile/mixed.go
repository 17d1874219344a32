package tablefile

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// lastLatin is the last character of the Latin blocks of Unicode.
const lastLatin = '\u024f'

// checkMixed refuses a value that is UTF-8, in a file for which --encoding names an encoding with one byte for a character.
//
// Two bytes can be UTF-8 by chance, as in "Fuß…". So a value with only one such character gets a note instead, unless that is
// a Latin one. With --exact, each value does.
func (r *Reader) checkMixed(value string, line int) *Error {
	if r.toBytes == nil || utf8.RuneCountInString(value) == len(value) {
		return nil
	}
	raw, err := r.toBytes.String(value)
	further := len(raw) - utf8.RuneCountInString(raw) // the bytes of characters behind their first one
	if err != nil || !utf8.ValidString(raw) || further == 0 {
		return nil
	}

	mayBeChance := further == 1 && strings.ContainsFunc(raw, func(c rune) bool { return c > lastLatin })
	if !mayBeChance && !r.options.Exact {
		return fault(line, "a value is UTF-8, so the file mixes encodings: import the lines of each encoding as a file of their own, "+
			"or add --exact if all are %.40s", r.options.Encoding)
	}
	if !r.mayBeMixed {
		r.mayBeMixed = true
		r.notes = append(r.notes, fmt.Sprintf("Line %d has a value that could also be UTF-8. Check that the file does not mix encodings.", line))
	}
	return nil
}
