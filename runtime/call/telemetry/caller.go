package telemetry

import (
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	semconv "go.opentelemetry.io/otel/semconv/v1.45.0"

	"github.com/cajun-go/cajun/guarantee"
)

var (
	remoteTimes = Metric{"cajun.remote.duration", "s", Histogram,
		"Time of successful calls from this node to actors on other nodes, with all retries."}
	failures = Metric{"cajun.call.failures", "{call}", Counter,
		"Calls from this node that have failed, by Connect code and outcome."}
	retries = Metric{"cajun.call.retries", "{attempt}", Counter,
		"Failed attempts of calls from this node that were followed by another attempt."}
)

const (
	outcomes = int(guarantee.Kept) + 1
	// maxCallers bounds the number of methods that a node counts its own calls of, because a client of a gateway may use
	// any name. All further methods count as one.
	maxCallers = 4096
)

// outcomeNames are the names of the outcomes in attributes.
var outcomeNames = [outcomes]string{guarantee.MaybeExecuted: "maybe_executed", guarantee.NotExecuted: "not_executed",
	guarantee.NotCommitted: "not_committed", guarantee.Answered: "answered", guarantee.Kept: "kept"}

// Caller counts the calls that this node makes to one method.
type Caller struct {
	kind, method string
	times        histogram
	retries      atomic.Uint64
	failures     [codes][outcomes]atomic.Uint64
	// returned passes the times to OpenTelemetry.
	returned series
}

// callers has the counters of the calls that a node makes.
type callers struct {
	mu       sync.Mutex
	byMethod map[[2]string]*Caller
	sorted   []*Caller // by creation
}

// get returns the counters of a method, which it creates if necessary.
func (cs *callers) get(kind, method string, e *exporter) *Caller {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	name := [2]string{kind, method}
	if _, known := cs.byMethod[name]; !known && len(cs.byMethod) >= maxCallers {
		name = [2]string{"other", "other"}
	}
	c := cs.byMethod[name]
	if c == nil {
		c = &Caller{kind: name[0], method: name[1],
			returned: e.series(&remoteTimes, &durations, methodAttributes(name[0], name[1])...)}
		if cs.byMethod == nil {
			cs.byMethod = make(map[[2]string]*Caller)
		}
		cs.byMethod[name] = c
		cs.sorted = append(cs.sorted, c)
	}
	return c
}

// collect calls yield for each value.
func (cs *callers) collect(yield func(Sample)) {
	cs.mu.Lock()
	all := cs.sorted[:len(cs.sorted):len(cs.sorted)]
	cs.mu.Unlock()
	for _, c := range all {
		c.collect(yield)
	}
}

// Returned records a successful call to an actor on another node.
func (c *Caller) Returned(took time.Duration) {
	if c != nil {
		c.times.add(&durations, int64(max(0, took)))
		c.returned.record(int64(took))
	}
}

// Retried records that an attempt has failed, and that another one follows.
func (c *Caller) Retried() {
	if c != nil {
		c.retries.Add(1)
	}
}

// Failed records a call that has failed.
func (c *Caller) Failed(code connect.Code, outcome guarantee.Outcome) {
	if c != nil {
		c.failures[min(int(code), codes-1)][min(int(outcome), outcomes-1)].Add(1)
	}
}

func (c *Caller) collect(yield func(Sample)) {
	attributes := methodAttributes(c.kind, c.method)
	durations.read(&c.times).collect(&remoteTimes, attributes, yield)
	yield(Sample{Metric: &retries, Attributes: attributes, Value: float64(c.retries.Load())})
	for code := range c.failures {
		for outcome := range c.failures[code] {
			if n := c.failures[code][outcome].Load(); n > 0 {
				yield(Sample{Metric: &failures, Value: float64(n), Attributes: methodAttributes(c.kind, c.method,
					semconv.RPCStatusCode(codeName(code)), outcomeKey.String(outcomeNames[outcome]))})
			}
		}
	}
}
