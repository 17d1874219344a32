package processes

import (
	"context"
	"fmt"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkBranches runs processes with one Step in each branch. The time of a branch must not grow with their number.
func BenchmarkBranches(b *testing.B) {
	harness.UseDefaultCollector(b)
	for _, n := range []int{100, 1000, 9000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			meta, store := memmeta.New(), memstate.New()
			defer meta.Close()
			defer store.Close()
			ended := make(chan error, 1)
			program := new(versionedOrders).host(1, 1, func(p *process) error {
				ended <- inNumberedBranches(p, n, func(p *process, name string) error {
					return p.Step(name, func(context.Context, string) error { return nil })
				})
				return nil
			})
			node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(store), program,
				harness.Quiet())
			if err != nil {
				b.Fatal(err)
			}
			defer node.Close()

			for b.Loop() {
				if err := versionedOrder(node, "a").Fulfil(b.Context(), new(wrappedString)); err != nil {
					b.Fatal(err)
				}
				if err := <-ended; err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*n), "µs/branch")
		})
	}
}
