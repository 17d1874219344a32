package bench

import (
	"context"
	"fmt"
	"slices"
	"testing"

	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// roundCalls is the number of calls of each side in a round of BenchmarkTelemetry.
const roundCalls = 5_000

// BenchmarkTelemetry compares remote calls with and without telemetry. Each round measures both sides one after the
// other. The result is the median of the quotients of their CPU time, which other processes hardly affect.
func BenchmarkTelemetry(b *testing.B) {
	tracer := cajun.WithTracerProvider(sdk.NewTracerProvider())
	inTrace := func(flags trace.TraceFlags) context.Context {
		return trace.ContextWithSpanContext(context.Background(), trace.NewSpanContext(trace.SpanContextConfig{
			TraceID: trace.TraceID{1}, SpanID: trace.SpanID{1}, TraceFlags: flags}))
	}
	off := cajun.WithoutMetrics()
	for _, c := range []struct {
		name string
		with cajun.Option
		ctx  context.Context
	}{
		{"nothing", off, inTrace(0)}, // shows the error of the measurement
		{"metrics", cajun.Options(), inTrace(0)},
		{"unsampled", tracer, inTrace(0)},
		{"sampled", tracer, inTrace(trace.FlagsSampled)},
	} {
		for _, callers := range []int{1, 64} {
			b.Run(c.name+"/"+name(callers), func(b *testing.B) {
				without := dialPair(b, c.ctx, off)
				with := dialPair(b, c.ctx, c.with)
				measure := func(call func(int) error) float64 {
					before := cpuTime(b)
					if _, err := drive(callers, roundCalls, call); err != nil {
						b.Fatal(err)
					}
					return float64(cpuTime(b) - before)
				}
				measure(without)
				measure(with)
				var quotients []float64
				for b.Loop() {
					if len(quotients)%2 == 0 { // neither side is always the first
						first := measure(without)
						quotients = append(quotients, measure(with)/first)
					} else {
						first := measure(with)
						quotients = append(quotients, first/measure(without))
					}
				}
				slices.Sort(quotients)
				b.ReportMetric(100*(quotients[len(quotients)/2]-1), "%more-cpu")
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}

// dialPair starts two nodes, which exchange calls over TCP, and returns a call from one to the other.
func dialPair(b *testing.B, ctx context.Context, opts ...cajun.Option) func(caller int) error {
	b.Helper()
	meta := memmeta.New()
	b.Cleanup(func() { meta.Close() })
	start := func(role cajun.Option) *cajun.Node {
		node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithLogger(quiet()), role,
			cajun.Options(opts...))
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { node.Close() })
		return node
	}
	start(benchv1cajun.HostEcho(func(*cajun.Self) (echo, error) { return echo{}, nil }))
	client := start(cajun.WithClientOnly())
	pids := make([]benchv1cajun.EchoPid, maxCallers)
	for i := range pids {
		pids[i] = benchv1cajun.NewEchoPid(client, fmt.Sprint("actor-", i))
	}
	req := &benchv1.EchoRequest{Payload: make([]byte, 32)}
	return func(caller int) error {
		_, err := pids[caller].Echo(ctx, req)
		return err
	}
}
