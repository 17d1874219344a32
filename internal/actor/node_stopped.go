package actor

import (
	"go.opentelemetry.io/otel/attribute"

	"github.com/cajun-go/cajun/internal/call/telemetry"
)

// This file counts stopped workflows. They fail no call and never become dead letters, so no other metric shows them.

var processesStopped = telemetry.Metric{Name: "cajun.processes.stopped", Unit: "{process}", Type: telemetry.Sum,
	Help: "Workflows of this node's actors that have stopped, because their code differs from their stored steps."}

// observeStopped registers the number of stopped workflows. It has all hosted kinds, so that no time series ends.
func (n *node) observeStopped() {
	n.Metrics.Observe([]*telemetry.Metric{&processesStopped}, func(yield func(telemetry.Sample)) {
		for _, h := range n.Kinds {
			attributes := []attribute.KeyValue{telemetry.KindKey.String(h.spec.Name)}
			yield(telemetry.Sample{Metric: &processesStopped, Attributes: attributes, Value: float64(h.countStopped())})
		}
	})
}

// countStopped returns how many workflows of a kind have stopped on this node. A new owner knows one after its next replay.
func (h *Hosted) countStopped() (count int) {
	for s := range h.served {
		for _, f := range s.failing.All() {
			if f.IsStopped {
				count += f.Count
			}
		}
	}
	return count
}
