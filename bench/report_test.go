package bench

import (
	"bytes"
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

// report runs the benchmarks and then prints a table of ratios. It runs all benchmarks once, and repeats this as often
// as the flag -count requires. So the runs that are compared are close in time.
func report(m *testing.M) (code int) {
	publish := flag.Bool("publish", false, "write the tables into README.md and draw the plots anew")
	headlines := flag.Bool("headlines", false, "write the summary in README.md and headlines.svg from the other tables of the page")
	flag.Duration("phase", 3*time.Second, "the length of each load in BenchmarkOverload, and of the time after it; the length of a round in BenchmarkGames")
	flag.Int("customers", 200_000, "the number of customers in BenchmarkRequests and BenchmarkLatency")
	flag.Int("rows", 10_000_000, "the size of the large collection in BenchmarkCollections")
	flag.Int("receivers", 5000, "the number of counters that BenchmarkMany raises")
	flag.Int("timers", 1_000_000, "the number of timers in BenchmarkMidnight")
	flag.Int("divisor", 20, "BenchmarkTPCC divides the items and customers of the specification by this number, from 1 to 100")
	flag.String("nodeprofile", "", "the file for a CPU profile of one node in the last case of BenchmarkTPCC, of the rooms with write-behind in BenchmarkGames, or the prefix for those of BenchmarkFrameworks")
	flag.Int("gamerounds", 5, "the number of rounds in BenchmarkGames; the twins have at most three")
	flag.Int("twins", 10_000, "the number of twins in BenchmarkGames")
	flag.String("before", "", "the test binary of this folder in an earlier release, with which BenchmarkCollections compares kinds without rows, and BenchmarkFrameworks all cases")
	flag.String("cases", "", "the cases of BenchmarkWatches that run, such as shared,calls; all if it is empty")
	queueFlags()
	if err := flag.Set("test.benchtime", "500ms"); err != nil { // with this value, a round takes about five minutes
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	flag.Parse()
	rounds := flag.Lookup("test.count").Value.(flag.Getter).Get().(uint)
	if err := flag.Set("test.count", "1"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	output, code, err := capture(func() (code int) {
		for range rounds {
			code = max(code, m.Run())
		}
		return code
	})
	if err == nil && code == 0 {
		err = conclude(output, *publish)
	}
	if err == nil && *headlines {
		err = publishHeadlines("README.md", "headlines.svg")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return code
}

// conclude prints the tables of the benchmarks in an output, each with its machine.
func conclude(output string, publish bool) error {
	f := parse(output)
	where := machine(output)
	versions, err := peerVersions()
	if err != nil {
		return err
	}
	fmt.Print(lengthTable(f)) // the page does not have it
	for _, part := range []struct {
		name, text, plot string
		draw             func(figures) string
	}{
		{"figures", table(f), "calls.svg", plot},
		{"frameworks", frameworkTables(f), "", nil},
		{"requests", requestTable(f), "", nil},
		{"latency", latencyTable(f), "", nil},
		{"shared commit", sharedCommitTable(f), "", nil},
		{"hot accounts", hotTable(f), "hot.svg", hotPlot},
		{"overload", overloadTable(f), "overload.svg", overloadPlot},
		{"tpcc", tpccTable(f), "tpcc.svg", tpccPlot},
		{"processes", processTable(f), "", nil},
		{"queues", queueTable(f), "", nil},
		{"adding", addingTable(f), "", nil},
		{"watches", watchTables(f), "", nil},
		{"collections", collectionTable(f), "", nil},
		{"games", gameTables(f), "", nil},
		{"memory", memoryTable(f), "", nil},
	} {
		if part.text == "" { // the run contained no benchmark of the table
			continue
		}
		fmt.Print("\n", part.text, "\n", where, "\n")
		if !publish {
			continue
		}
		if err := errors.Join(renew("README.md", part.name, part.text+"\n"+where), renew("README.md", "versions", versions)); err != nil {
			return err
		}
		if part.draw == nil {
			continue
		}
		if err := os.WriteFile(part.plot, []byte(part.draw(f)), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// capture returns the text that run prints to the standard output, and also prints it.
func capture(run func() int) (output string, code int, err error) {
	r, w, err := os.Pipe()
	if err != nil {
		return "", 0, err
	}
	screen := os.Stdout
	var kept bytes.Buffer
	copied := make(chan error, 1)
	go func() {
		_, err := io.Copy(io.MultiWriter(screen, &kept), r)
		copied <- err
	}()
	os.Stdout = w
	code = run()
	os.Stdout = screen
	w.Close()
	err = <-copied
	return kept.String(), code, err
}

// figures contains the values of all runs, by benchmark and unit.
type figures map[[2]string][]float64

// parse reads the benchmark results that the testing package has printed.
func parse(output string) figures {
	f := make(figures)
	for line := range strings.Lines(output) {
		words := strings.Fields(line)
		if len(words) < 4 || !strings.HasPrefix(words[0], "Benchmark") {
			continue
		}
		name := strings.TrimSuffix(strings.TrimPrefix(words[0], "Benchmark"), fmt.Sprint("-", runtime.GOMAXPROCS(0)))
		for i := 2; i+1 < len(words); i += 2 {
			if v, err := strconv.ParseFloat(words[i], 64); err == nil {
				key := [2]string{name, words[i+1]}
				f[key] = append(f[key], v)
			}
		}
	}
	return f
}

// median returns 0 if there are no values.
func median(values []float64) float64 {
	v := slices.Sorted(slices.Values(values))
	if len(v) == 0 {
		return 0
	}
	return (v[(len(v)-1)/2] + v[len(v)/2]) / 2
}

// comparison is one row of the table: the median of the ratios of two benchmarks.
type comparison struct {
	what, with string // names for the table
	unit       string
	// group is the name of a benchmark. subject and base are the names of its two cases.
	group, subject, base string
}

// ratio returns 0 if one of the cases did not run with this number of callers.
func (c comparison) ratio(f figures, callers int) float64 {
	prefix := c.group + "/" + name(callers) + "/"
	if c.group == "Local" && callers == 1 {
		prefix = "Local/"
	}
	return f.ratio(prefix+c.subject, prefix+c.base, c.unit)
}

// ratio returns the median of the ratios of two benchmarks in each round, or 0 if one did not run.
func (f figures) ratio(subject, base, unit string) float64 {
	return median(f.ratios(subject, base, unit))
}

// ratios returns the ratio of two benchmarks in each round.
func (f figures) ratios(subject, base, unit string) (ratios []float64) {
	bases := f[[2]string{base, unit}]
	for i, v := range f[[2]string{subject, unit}] {
		if i < len(bases) {
			ratios = append(ratios, v/bases[i])
		}
	}
	return ratios
}

// spreadOf returns the distance between the best and the worst round in percent of the median, or nothing for a single round.
func spreadOf(values []float64) string {
	if len(values) < 2 {
		return ""
	}
	return fmt.Sprintf("%.0f%%", 100*(slices.Max(values)-slices.Min(values))/median(values))
}

// remoteCalls is the title of the rows of BenchmarkRemote.
const remoteCalls = "throughput of remote calls ↑"

func comparisons() []comparison {
	var all []comparison
	for _, c := range []comparison{
		{what: remoteCalls, unit: "calls/s", group: "Remote"},
		{what: "same, both nodes in one process ↑", unit: "calls/s", group: "Pair"},
		{what: "CPU time of both nodes per call ↓", unit: "cpu-ns/call", group: "Pair"},
	} {
		for _, base := range []string{"tcp-limit", "tcp-handoff", "grpc-go", "protoactor-go"} {
			c.with = base
			c.subject = "cajun"
			c.base = base
			all = append(all, c)
		}
	}
	for _, c := range []comparison{
		{what: "latency of a local call ↓", subject: "copied-cancellable"},
		{what: "same, `immutable` ↓", subject: "immutable-cancellable"},
		{what: "same, context that cannot be cancelled ↓", subject: "copied"},
		{what: "same, both ↓", subject: "immutable"},
		{what: "latency of a local call with a deadline ↓", subject: "copied-deadline"},
	} {
		c.with = "channel ping-pong"
		c.unit = "ns/op"
		c.group = "Local"
		c.base = "channel-ping-pong"
		all = append(all, c)
	}
	return append(all,
		comparison{"throughput of a gateway, actor on its node ↑", "plain Connect server", "calls/s", "Gateway", "same-node", "connect"},
		comparison{"same, actor on another node ↑", "plain Connect server", "calls/s", "Gateway", "other-node", "connect"},
		comparison{"throughput of durable calls, an actor per caller ↑", "raw etcd transactions", "calls/s", "GroupCommit", "own-actor", "raw-etcd"},
		comparison{"same, one actor for all ↑", "raw etcd transactions", "calls/s", "GroupCommit", "one-actor", "raw-etcd"},
	)
}

// table returns the ratios as a Markdown table. It omits empty rows.
func table(f figures) string {
	rows := [][]string{{"Cajun ÷ comparison", "compared with"}, {"---", "---"}}
	columns := callers()
	for _, n := range columns {
		rows[0] = append(rows[0], atOnce(n))
		rows[1] = append(rows[1], "---:")
	}
	for _, c := range comparisons() {
		cells := []string{c.what, c.with}
		found := false
		for _, n := range columns {
			if ratio := c.ratio(f, n); ratio > 0 {
				cells = append(cells, fmt.Sprintf("%.2f", ratio))
				found = true
			} else {
				cells = append(cells, "")
			}
		}
		if found {
			rows = append(rows, cells)
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return "![Remote calls per second of Cajun, grpc-go and protoactor-go](calls.svg)\n\n" + align(rows)
}

func atOnce(callers int) string {
	if callers == 1 {
		return "1 caller"
	}
	return fmt.Sprint(callers, " callers")
}

// align pads the cells of each column to the same width.
func align(rows [][]string) string {
	var out strings.Builder
	for _, row := range rows {
		for i, cell := range row {
			width := 0
			for _, other := range rows {
				width = max(width, utf8.RuneCountInString(other[i]))
			}
			if i < 2 {
				width = -width // aligned to the left
			}
			fmt.Fprintf(&out, "| %*s ", width, cell)
		}
		out.WriteString("|\n")
	}
	return out.String()
}

// machine describes this machine, with the processor that the testing package has named in its output.
func machine(output string) string {
	_, cpu, _ := strings.Cut(output, "\ncpu: ")
	cpu, _, _ = strings.Cut(cpu, "\n")
	return fmt.Sprintf("Measured on %d CPUs of %s, with %s on %s/%s.\n", runtime.NumCPU(), cmp.Or(strings.TrimSpace(cpu), "an unknown processor"),
		runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

// peerVersions returns the versions that go.mod requires.
func peerVersions() (string, error) {
	var versions []string
	mod, err := os.ReadFile("go.mod")
	if err != nil {
		return "", err
	}
	for _, path := range []string{"google.golang.org/grpc", "github.com/asynkron/protoactor-go", "connectrpc.com/connect/v2", "go.etcd.io/etcd/server/v3", "github.com/dbos-inc/dbos-transact-golang", "github.com/riverqueue/river"} {
		if _, rest, found := strings.Cut(string(mod), path+" "); found {
			versions = append(versions, path+" "+strings.Fields(rest)[0])
		}
	}
	return "The comparisons use " + strings.Join(versions, ", ") + ".\n", nil
}

// renew replaces the text between two comments with this name in a file.
func renew(page, name, text string) error {
	begin := "<!-- begin " + name + " -->\n"
	end := "<!-- end " + name + " -->"
	old, err := os.ReadFile(page)
	if err != nil {
		return err
	}
	before, rest, found := strings.Cut(string(old), begin)
	_, after, closed := strings.Cut(rest, end)
	if !found || !closed {
		return fmt.Errorf("%s has no part between %q and %q", page, begin, end)
	}
	return os.WriteFile(page, []byte(before+begin+text+end+after), 0o644)
}
