package bench

import (
	"fmt"
	"strings"
)

// queueTables returns the tables of BenchmarkQueues, or nothing if that has not run.
func queueTables(f figures) string {
	rates := [][]string{{"queues, backlog", "system", "jobs/s ↑", "spread", "× faster peer", "× shortest backlog", "program, µs/job ↓", "PostgreSQL, µs/job ↓"},
		{"---", "---", "---:", "---:", "---:", "---:", "---:", "---:"}}
	lengths := [][]string{{"queues, backlog", "system", "add one, ms", "load the actor, ms", "heap, MiB"}, {"---", "---", "---:", "---:", "---:"}}
	titles := map[string]string{"messages": "cajun, messages", "processes": "cajun, processes", "river": "River", "dbos": "DBOS"}
	backlogs := numbersOf("backlogs")
	for _, queues := range numbersOf("queues") {
		of := func(backlog int64, system, unit string) float64 {
			return median(f[[2]string{"Queues/" + queueCaseName(queues, backlog, system), unit}])
		}
		for _, backlog := range backlogs {
			peer := max(of(backlog, "river", "jobs/s"), of(backlog, "dbos", "jobs/s"))
			for system := range strings.SplitSeq(flagValue[string]("systems"), ",") {
				cell := func(format, unit string, divisor float64) string {
					if value := of(backlog, system, unit); value != 0 && divisor != 0 {
						return fmt.Sprintf(format, value/divisor)
					}
					return ""
				}
				title := fmt.Sprint(queues, ", ", backlog)
				if of(backlog, system, "given-up") > 0 {
					rates = append(rates, []string{title, titles[system], "not in time", "", "", "", "", ""})
				} else if of(backlog, system, "jobs/s") > 0 {
					rates = append(rates, []string{title, titles[system], cell("%.0f", "jobs/s", 1), cell("%.0f%%", "spread-%", 1),
						cell("%.2f", "jobs/s", peer), cell("%.2f", "jobs/s", of(backlogs[0], system, "jobs/s")),
						cell("%.0f", "program-µs/job", 1), cell("%.0f", "postgres-µs/job", 1)})
				}
				if heap := cell("%.1f", "heap-MiB", 1); heap != "" {
					lengths = append(lengths, []string{title, titles[system], cell("%.2f", "ms/add", 1), cell("%.2f", "ms/load", 1), heap})
				}
			}
		}
	}
	switch {
	case len(rates) == 2:
		return ""
	case len(lengths) == 2:
		return align(rates)
	}
	return align(rates) + "\n" + align(lengths)
}
