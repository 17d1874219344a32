package bench

import "fmt"

// overloadCase has the figures of one contender with one bottleneck.
type overloadCase struct {
	figures
	name string
}

func overloadCaseOf(f figures, neck bottleneck, c contender) (_ overloadCase, measured bool) {
	o := overloadCase{f, "Overload/" + neck.name + "/" + c.name}
	return o, o.median("phase-s") > 0
}

func (o overloadCase) values(unit string) []float64 { return o.figures[[2]string{o.name, unit}] }

func (o overloadCase) median(unit string) float64 { return median(o.values(unit)) }

// percent returns the goodput of a load in percent of the mean of both capacities: the median of all rounds.
func (o overloadCase) percent(times int) float64 {
	before := o.values("capacity-before/s")
	after := o.values("capacity-after/s")
	var all []float64
	for i, goodput := range o.values(loadUnit(times, "good/s")) {
		all = append(all, 100*goodput/((before[i]+after[i])/2))
	}
	return median(all)
}

// cells returns the figures of a load.
func (o overloadCase) cells(times int) []string {
	of := func(unit string) float64 { return o.median(loadUnit(times, unit)) }
	back := fmt.Sprintf("%.1f", of("recovery-s"))
	if of("recovery-s") >= o.median("phase-s") {
		back = "> " + back
	}
	capacity := (o.median("capacity-before/s") + o.median("capacity-after/s")) / 2
	return []string{
		fmt.Sprint(times, "×"), thousands(capacity), thousands(of("offered/s")), thousands(of("good/s")), thousands(o.percent(times)),
		thousands(of("refused-%")), thousands(of("late-%") + of("failed-%")), thousands(of("p50-ms")), thousands(of("p99-ms")),
		thousands(o.median("onset-s")), thousands(of("onset-p99-ms")), back,
	}
}

// overloadTable returns a link to the plot and a table of the loads, or nothing if they were not measured.
func overloadTable(f figures) string {
	rows := [][]string{{"bottleneck", "system", "load", "capacity/s", "offered/s", "goodput/s ↑", "% of capacity",
		"% rejected", "% timed out or failed", "p50 ms", "p99 ms", "onset, s", "p99 ms in the onset", "recovery, s"}, {"---", "---"}}
	for range rows[0][2:] {
		rows[1] = append(rows[1], "---:")
	}
	for _, neck := range bottlenecks() {
		for _, c := range contenders() {
			if o, measured := overloadCaseOf(f, neck, c); measured {
				for _, times := range c.loads() {
					rows = append(rows, append([]string{neck.name, c.title}, o.cells(times)...))
				}
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return "![Goodput of Cajun and of SQL at 2 and 10 times their capacity](overload.svg)\n\n" + align(rows)
}

// overloadPlot returns a chart of the goodput in percent of the capacity. All bars have the same scale.
func overloadPlot(f figures) string {
	var groups []bars
	most := 100.0
	for _, neck := range bottlenecks() {
		g := bars{title: "Bottleneck: " + neck.title}
		for _, c := range contenders() {
			if o, measured := overloadCaseOf(f, neck, c); measured {
				for _, times := range c.loads() {
					g.names = append(g.names, fmt.Sprintf("%s, %d×", c.title, times))
					g.rates, most = append(g.rates, o.percent(times)), max(most, o.percent(times))
				}
			}
		}
		if len(g.names) > 0 {
			groups = append(groups, g)
		}
	}
	for i := range groups {
		groups[i].most = most
	}
	return chart("Goodput in % of the capacity, by load (longer is better)", groups)
}
