package telemetry

import (
	"strings"

	"go.opentelemetry.io/otel/attribute"

	"github.com/cajun-go/cajun/guarantee"
)

// Type is the type of a metric.
type Type uint8

// The types of metrics. A Sum is a value that can fall, and whose sum over all nodes is meaningful.
const (
	Counter Type = iota + 1
	Sum
	Gauge
	Histogram
)

// Metric describes a metric. Name and Unit follow OpenTelemetry, and the names for Prometheus follow from them.
type Metric struct {
	Name, Unit string
	Type       Type
	Help       string
}

// Sample is a value of a metric.
type Sample struct {
	*Metric
	Attributes []attribute.KeyValue
	Value      float64
	// Distribution is set for a Histogram.
	Distribution *Distribution
}

// collect calls yield with the distribution, unless it is empty. A cluster has many methods, and each histogram has
// many time series.
func (d *Distribution) collect(m *Metric, attributes []attribute.KeyValue, yield func(Sample)) {
	if d.Total() > 0 {
		yield(Sample{Metric: m, Attributes: attributes, Distribution: d})
	}
}

// Source calls yield for each value that a part of the node has now. It must not block.
type Source func(yield func(Sample))

// The keys of attributes. The keys of actors are never attributes, because each would become a time series.
const (
	KindKey     = attribute.Key("cajun.kind")
	deliveryKey = attribute.Key("cajun.delivery")
	outcomeKey  = attribute.Key("cajun.outcome")
)

// levelName returns the name of a delivery level in attributes.
func levelName(level int) string { return strings.ToLower(guarantee.Level(level).String()) }
