package bench

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// call is a payment that has ended.
type call struct {
	id int64
	// planned is the time of the arrival, from the start of its stage. The times lag and took count from the planned arrival,
	// until the call began and until it ended.
	planned, lag, took time.Duration
	// timeout is how long its caller waits.
	timeout time.Duration
	err     error
	// undone is true if the error promises that nothing was stored.
	undone bool
}

// fate is what a caller saw.
type fate string

const (
	good    fate = "good"    // a success before the deadline
	refused fate = "refused" // an error before the deadline, which promises that nothing was stored
	late    fate = "late"    // no answer before the deadline
	failed  fate = "failed"  // any other error, so the outcome is unknown
)

func (c call) fate() fate {
	switch {
	case c.took >= c.timeout:
		return late
	case c.err == nil:
		return good
	case c.undone:
		return refused
	}
	return failed
}

// call makes a payment that should have arrived at the time due.
func (t *trial) call(due time.Time) call {
	ctx, cancel := context.WithDeadline(context.Background(), due.Add(t.timeout))
	defer cancel()
	from, p := t.payment()
	c := call{id: p.Id, lag: time.Since(due), timeout: t.timeout}
	c.undone, c.err = t.pay(ctx, from, p)
	c.took = time.Since(due)
	return c
}

// stage is a time with a fixed number of arrivals per second.
type stage struct {
	rate   float64
	length time.Duration
}

func (s stage) calls() int { return int(s.rate * s.length.Seconds()) }

// offer starts the calls of the stages at their planned times, whatever the replies do, and returns them in that order. No pause
// lies between two stages. It starts all calls that are due together, so it catches up after a delay.
func (t *trial) offer(stages ...stage) []call {
	const batch = time.Millisecond // the shortest sleep, because a timer for each call would cost too much
	var all sync.WaitGroup
	parts := make([][]call, len(stages))
	for i, s := range stages {
		parts[i] = make([]call, s.calls())
	}
	began := time.Now()
	for i, s := range stages {
		for n := range parts[i] {
			planned := time.Duration(float64(n) / s.rate * float64(time.Second))
			due := began.Add(planned)
			if wait := time.Until(due); wait > 0 {
				time.Sleep(max(wait, batch))
			}
			all.Go(func() {
				parts[i][n] = t.call(due)
				parts[i][n].planned = planned
			})
		}
		began = began.Add(s.length)
	}
	all.Wait()
	calls := slices.Concat(parts...)
	t.record(calls...)
	return calls
}

// capacity returns the most good calls per second of callers that each wait for their reply.
func (t *trial) capacity(b *testing.B) (best float64) {
	for _, callers := range slices.Compact([]int{16, t.admitted(64), t.admitted(256)}) {
		var successes atomic.Int64
		began := time.Now()
		each(callers, callers, func(int) {
			for time.Since(began) < t.phase/4 {
				c := t.call(time.Now())
				t.record(c)
				if c.fate() == good {
					successes.Add(1)
				}
			}
		})
		rate := float64(successes.Load()) / time.Since(began).Seconds()
		best = max(best, rate)
		if testing.Verbose() {
			b.Logf("%s: %.0f/s", atOnce(callers), rate)
		}
	}
	if best == 0 {
		b.Fatal("no call succeeded within its deadline")
	}
	return best
}

// settle waits until the work of the last load has ended, so that the next measurement does not pay for it.
func (t *trial) settle(b *testing.B) {
	began := time.Now()
	for inRow := 0; inRow < 5; {
		c := t.call(time.Now())
		t.record(c)
		inRow++
		if c.fate() == good && c.took < deadline/4 {
			continue
		}
		if time.Since(began) > time.Minute {
			b.Fatalf("a minute after the load, a single call takes %v and returns: %v", c.took, c.err)
		}
		inRow = 0
		time.Sleep(10 * time.Millisecond)
	}
}

// summarize returns the metrics of a load, by unit. A call counts for the goodput at the time at which it ends. So calls that
// are served only after the load do not count. The rejections and the latencies are those of the calls that arrive after the onset.
func summarize(calls []call, onset, length time.Duration) map[string]float64 {
	m := map[string]float64{"offered/s": 0, "good/s": 0, "refused-%": 0, "late-%": 0, "failed-%": 0}
	lags := make([]time.Duration, len(calls))
	for i, c := range calls {
		lags[i] = c.lag
		if c.planned+c.lag < length {
			m["offered/s"] += 1 / length.Seconds()
		}
		if ended := c.planned + c.took; c.fate() == good && ended >= onset && ended < length {
			m["good/s"] += 1 / (length - onset).Seconds()
		}
	}
	m["lag-p99-ms"] = milliseconds(percentile(lags, 99))

	first := slices.IndexFunc(calls, func(c call) bool { return c.planned >= onset })
	steady := calls[first:]
	for _, c := range steady {
		if c.fate() != good {
			m[string(c.fate())+"-%"] += 100 / float64(len(steady))
		}
	}
	took := latencies(steady)
	m["p50-ms"], m["p99-ms"] = milliseconds(percentile(took, 50)), milliseconds(percentile(took, 99))
	m["onset-p99-ms"] = milliseconds(percentile(latencies(calls[:first]), 99))
	return m
}

// recovery returns the start of the first window in a stage that has a normal latency, and after which all calls are good. The
// latency is normal if its median is at most twice the median before the load, plus the error of the pacing. It returns the length
// of the stage if there is no such window.
func recovery(calls []call, length, normal time.Duration) time.Duration {
	const window = 100 * time.Millisecond
	windows := make([][]call, length/window+1)
	first := 0
	for _, c := range calls {
		w := int(c.planned / window)
		windows[w] = append(windows[w], c)
		if c.fate() != good {
			first = w + 1
		}
	}
	for w := first; w < len(windows); w++ {
		if len(windows[w]) > 0 && percentile(latencies(windows[w]), 50) <= 2*normal+time.Millisecond {
			return time.Duration(w) * window
		}
	}
	return length
}

// latencies returns the times of the good calls.
func latencies(calls []call) (took []time.Duration) {
	for _, c := range calls {
		if c.fate() == good {
			took = append(took, c.took)
		}
	}
	return took
}

// percentile sorts the times. It returns 0 if there are none.
func percentile(times []time.Duration, percent int) time.Duration {
	if len(times) == 0 {
		return 0
	}
	slices.Sort(times)
	return times[len(times)*percent/100]
}

func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }
