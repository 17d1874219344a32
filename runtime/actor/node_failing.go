package actor

import (
	"time"

	"go.opentelemetry.io/otel/attribute"

	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// This file shows stored work that keeps failing, and stopped workflows, in the log and in metrics. They fail no call, and may not become
// dead letters for a day. outbox.Failing.IsLasting decides what counts.

const (
	// failingPause is the time between two warnings about the same method.
	failingPause = 5 * time.Minute
	// maxFailingWarnings bounds the warnings of one scan. The others follow in later scans.
	maxFailingWarnings = 100
)

var (
	workFailing = telemetry.Metric{Name: "cajun.work.failing", Unit: "{task}", Type: telemetry.Sum,
		Help: "Messages, timers, queue elements and workflows of this node's actors that are retried, and have been failing for 30 s."}
	processesStopped = telemetry.Metric{Name: "cajun.processes.stopped", Unit: "{process}", Type: telemetry.Sum,
		Help: "Workflows of this node's actors that have stopped, because their code differs from their stored steps."}
)

// allFailing returns the stored work of the shard's actors whose latest attempt has failed, and their stopped workflows.
func (s *Shard) allFailing() []outbox.Failing { return append(s.failing.All(), s.outbox.Failing()...) }

// noteFailing tells the shard which tasks of the actor fail. The caller holds d.participant.
func (d *durable) noteFailing() {
	d.participant.AssertLocked()

	a := d.activation
	d.isFailing = a.shard.failing.Set(a.self.key, d.journal, a.shard.node.Clock)
}

// observeFailing registers the metrics. They have all hosted kinds, so that no time series ends.
func (n *node) observeFailing() {
	n.Metrics.Observe([]*telemetry.Metric{&workFailing, &processesStopped}, func(yield func(telemetry.Sample)) {
		for _, h := range n.Kinds {
			lasting, stopped := h.countFailing()
			attributes := []attribute.KeyValue{telemetry.KindKey.String(h.spec.Name)}
			yield(telemetry.Sample{Metric: &workFailing, Attributes: attributes, Value: float64(lasting)})
			yield(telemetry.Sample{Metric: &processesStopped, Attributes: attributes, Value: float64(stopped)})
		}
	})
}

// countFailing returns how much work of a kind keeps failing on this node, and how many of its workflows have stopped.
func (h *Hosted) countFailing() (lasting, stopped int) {
	for s := range h.served {
		for _, f := range s.allFailing() {
			switch {
			case f.IsStopped:
				stopped += f.Count
			case f.IsDead, f.IsLasting():
				lasting += f.Count
			}
		}
	}
	return lasting, stopped
}

// warnOfFailing logs one warning for each method whose work keeps failing, with the error of the oldest.
func (sys *System) warnOfFailing(warned *seldom.Warnings[codeName], now time.Time) {
	unreported := make(map[codeName]outbox.Failing)
	for f := range (Inspector{sys}).Failing {
		name := codeName{f.Kind, f.Method}
		if !f.IsLasting() || warned.IsRecent(name) {
			continue
		}
		oldest, isKnown := unreported[name]
		switch {
		case !isKnown && len(unreported) == maxFailingWarnings:
		case !isKnown || f.Since.Before(oldest.Since):
			f.Count += oldest.Count
			unreported[name] = f
		default:
			oldest.Count += f.Count
			unreported[name] = oldest
		}
	}

	for name, f := range unreported {
		warned.Allow(name) // begins its pause
		fields := []any{"kind", f.Kind, "method", f.Method, "count", f.Count, "for", now.Sub(f.Since).Round(time.Second),
			"attempts", f.Attempts, "error", f.Reason}
		if sys.LogsKeys {
			fields = append(fields, "key", f.Key)
		}
		sys.Logger.Warn(`a message, timer, queue element or workflow keeps failing, and is retried; "cajun waiting" lists all`, fields...)
	}
}
