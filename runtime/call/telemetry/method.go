package telemetry

import (
	"runtime"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.45.0"

	"github.com/cajun-go/cajun/guarantee"
)

var (
	answers = Metric{"cajun.calls", "{call}", Counter,
		"Calls that the actors of this node have answered, by Connect code."}
	waits = Metric{"cajun.mailbox.duration", "s", Histogram, "Time of calls in the mailbox of their actor."}
	turns = Metric{"cajun.turn.duration", "s", Histogram, "Time of handlers with their commits."}
)

const (
	levels = int(guarantee.ExactlyOnce) + 1
	codes  = int(connect.CodeUnauthenticated) + 1
	// maxStripes bounds the memory of a method.
	maxStripes = 16
)

// MethodCounters counts the calls of a method on the node of its actors.
type MethodCounters struct {
	kind, name string
	// stripes divide the calls by the shards of their actors. So the processors rarely write to the same memory.
	stripes []stripe
	// failures counts the failed calls by level and Connect code.
	failures [levels][codes]atomic.Uint64
	// waited and taken pass the times to OpenTelemetry.
	waited, taken series
	// process is nil unless the method starts processes.
	process *ProcessCounters
}

// stripe has the counters of some of the shards.
type stripe struct {
	waited histogram
	// succeeded has the turns of successful calls by level, and failed has all others. So a successful call needs no
	// counter of its own.
	succeeded [levels]histogram
	failed    histogram
}

func newMethod(kind, name string, e *exporter) *MethodCounters {
	n := 1
	for n < runtime.GOMAXPROCS(0) && n < maxStripes {
		n *= 2
	}
	m := &MethodCounters{kind: kind, name: name, stripes: make([]stripe, n)}
	m.waited = e.series(&waits, &durations, m.attributes()...)
	m.taken = e.series(&turns, &durations, m.attributes()...)
	return m
}

func (m *MethodCounters) stripe(shard uint32) *stripe {
	return &m.stripes[int(shard)&(len(m.stripes)-1)]
}

// Begin records that a call begins after it has waited in the mailbox of an actor.
func (m *MethodCounters) Begin(shard uint32, waited time.Duration) {
	if m != nil {
		m.stripe(shard).waited.add(&durations, int64(max(0, waited)))
		m.waited.record(int64(max(0, waited)))
	}
}

// End records the answer to a call. The code is 0 for a success. The parameter took is the time of the handler and its
// commit.
func (m *MethodCounters) End(shard uint32, level guarantee.Level, code connect.Code, took time.Duration) {
	if m == nil {
		return
	}
	level = min(level, guarantee.ExactlyOnce)
	taken := &m.stripe(shard).succeeded[level]
	if code != 0 {
		m.failures[level][min(int(code), codes-1)].Add(1)
		taken = &m.stripe(shard).failed
	}
	taken.add(&durations, int64(max(0, took)))
	m.taken.record(int64(max(0, took)))
}

// attributes returns the attributes of the method, followed by others.
func (m *MethodCounters) attributes(others ...attribute.KeyValue) []attribute.KeyValue {
	return methodAttributes(m.kind, m.name, others...)
}

func methodAttributes(kind, name string, others ...attribute.KeyValue) []attribute.KeyValue {
	return append([]attribute.KeyValue{KindKey.String(kind), semconv.RPCMethod(kind + "/" + name)}, others...)
}

// calls returns the number of answered calls by level and code.
func (m *MethodCounters) calls() (calls [levels][codes]uint64) {
	for level := range calls {
		for code := range calls[level] {
			calls[level][code] = m.failures[level][code].Load()
		}
		for i := range m.stripes {
			for b := range m.stripes[i].succeeded[level].counts {
				calls[level][0] += m.stripes[i].succeeded[level].counts[b].Load()
			}
		}
	}
	return calls
}

// times returns the time of calls in the mailbox, and the time of turns.
func (m *MethodCounters) times() (waited, taken *Distribution) {
	var all, turns []*histogram
	for i := range m.stripes {
		s := &m.stripes[i]
		all = append(all, &s.waited)
		turns = append(turns, &s.failed)
		for level := range s.succeeded {
			turns = append(turns, &s.succeeded[level])
		}
	}
	return durations.read(all...), durations.read(turns...)
}

func (m *MethodCounters) collect(yield func(Sample)) {
	for level, byCode := range m.calls() {
		for code, n := range byCode {
			if n > 0 {
				yield(Sample{Metric: &answers, Value: float64(n), Attributes: m.attributes(
					deliveryKey.String(levelName(level)), semconv.RPCStatusCode(codeName(code)))})
			}
		}
	}
	waited, taken := m.times()
	waited.collect(&waits, m.attributes(), yield)
	taken.collect(&turns, m.attributes(), yield)
	m.process.collect(m, yield)
}

// codeName returns the name of a Connect code, with "ok" for success.
func codeName(code int) string {
	if code == 0 {
		return "ok"
	}
	return connect.Code(code).String()
}
