package bench

import "fmt"

// jobTitles returns the name and the title of each system with queues.
func jobTitles() [][2]string {
	return [][2]string{{"messages", "Cajun, messages"}, {"processes", "Cajun, workflows"}, {"river", "River"}, {"dbos", "DBOS"}}
}

func (s queueSetup) figure(f figures, system, unit string) float64 {
	return median(f[[2]string{"Queues/" + s.name(system), unit}])
}

// queueTable returns the rates of BenchmarkQueues, or nothing if that has not run with River.
func queueTable(f figures) string {
	rows := [][]string{{"job waits", "system", "queues", "backlog", "jobs/s ↑", "spread", "× River", "program CPU, µs/job ↓",
		"database CPU, µs/job ↓"}, {"---", "---", "---:", "---:", "---:", "---:", "---:", "---:", "---:"}}
	for _, setup := range queueSetups() {
		river := setup.figure(f, "river", "jobs/s")
		for _, s := range jobTitles() {
			of := func(unit string) float64 { return setup.figure(f, s[0], unit) }
			row := []string{fmt.Sprint(setup.wait, " ms"), s[1], thousands(float64(setup.queues)), thousands(float64(setup.backlog))}
			if of("given-up") > 0 {
				rows = append(rows, append(row, "not in time", "", "", "", ""))
			} else if of("jobs/s") > 0 && river > 0 {
				rows = append(rows, append(row, thousands(of("jobs/s")), fmt.Sprintf("%.0f%%", of("spread-%")),
					fmt.Sprintf("%.2f", of("jobs/s")/river), thousands(of("program-µs/job")), thousands(of("postgres-µs/job"))))
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}

// lengthTable shows how Cajun's queues depend on their length, or nothing if BenchmarkQueues has not run with several backlogs.
func lengthTable(f figures) string {
	rows := [][]string{{"queues, backlog", "system", "jobs/s ↑", "add one, ms", "load the actor, ms", "heap, MiB"},
		{"---", "---", "---:", "---:", "---:", "---:"}}
	for _, setup := range queueSetups() {
		for _, s := range jobTitles() {
			cell := func(format, unit string) string {
				if value := setup.figure(f, s[0], unit); value != 0 {
					return fmt.Sprintf(format, value)
				}
				return ""
			}
			if heap := cell("%.1f", "heap-MiB"); heap != "" && setup.wait == 0 {
				rows = append(rows, []string{fmt.Sprint(setup.queues, ", ", setup.backlog), s[1], cell("%.0f", "jobs/s"), cell("%.2f", "ms/add"),
					cell("%.2f", "ms/load"), heap})
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}
