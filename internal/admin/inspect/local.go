package inspect

import (
	"cmp"
	"context"
	"crypto/cipher"
	"errors"
	"maps"
	"runtime"
	"runtime/metrics"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

const (
	// localTimeout bounds the time to answer another node.
	localTimeout = 10 * time.Second
	// maxRequests bounds how many requests of other nodes are answered at the same time.
	maxRequests = 64
	// maxPage bounds the length of a list.
	maxPage = 1000
)

// Config describes what a node needs to answer operators.
type Config struct {
	// Context ends when the node stops. Tasks runs the goroutines that the node waits for.
	Context context.Context
	Tasks   *goroutines.Group
	// Cluster and Node are the names of the cluster and of the node.
	Cluster, Node string
	Session       *member.Current
	View          *member.View
	Table         *placement.Table
	Peers         *peer.Peers
	Actors        actor.Inspector
	Calls         *dispatch.Dispatcher
	Kinds         *schema.Registry
	Events        *Events
	// State lists stored actors. It is nil without a state store.
	State state.Store
	// Cipher returns a cipher whose key all nodes have.
	Cipher func(context.Context) (cipher.AEAD, error)
	// Metrics is nil without metrics.
	Metrics *telemetry.Recorder
	// Unserved returns what this node has found stored without a host.
	Unserved func() []*adminv1.StoredWork
	// Stalled has the background work that fails. It may be nil.
	Stalled *stall.Board
	// Drain hands over all actors of the node and stops it.
	Drain func()
}

// Local answers what one node knows.
type Local struct {
	Config
	started time.Time
	// requests counts the requests that are being answered. See maxRequests. Those that wait for a commit have a count of their own.
	requests, waits atomic.Int64
	// watches counts the streams of Live.WatchCall.
	watches atomic.Int64
	cursors query.Cursors
	recall  recall
	// firstChanges has the changes that the node's first Cluster has recorded. It is nil if the node does not serve the API.
	firstChanges atomic.Pointer[Events]
}

// NewLocal returns the Local of a node.
func NewLocal(c Config) *Local { return &Local{Config: c, started: time.Now()} }

// Dispatcher implements dispatch.Caller.
func (l *Local) Dispatcher() dispatch.Ref { return dispatch.RefTo(l.Calls) }

// Handle answers a request of another node.
func (l *Local) Handle(from *peer.Peer, r *link.Request) *rpc.Failure {
	request, fail := decodeRequest(r.Payload)
	if fail != nil {
		return fail
	}
	count := &l.requests
	if _, waits := request.(*adminv1.AwaitCommitRequest); waits {
		count = &l.waits
	}
	if count.Add(1) > maxRequests {
		count.Add(-1)
		return rpc.Because(rpc.NodeBusy, "node %s answers too many operators now: ask again later", l.Node)
	}
	id := r.ID // the link reuses r
	l.Tasks.Go(func() {
		defer count.Add(-1)
		ctx, cancel := context.WithTimeout(l.Context, localTimeout)
		defer cancel()
		reply, fail := l.answer(ctx, request)
		from.Respond(id, rpc.Result{Message: reply, Fail: fail})
	})
	return nil
}

// decodeRequest decodes a request from another node.
func decodeRequest(payload []byte) (proto.Message, *rpc.Failure) {
	packed := new(anypb.Any)
	if err := proto.Unmarshal(payload, packed); err != nil {
		return nil, rpc.Unreadable(err)
	}
	request, err := packed.UnmarshalNew()
	if errors.Is(err, protoregistry.NotFound) {
		return nil, unanswerable(string(packed.MessageName()))
	}
	if err != nil {
		return nil, rpc.Unreadable(err)
	}
	return request, nil
}

// unanswerable refuses a request of a type that this node does not answer.
func unanswerable(request string) *rpc.Failure {
	return rpc.Refuse(connect.CodeUnimplemented, "the node does not know the request %s: it runs another version", request)
}

// answer answers a request with what this node knows.
func (l *Local) answer(ctx context.Context, request proto.Message) (proto.Message, *rpc.Failure) {
	switch r := request.(type) {
	case *adminv1.GetClusterRequest:
		return l.cluster(), nil
	case *adminv1.ListActorsRequest:
		return l.listActors(r), nil
	case *adminv1.GetActorRequest:
		return l.getActor(ctx, r)
	case *adminv1.AwaitCommitRequest:
		return l.awaitCommit(ctx, r)
	case *adminv1.ReadHistoryRequest:
		return l.readHistory(ctx, r)
	case *adminv1.ReadRowsRequest:
		return l.readRows(ctx, r)
	case *adminv1.ReadHome:
		return l.readHome(ctx, r)
	case *adminv1.PassivateActorRequest:
		id, fail := l.actorID(r.GetKind(), r.GetKey())
		if fail != nil {
			return nil, fail
		}
		wasInMemory, abandoned := l.Actors.Passivate(id)
		return &adminv1.PassivateActorResponse{WasInMemory: wasInMemory, Abandoned: abandoned}, nil
	case *adminv1.DrainNodeRequest:
		go l.Drain() // not in Tasks, because Drain waits for them
		return new(adminv1.DrainNodeResponse), nil
	case *adminv1.GetStatisticsRequest:
		return &adminv1.GetStatisticsResponse{Methods: l.Metrics.Statistics(l.Node)}, nil
	case *adminv1.ListFailingMessagesRequest:
		return l.failing(ctx), nil
	case *adminv1.ReadProcesses:
		return l.readProcesses(ctx, r)
	case *adminv1.ReadProcessBatch:
		return l.readProcessBatch(ctx, r), nil
	case *adminv1.GetProcessRequest:
		return l.getProcess(ctx, r, false)
	case *adminv1.GetProcessWithResults:
		return l.getProcess(ctx, r.GetRequest(), true)
	case *adminv1.PlanRewindRequest:
		return l.planRewind(ctx, r)
	case *adminv1.ListQueuesRequest:
		return l.listQueues(r), nil
	case *adminv1.TakeTraffic:
		return l.takeTraffic(), nil
	case *adminv1.FindActors:
		return query.AnswerFind(ctx, l.Calls, r)
	case *adminv1.CountActors:
		return query.AnswerCount(ctx, l.Calls, r)
	case *adminv1.ReadActors:
		return l.cursors.Answer(ctx, l.Calls, r)
	case *adminv1.Event:
		l.Events.add(r)
		return new(adminv1.NodeEventsReply), nil
	case *adminv1.NodeEvents:
		reply := l.Events.since(r.GetAfter(), int(r.GetLimit()))
		reply.Session = l.Session.ID()
		if changes := l.firstChanges.Load(); changes != nil && r.GetChangesBeforeNanos() != 0 {
			reply.Changes = changes.before(time.Unix(0, r.GetChangesBeforeNanos()), int(r.GetLimit()))
		}
		return reply, nil
	}
	return nil, unanswerable(string(request.ProtoReflect().Descriptor().FullName()))
}

// actorID returns the ID of an actor in the state store.
func (l *Local) actorID(kind, key string) (state.Actor, *rpc.Failure) {
	info, fail := l.kind(kind)
	if fail != nil {
		return state.Actor{}, fail
	}
	return state.Actor{Shard: state.Shard{Kind: info.Identity, Number: info.ShardOf(key)}, Key: key}, nil
}

// kind returns the kind with a name or an alias.
func (l *Local) kind(name string) (placement.KindInfo, *rpc.Failure) {
	info, ok := l.Table.Kind(name)
	if !ok {
		return info, rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s", l.Config.Cluster, name)
	}
	return info, nil
}

// cluster returns the load of this node, and the numbers of its actors by kind.
func (l *Local) cluster() *adminv1.GetClusterResponse {
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	out := &adminv1.NodeLoad{
		Started: timestamppb.New(l.started), LeaseLeft: durationpb.New(l.Session.LeaseLeft()),
		HeapBytes: heap[0].Value.Uint64(), Goroutines: uint32(runtime.NumGoroutine()),
	}
	reply := &adminv1.GetClusterResponse{Members: []*adminv1.Member{{Session: l.Session.ID(), Name: l.Node, Load: out}}}
	reply.Shards, out.AwaitedSteps = l.handoffs()
	loads := l.Actors.Loads()
	out.Lanes, out.BusiestHomes = l.lanes(loads), l.busiestHomes()
	if err := cmp.Or(l.Session.Get().FullStore(), l.Actors.FullStore()); err != nil {
		out.FullStore = rpc.CleanText(err.Error())
	}
	for identity, load := range loads {
		out.Shards += uint32(load.Shards)
		out.Actors += uint64(load.Actors)
		out.Running += uint64(load.Running)
		out.Queued += uint64(load.Queued)
		out.Streams += uint64(load.Streams)
		if load.Actors > 0 {
			reply.Kinds = append(reply.Kinds, &adminv1.Kind{Name: identity, Actors: uint64(load.Actors)})
		}
	}
	for m := range l.View.Snapshot().All() {
		if since, err := l.Peers.Endpoint().Failure(m.Session); err != nil {
			out.Unreachable = append(out.Unreachable, &adminv1.UnreachablePeer{Session: m.Session, Name: m.Name,
				Since: timestamppb.New(since), Error: err.Error()})
		}
	}
	return reply
}

// listActors returns the first actors of this node that fit, with one more than the page has, so that the caller knows
// whether others follow.
func (l *Local) listActors(r *adminv1.ListActorsRequest) *adminv1.ListActorsResponse {
	info, known := l.Table.Kind(r.GetKind())
	if !known && r.GetKind() != "" {
		return new(adminv1.ListActorsResponse)
	}
	var list []*adminv1.Actor
	failures := l.Actors.Failures()
	size := int(r.GetPageSize()) + 1
	omitted := make(leftOut)
	cut := func() {
		sortActors(list, r.GetBusy())
		if len(list) > size {
			omitted.add(list[size:])
			list = list[:size]
		}
	}
	for s := range l.Actors.Actors(info.Identity) {
		if !strings.HasPrefix(s.Key, r.GetKeyPrefix()) || (r.GetBusy() && !isBusy(s)) ||
			(!r.GetBusy() && actorToken(s.Kind, s.Key) <= r.GetPageToken()) {
			continue
		}
		a := l.describe(s, failures)
		if w := s.WaitsFor; w.Kind != "" && r.GetBusy() {
			a.WaitsFor = &adminv1.ActorWait{Kind: w.Kind, Key: w.Key, Since: timestampOf(w.Since), IsLock: w.IsLock}
		}
		list = append(list, a)
		if len(list) >= 2*size+64 { // bounds the memory of a long list
			cut()
		}
	}
	cut()
	return &adminv1.ListActorsResponse{Actors: list, LeftOut: slices.Collect(maps.Values(omitted))}
}

// isBusy reports whether an actor belongs in the list of busy ones. A hot actor does so also between two calls.
func isBusy(s actor.Status) bool {
	hasWork := s.Queued > 0 || s.Running != ""
	return (hasWork && !s.AwaitsRoom) || s.Remote.Share > 0
}

// actorToken returns the position of an actor in the list of all actors.
func actorToken(kind, key string) string { return kind + "/" + key }

// sortActors sorts a list in the order of ListActors.
func sortActors(list []*adminv1.Actor, busy bool) {
	if busy {
		sortBusy(list)
		return
	}
	slices.SortFunc(list, func(x, y *adminv1.Actor) int {
		return strings.Compare(actorToken(x.GetKind(), x.GetKey()), actorToken(y.GetKind(), y.GetKey()))
	})
}

// busySince returns the time for which an actor has been busy, in nanoseconds since 1970. It is the highest number without
// a time.
func busySince(a *adminv1.Actor) int64 {
	first := int64(1<<63 - 1)
	for _, t := range []*timestamppb.Timestamp{a.GetWaitingSince(), a.GetRunningSince()} {
		if t != nil {
			first = min(first, t.AsTime().UnixNano())
		}
	}
	return first
}

// describe returns an actor in the form of the API.
func (l *Local) describe(s actor.Status, failures map[state.Actor]actor.PastCall) *adminv1.Actor {
	a := &adminv1.Actor{
		Kind: s.Kind, Key: s.Key, Node: l.Node, Session: l.Session.ID(), Shard: s.Shard, InMemory: true,
		Queued: uint32(s.Queued), WaitingSince: timestampOf(s.WaitingSince), Running: s.Running,
		RunningSince: timestampOf(s.RunningSince), Overdue: s.Overdue,
		Locked: s.Locked, Streams: uint32(s.Streams),
		RemoteShare: float32(s.Remote.Share), RemoteSince: timestampOf(s.Remote.Since),
	}
	if c, ok := failures[state.Actor{Shard: state.Shard{Kind: s.Kind, Number: s.Shard}, Key: s.Key}]; ok {
		a.LastError = &adminv1.ActorError{Method: c.Method, Text: c.Error, Time: timestamppb.New(c.Began.Add(c.Took))}
	}
	return a
}
