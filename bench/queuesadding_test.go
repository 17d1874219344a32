package bench

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bench/tpcc"
)

// adding is a way in which a program adds jobs to one queue.
type adding struct {
	name, title string
	callers     int
	jobs        int64 // of each call
}

func addings() []adding {
	return []adding{{"one", "1 caller, 1 job per call", 1, 1}, {"many", "20 callers, 1 job per call", 20, 1}, {"batch", "1 caller, 1,000 jobs per call", 1, 1000}}
}

// BenchmarkAdding measures what it costs to add jobs to a paused queue. It has rounds of its own, and runs only if it is named.
func BenchmarkAdding(b *testing.B) {
	postgres := startQueueServer(b, "Adding")
	for system := range strings.SplitSeq(flagValue[string]("systems"), ",") {
		b.Run(system, func(b *testing.B) {
			open := jobSystems()[system]
			if open == nil {
				b.Fatalf("there is no system %q: see -help", system)
			}
			c := &queueCase{b: b, queueSetup: queueSetup{queues: 1}, jobs: newTally(0)}
			c.createDatabase(postgres)
			var err error
			if c.system, err = open(b.Context(), c); err != nil {
				b.Fatal(err)
			}
			for _, a := range addings() {
				c.measureAdding(a)
			}
			if length, err := c.system.length(b.Context()); err != nil || length != c.added {
				b.Fatalf("the queue has %d of %d jobs: %v", length, c.added, err)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

func (c *queueCase) measureAdding(a adding) {
	var added atomic.Int64
	call := func(int) error {
		end := c.added + added.Add(a.jobs)
		return c.system.enqueue(c.b.Context(), end-a.jobs, end)
	}
	if err := call(0); errors.Is(err, errors.ErrUnsupported) {
		return
	} else if err != nil {
		c.b.Fatal(err)
	}
	cpu := func() time.Duration {
		server, err := tpcc.ServerCPU(int(c.db.PgConn().PID()))
		if err != nil {
			c.b.Fatal(err)
		}
		return server + cpuTime(c.b)
	}
	round := flagValue[time.Duration]("round") / 4
	rateFor(c.b, round/2, a.callers, call) // This opens connections, and prepares statements.
	var rates, costs []float64
	for range queueRounds {
		addedBefore := added.Load()
		cpuBefore := cpu()
		rates = append(rates, rateFor(c.b, round, a.callers, call)*float64(a.jobs))
		costs = append(costs, (cpu()-cpuBefore).Seconds()*1e6/float64(added.Load()-addedBefore))
	}
	c.added += added.Load()
	c.b.ReportMetric(median(rates), a.name+"-jobs/s")
	c.b.ReportMetric(median(costs), a.name+"-µs/job")
}

// addingTable returns the table of BenchmarkAdding, or nothing if that has not run with River.
func addingTable(f figures) string {
	rows := [][]string{{"enqueued by", "system", "jobs/s ↑", "× River", "CPU, µs/job ↓"}, {"---", "---", "---:", "---:", "---:"}}
	for _, a := range addings() {
		of := func(system, unit string) float64 {
			return median(f[[2]string{"Adding/" + system, a.name + "-" + unit}])
		}
		for _, s := range jobTitles() {
			if rate, river := of(s[0], "jobs/s"), of("river", "jobs/s"); rate > 0 && river > 0 {
				rows = append(rows, []string{a.title, s[1], thousands(rate), fmt.Sprintf("%.2f", rate/river), thousands(of(s[0], "µs/job"))})
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}
