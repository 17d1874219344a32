package bench

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	// collectionRounds is the number of rounds in BenchmarkCollections, and spell the time of one contestant in a round.
	collectionRounds, spell = 5, time.Second
	loopTimeout             = 10 * time.Minute
)

// contestants has calls by their names.
type contestants map[string]func(caller int) error

// alternate measures the contestants of each round, one after the other. It reports their calls per second in each round.
func alternate(b *testing.B, callers int, of func(round int) contestants) {
	for round := range collectionRounds {
		all := of(round)
		names := slices.Sorted(maps.Keys(all))
		for i := range names {
			name := names[(i+round)%len(names)]
			rateFor(b, spell/10, callers, all[name]) // This opens connections, and loads the actor.
			printRound(name, rateFor(b, spell, callers, all[name]))
		}
	}
}

// printRound prints the calls per second of one round like the result of a benchmark, so that parse finds them.
func printRound(name string, rate float64) {
	fmt.Printf("BenchmarkCollections/%s 1 %.0f calls/s\n", name, rate)
}

// rateFor makes calls for some time, and returns their number per second.
func rateFor(b *testing.B, d time.Duration, callers int, call func(int) error) float64 {
	counts := make([]int, callers)
	end := time.Now().Add(d)
	took, err := drive(callers, callers, func(caller int) (err error) {
		for ; err == nil && time.Now().Before(end); counts[caller]++ {
			err = call(caller)
		}
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	sum := 0
	for _, n := range counts {
		sum += n
	}
	return float64(sum) / took.Seconds()
}

// withoutRows returns the benchmarks of kinds without rows that are compared with an earlier release, each with its title.
func withoutRows() [][2]string {
	return [][2]string{
		{"Local/copied", "local calls/s without rows"},
		{"Remote/callers=64/cajun", "remote calls/s without rows, 64 clients"},
		{"Transactions/transfer/" + name(clients) + "/cajun-postgres", "transfers/s without rows"},
	}
}

// measureWithoutRows runs some benchmarks in this program and in that of the flag -before, by turns.
func measureWithoutRows(b *testing.B) {
	programs := [][2]string{{"", os.Args[0]}, {"-before", flag.Lookup("before").Value.String()}}
	for round := 0; round < collectionRounds && programs[1][1] != ""; round++ {
		for _, c := range withoutRows() {
			for i := range programs {
				p := programs[(i+round)%2]
				pattern := "^Benchmark" + strings.ReplaceAll(c[0], "/", "$/^") + "$"
				out, err := exec.CommandContext(b.Context(), p[1], "-test.run=^$", "-test.bench="+pattern, "-test.benchtime=1s").CombinedOutput()
				rate := median(parse(string(out))[[2]string{c[0], "calls/s"}])
				if err != nil || rate == 0 {
					b.Fatalf("%s has not measured %s: %v\n%s", p[1], c[0], err, out)
				}
				printRound(c[0]+p[0], rate)
			}
		}
	}
}

// collectionTable returns the table of BenchmarkCollections, or nothing if that has not run.
func collectionTable(f figures) string {
	of := func(name, unit string) float64 { return median(f[[2]string{"Collections" + name, unit}]) }
	if of("", "rows") == 0 {
		return ""
	}
	rows := [][]string{{fmt.Sprintf("one actor with %.0f rows", of("", "rows")), "compared with", "calls/s", "ratio"}, {"---", "---", "---:", "---:"}}
	add := func(title, with, name, subject, base string) {
		if ratio := f.ratio("Collections/"+subject, "Collections/"+base, "calls/s"); ratio > 0 {
			rows = append(rows, []string{title, with, fmt.Sprintf("%.0f", of("/"+name, "calls/s")), fmt.Sprintf("%.2f", ratio)})
		}
	}
	add("time of an append, 1 client ↓", "1,000 rows", "append1", "append1-small", "append1")
	add("time of an append, 64 clients ↓", "1,000 rows", "append64", "append64-small", "append64")
	add("time of a page from the store ↓", "1,000 rows", "page", "page-small", "page")
	add("appends/s, 64 clients ↑", "plain `insert`", "append64", "append64", "append64-sql")
	add("appends/s, 1 client ↑", "plain `insert`", "append1", "append1", "append1-sql")
	add("new ID and append, 64 clients ↑", "plain `insert`", "once", "once", "append64-sql")
	add("pages/s from the store ↑", "plain `select`", "page", "page", "page-sql")
	add("pages/s from the cache ↑", "plain `select`", "cached", "cached", "cached-sql")
	rows = append(rows, []string{"heap after a loop over all rows ↓", "size of the cache", "",
		fmt.Sprintf("%.2f", of("", "loop-MiB")/(defaultRowCache>>20))})
	for _, c := range withoutRows() {
		add(c[1]+" ↑", "the release before", c[0], c[0], c[0]+"-before")
	}
	return align(rows) + fmt.Sprintf("\nThe loop read %.0f rows/s, and the live heap had %.1f MiB afterwards.\n", of("", "loop-rows/s"), of("", "loop-MiB"))
}
