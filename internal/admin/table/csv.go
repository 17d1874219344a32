package table

import (
	"regexp"
	"strings"
	"unicode/utf8"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// CSVOf returns the CSV that Read returns for one actor. It needs no store, so the tests of imports can read back any state.
func CSVOf(s Source, a query.Stored, isExact bool) (string, error) {
	r := &reading{Source: s, request: new(adminv1.ReadTableRequest)}
	err := r.parse()
	if err == nil {
		err = r.add(a)
	}
	return toCSV(r.columns, r.rows, isExact), err
}

// toCSV returns rows as CSV. Null is nothing, and an empty text is "", as PostgreSQL's COPY reads them. Package csv cannot write
// that difference. A line is never empty, because readers skip such lines.
//
// Unless isExact, the texts are made safe for spreadsheets.
func toCSV(columns []field, rows []row, isExact bool) string {
	names := make([]string, len(columns))
	for i, c := range columns {
		names[i] = c.name
	}
	return strings.Join(names, ",") + "\n" + csvLines(columns, rows, isExact)
}

// csvLines is toCSV without the line of headers.
func csvLines(columns []field, rows []row, isExact bool) string {
	safe := forSpreadsheets()
	var b strings.Builder
	line := make([]string, len(columns))
	isNumber := make([]bool, len(columns))
	for i, c := range columns {
		isNumber[i] = c.isNumber()
	}
	for _, row := range rows {
		for i, cell := range row.GetCells() {
			if !isExact && !isNumber[i] {
				cell = safe(cell)
			}
			line[i] = quote(cell)
			if row.isNull[i] && len(line) > 1 {
				line[i] = ""
			}
		}
		b.WriteString(strings.Join(line, ",") + "\n")
	}
	return b.String()
}

// quote puts a text into quotes if a reader could change it otherwise. A line with \. ends the data of COPY.
func quote(text string) string {
	if text == "" || text == `\.` || strings.ContainsAny(text, "\",\r\n") || strings.TrimSpace(text) != text {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}

// forSpreadsheets returns a function that changes a text so that no spreadsheet runs it or changes its digits.
//
// A spreadsheet runs a cell that begins with = + - or @, so an apostrophe precedes such a text, unless it is only a number. That
// also holds behind a semicolon, a tab and a line break, because spreadsheets in many countries begin a cell there. A zero byte
// becomes \000 as in the SQL views, because many readers refuse a file that contains one.
func forSpreadsheets() func(string) string {
	formula := regexp.MustCompile(`(^|[;\t\r\n])([\pZ\pC"]*[=+\-@＝＋－＠])`)
	number := regexp.MustCompile(`^[+-][0-9]+(\.[0-9]+)?$`)
	return func(text string) string {
		if column.LosesDigits(text) {
			return "'" + text
		}
		text = strings.ReplaceAll(text, "\x00", `\000`)
		if !strings.ContainsAny(text, "=+-@＝＋－＠") || number.MatchString(text) {
			return text
		}
		return formula.ReplaceAllStringFunc(text, func(found string) string {
			_, size := utf8.DecodeLastRuneInString(found)
			return found[:len(found)-size] + "'" + found[len(found)-size:]
		})
	}
}
