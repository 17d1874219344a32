package actor

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/attribute"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// This file sets up the admission of new work on a node, and shows it to operators.

// These take the place of a method's name for the functions of Atomically and for queries, whose lanes have no kind.
const (
	atomicallyMethod = "Atomically"
	queryMethod      = "Query"
)

// openGate gives each method of the node a lane.
func (n *node) openGate() {
	c := admission.Config{MaxRunning: n.MaxRunning, Overloaded: n.reportOverload}
	if n.journal != nil {
		c.Commits, c.Loads = n.journal.Delays()
	}
	n.gate = admission.NewGate(c)
	n.functions = n.gate.NewLane("", atomicallyMethod)
	n.queries = n.gate.NewQueryLane("", queryMethod)
	for _, k := range n.Kinds {
		for _, m := range k.declared {
			// A step may start a process of its own method. Steps that occupy all places of a fixed limit would wait for that forever.
			m.lane = n.gate.NewLane(k.spec.Name, m.spec.Name)
			m.storingLane = m.lane
			if m.spec.OneWay {
				m.storingLane = n.gate.NewLane(k.spec.Name, m.spec.Name)
			}
			if m.process != nil && n.MaxRunning == 0 {
				m.process.Admit = func(ctx context.Context) func() { return admitStep(ctx, m.lane) }
			}
		}
	}
}

// admit waits until a lane admits work that has the caller's goroutine. The caller has to leave the entry, which may be nil.
func (n *node) admit(ctx context.Context, lane *admission.Lane, client link.Client) (*admission.Entry, *rpc.Failure) {
	deadline, _ := ctx.Deadline()
	w := firstAttempt(time.Now(), deadline, client)
	if refusal := lane.Check(w); refusal != nil {
		return nil, n.overloaded(refusal)
	}
	e := lane.Wait(ctx, w)
	if e.Waits() {
		return e, rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, "while the node had no room for new work")
	}
	return e, n.overloaded(e.Refusal())
}

// AdmitQuery waits until the node has room for a query. Those of running work do not wait. Call leave at least once, also after a failure.
func (sys *System) AdmitQuery(ctx context.Context, client link.Client) (leave func(), fail *rpc.Failure) {
	var e *admission.Entry
	if !IsInside(ctx) {
		e, fail = sys.admit(ctx, sys.queries, client)
	}
	return e.Leave, fail
}

// NoteRefusal counts a request that a gateway has refused without a lane of this node, so that its cost lowers no limit.
func (sys *System) NoteRefusal() { sys.gate.NoteRefusal() }

// reportOverload tells operators that a lane refuses calls.
func (n *node) reportOverload(s admission.Status) {
	n.Logger.Warn("the node is overloaded, and refuses calls that it cannot finish in time", "bottleneck", string(s.Bottleneck),
		"kind", s.Kind, "method", s.Method, "running", s.Running, "waiting", s.Waiting)
}

// Lanes returns the status of the lanes that have waiting work or are overloaded.
func (n *node) Lanes() (busy []admission.Status) {
	for _, s := range n.gate.Statuses() {
		if s.Waiting > 0 || s.Overloaded {
			busy = append(busy, s)
		}
	}
	return busy
}

var (
	workWaiting = telemetry.Metric{Name: "cajun.admission.waiting", Unit: "{call}", Type: telemetry.Sum,
		Help: "Calls, queries, messages, timers and steps that wait until this node has room for them."}
	callsRefused = telemetry.Metric{Name: "cajun.admission.refused", Unit: "{call}", Type: telemetry.Counter,
		Help: "Calls that this node has refused because it was overloaded."}
)

// bottleneckKey is the attribute with an admission.Bottleneck.
const bottleneckKey = attribute.Key("cajun.bottleneck")

// observeAdmission registers the values that are read from the lanes.
func (n *node) observeAdmission() {
	n.Metrics.Observe([]*telemetry.Metric{&workWaiting, &callsRefused}, func(yield func(telemetry.Sample)) {
		waiting := 0
		refused := make(map[admission.Bottleneck]uint64)
		for _, s := range n.gate.Statuses() {
			waiting += s.Waiting
			for b, count := range s.Refused {
				refused[b] += count
			}
		}
		yield(telemetry.Sample{Metric: &workWaiting, Value: float64(waiting)})
		for _, b := range admission.Bottlenecks() { // also with 0, so that a rate shows the first refusals
			yield(telemetry.Sample{Metric: &callsRefused, Attributes: []attribute.KeyValue{bottleneckKey.String(string(b))},
				Value: float64(refused[b])})
		}
	})
}

// Admitted returns how much work waits or runs in all lanes. Tests check with it that no work keeps its place.
func (n *node) Admitted() (count int) {
	for _, s := range n.gate.Statuses() {
		count += s.Waiting + s.Running
	}
	return count
}
