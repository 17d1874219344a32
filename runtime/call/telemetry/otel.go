package telemetry

import (
	"context"
	"errors"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
)

// scope is the name of the instrumentation scope of all metrics and spans.
const scope = "github.com/cajun-go/cajun"

// exporter passes the values of a Recorder to OpenTelemetry. Its readers ask for counters and gauges. Histograms have
// no such form, so each value of them is recorded at once if there is a reader.
type exporter struct {
	meter metric.Meter
	// registered are the registrations of the sources. errs are the errors of the provider. The Recorder's mutex guards
	// both.
	registered []metric.Registration
	errs       []error
}

// newExporter returns an exporter. Several nodes of a process have different scopes, so that their values stay apart.
func newExporter(node string, provider metric.MeterProvider) *exporter {
	if provider == nil {
		provider = otel.GetMeterProvider()
	}
	name := metric.WithInstrumentationAttributes(attribute.String("cajun.node", node))
	return &exporter{meter: provider.Meter(scope, name)}
}

// observe lets the readers of OpenTelemetry ask a source for the values of its metrics.
func (e *exporter) observe(metrics []*Metric, s Source) {
	instruments := make(map[*Metric]metric.Float64Observable)
	var all []metric.Observable
	for _, m := range metrics {
		description := metric.WithDescription(m.Help)
		unit := metric.WithUnit(m.Unit)
		var i metric.Float64Observable
		var err error
		switch m.Type {
		case Counter:
			i, err = e.meter.Float64ObservableCounter(m.Name, description, unit)
		case Sum:
			i, err = e.meter.Float64ObservableUpDownCounter(m.Name, description, unit)
		case Gauge:
			i, err = e.meter.Float64ObservableGauge(m.Name, description, unit)
		case Histogram:
			continue
		}
		if err != nil {
			e.errs = append(e.errs, err)
			continue
		}
		instruments[m] = i
		all = append(all, i)
	}
	r, err := e.meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		s(func(v Sample) {
			if i := instruments[v.Metric]; i != nil {
				o.ObserveFloat64(i, v.Value, metric.WithAttributes(v.Attributes...))
			}
		})
		return nil
	}, all...)
	if err != nil {
		e.errs = append(e.errs, err)
		return
	}
	e.registered = append(e.registered, r)
}

// series returns a series of values of a histogram.
func (e *exporter) series(m *Metric, s *scale, attributes ...attribute.KeyValue) series {
	h, err := e.meter.Float64Histogram(m.Name, metric.WithDescription(m.Help), metric.WithUnit(m.Unit),
		metric.WithExplicitBucketBoundaries(s.bounds()...))
	if err != nil {
		return series{}
	}
	set := metric.WithAttributeSet(attribute.NewSet(attributes...))
	return series{to: h, scale: s, options: []metric.RecordOption{set}}
}

// close ends the registrations.
func (e *exporter) close() error {
	for _, r := range e.registered {
		e.errs = append(e.errs, r.Unregister())
	}
	return errors.Join(e.errs...)
}

// series passes the values of one series of a histogram to OpenTelemetry.
type series struct {
	to      metric.Float64Histogram
	scale   *scale
	options []metric.RecordOption
}

// record records a value if a reader of OpenTelemetry wants it.
func (s *series) record(value int64) {
	if s.to == nil {
		return
	}
	if ctx := context.Background(); s.to.Enabled(ctx) {
		s.to.Record(ctx, s.scale.output(value), s.options...)
	}
}
