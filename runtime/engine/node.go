package engine

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/inspect"
	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/detector"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/leader"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/refresh"
)

// Version is the version of the framework. Members publish it.
const Version = protocol.Release

// Parts is the inside of a [Node]. Its methods are safe for concurrent use.
type Parts struct {
	node   *Node
	config *Config
	logger *slog.Logger
	lifecycle
	coordination

	// hosted are the kinds that this node hosts, by identity.
	hosted map[string]*actor.Hosted
	// declared has their schemas.
	declared map[string]map[declared.Part]*statev1.StateSchema
	schemas  schema.Publisher
	metrics  *telemetry.Recorder // nil without metrics
	tracer   *telemetry.Tracer
	stalled  stall.Board
	input    *budget.Budget
	// The parts below are nil until the node has joined the cluster.
	firstEndpoint *peer.Endpoint // peers has the present one
	peers         *peer.Peers
	actors        *actor.System
	dispatcher    *dispatch.Dispatcher
	kinds         *schema.Registry
	inspector     *inspect.Local
	events        *inspect.Events
	refresher     *refresh.Refresher
	effects       *effect.Runner
	unserved      *storedwork.Unserved
}

// coordination is the node's part in the decisions of its cluster.
type coordination struct {
	space    metadata.Space
	session  *member.Current
	view     *member.View
	table    *placement.Table
	manager  *placement.Manager
	leader   *leader.Leader
	detector atomic.Pointer[detector.Detector] // each session has its own
	clock    *clustertime.Clock                // nil if the node hosts no actors

	// sessionWatch runs watchSession, which owns the fields below.
	sessionWatch sync.WaitGroup
	// sessions counts the sessions that the node has tried to begin.
	sessions int
	// clusterAtStart is the ID that the cluster had when this client started, or empty.
	clusterAtStart string
}

// lifecycle is the state of a node between its start and its end, and what ends with it.
type lifecycle struct {
	// ctx ends when the node stops. stop waits for all goroutines of tasks.
	ctx    context.Context
	cancel context.CancelCauseFunc
	tasks  goroutines.Group

	services   []Service
	stopDelays stopDelays
	// closeStores close the stores that the node has opened.
	closeStores []func() error

	isStopping atomic.Bool
	drainTurn  chan struct{} // has room for one Drain
	draining   atomic.Bool   // true while Drain runs
	ready      atomic.Bool
	opened     chan struct{} // closed when the node accepts frames
	done       chan struct{}
	err        error // set before done is closed
}

// ErrStarting is the error of Ready while the node starts.
var ErrStarting = errors.New("cajun: the node is starting")

// Dispatcher implements dispatch.Caller.
func (n *Parts) Dispatcher() dispatch.Ref { return dispatch.RefTo(n.dispatcher) }

// Kind returns the kind with this full name or alias. See schema.Registry.
func (n *Parts) Kind(ctx context.Context, name string) (*schema.Kind, error) {
	return n.kinds.Kind(ctx, name)
}

// Admin returns the API for operators, which shows and changes the whole cluster. It does not check the caller. Call it
// once per server, because it records the changes of the cluster until the node stops.
func (n *Parts) Admin() adminv1connect.AdminServiceHandler {
	c := inspect.NewCluster(n.inspector, n.leader, n.refresher)
	n.tasks.Go(c.Follow)
	return c
}

// Collections returns the API with which operators read rows and histories. It does not check the caller.
func (n *Parts) Collections() adminv1connect.CollectionServiceHandler {
	return inspect.Collections{Local: n.inspector}
}

// Homes returns the part of the API for operators that works on whole homes. It does not check the caller.
func (n *Parts) Homes() adminv1connect.HomeServiceHandler { return inspect.NewHomes(n.inspector) }

// Queues returns the part of the API for operators that works on the queues of methods. It does not check the caller.
func (n *Parts) Queues() adminv1connect.QueueServiceHandler {
	return inspect.Queues{Local: n.inspector}
}

// Processes returns the part of the API for operators that shows processes. It does not check the caller.
func (n *Parts) Processes() adminv1connect.ProcessServiceHandler {
	return inspect.Processes{Local: n.inspector}
}

// Versions returns the part of the API for operators that moves and rewinds processes. It does not check the caller.
func (n *Parts) Versions() adminv1connect.VersionServiceHandler {
	return inspect.Processes{Local: n.inspector}
}

// Live returns the part of the API for operators that follows the changes of an actor. It does not check the caller.
func (n *Parts) Live() adminv1connect.LiveServiceHandler { return inspect.Live{Local: n.inspector} }

// Drops returns the part of the API for operators that deletes kinds and undeclared collections. It does not check the caller.
func (n *Parts) Drops() adminv1connect.DropServiceHandler {
	return inspect.Drops{Local: n.inspector, Kind: n.dropping, Refresher: n.refresher}
}

// Renamed returns a reply of the API for operators with the names that the running program gives to kinds and methods.
func (n *Parts) Renamed(request, reply proto.Message) proto.Message {
	return n.inspector.Renamed(request, reply)
}

// ClusterTime returns the cluster's time. It returns false for a node that cannot host actors, because that has no such clock.
func (n *Parts) ClusterTime() (now time.Time, isKnown bool) {
	if n.clock == nil {
		return now, false
	}
	return time.Unix(0, n.clock.Now()), true
}

// Announce adds an event about an operator to the events of all nodes.
func (n *Parts) Announce(e *adminv1.Event) { n.inspector.Announce(e) }

// Effects runs calls whose changes people see and approve.
func (n *Parts) Effects() *effect.Runner { return n.effects }

// Actors returns the actors of this node.
func (n *Parts) Actors() *actor.System { return n.actors }

// Indexes tells which indexes are complete, and starts passes over all actors of a kind.
func (n *Parts) Indexes() *refresh.Refresher { return n.refresher }

// KindNames returns the sorted names of the kinds that live nodes host, without aliases.
func (n *Parts) KindNames() []string { return n.kinds.Names() }

// ID returns the ID of the node's session. Each start of a node begins a new session, and so does a client that joins again.
func (n *Parts) ID() string { return n.session.ID() }

// Name returns the node's name, which logs and error messages contain.
func (n *Parts) Name() string { return n.config.Name }

// Logger returns the node's logger. Services of the node use it, too.
func (n *Parts) Logger() *slog.Logger { return n.logger }

// Metrics returns the recorder of the node's metrics. It is nil if the metrics are off.
func (n *Parts) Metrics() *telemetry.Recorder { return n.metrics }

// Ready returns nil if the node can host actors and make calls. Otherwise it returns ErrClosed,
// ErrStarting, ErrUnreachable, or member.ErrSuspended while the node's lease is not confirmed. Use
// it for readiness probes.
func (n *Parts) Ready() error {
	switch {
	case n.closed():
		return rpc.ErrClosed
	case !n.ready.Load():
		return ErrStarting
	}

	err := n.session.Check()
	if n.config.ClientOnly && errors.Is(err, member.ErrLost) {
		return errRejoining
	}
	if err != nil {
		return err
	}
	return n.peers.Reachable()
}

// Cluster returns the name of the cluster, and the session of its leader. That is empty without a leader.
func (n *Parts) Cluster() (name, leader string) {
	leader, _ = n.leader.Leader()
	return n.config.Cluster, leader
}

// Members returns the live nodes, as far as this node knows.
func (n *Parts) Members() *member.Snapshot { return n.view.Snapshot() }

// Shards returns the node's copy of the shard records.
func (n *Parts) Shards() *placement.Table { return n.table }

// Done returns a channel that is closed when the node has stopped.
func (n *Parts) Done() <-chan struct{} { return n.done }

// Err returns the reason why the node has stopped, such as member.ErrLost. It returns nil while the
// node runs, and after Close or Drain.
func (n *Parts) Err() error {
	select {
	case <-n.done:
		return n.err
	default:
		return nil
	}
}

func (n *Parts) closed() bool { return n.ctx.Err() != nil }

// Close stops the node at once and cancels the contexts of running handlers. Callers of interrupted
// calls learn from the outcome whether the changes were stored. Other nodes can claim the node's
// shards as soon as its lease is revoked. Repeated calls of Close have no further effect.
func (n *Parts) Close() error {
	n.stop(nil)
	return nil
}

// Run blocks until ctx ends, usually because of a signal. Then it drains the node, and closes it
// after grace at the latest. Run returns nil if the node has handed over all its shards.
func (n *Parts) Run(ctx context.Context, grace time.Duration) error {
	select {
	case <-n.done:
		return n.err
	case <-ctx.Done():
	}

	drain, cancel := context.WithTimeout(context.WithoutCancel(ctx), grace)
	defer cancel()
	err := n.Drain(drain)
	return errors.Join(err, n.Close())
}

// stop stops the node. Err returns the err of the first call. Later calls wait until the node has
// stopped.
func (n *Parts) stop(err error) {
	wasStopping := n.isStopping.Swap(true)
	if wasStopping {
		<-n.done // the mutex of a sync.Once would keep the fake time of a test from passing
		return
	}
	defer close(n.done)
	n.err = err

	n.stopDelays.close()
	for _, s := range slices.Backward(n.services) {
		n.warnIf(s.Close(), "a service did not close cleanly")
	}
	n.stopDelays.open.Wait()
	n.cancel(rpc.ErrClosed)
	n.sessionWatch.Wait()

	waitForTurns := func() {}
	if n.actors != nil {
		waitForTurns = n.actors.Close()
	}
	n.stopCluster()
	if n.peers != nil {
		n.peers.Close()
	}

	waitForTurns()
	n.tasks.Wait()
	if n.actors != nil {
		n.actors.ReportDroppedCalls()
	}

	n.warnIf(n.closeLink(), "the link did not close cleanly")
	for _, closeStores := range n.closeStores {
		n.warnIf(closeStores(), "the stores did not close cleanly")
	}
	n.warnIf(n.metrics.Close(), "the provider of OpenTelemetry has refused a metric")
	n.logStop()
}

// closeLink closes the node's end of the link, if the start has opened it.
func (n *Parts) closeLink() error {
	switch {
	case n.peers != nil:
		return n.peers.Endpoint().Close()
	case n.firstEndpoint != nil:
		return n.firstEndpoint.Close()
	}
	return nil
}

// warnIf logs the error of a part that stops, unless it is nil.
func (n *Parts) warnIf(err error, text string) {
	if err != nil {
		n.logger.Warn(text, "error", err)
	}
}

// logStop logs the end of a node that has started. Start returns the error of other nodes.
func (n *Parts) logStop() {
	switch {
	case !n.ready.Load():
	case n.err != nil:
		n.logger.Info("node stopped", "reason", n.err)
	default:
		n.logger.Info("node stopped")
	}
}

// stopCluster leaves the cluster. First it stops following the members and the shards. Other nodes
// often stop at the same time, and this node need not react to them. Then it stops the other parts
// in the reverse order of start.
func (n *Parts) stopCluster() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()

	if n.view != nil {
		n.view.Close()
	}
	if n.table != nil {
		n.table.Close()
	}
	if d := n.detector.Load(); d != nil {
		d.Close()
	}
	if n.leader != nil {
		n.warnIf(n.leader.Close(ctx), "the node could not give up the leadership; it ends with the lease")
	}
	if n.manager != nil {
		n.manager.Close()
	}
	if n.clock != nil {
		n.clock.Close()
	}

	if n.session != nil && n.err == nil && len(n.hosted) > 0 {
		n.warnIf(member.RecordClose(ctx, n.config.Metadata, n.space, n.session.ID()),
			"the node could not store that it stops on purpose; other nodes take this for a crash")
	}
	if n.session != nil {
		n.warnIf(n.session.Get().Close(ctx),
			"the node's lease could not be revoked; other nodes take over its shards when the lease expires")
	}
}
