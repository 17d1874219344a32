package tablefile

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// csvFile is what the reader knows about a file with a header.
type csvFile struct {
	splitter
	layout *layout
	// named is the number of the last column with a name.
	named              int
	quotesAll, hasCRLF bool
	// mayBePsql is true while nothing shows whether a file with tabs has quotes or backslashes.
	mayBePsql bool
	// width is the number of cells in the first row, which is in the line widthLine.
	width, widthLine int
	// total is the fault of the latest row if it turns out to be the last one.
	total *Error
}

// nextRow reads one record, or a line without one.
func (r *Reader) nextRow() (isRecord bool, _ *Error) {
	c := r.csv
	line := r.line
	text := r.takeRecord(c.split)
	if text == "" {
		return false, nil
	}
	if c.reason != "" {
		if c.mayBePsql {
			c.reason += ", or add --format psql for the text format of \\copy"
		}
		return false, r.cellFault(len(c.cells), "", errors.New(c.reason))
	}
	if (len(c.cells) == 1 && c.cells[0] == (cell{`\.`, bare})) || (!slices.ContainsFunc(c.cells, func(c cell) bool { return !isBlank(c.text) }) && !r.hasEmptyKey()) {
		return false, nil
	}
	isFirst := c.width == 0
	if r.checkText(text) != "" {
		at := max(0, slices.IndexFunc(c.cells, func(c cell) bool { return r.checkText(c.text) != "" }))
		return false, r.cellFault(at, c.cells[at].text, errors.New(r.checkText(text)))
	}
	if problem := r.checkWidth(line); problem != nil {
		return false, problem
	}
	if problem := r.checkEnd(text); problem != nil {
		return false, problem
	}
	for at := range c.cells {
		if err := r.settle(at, &c.cells[at]); err != nil {
			return false, r.cellFault(at, c.cells[at].text, err)
		}
	}
	if problem := r.checkIsData(line, isFirst); problem != nil {
		return false, problem
	}
	return true, r.build(c.layout, c.cells)
}

// hasEmptyKey reports whether a line without text is a row of a collection, whose key is "".
func (r *Reader) hasEmptyKey() bool {
	c := r.csv
	return r.target.Rows != nil && !c.quotesAll && slices.ContainsFunc(c.cells, func(c cell) bool { return c.form == quoted })
}

func (r *Reader) cellFault(at int, value string, reason error) *Error {
	b := &binding{number: at + 1}
	if at < len(r.csv.layout.columns) {
		b = r.csv.layout.columns[at]
	}
	e := b.fault(value, reason)
	e.Line = r.record.Line
	return e
}

// checkWidth allows empty cells behind the last column only if all rows have them. Otherwise a delimiter in a value may have moved the rest.
func (r *Reader) checkWidth(line int) *Error {
	c := r.csv
	got := len(c.cells)
	header := len(c.layout.columns)
	hint := "put values with a delimiter into quotes"
	if got < c.named || got < c.width {
		hint = "if the file is not cut off, add the missing ones"
	}
	switch {
	case got < c.named, got > header && filled(c.cells[header:]) > 0, c.width == header && got != header:
		return fault(line, "the line has %d cells, and the header %d: %s, or add --skip-line %d", got, header, hint, line)
	case c.width == 0:
		c.width = got
		c.widthLine = line
	case got != c.width:
		e := fault(line, "the line has %d cells, and line %d has %d: give all rows the same number, and put values with a delimiter into quotes", got, c.widthLine, c.width)
		if got == header {
			c.width = header
		}
		return e
	}
	return nil
}

// checkEnd refuses a last line without a line break, if a cut is likely or would do harm.
func (r *Reader) checkEnd(text string) *Error {
	c := r.csv
	at := len(c.cells) - 1
	if end := text[len(text)-1]; end == '\n' || end == '\r' || c.cells[at].form == quoted || at >= len(c.layout.columns) || !c.layout.columns[at].isUsed() {
		return nil
	}
	if r.options.Whole {
		return nil
	}
	if !c.hasQuotes || r.target.Overwrites || r.options.Exact {
		return r.cellFault(at, c.cells[at].text, errors.New("the last line has no line break, so this value may be cut off: if the file is whole, add --whole"))
	}
	r.notes = append(r.notes, fmt.Sprintf("The last line, %d, has no line break. Check that the file is not cut off.", r.record.Line))
	return nil
}

// settle gives a cell the text and the form that the style of the file means.
func (r *Reader) settle(at int, v *cell) error {
	c := r.csv
	if c.delimiter == '\t' && r.options.Format == "" && strings.Contains(v.text, "\t") && strings.ContainsAny(v.text, "\r\n") {
		return errors.New("the quotes may be parts of texts in different rows: add --format psql if the file puts no values into quotes, or else --format csv")
	}
	if at >= len(c.layout.columns) || (c.layout.columns[at].isIgnored && c.layout.columns[at].keyPart == 0) {
		return nil
	}
	switch b := c.layout.columns[at]; {
	case !b.isUsed() && !isBlank(v.text):
		return fmt.Errorf("the column has no name: give it one, or add --ignore '#%d'", at+1)
	case v.form == bare && r.options.isNull(v.text), c.quotesAll && (v.text == "" || r.options.isNull(v.text)):
		v.form = null
	case !c.hasQuotes && v.text == `\N`:
		v.form = null
	case !c.hasQuotes:
		v.form = quoted
		if strings.Contains(v.text, `\`) {
			text, isValid := unescape(v.text)
			if !isValid {
				return errors.New("psql writes no such backslash: if it is a part of the text, add --format csv")
			}
			v.text = text
		}
	case c.mayBePsql && r.differsInPsql(b, *v):
		return errors.New("the value depends on the format: add --format psql for the text format of \\copy, or else --format csv")
	case v.form == quoted && c.hasCRLF && !r.options.Exact:
		v.text = strings.ReplaceAll(v.text, "\r\n", "\n")
	}
	if c.quotesAll && v.form == quoted { // these quotes tell nothing about a value
		v.form = bare
	}
	return nil
}

// differsInPsql reports whether psql could have written a cell, and would have meant another value.
func (r *Reader) differsInPsql(b *binding, v cell) bool {
	switch {
	case b.path != nil && !r.fieldOf(b.path[len(b.path)-1]).mayBeText():
		return v.text == `\N`
	case v.form == quoted:
		return !r.csv.hasCRLF && !strings.ContainsAny(v.text, "\t\r\n\"")
	case v.text == "":
		return !r.csv.hasCRLF && b.path != nil && b.path[len(b.path)-1].HasPresence() && r.fieldOf(b.path[len(b.path)-1]).isText()
	case strings.Contains(v.text, `\`):
		_, isValid := unescape(v.text)
		return isValid || v.text == `\N`
	}
	return false
}

// checkIsData refuses a header among the rows, and notes a row that looks like a total.
func (r *Reader) checkIsData(line int, isFirst bool) *Error {
	c := r.csv
	at := 0
	c.total = nil
	mayBeHeader := c.isMarked || (c.named > 1 && !r.options.Exact)
	if mayBeHeader && slices.EqualFunc(c.cells[:c.named], c.layout.columns[:c.named], cell.isNameOf) {
		return fault(line, "the line repeats the header: remove it, or add --skip-line %d", line)
	} else if mayBeHeader && c.hasAllNames() {
		return fault(line, "the line is a header with another order of the columns: import the lines from here on as a file of their own")
	}
	if r.options.Exact {
		return nil
	}
	if len(c.layout.key) > 0 {
		at = c.layout.key[0]
	} else if len(c.layout.rowKey) > 0 {
		at = c.layout.rowKey[0]
	}
	text := c.cells[at].text
	if isFirst || !isTotal(text) {
		return nil
	}
	total := r.cellFault(at, text, fmt.Errorf("the row looks like a total: remove it, or add --skip-line %d, or --exact if it is data", line))
	if strings.HasPrefix(fold(text), "sub") {
		return total
	}
	c.total = total
	return nil
}

func (v cell) isNameOf(b *binding) bool {
	return strings.EqualFold(trimLine(v.text), b.name)
}

// hasAllNames reports whether the present row has the name of each column in one of its cells.
func (c *csvFile) hasAllNames() bool {
	for _, b := range c.layout.columns[:c.named] {
		if !slices.ContainsFunc(c.cells, func(v cell) bool { return v.isNameOf(b) }) {
			return false
		}
	}
	return true
}

func isTotal(text string) bool {
	if text == "" || strings.IndexByte("TtSsGg", text[0]) < 0 {
		return false
	}
	if end := strings.IndexAny(text, " :("); end >= 0 {
		text = text[:end]
	}
	for _, word := range [...]string{"total", "totals", "subtotal", "grand", "sum", "summe", "gesamt", "gesamtergebnis", "totale", "totaal", "suma", "somme"} {
		if len(text) == len(word) && strings.EqualFold(text, word) {
			return true
		}
	}
	return false
}
