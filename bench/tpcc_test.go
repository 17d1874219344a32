package bench

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

const (
	// Each node has so many warehouses, and each warehouse so many terminals.
	tpccWarehouses, tpccTerminals = 4, 10
	// tpccThink makes 100 transactions per second on each node.
	tpccThink = 400 * time.Millisecond
	// tpccServer keeps all data in memory, and has no checkpoint during a case.
	tpccServer = "shared_buffers = 1GB\nmax_wal_size = 16GB\ncheckpoint_timeout = 1h\n"
)

func tpccNodes() []int { return []int{1, 3, 6} }

func tpccSystems() []tpcc.System { return []tpcc.System{tpcc.Cajun, tpcc.Pipelined, tpcc.SQL} }

func tpccName(nodes int, s tpcc.System) string { return fmt.Sprintf("nodes=%d/%s", nodes, s) }

func tpccCase(nodes int, s tpcc.System) tpcc.Case {
	divisor := flag.Lookup("divisor").Value.(flag.Getter).Get().(int)
	return tpcc.Case{System: s, Nodes: nodes, Terminals: tpccTerminals,
		Scale: tpcc.Scale{Warehouses: int32(nodes * tpccWarehouses), Divisor: int32(min(max(divisor, 1), 100))}}
}

// startTPCC starts the PostgreSQL of a benchmark. These take minutes, so they are skipped unless the flag -bench contains TPCC.
func startTPCC(b *testing.B) (server string) {
	if !strings.Contains(flag.Lookup("test.bench").Value.String(), "TPCC") {
		b.Skip("run it with -bench TPCC")
	}
	server, stop, err := pgserver.Start(tpccServer)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)
	return server
}

// BenchmarkTPCC measures the cost of a transaction for each system and number of nodes.
func BenchmarkTPCC(b *testing.B) {
	server := startTPCC(b)
	for _, nodes := range tpccNodes() {
		for _, s := range tpccSystems() {
			b.Run(tpccName(nodes, s), func(b *testing.B) {
				full := tpcc.Round{Duration: 2 * time.Second}
				profiled := tpcc.Round{Duration: full.Duration, Profile: flag.Lookup("nodeprofile").Value.String()}
				costs, err := tpcc.Measure(b.Context(), server, tpccCase(nodes, s), tpcc.Round{Duration: 4 * time.Second}, full, full, profiled,
					tpcc.Round{Duration: 4 * time.Second, Think: tpccThink})
				if err != nil {
					b.Fatal(err)
				}
				slices.SortFunc(costs[1:4], func(a, b tpcc.Cost) int { return cmp.Compare(a.Program+a.Database, b.Program+b.Database) })
				reportCost(b, "full", costs[2]) // the first round only opens connections and fills caches
				reportCost(b, "light", costs[4])
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}

func reportCost(b *testing.B, load string, c tpcc.Cost) {
	for unit, value := range map[string]float64{"tx/s": c.PerSecond, "program-µs": c.Program.Seconds() * 1e6, "database-µs": c.Database.Seconds() * 1e6,
		"cpu-µs": (c.Program + c.Database).Seconds() * 1e6, "messages": c.Messages, "round-trips": c.RoundTrips, "allocations": c.Allocations} {
		b.ReportMetric(value, load+"-"+unit)
	}
}

// BenchmarkTPCCFlood offers ten times its capacity to one node. The capacity is the better of the rounds before and after that. New orders
// are counted apart, because a node could finish more transactions by refusing the expensive ones.
//
// Under this load, new orders are a larger share of the completed transactions, because all payments of a warehouse pass through one actor.
func BenchmarkTPCCFlood(b *testing.B) {
	full := tpcc.Round{Duration: 2 * time.Second}
	flood := tpcc.Round{Duration: 25 * time.Second, Times: 10, Profile: flag.Lookup("nodeprofile").Value.String()}
	costs, err := tpcc.Measure(b.Context(), startTPCC(b), tpccCase(1, tpcc.Cajun), full, full, flood, full)
	if err != nil {
		b.Fatal(err)
	}
	before := costs[1]
	during := costs[2]
	after := costs[3]
	for unit, value := range map[string]float64{"ns/op": 0, "capacity-before/s": before.PerSecond, "capacity-after/s": after.PerSecond,
		"good-%":        100 * during.PerSecond / max(before.PerSecond, after.PerSecond),
		"good-orders-%": 100 * during.OrdersPerSecond / max(before.OrdersPerSecond, after.OrdersPerSecond)} {
		b.ReportMetric(value, unit)
	}
}

// BenchmarkTPCCKills kills nodes under load, and measures the time until the homes are together again.
//
// It uses SIGKILL, has its terminals on a client node, and ends with the audit of BenchmarkTPCC.
func BenchmarkTPCCKills(b *testing.B) {
	const nodes, kills, transactions = 3, 5, 2000
	all, err := tpcc.Kill(b.Context(), startTPCC(b), tpccCase(nodes, tpcc.Cajun), kills, transactions)
	if err != nil {
		b.Fatal(err)
	}
	var afterKill, afterJoin []float64
	for _, r := range all {
		afterKill, afterJoin = append(afterKill, r.AfterKill.Seconds()), append(afterJoin, r.AfterJoin.Seconds())
	}
	for unit, value := range map[string]float64{"ns/op": 0, "kills": kills, "nodes": nodes, "kill-s": median(afterKill),
		"longest-kill-s": slices.Max(afterKill), "join-s": median(afterJoin), "longest-join-s": slices.Max(afterJoin)} {
		b.ReportMetric(value, unit)
	}
}

func tpccTitle(s tpcc.System) string {
	return map[tpcc.System]string{tpcc.Cajun: "Cajun", tpcc.Pipelined: "SQL, pipelined", tpcc.SQL: "SQL, one by one"}[s]
}

func tpccLoads() []string { return []string{"full", "light"} }

// tpccCells returns the figures of a case, or nil if it was not measured.
func tpccCells(f figures, load string, nodes int, s tpcc.System) []string {
	name := "TPCC/" + tpccName(nodes, s)
	of := func(unit string) float64 { return median(f[[2]string{name, load + "-" + unit}]) }
	times := func(nodes int, s tpcc.System) string {
		if ratio := f.ratio(name, "TPCC/"+tpccName(nodes, s), load+"-cpu-µs"); ratio > 0 {
			return fmt.Sprintf("%.2f", ratio)
		}
		return ""
	}
	if of("tx/s") == 0 {
		return nil
	}
	return []string{load, tpccTitle(s), fmt.Sprint(nodes), thousands(of("cpu-µs")), thousands(of("program-µs")), thousands(of("database-µs")),
		times(nodes, tpcc.Pipelined), times(1, s), fmt.Sprintf("%.2f", of("messages")), fmt.Sprintf("%.2f", of("round-trips")), thousands(of("tx/s"))}
}

// tpccTable returns a link to the plot and the costs of a transaction, or nothing if they were not measured.
func tpccTable(f figures) string {
	rows := [][]string{{"load", "system", "nodes", "CPU µs", "program", "database", "× pipelined", "× one node", "messages", "round trips", "tx/s"},
		{"---", "---"}}
	for range rows[0][2:] {
		rows[1] = append(rows[1], "---:")
	}
	for _, load := range tpccLoads() {
		for _, s := range tpccSystems() {
			for _, nodes := range tpccNodes() {
				if cells := tpccCells(f, load, nodes, s); cells != nil {
					rows = append(rows, cells)
				}
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	text := "![CPU time of a transaction for Cajun and SQL, by number of nodes](tpcc.svg)\n\n" + align(rows)
	if of := func(unit string) float64 { return median(f[[2]string{"TPCCKills", unit}]) }; of("kills") > 0 {
		text += fmt.Sprintf("\nOne of %.0f nodes was killed and replaced, %.0f times. No transaction failed. The homes were together and even again %.1f s "+
			"after a kill (at most %.1f s),\nand %.1f s after the start of the new process (at most %.1f s).\n",
			of("nodes"), of("kills"), of("kill-s"), of("longest-kill-s"), of("join-s"), of("longest-join-s"))
	}
	if of := func(unit string) float64 { return median(f[[2]string{"TPCCFlood", unit}]) }; of("capacity-before/s") > 0 {
		text += fmt.Sprintf("\nAt ten times its capacity, with deadlines of 1 s, one node kept %.0f %% of its transactions per second, and %.0f %% of its new orders.\n",
			of("good-%"), of("good-orders-%"))
	}
	return text
}

// tpccPlot returns a chart of the CPU time of a transaction. All bars have the same scale.
func tpccPlot(f figures) string {
	var groups []bars
	most := 1.0
	for _, load := range tpccLoads() {
		for _, nodes := range tpccNodes() {
			g := bars{title: fmt.Sprintf("%d nodes, %s load", nodes, load)}
			if nodes == 1 {
				g.title = strings.Replace(g.title, "nodes", "node", 1)
			}
			for _, s := range tpccSystems() {
				cpu := median(f[[2]string{"TPCC/" + tpccName(nodes, s), load + "-cpu-µs"}])
				if cpu > 0 {
					g.names, g.rates, most = append(g.names, tpccTitle(s)), append(g.rates, cpu), max(most, cpu)
				}
			}
			if len(g.names) > 0 {
				groups = append(groups, g)
			}
		}
	}
	for i := range groups {
		groups[i].most = most
	}
	return chart("µs of CPU per transaction, in program and database (shorter is better)", groups)
}
