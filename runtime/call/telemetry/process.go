package telemetry

import (
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/attribute"
)

var (
	processes = Metric{"cajun.processes", "{process}", Sum,
		"Processes that run, and those that wait while their actor is in memory."}
	failedRuns = Metric{"cajun.process.failures", "{run}", Counter, "Attempts of steps and runs of processes that have failed."}
	stepTimes  = Metric{"cajun.process.step.duration", "s", Histogram, "Time of the steps of processes, without their commits."}
)

// processStateKey has the values running and waiting.
const processStateKey = attribute.Key("cajun.process.state")

// ProcessCounters counts the processes of a method on the node of their actors.
type ProcessCounters struct {
	running, waiting atomic.Int64
	failures         atomic.Uint64
	steps            histogram
	// taken passes the times of steps to OpenTelemetry.
	taken series
}

// Process returns the counters of a method that starts processes. Call it before the first call of the method.
func (m *MethodCounters) Process(e *KindCounters) *ProcessCounters {
	if m == nil {
		return nil
	}
	m.process = &ProcessCounters{taken: e.export.series(&stepTimes, &durations, m.attributes()...)}
	return m.process
}

// Add changes the numbers of processes that run and that wait.
func (p *ProcessCounters) Add(running, waiting int64) {
	if p != nil {
		p.running.Add(running)
		p.waiting.Add(waiting)
	}
}

// Failed counts a failed attempt of a step, or another failure of a run.
func (p *ProcessCounters) Failed() {
	if p != nil {
		p.failures.Add(1)
	}
}

// Step records the time of a step.
func (p *ProcessCounters) Step(took time.Duration) {
	if p != nil {
		p.steps.add(&durations, int64(max(0, took)))
		p.taken.record(int64(max(0, took)))
	}
}

func (p *ProcessCounters) collect(m *MethodCounters, yield func(Sample)) {
	if p == nil {
		return
	}
	for state, n := range map[string]int64{"running": p.running.Load(), "waiting": p.waiting.Load()} {
		yield(Sample{Metric: &processes, Attributes: m.attributes(processStateKey.String(state)), Value: float64(n)})
	}
	yield(Sample{Metric: &failedRuns, Attributes: m.attributes(), Value: float64(p.failures.Load())})
	durations.read(&p.steps).collect(&stepTimes, m.attributes(), yield)
}
