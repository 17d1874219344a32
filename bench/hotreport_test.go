package bench

import "fmt"

// hotCase returns the name of a benchmark.
func hotCase(s skew, who string) string {
	return "HotAccounts/" + name(hotCallers) + "/" + s.name + "/" + who
}

// hotTable returns a table of transfers with hot accounts, or nothing if they were not measured.
func hotTable(f figures) string {
	rows := [][]string{{"100 callers", "state, nodes", "transfers/s ↑", "in SQL", "× SQL", "spread"}, {"---", "---", "---:", "---:", "---:", "---:"}}
	for _, c := range [][2]string{
		{"cajun-postgres", "PostgreSQL, one node"}, {"cajun-three-nodes", "PostgreSQL, three nodes"}, {"cajun-etcd", "etcd, one node"},
		{"cajun-etcd-three-nodes", "etcd, three nodes"},
	} {
		for _, s := range skews() {
			rate := func(who string) string { return thousands(median(f[[2]string{hotCase(s, who), "calls/s"}])) }
			if ratios := f.ratios(hotCase(s, c[0]), hotCase(s, "sql"), "calls/s"); len(ratios) > 0 {
				rows = append(rows, []string{s.title, c[1], rate(c[0]), rate("sql"), fmt.Sprintf("%.2f", median(ratios)), spreadOf(ratios)})
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}

// hotPlot returns a chart of the transfers per second. All bars have the same scale.
func hotPlot(f figures) string {
	var groups []bars
	most := 1.0
	for _, s := range skews() {
		g := bars{title: s.title, names: []string{"cajun", "cajun, 3 nodes", "SQL"}}
		for _, who := range []string{"cajun-postgres", "cajun-three-nodes", "sql"} {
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
