package telemetry

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/metric"
)

var (
	commitTimes = Metric{"cajun.commit.duration", "s", Histogram, "Time of the transactions of the state store."}
	commitSizes = Metric{"cajun.commit.size", "{commit}", Histogram,
		"Commits of actors that shared a transaction of the state store."}
	commitFailures = Metric{"cajun.commit.failures", "{transaction}", Counter,
		"Transactions that the state store did not store because of an error, such as a timeout."}
)

// Recorder counts what one node does.
type Recorder struct {
	export  *exporter
	callers callers
	commits commits

	mu      sync.Mutex
	kinds   []*KindCounters
	sources []Source
}

// commits counts the transactions of the state store.
type commits struct {
	times, sizes histogram
	failed       atomic.Uint64
	// timed and sized pass the values to OpenTelemetry.
	timed, sized series
}

// New returns the recorder of a node. It also passes the values to OpenTelemetry, until Close. Without a provider, that
// is the global one.
func New(node string, provider metric.MeterProvider) *Recorder {
	e := newExporter(node, provider)
	r := &Recorder{export: e}
	r.commits.timed = e.series(&commitTimes, &durations)
	r.commits.sized = e.series(&commitSizes, &sizes)
	own := []*Metric{&commitFailures, &answers, &retries, &failures, &processes, &failedRuns}
	for i := range eventMetrics {
		own = append(own, &eventMetrics[i])
	}
	r.Observe(own, r.collect)
	return r
}

// Close stops passing values to OpenTelemetry.
func (r *Recorder) Close() error {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.export.close()
}

// Kind returns new counters for a kind that the node hosts.
func (r *Recorder) Kind(name string) *KindCounters {
	if r == nil {
		return nil
	}
	k := newKind(name, r.export)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.kinds = append(r.kinds, k)
	return k
}

// Caller returns the counters of the calls that this node makes to a method.
func (r *Recorder) Caller(kind, method string) *Caller {
	if r == nil {
		return nil
	}
	return r.callers.get(kind, method, r.export)
}

// Observe adds a source of values, with the metrics that it has.
func (r *Recorder) Observe(metrics []*Metric, s Source) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sources = append(r.sources, s)
	r.export.observe(metrics, s)
}

// Committed records a transaction of the state store with this number of commits. The error is nil if the store works.
func (r *Recorder) Committed(size int, took time.Duration, err error) {
	if r == nil {
		return
	}
	c := &r.commits
	if err != nil {
		c.failed.Add(1)
	}
	c.times.add(&durations, int64(took))
	c.sizes.add(&sizes, int64(size))
	c.timed.record(int64(took))
	c.sized.record(int64(size))
}

// hosted returns the kinds of the node.
func (r *Recorder) hosted() []*KindCounters {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.kinds)
}

// collect is the source of the recorder's own values.
func (r *Recorder) collect(yield func(Sample)) {
	c := &r.commits
	durations.read(&c.times).collect(&commitTimes, nil, yield)
	sizes.read(&c.sizes).collect(&commitSizes, nil, yield)
	yield(Sample{Metric: &commitFailures, Value: float64(c.failed.Load())})
	r.callers.collect(yield)
	for _, k := range r.hosted() {
		k.collect(yield)
	}
}

// Collect calls yield for each value of the node.
func (r *Recorder) Collect(yield func(Sample)) {
	if r == nil {
		return
	}
	r.mu.Lock()
	sources := slices.Clone(r.sources)
	r.mu.Unlock()
	for _, source := range sources {
		source(yield)
	}
}
