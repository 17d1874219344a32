package telemetry

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/attribute"
)

// Event is something that happens to the actors of a kind less often than calls.
type Event uint8

// The events.
const (
	// Activation and Passivation are the ways of an actor into memory and out of it.
	Activation Event = iota
	Passivation
	// Repeat is a repeated call that got the result of an earlier attempt.
	Repeat
	// Retry is a turn that was undone and runs again, because its transaction was in the way of another one.
	Retry
	// DeadLetter is a stored message or timer whose handler has failed again and again.
	DeadLetter
	// Panic is a panic of a handler.
	Panic
	// Eviction is an actor that leaves memory because of the limit. Loss is such an actor without a state.
	Eviction
	Loss
	// NoRoom is a call that is refused because the memory is full.
	NoRoom
	// Stuck is code that blocks its actor after its deadline. Abandonment is such code without which the actor has continued.
	Stuck
	Abandonment
	// Dropped is a one-way call at AT_MOST_ONCE whose caller has got nil, and that no node runs.
	Dropped
	events
)

// eventMetrics are the metrics of the events.
var eventMetrics = [events]Metric{
	Activation:  {"cajun.activations", "{actor}", Counter, "Actors that have entered memory."},
	Passivation: {"cajun.passivations", "{actor}", Counter, "Actors that have left memory."},
	Repeat: {"cajun.call.repeats", "{call}", Counter,
		"Repeated calls that got the result of an earlier attempt."},
	Retry: {"cajun.turn.retries", "{turn}", Counter,
		"Turns that were undone because of another transaction, and ran again."},
	DeadLetter: {"cajun.dead_letters", "{message}", Counter, "Stored messages and timers that became dead letters."},
	Panic:      {"cajun.panics", "{turn}", Counter, "Handlers that have panicked."},
	Eviction:   {"cajun.memory.evictions", "{actor}", Counter, "Actors that have left memory because of its limit, and lost nothing."},
	Loss:       {"cajun.memory.losses", "{actor}", Counter, "Actors without a state that have left memory because of its limit."},
	NoRoom:     {"cajun.memory.refusals", "{call}", Counter, "Calls that were refused because their actors had no room in memory."},
	Stuck:      {"cajun.handlers.stuck", "{turn}", Counter, "Handlers and hooks that still ran 5 s after their deadline."},
	Abandonment: {"cajun.handlers.abandoned", "{turn}", Counter,
		"Stuck handlers and hooks that the node has abandoned."},
	Dropped: {"cajun.calls.dropped", "{call}", Counter, "One-way calls at AT_MOST_ONCE that were sent, and dropped without being executed."},
}

var timerDelays = Metric{"cajun.timer.delay", "s", Histogram, "Time between the due time of a timer and its handler."}

// KindCounters counts the events of the actors of one kind on this node.
type KindCounters struct {
	name   string
	export *exporter
	counts [events]atomic.Uint64
	delays histogram
	// delayed passes the delays to OpenTelemetry.
	delayed series

	mu      sync.Mutex
	methods []*MethodCounters
}

func newKind(name string, e *exporter) *KindCounters {
	return &KindCounters{name: name, export: e, delayed: e.series(&timerDelays, &durations, KindKey.String(name))}
}

// Method returns new counters for a method.
func (k *KindCounters) Method(name string) *MethodCounters {
	if k == nil {
		return nil
	}
	m := newMethod(k.name, name, k.export)
	k.mu.Lock()
	defer k.mu.Unlock()
	k.methods = append(k.methods, m)
	return m
}

// Count counts an event.
func (k *KindCounters) Count(e Event) { k.Add(e, 1) }

// Add counts n events.
func (k *KindCounters) Add(e Event, n int) {
	if k != nil {
		k.counts[e].Add(uint64(n))
	}
}

// TimerFired records how late the handler of a timer runs.
func (k *KindCounters) TimerFired(late time.Duration) {
	if k != nil {
		k.delays.add(&durations, int64(max(0, late)))
		k.delayed.record(int64(max(0, late)))
	}
}

// all returns the methods in the order of their creation.
func (k *KindCounters) all() []*MethodCounters {
	k.mu.Lock()
	defer k.mu.Unlock()
	return slices.Clone(k.methods)
}

func (k *KindCounters) collect(yield func(Sample)) {
	attributes := []attribute.KeyValue{KindKey.String(k.name)}
	for e := range k.counts {
		yield(Sample{Metric: &eventMetrics[e], Attributes: attributes, Value: float64(k.counts[e].Load())})
	}
	durations.read(&k.delays).collect(&timerDelays, attributes, yield)
	for _, m := range k.all() {
		m.collect(yield)
	}
}
