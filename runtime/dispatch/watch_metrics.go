package dispatch

import (
	"sync/atomic"

	"go.opentelemetry.io/otel/attribute"

	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

var (
	watchReaders = telemetry.Metric{Name: "cajun.watch.readers", Unit: "{watch}", Type: telemetry.Sum,
		Help: "Open watches of this node."}
	watchFeeds = telemetry.Metric{Name: "cajun.watch.feeds", Unit: "{feed}", Type: telemetry.Sum,
		Help: "Different calls that this node watches. Equal watches share a feed."}
	watchEvaluations = telemetry.Metric{Name: "cajun.watch.runs", Unit: "{run}", Type: telemetry.Counter,
		Help: "Evaluations of the feeds of this node, by result."}
	watchLocks = telemetry.Metric{Name: "cajun.watch.locks", Unit: "{run}", Type: telemetry.Counter,
		Help: "Evaluations that have locked their actors, because writers had spoiled the evaluations before."}
	watchPolls = telemetry.Metric{Name: "cajun.watch.polls", Unit: "{run}", Type: telemetry.Counter,
		Help: "Evaluations that have begun after a time, and not after a change."}
	watchReuses = telemetry.Metric{Name: "cajun.watch.reuses", Unit: "{call}", Type: telemetry.Counter,
		Help: "Calls of watched handlers on this node that have got the reply of another evaluation."}
)

// resultKey is the attribute with the result of an evaluation.
const resultKey = attribute.Key("cajun.watch.result")

// watchCounts has the counters of the watches of a node.
type watchCounts struct {
	counted, spoiled, failed atomic.Uint64
	locks, polls, reuses     atomic.Uint64
}

// add counts an evaluation.
func (c *watchCounts) add(eval actor.Evaluation, r actor.WatchResult) {
	switch {
	case r.Fail == nil:
		c.counted.Add(1)
	case r.Fail.Reason == rpc.Conflict:
		c.spoiled.Add(1)
	default:
		c.failed.Add(1)
	}
	if eval.Locks {
		c.locks.Add(1)
	}
}

// observeWatches registers the metrics of watches.
func (d *Dispatcher) observeWatches() {
	w := &d.watches
	c := &d.watches.counts
	all := []*telemetry.Metric{&watchReaders, &watchFeeds, &watchEvaluations, &watchLocks, &watchPolls, &watchReuses}
	d.Metrics.Observe(all, func(yield func(telemetry.Sample)) {
		count := func(m *telemetry.Metric, n *atomic.Uint64, attributes ...attribute.KeyValue) {
			yield(telemetry.Sample{Metric: m, Value: float64(n.Load()), Attributes: attributes})
		}
		w.mu.Lock()
		feeds := len(w.feeds)
		w.mu.Unlock()
		yield(telemetry.Sample{Metric: &watchReaders, Value: float64(w.readers.Load())})
		yield(telemetry.Sample{Metric: &watchFeeds, Value: float64(feeds)})
		count(&watchEvaluations, &c.counted, resultKey.String("counted"))
		count(&watchEvaluations, &c.spoiled, resultKey.String("spoiled"))
		count(&watchEvaluations, &c.failed, resultKey.String("failed"))
		count(&watchLocks, &c.locks)
		count(&watchPolls, &c.polls)
		count(&watchReuses, &c.reuses)
	})
}
