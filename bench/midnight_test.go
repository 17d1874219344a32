package bench

import (
	"context"
	"flag"
	"fmt"
	"runtime/metrics"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// BenchmarkMidnight lets many timers become due at one time: one on each actor, and then all on few actors. A client makes calls meanwhile.
//
// No actor is in memory before. The timers are counted in tenths, and it reports the slowest and the fastest one. The heap is the highest
// live heap of the process. It includes the agendas, which have an entry for each actor with a timer. An actor has all its timers in memory.
func BenchmarkMidnight(b *testing.B) {
	timers := flag.Lookup("timers").Value.(flag.Getter).Get().(int)
	for _, actors := range []int{timers, 10} {
		b.Run(fmt.Sprint("actors=", actors), func(b *testing.B) {
			c := startCrowd(b, "Midnight")
			c.plan(timers, actors)
			c.jumpTo(c.midnight.Add(-time.Hour)) // all actors leave memory
			for _, node := range c.nodes {
				for engine.PartsOf(extend.Engine(node)).Actors().PassivateIdle() > 0 {
					time.Sleep(10 * time.Millisecond)
				}
			}
			stop := c.keepCalling()
			time.Sleep(time.Second)
			b.ReportMetric(percentile99(stop()), "p99-before-ms")
			b.ReportMetric(float64(heap())/(1<<20), "heap-before-MiB")
			stop = c.keepCalling()
			c.jumpTo(c.midnight)
			c.watchRush(int64(timers))
			b.ReportMetric(percentile99(stop()), "p99-ms")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// plan sets the timers.
func (c *crowd) plan(timers, actors int) {
	const perCall = 50
	calls := (timers/actors + perCall - 1) / perCall
	each(actors*calls, 256, func(i int) {
		actor := i % actors
		first := i / actors * perCall
		own := (timers + actors - 1 - actor) / actors
		r := &benchv1.Numbers{First: int64(first), End: int64(first + perCall)}
		if i/actors == calls-1 {
			r.End = int64(own)
		}
		if _, err := followerPid(c.nodes[i%len(c.nodes)], int64(actor)).Plan(c.b.Context(), r); err != nil {
			c.b.Error(err)
		}
	})
	if c.b.Failed() {
		c.b.FailNow()
	}
}

func (c *crowd) jumpTo(t time.Time) {
	for _, node := range c.nodes {
		c.check(engine.PartsOf(extend.Engine(node)).Actors().Clock.AdvanceTo(c.b.Context(), t.UnixNano()))
	}
}

// keepCalling calls one actor without timers every 10 ms. stop returns the durations of the calls.
func (c *crowd) keepCalling() (stop func() []time.Duration) {
	ctx, cancel := context.WithCancel(c.b.Context())
	var calling sync.WaitGroup
	var took []time.Duration
	calling.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			began := time.Now()
			if _, err := followerPid(c.nodes[len(took)%len(c.nodes)], -1).Touch(c.b.Context(), new(emptypb.Empty)); err != nil {
				c.b.Error(err)
			}
			took = append(took, time.Since(began))
		}
	})
	return func() []time.Duration {
		cancel()
		calling.Wait()
		return took
	}
}

func percentile99(took []time.Duration) (milliseconds float64) {
	slices.Sort(took)
	return took[len(took)*99/100].Seconds() * 1000
}

// watchRush waits for the calls of all timers. It reports their rate, that of the slowest and the fastest tenth of them, and the peak of
// the live heap.
func (c *crowd) watchRush(timers int64) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	peak := uint64(0)
	var rates []float64
	began := time.Now()
	since := time.Now()
	done := int64(0)
	for done < timers {
		time.Sleep(20 * time.Millisecond)
		metrics.Read(live)
		peak = max(peak, live[0].Value.Uint64())
		if now := c.raised.Load(); now*10/timers > done*10/timers {
			rates, since, done = append(rates, float64(now-done)/time.Since(since).Seconds()), time.Now(), now
		} else if time.Since(since) > 5*time.Minute {
			c.b.Fatalf("only %d timers have called", now)
		}
	}
	c.b.Logf("timers/s in each tenth: %.0f", rates)
	c.b.ReportMetric(float64(timers)/time.Since(began).Seconds(), "timers/s")
	c.b.ReportMetric(slices.Min(rates), "slowest-timers/s")
	c.b.ReportMetric(slices.Max(rates), "fastest-timers/s")
	c.b.ReportMetric(float64(peak)/(1<<20), "heap-MiB")
}
