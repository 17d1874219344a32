package column

import "strings"

// keptDigits is the precision of a spreadsheet.
const keptDigits = 15

// LosesDigits reports whether a text is a number that a spreadsheet saves with other digits, or without its sign. Examples are
// 01067, +4930, 1.50, 12e3 and a card number. Leading apostrophes do not count, so the CSV for spreadsheets can add one to
// such a text, and an import can remove it.
func LosesDigits(text string) bool {
	number, hasPlus := strings.CutPrefix(strings.TrimLeft(text, "'"), "+")
	number, exponent, hasExponent := cutAny(strings.TrimPrefix(number, "-"), "eE")
	whole, fraction, hasFraction := cutAny(number, ".,")
	if !isDigits(whole) || (hasFraction && !isDigits(fraction)) || (hasExponent && !isDigits(strings.TrimLeft(exponent, "+-"))) {
		return false
	}

	losesZeros := (len(whole) > 1 && whole[0] == '0') || strings.HasSuffix(fraction, "0")
	return hasPlus || hasExponent || losesZeros || len(whole)+len(fraction) > keptDigits
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// cutAny is strings.Cut at the first of some ASCII characters.
func cutAny(text, separators string) (before, after string, found bool) {
	i := strings.IndexAny(text, separators)
	if i < 0 {
		return text, "", false
	}
	return text[:i], text[i+1:], true
}
