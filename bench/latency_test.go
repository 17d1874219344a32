package bench

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"
)

const latencyRounds = 3

// latencyLoads returns the rates of BenchmarkLatency in percent of Cajun's capacity.
func latencyLoads() []int { return []int{10, 50, 80} }

// BenchmarkLatency measures the latency of a write to an actor that is not in memory, below the capacity of its node. A service with
// one statement of SQL gets the same rates. The benchmark has rounds of its own, and runs only if it is named.
func BenchmarkLatency(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Latency") {
		b.Skip("it runs only if it is named")
	}
	sql, actors := startCustomerServices(b)
	services := []*customerService{sql, actors}

	sql.capacity()
	capacity := actors.capacity()
	for round := range latencyRounds {
		for _, percent := range latencyLoads() {
			for i := range services {
				services[(i+round)%len(services)].measureLatency(percent, capacity)
			}
		}
	}

	for _, s := range services {
		s.audit()
	}
	b.ReportMetric(0, "ns/op")
}

// capacity prints the writes per second of 64 callers that each wait for their reply, and returns the median of the rounds.
func (s *customerService) capacity() float64 {
	return middle(latencyRounds, func() float64 {
		began := time.Now()
		n := s.send(requestLoad{method: "Charge", callers: 64, oneOf: 25})
		rate := float64(n) / time.Since(began).Seconds()
		fmt.Printf("BenchmarkLatency/capacity/%s 1 %.0f calls/s\n", s.name, rate)
		return rate
	})
}

// measureLatency prints the figures of one round like the result of a benchmark, so that parse finds them. Each round takes as
// long as a tenth of the customers would need at the full capacity.
func (s *customerService) measureLatency(percent int, capacity float64) {
	rate := capacity * float64(percent) / 100
	n := len(s.order) * percent / 1000

	programBefore, databaseBefore := s.cpu()
	lags, took := s.offer(rate, n)
	program, database := s.cpu()
	cpu := (program - programBefore + database - databaseBefore) / float64(n)
	refusedPercent := 100 * float64(n-len(took)) / float64(n)

	fmt.Printf("BenchmarkLatency/load=%d/%s 1 %.0f calls/s %.2f refused-%% %.2f p50-ms %.2f p99-ms %.2f lag-p50-ms %.0f cpu-µs\n",
		percent, s.name, rate, refusedPercent,
		milliseconds(percentile(took, 50)), milliseconds(percentile(took, 99)), milliseconds(percentile(lags, 50)), cpu)
}

// offer starts n writes as a Poisson process, whatever the replies do. It returns the times from each planned arrival until the
// request began, and until it ended. Refused requests are left out, and any other failure ends the benchmark.
func (s *customerService) offer(rate float64, n int) (lags, took []time.Duration) {
	calls := make([]call, n)
	var all sync.WaitGroup
	next := time.Now()
	for i := range n {
		next = next.Add(time.Duration(rand.ExpFloat64() / rate * float64(time.Second)))
		due := next
		time.Sleep(time.Until(due))
		all.Go(func() {
			c := &calls[i]
			c.lag = time.Since(due)
			c.err = s.request(requestLoad{method: "Charge"})
			c.took = time.Since(due)
		})
	}
	all.Wait()

	for _, c := range calls {
		if errors.Is(c.err, errTooManyRequests) {
			continue
		}
		if c.err != nil {
			s.b.Fatalf("%s has failed at %.0f requests/s: %v", s.name, rate, c.err)
		}
		lags = append(lags, c.lag)
		took = append(took, c.took)
	}
	return lags, took
}

// latencyTable returns the table of BenchmarkLatency, or nothing if that has not run.
func latencyTable(f figures) string {
	of := func(name, unit string) float64 { return median(f[[2]string{"Latency/" + name, unit}]) }
	if of("capacity/cajun", "calls/s") == 0 {
		return ""
	}

	rows := [][]string{
		{"load", "system", "requests/s", "% of its capacity", "p50 ms ↓", "× SQL", "spread", "p99 ms ↓", "% refused",
			"p50 ms until sent", "CPU per request, µs"},
		{"---", "---", "---:", "---:", "---:", "---:", "---:", "---:", "---:", "---:", "---:"},
	}
	for _, percent := range latencyLoads() {
		load := fmt.Sprint("load=", percent, "/")
		for _, system := range []struct{ name, title string }{{"sql", "SQL"}, {"cajun", "Cajun"}} {
			name := load + system.name
			rate := of(name, "calls/s")
			rows = append(rows, []string{
				fmt.Sprint(percent, "%"), system.title, thousands(rate), thousands(100 * rate / of("capacity/"+system.name, "calls/s")),
				fmt.Sprintf("%.1f", of(name, "p50-ms")), fmt.Sprintf("%.2f", f.ratio("Latency/"+name, "Latency/"+load+"sql", "p50-ms")),
				spreadOf(f[[2]string{"Latency/" + name, "p50-ms"}]), fmt.Sprintf("%.1f", of(name, "p99-ms")),
				fmt.Sprintf("%.1f", of(name, "refused-%")), fmt.Sprintf("%.1f", of(name, "lag-p50-ms")), thousands(of(name, "cpu-µs")),
			})
		}
	}
	return align(rows)
}
