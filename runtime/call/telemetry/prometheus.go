package telemetry

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.opentelemetry.io/otel/attribute"
)

// ContentType is the content type of the text that WritePrometheus writes.
const ContentType = "text/plain; version=0.0.4; charset=utf-8"

// WritePrometheus writes all values in the text format of Prometheus. The names are those that OpenTelemetry's
// exporters give the same metrics, so dashboards work with both.
func (r *Recorder) WritePrometheus(w io.Writer) error {
	byName := make(map[string][]Sample)
	r.Collect(func(s Sample) {
		name := s.prometheusName()
		byName[name] = append(byName[name], s)
	})
	out := bufio.NewWriter(w) // it keeps the first error
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		all := byName[name]
		fmt.Fprintf(out, "# HELP %s %s\n# TYPE %s %s\n", name, helpEscaper.Replace(all[0].Help), name, all[0].Type.prometheus())
		for _, s := range all {
			s.write(out, name)
		}
	}
	return out.Flush()
}

// prometheus returns the name of the type in the text format.
func (t Type) prometheus() string {
	switch t {
	case Counter:
		return "counter"
	case Histogram:
		return "histogram"
	case Sum, Gauge:
	}
	return "gauge"
}

// prometheusName returns the name of the metric for Prometheus. It has the unit, and ends with _total for a counter.
func (m *Metric) prometheusName() string {
	name := strings.ReplaceAll(m.Name, ".", "_")
	switch m.Unit {
	case "s":
		name += "_seconds"
	case "By":
		name += "_bytes"
	}
	if m.Type == Counter {
		name += "_total"
	}
	return name
}

func (s *Sample) write(w *bufio.Writer, name string) {
	labels := labelsOf(s.Attributes)
	if s.Distribution == nil {
		writeSample(w, name, labels, s.Value)
		return
	}
	d := s.Distribution
	total := uint64(0)
	for i, n := range d.Counts {
		limit := "+Inf"
		if i < len(d.Limits) {
			limit = formatFloat(d.Limits[i])
		}
		total += n
		writeSample(w, name+"_bucket", append(labels[:len(labels):len(labels)], `le="`+limit+`"`), float64(total))
	}
	writeSample(w, name+"_sum", labels, d.Sum)
	writeSample(w, name+"_count", labels, float64(total))
}

func writeSample(w *bufio.Writer, name string, labels []string, value float64) {
	if len(labels) > 0 {
		name += "{" + strings.Join(labels, ",") + "}"
	}
	fmt.Fprintln(w, name, formatFloat(value))
}

func formatFloat(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }

// helpEscaper and valueEscaper escape texts as the text format demands.
var (
	helpEscaper  = strings.NewReplacer(`\`, `\\`, "\n", `\n`)
	valueEscaper = strings.NewReplacer(`\`, `\\`, "\n", `\n`, `"`, `\"`)
)

// labelsOf returns the attributes in the form name="value".
func labelsOf(attributes []attribute.KeyValue) []string {
	labels := make([]string, len(attributes))
	for i, a := range attributes {
		labels[i] = strings.ReplaceAll(string(a.Key), ".", "_") + `="` + valueEscaper.Replace(a.Value.String()) + `"`
	}
	return labels
}
