package actor

import (
	"context"
	"errors"
	"time"

	"go.opentelemetry.io/otel/attribute"

	"github.com/cajun-go/cajun/runtime/telemetry"
	"github.com/cajun-go/cajun/state"
)

// measuredStore records the commits of a state store.
type measuredStore struct {
	state.Store
	metrics *telemetry.Recorder
}

// measured returns a store that records its commits. Without a recorder, it returns s.
func measured(s state.Store, r *telemetry.Recorder) state.Store {
	if r == nil {
		return s
	}
	return measuredStore{s, r}
}

// Commit implements state.Store.
func (s measuredStore) Commit(ctx context.Context, commits []state.Commit) error {
	began := time.Now()
	err := s.Store.Commit(ctx, commits)
	failure := err
	if errors.As(err, new(*state.FencedError)) || errors.As(err, new(*state.ConflictError)) {
		failure = nil // the store works: another transaction or another owner was first
	}
	s.metrics.Committed(len(commits), time.Since(began), failure)
	return err
}

var (
	actorsInMemory = telemetry.Metric{Name: "cajun.actors", Unit: "{actor}", Type: telemetry.Sum,
		Help: "Actors in the memory of this node."}
	shardsServed = telemetry.Metric{Name: "cajun.shards", Unit: "{shard}", Type: telemetry.Sum,
		Help: "Shards that this node serves."}
	callsWaiting = telemetry.Metric{Name: "cajun.mailbox.calls", Unit: "{call}", Type: telemetry.Sum,
		Help: "Calls that wait in the mailboxes of actors."}
	longestWait = telemetry.Metric{Name: "cajun.mailbox.oldest", Unit: "s", Type: telemetry.Gauge,
		Help: "Time since the arrival of the call that waits longest in a mailbox."}
	undelivered = telemetry.Metric{Name: "cajun.messages.undelivered", Unit: "{message}", Type: telemetry.Sum,
		Help: "Stored messages of this node's actors that are not delivered yet."}
	scheduled = telemetry.Metric{Name: "cajun.agenda.actors", Unit: "{actor}", Type: telemetry.Sum,
		Help: "Actors that will be loaded for a timer or for the retry of a message."}
	overdue = telemetry.Metric{Name: "cajun.agenda.delay", Unit: "s", Type: telemetry.Gauge,
		Help: "Time since the earliest timer or retry was due that has not begun."}
	streamsSent = telemetry.Metric{Name: "cajun.streams", Unit: "{stream}", Type: telemetry.Sum,
		Help: "Open streams that actors of this node send."}
)

// observe registers the values that are read from the actors.
func observe(sys *System) {
	sys.Metrics.Observe([]*telemetry.Metric{&actorsInMemory, &shardsServed, &callsWaiting, &longestWait, &undelivered,
		&scheduled, &overdue, &streamsSent}, func(yield func(telemetry.Sample)) {
		for _, h := range sys.hosted {
			h.count().collect(h.spec.Name, yield)
		}
		yield(telemetry.Sample{Metric: &streamsSent, Value: float64(sys.Streams())})
	})
}

func (l Load) collect(kind string, yield func(telemetry.Sample)) {
	attributes := []attribute.KeyValue{telemetry.KindKey.String(kind)}
	add := func(m *telemetry.Metric, value float64) {
		yield(telemetry.Sample{Metric: m, Attributes: attributes, Value: value})
	}
	add(&shardsServed, float64(l.Shards))
	add(&actorsInMemory, float64(l.Actors))
	add(&callsWaiting, float64(l.Queued))
	add(&longestWait, l.longestWait.Seconds())
	add(&undelivered, float64(l.undelivered))
	add(&scheduled, float64(l.scheduled))
	add(&overdue, l.overdue.Seconds())
}

// count returns the number of actors in the agenda, and how late the first one is.
func (g *agenda) count() (actors int, late time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.queue) > 0 && !g.stopped {
		late = max(0, -g.clock.Until(g.queue[0].at))
	}
	return len(g.queue), late
}
