package inspect

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/pause"
	"github.com/cajun-go/cajun/leader"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/refresh"
)

const (
	// nodeTimeout bounds the answer of one node. A node without an answer is missing in the reply.
	nodeTimeout = 2 * time.Second
	// maxQuestions bounds how many nodes are asked at the same time for one reply.
	maxQuestions = 64
	// defaultPage is the length of a list unless the request sets another one.
	defaultPage = 100
)

// Cluster implements the API for operators on one node, for all nodes.
type Cluster struct {
	unimplemented
	tables
	*Local
	Leader *leader.Leader
	// changes are the events that each node would notice. See Follow. They begin at the time begun.
	changes *Events
	begun   time.Time
	indexes *refresh.Refresher
}

// unimplemented yields to the other parts of a Cluster.
type unimplemented struct {
	adminv1connect.UnimplementedAdminServiceHandler
}

// NewCluster returns the API for operators on a node.
func NewCluster(l *Local, leader *leader.Leader, r *refresh.Refresher) *Cluster {
	c := &Cluster{Local: l, tables: tables{l}, Leader: leader, changes: NewEvents(l.Node), begun: time.Now(), indexes: r}
	l.firstChanges.CompareAndSwap(nil, c.changes)
	return c
}

// ask sends a request to a node, which can be this one.
func (l *Local) ask(ctx context.Context, to *member.Member, request, reply proto.Message) *rpc.Failure {
	return l.askWithin(ctx, nodeTimeout, to, request, reply)
}

// askWithin is ask with the time that another node has for its answer.
func (l *Local) askWithin(ctx context.Context, timeout time.Duration, to *member.Member, request, reply proto.Message) *rpc.Failure {
	if to.Session == l.Session.ID() {
		answer, fail := l.answer(ctx, request)
		if fail == nil {
			proto.Merge(reply, answer)
		}
		return fail
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return l.Calls.Ask(ctx, to, request, reply)
}

// askAll sends requests to all nodes. The function request returns nil for nodes that are not asked. askAll returns the
// answers, and the names of the nodes that have not answered.
func askAll[R any, Reply interface {
	*R
	proto.Message
}](ctx context.Context, l *Local, request func(*member.Member) proto.Message) (replies []Reply, missing []string) {
	var mu sync.Mutex
	var all sync.WaitGroup
	slots := make(chan struct{}, maxQuestions)
	for m := range l.View.Snapshot().All() {
		question := request(m)
		if question == nil {
			continue
		}
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			reply := Reply(new(R))
			fail := l.ask(ctx, m, question, reply)
			mu.Lock()
			defer mu.Unlock()
			if fail == nil {
				replies = append(replies, reply)
			} else {
				missing = append(missing, m.Name)
			}
		})
	}
	all.Wait()
	slices.Sort(missing)
	return replies, missing
}

// toHosts returns the requests for askAll that ask each node with actors the same.
func toHosts(request proto.Message) func(*member.Member) proto.Message {
	return func(m *member.Member) proto.Message {
		if m.ClientOnly {
			return nil
		}
		return request
	}
}

// GetCluster implements the API.
func (c *Cluster) GetCluster(ctx context.Context, r *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	reply := &adminv1.GetClusterResponse{Name: c.Config.Cluster, AnsweredBy: c.Node, GuardsChanges: true}
	answers, missing := askAll[adminv1.GetClusterResponse](ctx, c.Local, func(*member.Member) proto.Message { return r })
	loads := make(map[string]*adminv1.NodeLoad)
	actors := make(map[string]uint64)
	servesCalls := make(map[ownership]*bool)
	for _, a := range answers {
		loads[a.GetMembers()[0].GetSession()] = a.GetMembers()[0].GetLoad()
		for _, k := range a.GetKinds() {
			actors[k.GetName()] += k.GetActors()
		}
		for _, s := range a.GetShards() {
			servesCalls[ownership{s.GetKind(), s.GetNumber(), s.GetOwner()}] = s.ServesCalls
		}
	}
	reply.Missing, reply.Paused = missing, c.isPaused()
	members := c.View.Snapshot()
	reply.ClusterVersion = members.ClusterVersion().String()
	first, _ := c.Leader.Leader()
	for m := range members.All() {
		out := describeMember(m)
		out.Leader, out.Load = m.Session == first, loads[m.Session]
		reply.Members = append(reply.Members, out)
	}
	for _, info := range c.Table.Kinds() {
		kind := &adminv1.Kind{Name: info.Identity, Shards: uint32(info.Shards), Actors: actors[info.Identity],
			Methods: c.methods(info.Identity), Names: info.Names, Home: info.Home}
		for _, m := range c.serviceOf(info.Identity).GetMethods() {
			if m.GetProcess() {
				kind.Processes = append(kind.Processes, m.GetName())
			}
		}
		kind.HasProcesses = len(kind.Processes) > 0
		for number, rec := range c.Table.Claimed(info.Identity) {
			if rec.Owner == "" {
				continue
			}
			kind.Owned++
			if r.GetWithShards() || rec.Target != "" {
				reply.Shards = append(reply.Shards, &adminv1.Shard{Kind: info.Identity, Number: number, Owner: rec.Owner,
					Epoch: rec.Epoch, Target: rec.Target, ServesCalls: servesCalls[ownership{info.Identity, number, rec.Owner}]})
			}
		}
		reply.Kinds = append(reply.Kinds, kind)
	}
	return reply, nil
}

// isPaused reports whether a node runs no timers and stored messages. A node that joins does not count, because it owns no shard, and its
// request for a pause may still be refused.
func (l *Local) isPaused() bool {
	for m := range l.View.Snapshot().All() {
		if m.Paused && !m.Joining {
			return true
		}
	}
	return false
}

func describeMember(m *member.Member) *adminv1.Member {
	return &adminv1.Member{Session: m.Session, Name: m.Name, Address: m.Address, Gateway: m.Gateway, Version: m.Version,
		ClientOnly: m.ClientOnly, Reason: m.Unreachable, State: StateOf(m)}
}

// StateOf returns the state of a member.
func StateOf(m *member.Member) adminv1.MemberState {
	switch {
	case m.Unreachable != "":
		return adminv1.MemberState_MEMBER_STATE_UNREACHABLE
	case m.Draining:
		return adminv1.MemberState_MEMBER_STATE_DRAINING
	case m.Joining:
		return adminv1.MemberState_MEMBER_STATE_JOINING
	}
	return adminv1.MemberState_MEMBER_STATE_ACTIVE
}

// methods returns the sorted names of the methods that any live node has.
func (c *Cluster) methods(identity string) (names []string) {
	for m := range c.View.Snapshot().All() {
		names = append(names, m.Kinds[identity]...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ListActors implements the API.
func (c *Cluster) ListActors(ctx context.Context, r *adminv1.ListActorsRequest) (*adminv1.ListActorsResponse, error) {
	kinds, fail := c.kinds(r.GetKind())
	if fail != nil {
		return nil, fail.Err()
	}
	r = proto.CloneOf(r)
	size := int(pageSize(r.GetPageSize()))
	r.PageSize = uint32(size)
	if r.GetBusy() {
		r.PageSize = maxPage // the order depends on the actors of all nodes
	}
	var stored []*adminv1.Actor
	var unread *rpc.Failure
	var reading sync.WaitGroup
	if !r.GetBusy() && r.GetNode() == "" {
		reading.Go(func() { stored, unread = c.storedActors(ctx, kinds, r) })
	}
	answers, missing := askAll[adminv1.ListActorsResponse](ctx, c.Local, func(m *member.Member) proto.Message {
		if m.ClientOnly || (r.GetNode() != "" && r.GetNode() != m.Name && r.GetNode() != m.Session) {
			return nil
		}
		return r
	})
	reply := &adminv1.ListActorsResponse{Missing: missing}
	var omitted []*adminv1.ActorWait
	for _, a := range answers {
		reply.Actors, omitted = append(reply.Actors, a.GetActors()...), append(omitted, a.GetLeftOut()...)
	}
	reading.Wait()
	if unread != nil {
		reply.NotStored = unread.Message
	}
	reply.Actors = mergeStored(reply.Actors, stored)
	if r.GetBusy() {
		findCauses(reply.Actors, omitted)
	}
	sortActors(reply.Actors, r.GetBusy())
	if len(reply.Actors) > size {
		reply.Actors = reply.Actors[:size]
		if last := reply.Actors[size-1]; !r.GetBusy() {
			reply.NextPageToken = actorToken(last.GetKind(), last.GetKey())
		}
	}
	return reply, nil
}

func pageSize(asked uint32) uint32 { return min(cmp.Or(asked, defaultPage), maxPage) }

// GetActor implements the API.
func (c *Cluster) GetActor(ctx context.Context, r *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	reply := new(adminv1.GetActorResponse)
	if fail := c.askOwner(ctx, r.GetKind(), r.GetKey(), r, reply); fail != nil {
		return nil, fail.Err()
	}
	if !reply.GetActor().GetInMemory() && reply.GetVersion() == 0 {
		return nil, rpc.Refuse(connect.CodeNotFound, "the actor %s/%s is not in memory, and has never stored anything",
			r.GetKind(), r.GetKey()).Err()
	}
	return reply, nil
}

// actor asks the owner of an actor for everything about it.
func (c *Cluster) actor(ctx context.Context, kind, key string) (*adminv1.GetActorResponse, *rpc.Failure) {
	reply := new(adminv1.GetActorResponse)
	return reply, c.askOwner(ctx, kind, key, &adminv1.GetActorRequest{Kind: kind, Key: key}, reply)
}

// askOwner sends a request to the node that owns an actor.
func (l *Local) askOwner(ctx context.Context, kind, key string, request, reply proto.Message) *rpc.Failure {
	return l.Calls.Visit(ctx, kind, key, func(ctx context.Context, owner *member.Member) *rpc.Failure {
		if owner == nil {
			return rpc.Unavailable("the owner of the actor has just left the cluster")
		}
		return l.ask(ctx, owner, request, reply)
	})
}

// PassivateActor implements the API.
func (c *Cluster) PassivateActor(ctx context.Context, r *adminv1.PassivateActorRequest) (
	*adminv1.PassivateActorResponse, error,
) {
	reply := new(adminv1.PassivateActorResponse)
	if fail := c.askOwner(ctx, r.GetKind(), r.GetKey(), r, reply); fail != nil {
		return nil, fail.Err()
	}
	return reply, nil
}

// DeleteActor implements the API.
func (c *Cluster) DeleteActor(ctx context.Context, r *adminv1.DeleteActorRequest) (
	*adminv1.DeleteActorResponse, error,
) {
	found, err := c.changeActor(ctx, r.GetKind(), r.GetKey(), link.Task{Kind: link.TaskDelete, Name: actor.DeleteAlone})
	return &adminv1.DeleteActorResponse{Found: &found}, err
}

// DrainNode implements the API.
func (c *Cluster) DrainNode(ctx context.Context, r *adminv1.DrainNodeRequest) (*adminv1.DrainNodeResponse, error) {
	var found []*member.Member
	others := uint32(0)
	for m := range c.View.Snapshot().All() {
		switch {
		case m.Session == r.GetNode() || m.Name == r.GetNode():
			found = append(found, m)
		case !m.ClientOnly && StateOf(m) == adminv1.MemberState_MEMBER_STATE_ACTIVE:
			others++
		}
	}
	switch len(found) {
	case 0:
		return nil, rpc.Refuse(connect.CodeNotFound, "cluster %q has no live node with the name or session %q",
			c.Config.Cluster, r.GetNode()).Err()
	case 1:
		reply := new(adminv1.DrainNodeResponse)
		drains := found[0].Draining
		if fail := c.ask(ctx, found[0], r, reply); fail != nil {
			return nil, fail.Err()
		}
		reply.WasDraining = &drains
		reply.OtherHosts = &others
		return reply, nil
	}
	return nil, rpc.FailedPrecondition("%d live nodes have the name %q: use the session of one",
		len(found), r.GetNode()).Err()
}

// GetStatistics implements the API.
func (c *Cluster) GetStatistics(ctx context.Context, r *adminv1.GetStatisticsRequest) (
	*adminv1.GetStatisticsResponse, error,
) {
	answers, missing := askAll[adminv1.GetStatisticsResponse](ctx, c.Local, toHosts(r))
	reply := &adminv1.GetStatisticsResponse{Time: timestamppb.Now(), Missing: missing}
	for _, a := range answers {
		reply.Methods = append(reply.Methods, a.GetMethods()...)
	}
	return reply, nil
}

// ListIndexes implements the API.
func (c *Cluster) ListIndexes(ctx context.Context, _ *adminv1.ListIndexesRequest) (
	*adminv1.ListIndexesResponse, error,
) {
	kinds, err := c.indexes.Status(ctx)
	if err != nil && !errors.Is(err, refresh.ErrNoStore) {
		return nil, rpc.Unavailable("the indexes cannot be read from the state store now: %v", err).Err()
	}
	reply := new(adminv1.ListIndexesResponse)
	for _, k := range kinds {
		reply.Kinds = append(reply.Kinds, &adminv1.KindIndexes{Kind: k.Identity, Complete: k.Complete,
			Incomplete: k.Incomplete, Pass: describePass(&k), WaitsFor: k.WaitsFor, Refreshed: k.Refreshed,
			Fields: c.serviceOf(k.Identity).GetIndexes()})
	}
	return reply, nil
}

// RefreshActors implements the API.
func (c *Cluster) RefreshActors(ctx context.Context, r *adminv1.RefreshActorsRequest) (
	*adminv1.RefreshActorsResponse, error,
) {
	kind, fail := c.kind(r.GetKind())
	if fail != nil {
		return nil, fail.Err()
	}
	started, err := c.indexes.Request(ctx, kind.Identity, r.GetAgain())
	if errors.Is(err, refresh.ErrNoStore) || errors.Is(err, refresh.ErrNoHost) {
		return nil, rpc.FailedPrecondition("%v", err).Err()
	}
	if err != nil {
		return nil, rpc.Unavailable("the refresh may have started or not: %v", err).Err()
	}
	return &adminv1.RefreshActorsResponse{Started: started}, nil
}

// ResumeCluster implements the API.
func (c *Cluster) ResumeCluster(ctx context.Context, _ *adminv1.ResumeClusterRequest) (
	*adminv1.ResumeClusterResponse, error,
) {
	if c.State == nil {
		return nil, rpc.FailedPrecondition("the node %s has no state store: ask another node", c.Node).Err()
	}
	was, err := pause.End(ctx, c.State)
	if err != nil {
		return nil, rpc.Unavailable("the pause may have ended or not: %v", err).Err()
	}
	return &adminv1.ResumeClusterResponse{WasPaused: was}, nil
}
