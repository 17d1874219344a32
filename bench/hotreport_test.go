package bench

import "fmt"

// hotCase returns the name of a benchmark with the most callers, which the table and the plot show.
func hotCase(s skew, who string) string {
	clients := hotClients()
	return "HotAccounts/" + name(clients[len(clients)-1]) + "/" + s.name + "/" + who
}

// hotTable returns a table of transfers with hot accounts, or nothing if they were not measured.
func hotTable(f figures) string {
	rows := [][]string{{"transfers/s, 100 callers", "state, nodes", "× SQL", "× own even load"}, {"---", "---", "---:", "---:"}}
	for _, c := range [][2]string{
		{"cajun-postgres", "PostgreSQL, one node"}, {"cajun-three-nodes", "PostgreSQL, three nodes"}, {"cajun-etcd", "etcd, one node"},
		{"cajun-etcd-three-nodes", "etcd, three nodes"},
	} {
		for _, s := range skews() {
			ratio := f.ratio(hotCase(s, c[0]), hotCase(s, "sql"), "calls/s")
			if ratio == 0 {
				continue
			}
			own := f.ratio(hotCase(s, c[0]), hotCase(skews()[0], c[0]), "calls/s")
			rows = append(rows, []string{s.title, c[1], fmt.Sprintf("%.1f", ratio), fmt.Sprintf("%.1f", own)})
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
