package bench

import "fmt"

// hotCase returns the name of a benchmark.
func hotCase(s skew, who string) string {
	return "HotAccounts/" + name(hotCallers) + "/" + s.name + "/" + who
}

// hotSystems returns the name and the title of each case of Cajun.
func hotSystems() [][2]string {
	return [][2]string{
		{"cajun-postgres", "1 node"},
		{"cajun-etcd", "1 node, etcd"},
		{"cajun-three-nodes", "3 nodes"},
		{"cajun-home", "3 nodes, one home"},
		{"cajun-one-way", "3 nodes, one-way credit"},
	}
}

// hotTable returns a link to the plot and a table of transfers with hot accounts, or nothing if they were not measured.
func hotTable(f figures) string {
	rows := [][]string{{"workload", "Cajun", "transfers/s ↑", "SQL", "× SQL", "spread"}, {"---", "---", "---:", "---:", "---:", "---:"}}
	for _, s := range skews() {
		rate := func(who string) string { return thousands(median(f[[2]string{hotCase(s, who), "calls/s"}])) }
		for _, c := range hotSystems() {
			if ratios := f.ratios(hotCase(s, c[0]), hotCase(s, "sql"), "calls/s"); len(ratios) > 0 {
				rows = append(rows, []string{s.title, c[1], rate(c[0]), rate("sql"), fmt.Sprintf("%.2f", median(ratios)), spreadOf(ratios)})
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return "![Transfers per second of Cajun and SQL, by workload](hot.svg)\n\n" + align(rows)
}

// hotPlot returns a chart of the transfers per second on PostgreSQL. All bars have the same scale.
func hotPlot(f figures) string {
	var groups []bars
	most := 1.0
	for _, s := range skews() {
		g := bars{title: s.title, names: []string{"Cajun, 1 node", "Cajun, 3 nodes", "Cajun, 3, one home", "Cajun, 3, one-way", "SQL"}}
		for _, who := range []string{"cajun-postgres", "cajun-three-nodes", "cajun-home", "cajun-one-way", "sql"} {
			rate := median(f[[2]string{hotCase(s, who), "calls/s"}])
			g.rates, most = append(g.rates, rate), max(most, rate)
		}
		groups = append(groups, g)
	}
	for i := range groups {
		groups[i].most = most
	}
	return chart("Transfers per second, 100 callers, PostgreSQL (longer is better)", groups)
}
