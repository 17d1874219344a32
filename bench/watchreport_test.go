package bench

import (
	"fmt"
	"strings"
)

// watchLine is a case of BenchmarkWatches in its table.
type watchLine struct{ name, title string }

// watchPart is a table of BenchmarkWatches. columns has the title, the unit and the format of each figure.
type watchPart struct {
	name, title string
	columns     [][3]string
	lines       []watchLine
}

func watchParts() []watchPart {
	cpu := [3]string{"CPU, ms ↓", "cpu-ms", "%.0f"}
	handlers := [3]string{"handlers", "handlers", "%.0f"}
	return []watchPart{
		{"writes", "20 writers, one room", [][3]string{{"writes/s ↑", "writes/s", "%.0f"},
			{"results/s of the slowest reader", "results/s", "%.1f"}, {"CPU, µs/write", "cpu-µs/write", "%.0f"}}, []watchLine{
			{"none", "no reader"},
			{"watch", "5,000 live queries"},
			{"topic", "5,000 subscribers of a `Topic`"}}},
		{"http", "one change, 5,000 readers over HTTP", [][3]string{cpu}, []watchLine{
			{"plain-events", "plain server, SSE"},
			{"events", "gateway, SSE"},
			{"plain-connect", "plain server, Connect"},
			{"connect", "gateway, `WatchService`"}}},
		{"sums", "one change, 1,000 sums over ten rooms", [][3]string{cpu, handlers}, []watchLine{
			{"unshared", "live queries that can reuse no reply"},
			{"shared", "live queries"},
			{"calls", "a call for each user"}}},
		{"delay", "latency of an update on another node", [][3]string{{"µs ↓", "µs", "%.0f"}}, []watchLine{
			{"call", "a remote call"},
			{"watch", "a live query"},
			{"topic", "a `Topic`"},
			{"loop", "a remote call in a busy loop"}}},
		{"large", "one change, 1,000 different live queries", [][3]string{cpu, handlers}, []watchLine{
			{"small", "a state of 100 bytes"},
			{"large", "a state of 500 KB"}}},
	}
}

// watchTables returns the tables of the parts of BenchmarkWatches that have run.
func watchTables(f figures) string {
	var tables []string
	for _, part := range watchParts() {
		rows := [][]string{{part.title}, {"---"}}
		columns := append([][3]string{{"ratio", "ratio", "%.2f"}, part.columns[0], {"spread", "spread-%", "%.0f%%"}}, part.columns[1:]...)
		for _, c := range columns {
			rows[0], rows[1] = append(rows[0], c[0]), append(rows[1], "---:")
		}
		for _, line := range part.lines {
			cells := make([]string, len(columns))
			for i, c := range columns {
				if values := f[[2]string{"Watches/" + part.name, line.name + ":" + c[1]}]; len(values) > 0 {
					cells[i] = fmt.Sprintf(c[2], median(values))
				}
			}
			if cells[1] != "" {
				rows = append(rows, append([]string{line.title}, cells...))
			}
		}
		if len(rows) > 2 {
			tables = append(tables, align(rows))
		}
	}
	return strings.Join(tables, "\n")
}
