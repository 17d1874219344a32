package actor

import (
	"time"

	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"

	"github.com/cajun-go/cajun/internal/call/telemetry"
)

// This file counts the queues of a node's actors by method. Keys are no attributes, because there may be millions.

var (
	queueLength = telemetry.Metric{Name: "cajun.queue.length", Unit: "{element}", Type: telemetry.Sum,
		Help: "Elements in the queues of this node's actors."}
	queueOldest = telemetry.Metric{Name: "cajun.queue.oldest", Unit: "s", Type: telemetry.Gauge,
		Help: "Age of the oldest element in these queues."}
	queueRuns = telemetry.Metric{Name: "cajun.queue.runs", Unit: "{run}", Type: telemetry.Counter,
		Help: "Runs of elements of queues that have begun, with retries."}
	queuesBlocked = telemetry.Metric{Name: "cajun.queue.blocked", Unit: "{queue}", Type: telemetry.Sum,
		Help: "Queues that go on only after an operator has acted, or whose strict order holds them behind 10 failed runs."}
	queuesPaused = telemetry.Metric{Name: "cajun.queue.paused", Unit: "{queue}", Type: telemetry.Sum,
		Help: "Queues that are paused."}
)

// blockingAttempts is the number of failed runs from which a queue with strict order counts as blocked, although it tries again.
const blockingAttempts = 10

// queueLoad is what the queues of one method have.
type queueLoad struct {
	length, blocked, paused uint64
	oldest                  time.Duration
}

// observeQueues registers the values that are read from the queues.
func (n *node) observeQueues() {
	n.Metrics.Observe([]*telemetry.Metric{&queueLength, &queueOldest, &queueRuns, &queuesBlocked, &queuesPaused}, func(yield func(telemetry.Sample)) {
		for _, h := range n.Kinds {
			for name, l := range h.countQueues() {
				attributes := []attribute.KeyValue{telemetry.KindKey.String(h.spec.Name), semconv.RPCMethod(h.spec.Name + "/" + name)}
				add := func(m *telemetry.Metric, value float64) {
					yield(telemetry.Sample{Metric: m, Attributes: attributes, Value: value})
				}
				add(&queueLength, float64(l.length))
				add(&queueOldest, l.oldest.Seconds())
				add(&queuesBlocked, float64(l.blocked))
				add(&queuesPaused, float64(l.paused))
				if m := h.methods[name]; m != nil {
					add(&queueRuns, float64(m.queueRuns.Load()))
				}
			}
		}
	})
}

// countQueues returns the load of each method that declares a queue, or for which an earlier program has left one.
func (h *Hosted) countQueues() map[string]queueLoad {
	loads := make(map[string]queueLoad)
	for _, m := range h.queued {
		loads[m.spec.Name] = queueLoad{}
	}
	for s := range h.served {
		for _, q := range s.postedQueues() {
			name := q.Latest.GetMethod()
			if m := h.methods[name]; m != nil {
				name = m.spec.Name
			}
			l := loads[name]
			l.length, l.oldest = l.length+q.Latest.GetLength(), max(l.oldest, q.Age())
			if q.Latest.GetBlocked() || q.Latest.GetRules().GetStrictOrder() && q.Latest.GetAttempts() >= blockingAttempts {
				l.blocked++
			}
			if q.Latest.GetPaused() {
				l.paused++
			}
			loads[name] = l
		}
	}
	return loads
}
