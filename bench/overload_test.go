package bench

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

const (
	// deadline is the time that a caller waits, from the planned arrival of its call, unless its contender is untimed.
	deadline = time.Second
	// onset is the first part of each load, in which a system finds the overload. It is counted separately.
	onset = 4 * time.Second
	// untimedOnset replaces it for callers without a timeout. They wait for up to 5 s, so the first rejection comes only after about 9 s
	// at twice the capacity, and the queue of that time has to drain.
	untimedOnset = 15 * time.Second
	// warmWallets is the number of wallets between which payments choose, unless they take new ones.
	warmWallets = 4096
)

// loads returns the rates of arrivals, as multiples of the capacity.
func (c contender) loads() []int {
	if c.only != "" {
		return []int{2}
	}
	return []int{2, 10}
}

// bottleneck is a workload and a database, chosen so that one resource limits the payments per second.
type bottleneck struct {
	name, title string
	rounds      int64  // of computation in each payment
	note        int    // bytes that each payment stores in both wallets
	cold        bool   // each payment is between two new wallets
	settings    string // of the connections to PostgreSQL
	path        slowPath
	// remote is true if the contenders with callers in another process are measured by default, in place of the others.
	remote bool
}

func bottlenecks() []bottleneck {
	return []bottleneck{
		{name: "processor", title: "processor", rounds: 500_000, settings: "pool_max_conns=16"},
		{name: "connections", title: "connections to the store", settings: "pool_max_conns=4",
			path: slowPath{delay: 2 * time.Millisecond, bytesOfEach: 100_000}},
		{name: "disk", title: "disk", note: 1000, settings: "pool_max_conns=32 commit_delay=10000 commit_siblings=0",
			path: slowPath{bytesOfAll: 2_000_000}},
		{name: "cold", title: "loads of cold actors", cold: true, settings: "pool_max_conns=16",
			path: slowPath{firstRead: 700 * time.Microsecond}},
		// Both systems have the same capacity, and two cores can send and refuse ten times as many requests.
		{name: "remote", title: "slow disk, callers in another process", note: 1000, remote: true,
			settings: "pool_max_conns=32 commit_delay=10000 commit_siblings=0", path: slowPath{bytesOfAll: 1_000_000}},
	}
}

// BenchmarkOverload offers payments at 2 and 10 times the capacity, for each bottleneck, to Cajun and to SQL with a limit.
// It takes minutes, so it is skipped unless the flag -bench contains Overload.
//
// README.md has the method. A proxy in front of the database makes the store slow, and the metadata does not pass it. With the bottleneck
// remote, the callers run in another process. They call from a client node, or over HTTP/1.1 and HTTP/2 to a gateway and to the program with
// SQL behind net/http.
func BenchmarkOverload(b *testing.B) {
	pattern := flag.Lookup("test.bench").Value.String()
	phase := flag.Lookup("phase").Value.(flag.Getter).Get().(time.Duration)
	switch {
	case !strings.Contains(pattern, "Overload"):
		b.Skip("run it with -bench Overload")
	case pgserver.Binaries() == "":
		b.Skip(pgserver.ErrNone)
	}
	for _, neck := range bottlenecks() {
		b.Run(neck.name, func(b *testing.B) {
			for _, c := range contenders() {
				isUsual := c.only == neck.name || (c.only == "" && c.remote == neck.remote)
				if !isUsual && !strings.Contains(pattern, c.name) {
					continue
				}
				b.Run(c.name, func(b *testing.B) {
					t := &trial{neck: neck, phase: phase, note: make([]byte, neck.note), loads: c.loads(), timeout: deadline, onset: onset}
					if c.untimed {
						t.timeout = cajun.DefaultCallTimeout
						t.onset = untimedOnset
					}
					t.system = c.start(b, startDatabase(b, neck))
					t.run(b)
				})
			}
		})
	}
}

// trial measures one system with one bottleneck.
type trial struct {
	system
	neck                  bottleneck
	loads                 []int
	onset, phase, timeout time.Duration
	note                  []byte
	ids                   atomic.Int64

	mu sync.Mutex
	// calls has all calls that have ended, for the audit.
	calls []call
}

func (t *trial) run(b *testing.B) {
	t.warmUp(b)
	before := t.capacity(b)
	calm := t.offer(stage{before / 2, t.phase / 3})
	normal := percentile(latencies(calm), 50)
	b.ReportMetric(milliseconds(normal), "normal-ms")
	for _, times := range t.loads {
		t.settle(b)
		t.peak(b)
		load := stage{before * float64(times), t.onset + t.phase}
		relief := stage{before / 2, t.phase}
		calls := t.offer(load, relief)
		t.settle(b)
		metrics := summarize(calls[:load.calls()], t.onset, load.length)
		metrics["goroutines"] = float64(t.peak(b))
		metrics["recovery-s"] = recovery(calls[load.calls():], relief.length, normal).Seconds()
		for unit, value := range metrics {
			b.ReportMetric(value, loadUnit(times, unit))
		}
		if testing.Verbose() {
			logErrors(b, times, calls)
		}
	}
	b.ReportMetric(before, "capacity-before/s")
	b.ReportMetric(t.capacity(b), "capacity-after/s")
	b.ReportMetric(t.onset.Seconds(), "onset-s")
	b.ReportMetric(t.phase.Seconds(), "phase-s")
	b.ReportMetric(0, "ns/op")
	wallets, err := t.stored(b.Context())
	if err == nil {
		err = audit(t.calls, wallets)
	}
	if err != nil {
		b.Error("audit: ", err)
	}
}

// loadUnit returns the name of a metric of one load.
func loadUnit(times int, unit string) string { return fmt.Sprintf("%02dx-%s", times, unit) }

// payment returns a new payment between two random wallets, or between two new ones.
func (t *trial) payment() (from string, p *benchv1.Payment) {
	p = &benchv1.Payment{Id: t.ids.Add(1), Note: t.note, Rounds: t.neck.rounds}
	if t.neck.cold {
		from, p.To = coldKey(2*p.Id), coldKey(2*p.Id+1)
		return from, p
	}
	payer := rand.IntN(warmWallets)
	p.To = fmt.Sprint((payer + 1 + rand.IntN(warmWallets-1)) % warmWallets)
	return fmt.Sprint(payer), p
}

// warmUp stores each warm wallet once. It also opens the connections and claims the shards.
func (t *trial) warmUp(b *testing.B) {
	total := warmWallets / 2
	if t.neck.cold {
		total = 256
	}
	_, err := drive(t.admitted(64), total, func(int) error {
		from, p := t.payment()
		if !t.neck.cold {
			from, p.To, p.Rounds = fmt.Sprint(2*p.Id-2), fmt.Sprint(2*p.Id-1), 0
		}
		ctx, cancel := context.WithTimeout(b.Context(), time.Minute)
		defer cancel()
		_, err := t.pay(ctx, from, p)
		t.record(call{id: p.Id, err: err})
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
}

// admitted returns how many of these callers can call without a pause, and are not refused by a fixed limit.
func (t *trial) admitted(callers int) int { return min(callers, cmp.Or(t.limit, callers)) }

func (t *trial) record(calls ...call) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.calls = append(t.calls, calls...)
}

// logErrors logs the first error of each fate.
func logErrors(b *testing.B, times int, calls []call) {
	for _, f := range []fate{refused, late, failed} {
		if i := slices.IndexFunc(calls, func(c call) bool { return c.fate() == f && c.err != nil }); i >= 0 {
			b.Logf("%d times, %s after %v: %v", times, f, calls[i].took.Round(time.Millisecond), calls[i].err)
		}
	}
}
