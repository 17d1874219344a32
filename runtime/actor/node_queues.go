package actor

import (
	"time"

	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.45.0"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/feature/queue"
	"github.com/cajun-go/cajun/state"
)

// This file shows the queues of a node's actors to operators. Metrics count them by method and not by key, because there may be millions.

var (
	queueLength = telemetry.Metric{Name: "cajun.queue.length", Unit: "{element}", Type: telemetry.Sum,
		Help: "Elements in the queues of this node's actors."}
	queueOldest = telemetry.Metric{Name: "cajun.queue.oldest", Unit: "s", Type: telemetry.Gauge,
		Help: "Age of the oldest element in these queues."}
	queueRuns = telemetry.Metric{Name: "cajun.queue.runs", Unit: "{run}", Type: telemetry.Counter,
		Help: "Attempts of elements of queues that have begun, with retries."}
	queuesBlocked = telemetry.Metric{Name: "cajun.queue.blocked", Unit: "{queue}", Type: telemetry.Sum,
		Help: "Queues that go on only after an operator has acted, or whose strict order holds them behind 10 failed attempts."}
	queuesPaused = telemetry.Metric{Name: "cajun.queue.paused", Unit: "{queue}", Type: telemetry.Sum,
		Help: "Queues that are paused."}
)

// blockingAttempts is the number of failed attempts from which a queue with strict order counts as blocked, although it tries again.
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
					add(&queueRuns, float64(m.queue.Runs.Load()))
				}
			}
		}
	})
}

// countQueues returns the load of each method that declares a queue, or for which an earlier program has left one.
func (h *Hosted) countQueues() map[string]queueLoad {
	loads := make(map[string]queueLoad)
	for _, m := range h.declared {
		if m.queue.IsDeclared {
			loads[m.spec.Name] = queueLoad{}
		}
	}
	for s := range h.served {
		for _, q := range s.postedQueues() {
			name := q.Latest.GetMethod()
			if m := h.methods[name]; m != nil {
				name = m.spec.Name
			}
			l := loads[name]
			l.length += q.Latest.GetLength()
			l.oldest = max(l.oldest, q.Age())
			if q.Latest.GetBlocked() || (q.Latest.GetRules().GetStrictOrder() && q.Latest.GetAttempts() >= blockingAttempts) {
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

// Queues calls yield for each queue of the node's actors that has elements, or is paused or blocked, in no particular order. kind is
// the identity of the actor's kind.
func (in Inspector) Queues(yield func(kind string, q queue.Posted) bool) {
	for s := range in.shards {
		for _, q := range s.postedQueues() {
			if !yield(s.id.Kind, q) {
				return
			}
		}
	}
}

// postedQueues returns the latest statuses of the queues of the shard. One whose method no node has counts as blocked.
func (s *Shard) postedQueues() []queue.Posted {
	all := s.queues.All(s.node.Clock.Now())
	for i, q := range all {
		if method := q.Latest.GetMethod(); s.kind.methods[method] == nil && q.Latest.GetLength() > 0 && !s.node.hasMethod(s.id.Kind, method) {
			status := proto.CloneOf(q.Latest)
			status.Blocked = true
			status.Failing = 0
			status.NextNanos = 0
			status.Reason = "no node has this method: start a program that has it, or clear the queue"
			all[i].Latest = status
		}
	}
	return all
}

// QueuesAtWork returns the actors with a process of a queue that runs now, for tests. The store does not show such a process as due while
// its queue lets no further attempt begin.
func (sys *System) QueuesAtWork() (actors []state.Actor) {
	for _, k := range sys.Kinds {
		if !k.HasQueues() {
			continue
		}
		for s := range k.served {
			for _, key := range s.processes.AtWork() {
				actors = append(actors, state.Actor{Shard: s.id, Key: key})
			}
		}
	}
	return actors
}
