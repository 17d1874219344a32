package engine

import (
	"cmp"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.45.0"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/inspect"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/state"
)

var (
	nodeInfo = telemetry.Metric{Name: "cajun.node.info", Type: telemetry.Gauge,
		Help: "Always 1. The attributes describe the node."}
	membersSeen = telemetry.Metric{Name: "cajun.members", Unit: "{node}", Type: telemetry.Gauge,
		Help: "Members of the cluster in the view of this node, by state."}
	isLeader = telemetry.Metric{Name: "cajun.leader", Type: telemetry.Gauge,
		Help: "1 if this node is the leader of the cluster, and otherwise 0."}
	isReady = telemetry.Metric{Name: "cajun.ready", Type: telemetry.Gauge,
		Help: "1 if this node can host and call actors, and otherwise 0."}
	leaseLeft = telemetry.Metric{Name: "cajun.lease.remaining", Unit: "s", Type: telemetry.Gauge,
		Help: "Time until this node stops handling calls, unless its lease is renewed."}
	suspensions = telemetry.Metric{Name: "cajun.suspensions", Unit: "{suspension}", Type: telemetry.Counter,
		Help: "Times at which the lease was not renewed soon enough, so that calls had to wait."}
	shardsMoved = telemetry.Metric{Name: "cajun.shard.moves", Unit: "{shard}", Type: telemetry.Counter,
		Help: "Shards that other nodes have handed over to this node."}
	shardsSaved = telemetry.Metric{Name: "cajun.shard.failovers", Unit: "{shard}", Type: telemetry.Counter,
		Help: "Shards that this node has taken over after their owner had left the cluster."}
	callsWithoutOwner = telemetry.Metric{Name: "cajun.calls.routing", Unit: "{call}", Type: telemetry.Sum,
		Help: "Calls from this node that wait until a node serves their actor."}
	streamsRead = telemetry.Metric{Name: "cajun.streams.reading", Unit: "{stream}", Type: telemetry.Sum,
		Help: "Open streams of other nodes that are read on this node."}
	unreachable = telemetry.Metric{Name: "cajun.link.unreachable", Unit: "{node}", Type: telemetry.Gauge,
		Help: "Members that this node cannot connect to now."}
	linkBytes = telemetry.Metric{Name: "cajun.link.io", Unit: "By", Type: telemetry.Counter,
		Help: "Bytes between this node and the others."}
	linksOpened = telemetry.Metric{Name: "cajun.link.connections", Unit: "{connection}", Type: telemetry.Counter,
		Help: "Connections to other nodes that were opened."}
	oldestTransaction = telemetry.Metric{Name: "cajun.store.transaction.age", Unit: "{transaction}", Type: telemetry.Gauge,
		Help: "Transactions since the start of the oldest open one in the state store's database. Long ones slow down actors."}
	linksBroken = telemetry.Metric{Name: "cajun.link.breaks", Unit: "{connection}", Type: telemetry.Counter,
		Help: "Connections to other nodes that broke."}
	unserved = telemetry.Metric{Name: "cajun.unserved", Unit: "{item}", Type: telemetry.Gauge,
		Help: "Stored actors, messages, timers, elements, processes and dead letters that no running node can serve. Only the leader counts."}
	backgroundBehind = telemetry.Metric{Name: "cajun.background.behind", Unit: "s", Type: telemetry.Gauge,
		Help: "Time for which a sort of background work has been failing on this node, or 0."}
)

// observeMetrics registers the values that are read from the parts of a node.
func (n *Parts) observeMetrics() {
	value := func(yield func(telemetry.Sample), m *telemetry.Metric, v float64, attributes ...attribute.KeyValue) {
		yield(telemetry.Sample{Metric: m, Value: v, Attributes: attributes})
	}
	n.metrics.Observe([]*telemetry.Metric{&nodeInfo, &membersSeen, &isLeader, &isReady, &leaseLeft, &suspensions,
		&shardsMoved, &shardsSaved, &callsWithoutOwner, &streamsRead, &unreachable, &linkBytes, &linksOpened,
		&linksBroken, &oldestTransaction, &unserved, &backgroundBehind}, func(yield func(telemetry.Sample)) {
		value(yield, &nodeInfo, 1, attribute.String("cajun.cluster", n.config.Cluster),
			attribute.String("cajun.node", n.Name()), attribute.String("cajun.version", Version))
		for name, count := range statesOf(n.view.Snapshot()) {
			value(yield, &membersSeen, float64(count), attribute.String("cajun.member.state", name))
		}
		leader, _ := n.leader.Leader()
		value(yield, &isLeader, oneIfTrue(leader == n.ID()))
		value(yield, &isReady, oneIfTrue(n.Ready() == nil))
		value(yield, &leaseLeft, n.session.LeaseLeft().Seconds())
		value(yield, &suspensions, float64(n.session.Suspensions()))
		moved, failedOver := n.manager.Takeovers()
		value(yield, &shardsMoved, float64(moved))
		value(yield, &shardsSaved, float64(failedOver))
		value(yield, &callsWithoutOwner, float64(n.dispatcher.Waiting()))
		reading, _ := n.peers.Streams()
		value(yield, &streamsRead, float64(reading))
		value(yield, &unreachable, float64(n.peers.Endpoint().Unreachable()))
		for kind, count := range n.countUnserved() {
			value(yield, &unserved, float64(count), telemetry.KindKey.String(cmp.Or(n.view.Snapshot().Service(kind).GetName(), kind)))
		}
		for work, behind := range n.timesBehind() {
			value(yield, &backgroundBehind, behind.Seconds(), attribute.String("cajun.work", string(work)))
		}
		age := int64(0)
		if store, ok := n.config.State.(state.Aging); ok {
			age = store.OpenFor()
		}
		value(yield, &oldestTransaction, float64(age))
		if t, ok := n.peers.Endpoint().Traffic(); ok {
			value(yield, &linkBytes, float64(t.Sent), semconv.NetworkIODirectionTransmit)
			value(yield, &linkBytes, float64(t.Received), semconv.NetworkIODirectionReceive)
			value(yield, &linksOpened, float64(t.Opened))
			value(yield, &linksBroken, float64(t.Broken))
		}
	})
}

// countUnserved returns how much no node can serve, by the identities of the kinds. It has all kinds, so that no time series ends.
func (n *Parts) countUnserved() map[string]uint64 {
	counts := make(map[string]uint64)
	for _, kind := range n.table.Kinds() {
		counts[kind.Identity] = 0
	}
	for _, w := range n.unserved.Found() {
		counts[w.GetKind()] += storedwork.Total(w)
	}
	return counts
}

// timesBehind returns for how long each sort of background work has been failing. It has all sorts, so that no time series ends.
func (n *Parts) timesBehind() map[stall.Work]time.Duration {
	times := make(map[stall.Work]time.Duration)
	for _, work := range stall.Works() {
		times[work] = 0
	}
	for _, s := range n.stalled.List() {
		times[s.Work] = max(times[s.Work], time.Since(s.Since))
	}
	return times
}

// statesOf returns the number of members by state. It has all states, so that no time series ends.
func statesOf(members *member.Snapshot) map[string]int {
	name := func(s adminv1.MemberState) string {
		return strings.ToLower(strings.TrimPrefix(s.String(), "MEMBER_STATE_"))
	}
	states := make(map[string]int)
	for s := adminv1.MemberState_MEMBER_STATE_JOINING; s <= adminv1.MemberState_MEMBER_STATE_UNREACHABLE; s++ {
		states[name(s)] = 0
	}
	for m := range members.All() {
		states[name(inspect.StateOf(m))]++
	}
	return states
}

// oneIfTrue returns 1 for true.
func oneIfTrue(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
