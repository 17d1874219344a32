package column

import "strings"

// keptDigits is the length of the longest whole number that a spreadsheet saves as CSV without an exponent.
const keptDigits = 11

// LosesDigits reports whether a spreadsheet may take a text for a number or a date, and save it in another form. Examples are
// 01067, 1.50, 12e3, 3/4 and a card number. Leading apostrophes do not count, so the CSV for spreadsheets can add one to
// such a text, and an import can remove it.
func LosesDigits(text string) bool {
	const digits = "0123456789"
	text = strings.TrimLeft(text, "'")
	isNumeric := strings.Trim(text, digits+" .,:/+-()%$€£eE") == "" && strings.ContainsAny(text, digits)
	if !isNumeric || text == "0" || text[0] == 'e' || text[0] == 'E' {
		return false
	}

	whole := strings.TrimPrefix(text, "-")
	isKept := strings.Trim(whole, digits) == "" && whole[0] != '0' && len(whole) <= keptDigits
	return !isKept
}
