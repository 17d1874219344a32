package bench

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
)

// headline is a row of the summary. Its ratio comes from a published table.
type headline struct {
	title, anchor, with, metric string
	// part names the table, as in renew. row has cells that identify a row.
	part   string
	row    []string
	column string
	// base is nil if the column has a ratio. Otherwise it identifies the row of the comparison.
	base []string
}

// throughput is the only metric of which more is better.
const throughput = "throughput"

func headlines() []headline {
	const even, shop = "any account pays any other", "all accounts pay one"
	framework := func(title, metric, row string) headline {
		return headline{title, "other-actor-frameworks", "Proto.Actor", metric, "frameworks", []string{row}, "× Proto.Actor", nil}
	}
	transfers := func(title string, row ...string) headline {
		return headline{title, "hot-accounts", "SQL", throughput, "hot accounts", row, "× SQL", nil}
	}
	overload := func(title, system string) headline {
		const sql = "SQL with a limit"
		return headline{title, "overload", sql, "median latency", "overload", []string{"disk", system, "2×"}, "p50 ms", []string{"disk", sql, "2×"}}
	}
	return []headline{
		framework("Local requests", throughput, "local request, 64 callers"),
		framework("Remote requests", throughput, "remote request, 64 callers"),
		framework("Local one-way calls", throughput, "local one-way call, 64 callers"),
		framework("Remote one-way calls", throughput, "remote one-way call, 64 callers"),
		framework("Idle actor without state", "memory", "memory of an idle actor, bytes"),
		{"Remote requests", "calls", "gRPC", throughput, "figures", []string{remoteCalls, "grpc-go"}, "64 callers", nil},

		transfers("Transfers to a hot account, 1 node", shop, "1 node"),
		transfers("Transfers to a hot account, 3 nodes", shop, "3 nodes"),
		transfers("Random transfers, 1 node", even, "1 node"),
		transfers("Random transfers, 3 nodes", even, "3 nodes"),
		{"TPC-C-like mix at full load, 1 node", "tpc-c", "SQL", "CPU time", "tpcc", []string{"full", "Cajun", "1"}, "× pipelined", nil},
		{"Write to an actor that is not in memory", "requests-to-rarely-used-actors", "SQL", "CPU time", "requests",
			[]string{"write, one at a time", "CPU, µs"}, "× SQL", nil},
		{"The same write at 80% of Cajun's capacity", "latency", "SQL", "median latency", "latency", []string{"80%", "Cajun"}, "× SQL", nil},
		overload("Sustained overload of the disk, 1 node", "Cajun"),
		overload("Sustained overload of the disk, 3 nodes", "Cajun, 3 nodes"),

		{"Workflows of three steps", "workflows", "DBOS", throughput, "processes", []string{"DBOS", "20"}, "× other", nil},
		{"Workflows over HTTP", "workflows", "Restate", throughput, "processes", []string{"Restate", "20"}, "× other", nil},
		{"Queued messages", "queues", "River", throughput, "queues", []string{"1", "0 ms", "Cajun, messages"}, "× River", nil},
		{"Queued jobs of one step", "queues", "River", throughput, "queues", []string{"1", "0 ms", "Cajun, workflows"}, "× River", nil},
		{"Queued jobs that call a service", "queues", "River", throughput, "queues", []string{"1", "10 ms", "Cajun, workflows"}, "× River", nil},
	}
}

// verdict is a headline with Cajun's figure divided by that of the comparison.
type verdict struct {
	headline
	ratio float64
}

// advantage is above 1 if Cajun is better.
func (v verdict) advantage() float64 {
	if v.metric == throughput {
		return v.ratio
	}
	return 1 / v.ratio
}

func (v verdict) result() string {
	switch {
	case v.advantage() > 1.15:
		return "better"
	case v.advantage() < 1/1.15:
		return "**worse**"
	}
	return "about the same"
}

// text returns the ratio with its metric.
func (v verdict) text() string {
	if v.ratio < 1 {
		return fmt.Sprintf("%.2f× the %s", v.ratio, v.metric)
	}
	return fmt.Sprintf("%.1f× the %s", v.ratio, v.metric)
}

// publishHeadlines writes the summary of a page and its plot from the other tables, so that they cannot differ.
func publishHeadlines(page, plot string) error {
	text, err := os.ReadFile(page)
	if err != nil {
		return err
	}

	var verdicts []verdict
	rows := [][]string{{"workload", "compared with", "Cajun has", "result"}, {"---", "---", "---", "---"}}
	for _, h := range headlines() {
		v := verdict{h, h.ratioIn(string(text))}
		if v.ratio == 0 {
			fmt.Printf("%q is left out: the table %q has no figure in the row %q and the column %q\n", h.title, h.part, h.row, h.column)
			continue
		}
		verdicts = append(verdicts, v)
		rows = append(rows, []string{"[" + h.title + "](#" + h.anchor + ")", h.with, v.text(), v.result()})
	}
	if len(verdicts) == 0 {
		return fmt.Errorf("%s has no figures: publish its tables first", page)
	}

	err = os.WriteFile(plot, []byte(headlineChart(verdicts)), 0o644)
	if err != nil {
		return err
	}
	return renew(page, "headlines", align(rows)+"\n![The same ratios as a bar chart]("+plot+")\n")
}

// headlineChart draws a bar for each verdict, to the right if Cajun is better. The scale is logarithmic.
func headlineChart(verdicts []verdict) string {
	const width, names, middle, longest, step = 900, 400, 620, 200, 26
	most := math.Log(2)
	for _, v := range verdicts {
		most = max(most, math.Abs(math.Log(v.advantage())))
	}

	var d drawing
	y := 58
	d.text(middle-8, y, "group name", "← Cajun is worse")
	d.text(middle+8, y, "group", "Cajun is better →")
	for _, v := range verdicts {
		y += step
		d.text(names, y, "name", v.title+" vs. "+v.with)
		length := int(math.Log(v.advantage()) / most * longest)
		if length >= 0 {
			d.bar(middle, y, length, "cajun")
			d.text(middle-8, y, "name", v.text())
		} else {
			d.bar(middle+length, y, -length, "other")
			d.text(middle+8, y, "value", v.text())
		}
	}
	return d.svg("Cajun compared with other systems (logarithmic scale)", width, y+16)
}

// ratioIn returns the ratio of the headline in a page, or 0.
func (h headline) ratioIn(page string) float64 {
	_, part, _ := strings.Cut(page, "<!-- begin "+h.part+" -->")
	part, _, _ = strings.Cut(part, "<!-- end ")
	figure := numberIn(part, h.row, h.column)
	if h.base == nil {
		return figure
	}

	base := numberIn(part, h.base, h.column)
	if base == 0 {
		return 0
	}
	return figure / base
}

// numberIn returns the number in a column of the first row that has all these cells, or 0.
func numberIn(tables string, row []string, column string) float64 {
	index := -1
	for line := range strings.Lines(tables) {
		cells := strings.Split(line, "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		isMissing := func(cell string) bool { return !slices.Contains(cells, cell) }

		if !isMissing(column) {
			index = slices.Index(cells, column)
		} else if index >= 0 && index < len(cells) && !slices.ContainsFunc(row, isMissing) {
			number, _ := strconv.ParseFloat(strings.ReplaceAll(cells[index], ",", ""), 64)
			return number
		}
	}
	return 0
}
