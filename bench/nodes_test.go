package bench

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkStartNodes starts many nodes at once in this process. It reports two times. The metric start-s is the time
// until each node is ready and knows all others, and stop-s is the time until all nodes are closed. The stores and the
// link are in memory, so the results show only the work of the nodes. Runs with more than 100 nodes take a long time.
// They are skipped unless the flag -bench contains StartNodes.
func BenchmarkStartNodes(b *testing.B) {
	named := strings.Contains(flag.Lookup("test.bench").Value.String(), "StartNodes")
	for _, count := range []int{30, 100, 300, 1000} {
		if count > 100 && !named {
			continue
		}
		b.Run(fmt.Sprintf("nodes=%d", count), func(b *testing.B) {
			b.Run("together", func(b *testing.B) { startAndStop(b, count, 16) })
			b.Run("in-turn", func(b *testing.B) { startAndStop(b, count, 1) })
		})
	}
}

// BenchmarkIdleNode reports what each of 30 nodes without actors takes, with its part of the stores.
func BenchmarkIdleNode(b *testing.B) {
	const count = 30
	bytes := heap()
	goroutines := runtime.NumGoroutine()
	nodes := startNodes(b, count, 16)
	time.Sleep(2 * time.Second) // The nodes connect to those that they watch.
	b.ReportMetric(float64(heap()-bytes)/count, "heap-B/node")
	b.ReportMetric(float64(runtime.NumGoroutine()-goroutines)/count, "goroutines/node")
	b.ReportMetric(0, "ns/op")
	each(count, 16, func(i int) { nodes[i].Close() })
}

// startAndStop starts and stops count nodes, with at most atOnce of them at the same time.
func startAndStop(b *testing.B, count, atOnce int) {
	var starting, stopping time.Duration
	cpu := cpuTime(b)
	for range b.N {
		began := time.Now()
		nodes := startNodes(b, count, atOnce)
		ready := time.Now()
		each(count, atOnce, func(i int) { nodes[i].Close() })
		starting += ready.Sub(began)
		stopping += time.Since(ready)
	}
	b.ReportMetric(starting.Seconds()/float64(b.N), "start-s")
	b.ReportMetric(stopping.Seconds()/float64(b.N), "stop-s")
	b.ReportMetric((cpuTime(b)-cpu).Seconds()/float64(b.N), "cpu-s")
	b.ReportMetric(0, "ns/op")
}

// each calls f for each number below count, with at most atOnce calls at the same time.
func each(count, atOnce int, f func(int)) {
	var all sync.WaitGroup
	var next atomic.Int64
	for range atOnce {
		all.Go(func() {
			for i := next.Add(1) - 1; i < int64(count); i = next.Add(1) - 1 {
				f(int(i))
			}
		})
	}
	all.Wait()
}

func startNodes(b *testing.B, count, atOnce int) []*cajun.Node {
	b.Helper()
	meta := memmeta.New()
	records := memstate.New()
	network := memlink.NewNetwork()
	b.Cleanup(func() {
		meta.Close()
		records.Close()
	})
	nodes := make([]*cajun.Node, count)
	errs := make([]error, count)
	each(count, atOnce, func(i int) {
		nodes[i], errs[i] = cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(records),
			cajun.WithTransport(network.Transport()), cajun.WithLogger(quiet()), hosts())
	})
	for _, err := range errs {
		if err != nil {
			b.Fatal(err)
		}
	}
	deadline := time.Now().Add(5 * time.Minute)
	each(count, atOnce, func(i int) {
		for !knowsAll(nodes[i], count) {
			if time.Now().After(deadline) {
				b.Errorf("node %s does not know all %d nodes after 5 minutes", nodes[i].Name(), count)
				return
			}
			time.Sleep(time.Millisecond)
		}
	})
	return nodes
}

// knowsAll reports whether a node is ready and sees count members that can host actors.
func knowsAll(n *cajun.Node, count int) bool {
	if n.Ready() != nil {
		return false
	}
	taking := 0
	for _, m := range n.Cluster().Members {
		if !m.Joining {
			taking++
		}
	}
	return taking == count
}
