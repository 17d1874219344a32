package nodes

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric/noop"
	sdk "go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// recordCalls records two successful calls and a failed one.
func recordCalls(r *telemetry.Recorder) {
	m := r.Kind("bank.v1.Account").Method("Pay")
	m.Begin(7, 0)
	m.End(7, guarantee.ExactlyOnce, 0, 3*time.Millisecond)
	m.Begin(8, 20*time.Microsecond)
	m.End(8, guarantee.ExactlyOnce, 0, 40*time.Second)
	m.Begin(9, time.Second)
	m.End(9, guarantee.AtMostOnce, connect.CodeNotFound, time.Millisecond)
}

func TestRecorderStatistics(t *testing.T) {
	r := telemetry.New("n", noop.NewMeterProvider())
	recordCalls(r)
	all := r.Statistics("node-1")
	if len(all) != 1 {
		t.Fatalf("%d methods, want 1", len(all))
	}
	s := all[0]
	if s.GetNode() != "node-1" || s.GetKind() != "bank.v1.Account" || s.GetMethod() != "Pay" {
		t.Errorf("unexpected names: %v", s)
	}
	if c := s.GetCalls(); len(c) != 2 || c["ok"] != 2 || c["not_found"] != 1 {
		t.Errorf("calls: %v", c)
	}
	took := s.GetTook()
	if len(took.GetCounts()) != len(took.GetLimits())+1 || !slices.IsSorted(took.GetLimits()) {
		t.Fatalf("%d limits and %d counts", len(took.GetLimits()), len(took.GetCounts()))
	}
	if took.GetSumSeconds() != 40.004 || took.GetCounts()[len(took.GetLimits())] != 1 {
		t.Errorf("took: %v", took)
	}
	at := func(limit float64) int { return slices.Index(took.GetLimits(), limit) }
	if took.GetCounts()[at(0.001)] != 1 || took.GetCounts()[at(0.005)] != 1 {
		t.Errorf("the limit of a bucket does not belong to it: %v", took)
	}
	if w := s.GetWaited(); w.GetCounts()[0] != 1 || w.GetCounts()[1] != 1 || w.GetCounts()[at(1)] != 1 {
		t.Errorf("waited: %v", w)
	}
}

func TestPrometheusText(t *testing.T) {
	r := telemetry.New("n", noop.NewMeterProvider())
	recordCalls(r)
	r.Committed(3, time.Millisecond, errors.New("refused"))
	r.Caller("bank.v1.Account", "Pay").Failed(connect.CodeUnavailable, guarantee.NotExecuted)
	odd := telemetry.Metric{Name: "cajun.odd", Unit: "By", Type: telemetry.Sum, Help: "Two\nlines."}
	r.Observe([]*telemetry.Metric{&odd}, func(yield func(telemetry.Sample)) {
		yield(telemetry.Sample{Metric: &odd, Value: 0.5, Attributes: []attribute.KeyValue{attribute.String("a.b", "x\"\\\n")}})
	})
	var text strings.Builder
	if err := r.WritePrometheus(&text); err != nil {
		t.Fatal(err)
	}
	const method = `{cajun_kind="bank.v1.Account",rpc_method="bank.v1.Account/Pay"`
	for _, want := range []string{
		"# TYPE cajun_calls_total counter\n",
		"cajun_calls_total" + method + `,cajun_delivery="exactly_once",rpc_status_code="ok"} 2` + "\n",
		"cajun_calls_total" + method + `,cajun_delivery="at_most_once",rpc_status_code="not_found"} 1` + "\n",
		"cajun_turn_duration_seconds_bucket" + method + `,le="0.005"} 2` + "\n",
		"cajun_turn_duration_seconds_bucket" + method + `,le="+Inf"} 3` + "\n",
		"cajun_turn_duration_seconds_sum" + method + "} 40.004\n",
		"cajun_turn_duration_seconds_count" + method + "} 3\n",
		`cajun_commit_size_bucket{le="4"} 1` + "\n",
		"cajun_commit_failures_total 1\n",
		"cajun_call_failures_total" + method + `,rpc_status_code="unavailable",cajun_outcome="not_executed"} 1` + "\n",
		"# HELP cajun_odd_bytes Two\\nlines.\n# TYPE cajun_odd_bytes gauge\n" + `cajun_odd_bytes{a_b="x\"\\\n"} 0.5` + "\n",
	} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("the text has no %q:\n%s", want, text.String())
		}
	}
}

// TestOpenTelemetry checks that the readers of a provider get the same values.
func TestOpenTelemetry(t *testing.T) {
	reader := sdk.NewManualReader()
	r := telemetry.New("n", sdk.NewMeterProvider(sdk.WithReader(reader)))
	recordCalls(r)
	kind := r.Kind("orders")
	process := kind.Method("Ship").Process(kind)
	process.Failed()
	process.Step(time.Second)
	kind.TimerFired(time.Second)
	caller := r.Caller("orders", "Ship")
	caller.Returned(time.Second)
	caller.Retried()
	caller.Failed(connect.CodeInternal, guarantee.Answered)
	r.Committed(1, time.Second, nil)
	read := func() map[string]metricdata.Aggregation {
		var all metricdata.ResourceMetrics
		if err := reader.Collect(t.Context(), &all); err != nil {
			t.Fatal(err)
		}
		byName := make(map[string]metricdata.Aggregation)
		for _, s := range all.ScopeMetrics {
			for _, m := range s.Metrics {
				byName[m.Name] = m.Data
			}
		}
		return byName
	}
	got := read()
	r.Collect(func(s telemetry.Sample) {
		if got[s.Metric.Name] == nil {
			t.Errorf("only Prometheus gets %s", s.Metric.Name)
		}
	})
	calls, _ := got["cajun.calls"].(metricdata.Sum[float64])
	total := 0.0
	for _, p := range calls.DataPoints {
		total += p.Value
	}
	if total != 3 || !calls.IsMonotonic {
		t.Errorf("calls: %+v", calls)
	}
	turns, _ := got["cajun.turn.duration"].(metricdata.Histogram[float64])
	if len(turns.DataPoints) != 1 || turns.DataPoints[0].Count != 3 || turns.DataPoints[0].Sum != 40.004 {
		t.Errorf("turns: %+v", turns)
	}
	if err := r.Close(); err != nil {
		t.Fatal(err)
	}
	if left, ok := read()["cajun.calls"]; ok {
		t.Errorf("a closed recorder still reports its calls: %+v", left)
	}
}

// TestRecorderOff checks that everything works without a recorder.
func TestRecorderOff(t *testing.T) {
	var r *telemetry.Recorder
	recordCalls(r)
	r.Kind("k").Count(telemetry.Panic)
	r.Kind("k").TimerFired(time.Second)
	r.Caller("k", "m").Returned(time.Second)
	r.Caller("k", "m").Retried()
	r.Caller("k", "m").Failed(connect.CodeInternal, guarantee.Answered)
	r.Committed(1, time.Second, nil)
	r.Observe(nil, nil)
	var text strings.Builder
	if err := errors.Join(r.WritePrometheus(&text), r.Close()); err != nil || text.Len() > 0 || r.Statistics("n") != nil {
		t.Errorf("error %v, text %q", err, text.String())
	}
}

func BenchmarkRecordedCall(b *testing.B) {
	harness.UseDefaultCollector(b)
	m := telemetry.New("n", nil).Kind("k").Method("m")
	b.Run("at once", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			m.Begin(1, 0)
			m.End(1, guarantee.AtMostOnce, 0, time.Microsecond)
		}
	})
	b.Run("queued", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			m.Begin(1, 60*time.Microsecond)
			m.End(1, guarantee.AtMostOnce, 0, 60*time.Microsecond)
		}
	})
	b.Run("parallel", func(b *testing.B) {
		b.RunParallel(func(p *testing.PB) {
			for p.Next() {
				m.Begin(1, 60*time.Microsecond)
				m.End(1, guarantee.AtMostOnce, 0, 60*time.Microsecond)
			}
		})
	})
	var none *telemetry.Recorder
	off := none.Kind("k").Method("m")
	b.Run("off", func(b *testing.B) {
		for b.Loop() {
			off.Begin(1, time.Microsecond)
			off.End(1, guarantee.AtMostOnce, 0, time.Microsecond)
		}
	})
}
