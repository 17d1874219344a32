package human

import (
	"io"
	"strings"

	"github.com/rivo/uniseg"
)

// maxCell is the maximum width of the last cell of a row. Errors may have several kilobytes.
const maxCell = 120

// maxReason is more than the 1 KiB that nodes store about a failure, together with the words before it.
const maxReason = 1200

// Table is a table without lines. The first row is the header.
type Table struct {
	rows [][]string
	// maxLast is the maximum width of the last cell.
	maxLast int
}

// NewTable returns a table with a header.
func NewTable(header ...string) *Table { return &Table{rows: [][]string{header}, maxLast: maxCell} }

// WithReasons makes room in the last column for the whole reason of a failure, and returns the table.
func (t *Table) WithReasons() *Table {
	t.maxLast = maxReason
	return t
}

// Row appends a row. An empty cell becomes a hyphen. A long text in the last cell is cut. The other cells stay whole,
// because people copy names from them.
func (t *Table) Row(cells ...string) {
	for i, text := range cells {
		text = Clean(text)
		if text == "" {
			text = "-"
		}
		cells[i] = text
	}
	last := &cells[len(cells)-1]
	*last = Cut(*last, t.maxLast)
	t.rows = append(t.rows, cells)
}

// WithoutFirst returns the table without its first column.
func (t *Table) WithoutFirst() *Table {
	rest := &Table{maxLast: t.maxLast}
	for _, row := range t.rows {
		rest.rows = append(rest.rows, row[1:])
	}
	return rest
}

// Len returns the number of rows without the header.
func (t *Table) Len() int { return len(t.rows) - 1 }

// Print writes the table. Each line begins with the indent.
func (t *Table) Print(w io.Writer, indent string) error {
	const gap = "   "
	widths := t.widths()
	var out strings.Builder
	for _, row := range t.rows {
		out.WriteString(indent)
		for i, text := range row {
			if i < len(row)-1 {
				text = Pad(text, widths[i]) + gap
			}
			out.WriteString(text)
		}
		out.WriteByte('\n')
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// widths returns the width of each column. Cells wider than maxCell do not count, because one long name would push the
// other columns of all rows out of the terminal.
func (t *Table) widths() []int {
	widths := make([]int, len(t.rows[0]))
	for _, row := range t.rows {
		for i, text := range row {
			if w := Width(text); w <= maxCell {
				widths[i] = max(widths[i], w)
			}
		}
	}
	return widths
}

// Width returns how many cells of a terminal a text takes. Japanese characters and emoji take two, and accents none.
func Width(text string) int { return uniseg.StringWidth(text) }

// Pad returns the text with spaces up to a width.
func Pad(text string, width int) string { return text + strings.Repeat(" ", max(width-Width(text), 0)) }

// Cut returns the text if it fits into a width. Otherwise it returns the beginning, which ends with an ellipsis.
func Cut(text string, width int) string {
	if Width(text) <= width {
		return text
	}
	end := 0
	left := width - 1
	for rest, state := text, -1; ; {
		var character string
		var taken int
		character, rest, taken, state = uniseg.FirstGraphemeClusterInString(rest, state)
		left -= taken
		if left < 0 {
			return text[:end] + "…"
		}
		end += len(character)
	}
}
