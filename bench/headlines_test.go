package bench

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

// headline is a ratio in a published table, of which more is better.
type headline struct {
	title, with string
	// part names the table, as in renew. row has the first cells of a row.
	part   string
	row    []string
	column string
}

func headlines() []headline {
	return []headline{
		{"Calls to another process, 64 callers", "grpc-go", "figures", []string{"calls/s to another process ↑", "grpc-go"}, "64 callers"},
		{"Transfers between any accounts, one node", "SQL transactions", "hot accounts", []string{"any account pays any other", "PostgreSQL, one node"}, "× SQL"},
		{"The same on three nodes that share two cores", "SQL transactions", "hot accounts", []string{"any account pays any other", "PostgreSQL, three nodes"}, "× SQL"},
		{"Transfers to one hot account, one node", "SQL transactions", "hot accounts", []string{"all accounts pay one", "PostgreSQL, one node"}, "× SQL"},
		{"Processes of three steps, 20 at once", "fastest peer", "processes", []string{"cajun × fastest peer"}, "20 at once"},
		{"Jobs from one queue with a backlog of a million", "faster peer", "queues", []string{"1, 1000000", "cajun, messages"}, "× faster peer"},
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
		groups = append(groups, bars{title: h.title, names: []string{"cajun", h.with}, rates: []float64{ratio, 1}, areRatios: true})
		most = max(most, ratio)
	}
	for i := range groups {
		groups[i].most = most
	}
	return os.WriteFile(plot, []byte(chart("Work per second, times the comparison (longer is better)", groups)), 0o644)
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
