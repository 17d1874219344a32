package bench

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

// headline is a ratio in a published table.
type headline struct {
	title, with string
	// part names the table, as in renew. row has the first cells of a row.
	part   string
	row    []string
	column string
	// isCost is true if less is better. The plot then shows the inverse.
	isCost bool
}

func headlines() []headline {
	const oneNode, waiting = "PostgreSQL, one node", "1, 200000, 10 ms"
	return []headline{
		{"Writes to rarely used actors, per CPU time", "one SQL statement", "requests", []string{"write, one at a time", "CPU, µs"}, "× SQL", true},
		{"Transfers between any accounts", "SQL", "hot accounts", []string{"any account pays any other", oneNode}, "× SQL", false},
		{"Transfers to one hot account", "SQL", "hot accounts", []string{"all accounts pay one", oneNode}, "× SQL", false},
		{"TPC-C at light load, per CPU time", "pipelined SQL", "tpcc", []string{"light", "cajun", "1"}, "× pipelined", true},
		{"TPC-C at full load, per CPU time", "pipelined SQL", "tpcc", []string{"full", "cajun", "1"}, "× pipelined", true},
		{"Processes of three steps, 20 at once", "DBOS", "processes", []string{"in the program", "DBOS", "20"}, "× peer", false},
		{"The same over HTTP", "Restate", "processes", []string{"over HTTP", "Restate", "20"}, "× peer", false},
		{"Jobs that wait 10 ms, as processes in one queue", "River", "queues", []string{waiting, "cajun, processes"}, "× River", false},
		{"Jobs that do not wait, as messages in one queue", "River", "queues", []string{"1, 200000, 0 ms", "cajun, messages"}, "× River", false},
		{"Calls to another process, 64 callers", "grpc-go", "figures", []string{"calls/s to another process ↑", "grpc-go"}, "64 callers", false},
	}
}

// drawHeadlines draws a plot from the tables of a page, so that it cannot differ from them.
func drawHeadlines(page, plot string) error {
	text, err := os.ReadFile(page)
	if err != nil {
		return err
	}
	var groups []bars
	most := 1.0
	for _, h := range headlines() {
		ratio, err := strconv.ParseFloat(h.cell(string(text)), 64)
		if err != nil {
			return fmt.Errorf("the table %q of %s has no figure in the row %q and the column %q: publish it first", h.part, page, h.row, h.column)
		}
		if h.isCost {
			ratio = 1 / ratio
		}
		groups = append(groups, bars{title: h.title, names: []string{"cajun", h.with}, rates: []float64{ratio, 1}, areRatios: true})
		most = max(most, ratio)
	}
	for i := range groups {
		groups[i].most = most
	}
	return os.WriteFile(plot, []byte(chart("Work of one node, times the comparison (longer is better)", groups)), 0o644)
}

// cell returns the text of the headline in a page, or nothing.
func (h headline) cell(page string) string {
	_, part, _ := strings.Cut(page, "<!-- begin "+h.part+" -->")
	part, _, _ = strings.Cut(part, "<!-- end ")
	column := -1
	for line := range strings.Lines(part) {
		cells := strings.Split(strings.TrimPrefix(line, "|"), "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if column < 0 {
			column = slices.Index(cells, h.column)
		} else if len(cells) > max(column, len(h.row)) && slices.Equal(cells[:len(h.row)], h.row) {
			return cells[column]
		}
	}
	return ""
}
