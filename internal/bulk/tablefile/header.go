package tablefile

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// candidate is a line that could be the header.
type candidate struct {
	splitter
	line int
	// known counts the columns that mean something, and named those with a name.
	known, named int
	hasKey       bool
}

// isClear reports whether no later line can be the header instead.
func (c *candidate) isClear() bool { return c.hasKey && c.known > 1 && 2*c.known > c.named }

// readHeader finds the header and the delimiter, and moves to the first row.
func (r *Reader) readHeader() error {
	delimiters, err := r.delimiters()
	if err != nil {
		return err
	}
	best := r.findHeader(delimiters)
	if best.known == 0 {
		return fault(r.line, "no header names the key or one of the fields %s: add a header, or name the columns with --key and --column, or add --delimiter or --encoding. "+
			"At most %d lines can be above the header, which has to end in the first %d MiB, and can have %d columns",
			fieldList(r.target.Message), MaxTitleLines, sampleSize>>20, MaxColumns)
	}
	c := &csvFile{splitter: best.splitter}
	if err := r.skipTitle(c, best); err != nil {
		return err
	}
	size := c.split(r.text, true)
	header := r.take(size)
	unnamed := slices.Repeat([]bool{true}, len(r.names.mapped))
	if reason := r.checkText(header); reason != "" {
		return fault(best.line, "%s", reason)
	}
	var columns []*binding
	var faults []*Error
	for i, name := range c.cells {
		b, err := r.names.bind(name.text, i+1)
		columns = append(columns, b)
		if err != nil {
			faults = append(faults, b.fault("", err))
		}
		if b.name != "" || b.isUsed() {
			c.named = i + 1
		}
		for j, m := range r.names.mapped {
			unnamed[j] = unnamed[j] && !r.names.is(b, m.column)
		}
	}
	if i := slices.Index(unnamed, true); i >= 0 {
		faults = append(faults, fault(0, "there is no column %.60q: correct --column", r.names.mapped[i].column))
	}
	var more []*Error
	c.layout, more = r.newLayout(columns)
	r.csv = c
	r.learnStyle(header, best.line)
	return joinFaults(best.line, append(faults, more...))
}

// delimiters returns those that the file can have. It takes the line with which Excel names one.
func (r *Reader) delimiters() (string, error) {
	chosen := strings.NewReplacer("tab", "\t", `\t`, "\t").Replace(r.options.Delimiter)
	if len(chosen) > 1 || strings.ContainsAny(chosen, "\"\r\n ") {
		return "", fmt.Errorf("--delimiter %.40q is not possible: use one ASCII character that is no space or quote, or tab", r.options.Delimiter)
	}
	if found := regexp.MustCompile(`^"?(?i:sep)=([\t!#-~])"?[,;\t]*(\r\n|\r|\n)`).FindStringSubmatch(r.text); found != nil {
		r.take(len(found[0]))
		chosen = cmp.Or(chosen, found[1])
	}
	if r.options.Format == "psql" {
		return cmp.Or(chosen, "\t"), nil
	}
	return cmp.Or(chosen, ",;\t|"), nil
}

// findHeader returns the first line that is clearly a header, or else the one with the most known columns.
func (r *Reader) findHeader(delimiters string) (best candidate) {
	text := r.text
	for line := r.line; line <= MaxTitleLines+1 && text != "" && !best.isClear(); line, text = line+1, text[lineSize(text, true):] {
		for _, delimiter := range []byte(delimiters) {
			c := candidate{splitter: splitter{delimiter: delimiter, hasQuotes: true, isPadded: true}, line: line}
			if c.split(text, r.isEnd) < 0 || c.reason != "" || slices.Contains(r.options.SkipLines, line) {
				continue
			}
			c.named = filled(c.cells)
			for i, name := range c.cells {
				// A line with another delimiter is one name, which could fit a nested field.
				if isBlank(name.text) || (len(c.cells) == 1 && name.form == bare && strings.ContainsAny(name.text, delimiters)) {
					continue
				}
				if b, _ := r.names.bind(name.text, i+1); b.isUsed() {
					c.known = c.known + 1
					c.hasKey = c.hasKey || b.keyPart > 0 || r.target.Actor != ""
				}
			}
			if c.known > best.known {
				best = c
			}
		}
	}
	return best
}

// skipTitle moves to the header. It refuses a line above it that could be a row, as after a spreadsheet has sorted the header with the rows.
func (r *Reader) skipTitle(c *csvFile, header candidate) error {
	var faults []error
	titles := 0
	for r.line < header.line {
		line := r.line
		c.split(r.take(lineSize(r.text, true)), true)
		switch n := filled(c.cells); {
		case n == 0 && c.reason == "":
		case len(c.cells) >= header.named && 2*n > header.named && !slices.Contains(r.options.SkipLines, line):
			faults = append(faults, fault(line, "the line looks like a row, but the header is in line %d: move it, or add --skip-line %d", header.line, line))
		default:
			titles++
		}
	}
	if titles > 0 {
		r.notes = append(r.notes, fmt.Sprintf("The header is in line %d. The lines above it are skipped.", header.line))
	}
	return errors.Join(faults...)
}

// learnStyle takes from the header and the first rows how the file is written.
func (r *Reader) learnStyle(header string, line int) {
	c := r.csv
	delimiter := string(c.delimiter)
	c.isPadded = strings.Contains(header, delimiter+" ") && strings.Count(header, delimiter+" ") == len(c.cells)-1
	c.quotesAll = !slices.ContainsFunc(c.cells[:c.named], func(name cell) bool { return name.form == bare })
	c.hasCRLF = strings.HasSuffix(header, "\r\n")
	r.trustsPoint = c.delimiter == ','
	// psql writes no mark, no title, no quotes, and no spaces around a name.
	c.mayBePsql = r.options.Format == "" && c.delimiter == '\t' && line == 1 &&
		!r.in.hasMark && !r.in.IsConverted && !c.isPadded && !strings.Contains(header, `"`)
	isPsql := r.options.Format == "psql"
	if c.mayBePsql && strings.Contains(r.text, `\`) {
		values := strings.FieldsFunc(r.text, func(c rune) bool { return c == '\t' || c == '\n' || c == '\r' })
		if !r.isEnd {
			values = values[:len(values)-1]
		}
		for _, value := range values {
			if value == `\N` {
				isPsql = true
			} else if _, isValid := unescape(value); !isValid && value != `\.` {
				isPsql = false
				c.mayBePsql = false
				break
			}
		}
	}
	if isPsql {
		c.hasQuotes = false
		c.mayBePsql = false
		c.isPadded = false
	}
	c.mayBePsql = c.mayBePsql && !r.showsCSV()
}

// showsCSV reports whether the first rows have a cell that the text format of psql lacks: an empty number, or a line break in quotes.
func (r *Reader) showsCSV() bool {
	c := r.csv
	for text := r.text; text != ""; {
		size := c.split(text, r.isEnd)
		if size < 0 || c.reason != "" {
			return false
		}
		for at, b := range c.layout.columns {
			if len(c.cells) != len(c.layout.columns) {
				break
			}
			if v := c.cells[at]; strings.Contains(v.text, "\n") || (v == (cell{}) && b.path != nil && !r.fieldOf(b.path[len(b.path)-1]).mayBeText()) {
				return true
			}
		}
		text = text[size:]
	}
	return false
}
