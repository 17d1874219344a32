package bench

import (
	"context"
	"fmt"
	"runtime"
	"testing"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
)

// BenchmarkWidthDrain hands off 10 actors of each type to a node that has just joined. The figures are per type, for both nodes.
func BenchmarkWidthDrain(b *testing.B) {
	for _, types := range []int{20, 200} {
		b.Run(fmt.Sprint("types=", types), func(b *testing.B) {
			var allocated, cpu float64
			for b.Loop() {
				cluster := startTypes(b, types)

				var before, after runtime.MemStats
				runtime.ReadMemStats(&before)
				began := cpuTime(b)
				if err := cluster.Node(0).Drain(b.Context()); err != nil {
					b.Fatal(err)
				}
				cpu += float64(cpuTime(b) - began)
				runtime.ReadMemStats(&after)
				allocated += float64(after.TotalAlloc - before.TotalAlloc)
			}
			b.ReportMetric(allocated/float64(b.N*types), "B/type")
			b.ReportMetric(cpu/float64(b.N*types), "cpu-ns/type")
		})
	}
}

// startTypes starts a node, calls its actors, and then starts a second node.
func startTypes(b *testing.B, types int) *cajuntest.Cluster {
	type (
		none = *emptypb.Empty
		idle struct{}
	)
	var kinds []*cajun.Kind
	var pings []*cajun.Method[none, none]
	hosts := []cajun.Option{cajun.WithLogger(quiet())}
	for i := range types {
		kind := &cajun.Kind{Name: fmt.Sprint("bench.v1.Type", i)}
		ping := cajun.NewMethod[none, none](kind, "Ping", cajun.MethodOptions{})
		kinds = append(kinds, kind)
		pings = append(pings, ping)
		hosts = append(hosts, cajun.Host(kind, func(*cajun.Self) (*idle, error) { return new(idle), nil },
			cajun.Handle(ping, func(_ *idle, _ context.Context, req none) (none, error) { return req, nil })))
	}

	cluster := cajuntest.Start(b, 1, hosts...)
	for i, kind := range kinds {
		for key := range 10 {
			if _, err := pings[i].Call(b.Context(), cajun.NewPid(cluster.Node(0), kind, fmt.Sprint(key)), new(emptypb.Empty)); err != nil {
				b.Fatal(err)
			}
		}
	}
	cluster.Add()
	return cluster
}
