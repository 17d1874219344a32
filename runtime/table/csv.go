package table

import (
	"encoding/csv"
	"regexp"
	"strings"
	"unicode/utf8"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// toCSV returns rows as CSV for spreadsheets.
//
// A spreadsheet runs a cell that begins with = + - or @, so an apostrophe precedes such a text. That also holds behind a
// semicolon, a tab and a line break, because spreadsheets in many countries begin a cell there.
func toCSV(columns []*adminv1.TableColumn, rows []*adminv1.TableRow) string {
	formula := regexp.MustCompile(`(^|[;\t\r\n])([\pZ\pC"]*[=+\-@＝＋－＠])`)
	var b strings.Builder
	w, line := csv.NewWriter(&b), make([]string, len(columns))
	for i, c := range columns {
		line[i] = c.GetName()
	}
	_ = w.Write(line) // a Builder has no errors
	for _, row := range rows {
		for i, cell := range row.GetCells() {
			if line[i] = cell; !columns[i].GetIsNumber() && strings.ContainsAny(cell, "=+-@＝＋－＠") {
				line[i] = guardFormulas(formula, cell)
			}
		}
		_ = w.Write(line)
	}
	w.Flush()
	return b.String()
}

// guardFormulas puts an apostrophe before the sign at the end of each match.
func guardFormulas(formula *regexp.Regexp, text string) string {
	return formula.ReplaceAllStringFunc(text, func(found string) string {
		_, size := utf8.DecodeLastRuneInString(found)
		return found[:len(found)-size] + "'" + found[len(found)-size:]
	})
}
