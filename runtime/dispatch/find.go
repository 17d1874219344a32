package dispatch

import (
	"context"
	"fmt"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/member"
	"github.com/cajun-go/cajun/runtime/peer"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/state"
)

// MaxFound is the maximum number of index entries that one call of Find returns. It bounds the memory of a query and
// the size of a frame between two nodes.
const MaxFound = 1024

// askTimeout bounds the answer of one node. Then the next node is asked.
const askTimeout = 5 * time.Second

// IndexBuildingError is the error of a query whose index does not contain all actors yet. An index is built in the
// background after it was added to a kind that already has data. Try again later.
type IndexBuildingError struct {
	// Kind is the name of the kind. Index contains the indexed fields, or is empty for the list of all actors.
	Kind, Index string
	// Done is the number of shards whose actors are in the index. Total is the number of all shards.
	Done, Total int
}

func (e *IndexBuildingError) Error() string {
	name := "the list of the stored actors of " + e.Kind
	if e.Index != "" {
		name = fmt.Sprintf("the index over %s of %s", e.Index, e.Kind)
	}
	return fmt.Sprintf("%s is being built: %d of %d shards are complete; try again later", name, e.Done, e.Total)
}

// Find returns the entries of an index in the range r, at most MaxFound. It sets r.Kind and r.Index. The result
// contains every change that was acknowledged before the call. A node without a state store asks another node.
func Find(ctx context.Context, from Caller, kind *rpc.Kind, x rpc.Index, r state.Range) ([]state.Found, error) {
	d, fail := Pid{from: from, kind: kind}.dispatcher()
	if fail != nil {
		return nil, fail.Err()
	}
	info, ok := d.kindInfo(kind)
	if !ok {
		return nil, rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s", d.Cluster,
			kind.Name).Err()
	}
	r.Kind, r.Index, r.Limit = info.Identity, x.Name, min(r.Limit, MaxFound)
	limited, cancel := context.WithTimeout(ctx, d.CallTimeout)
	defer cancel()
	read := readIndex
	if d.State == nil {
		read = findElsewhere
	}
	found, building, fail := read(limited, d, r)
	if building != nil {
		building.Kind, building.Index = kind.Name, x.Fields
		fail = rpc.Unavailable("%v", building).WithCause(building)
	}
	if fail != nil {
		return nil, rpc.CallerError(ctx, time.Time{}, fail.Err())
	}
	return found, nil
}

// readIndex reads a range in the node's state store. building is not nil if the index does not contain all actors.
func readIndex(ctx context.Context, d *Dispatcher, r state.Range) (found []state.Found, building *IndexBuildingError,
	fail *rpc.Failure) {
	complete, done, shards, err := d.Indexes.While(ctx, r.Kind, r.Index, func(ctx context.Context) (err error) {
		found, err = d.State.Find(ctx, r)
		return err
	})
	switch {
	case err != nil:
		return nil, nil, unreadable(r.Kind, err)
	case !complete:
		return nil, &IndexBuildingError{Done: done, Total: shards}, nil
	}
	return found, nil, nil
}

func unreadable(kind string, err error) *rpc.Failure {
	return rpc.Unavailable("the state store cannot list the actors of %s: %v", kind, err).WithCause(err)
}

// findElsewhere is readIndex for a node without a state store. It first asks the nodes that host the kind, because they
// have one if the kind has a state.
func findElsewhere(ctx context.Context, d *Dispatcher, r state.Range) ([]state.Found, *IndexBuildingError,
	*rpc.Failure) {
	var hosts, others []*member.Member
	for m := range d.View.Snapshot().All() {
		switch {
		case m.Session == d.session || m.ClientOnly:
		case m.Hosts(r.Kind):
			hosts = append(hosts, m)
		default:
			others = append(others, m)
		}
	}
	request := &adminv1.FindActors{
		Kind: r.Kind, Index: r.Index, FromValue: []byte(r.From.Value), FromKey: r.From.Key,
		ToValue: []byte(r.To.Value), ToKey: r.To.Key, Descending: r.Descending, Limit: uint32(r.Limit),
	}
	latest := rpc.FailedPrecondition("node %s has no state store to look for actors in, and cluster %q has no other node "+
		"that could: start one, or use WithState", d.Node, d.Cluster)
	for _, to := range append(hosts, others...) {
		reply := new(adminv1.FindActorsReply)
		limited, cancel := context.WithTimeout(ctx, askTimeout)
		fail := Ask(limited, d, to, request, reply)
		cancel()
		if fail != nil {
			latest = fail
			continue
		}
		if b := reply.GetBuilding(); b != nil {
			return nil, &IndexBuildingError{Done: int(b.GetDone()), Total: int(b.GetShards())}, nil
		}
		found := make([]state.Found, len(reply.GetFound()))
		for i, f := range reply.GetFound() {
			found[i] = state.Found{Value: string(f.GetValue()),
				Actor: state.Actor{Shard: state.Shard{Kind: r.Kind, Number: f.GetShard()}, Key: f.GetKey()}}
		}
		return found, nil, nil
	}
	return nil, nil, latest
}

// AnswerFind answers the request of another node's Find.
func AnswerFind(ctx context.Context, d *Dispatcher, r *adminv1.FindActors) (proto.Message, *rpc.Failure) {
	if d.State == nil {
		return nil, rpc.FailedPrecondition("node %s has no state store to look for actors in", d.Node)
	}
	found, building, fail := readIndex(ctx, d, state.Range{
		Kind: r.GetKind(), Index: r.GetIndex(), From: state.Position{Value: string(r.GetFromValue()), Key: r.GetFromKey()},
		To:         state.Position{Value: string(r.GetToValue()), Key: r.GetToKey()},
		Descending: r.GetDescending(), Limit: int(min(r.GetLimit(), MaxFound)),
	})
	if fail != nil {
		return nil, fail
	}
	reply := new(adminv1.FindActorsReply)
	if building != nil {
		reply.Building = &adminv1.IndexProgress{Done: uint32(building.Done), Shards: uint32(building.Total)}
	}
	for _, f := range found {
		reply.Found = append(reply.Found, &adminv1.FoundActor{Value: []byte(f.Value), Shard: f.Actor.Shard.Number,
			Key: f.Actor.Key})
	}
	return reply, nil
}

// Ask sends a question to another node, which answers with what it knows. It is not a call to an actor. The context
// must have a deadline.
func Ask(ctx context.Context, d *Dispatcher, to *member.Member, question, answer proto.Message) *rpc.Failure {
	packed, err := anypb.New(question)
	if err != nil {
		return rpc.Unreadable(err)
	}
	payload, err := proto.Marshal(packed)
	if err != nil {
		return rpc.Unreadable(err)
	}
	end, _ := ctx.Deadline()
	got := d.Peers.Exchange(ctx, peer.Request{
		To: to, Peer: d.Peers.Peer(to.Session), Reply: rpc.FixedType(answer.ProtoReflect().Type()),
		Frame: &link.Request{Task: &link.Task{Kind: link.TaskInspect}, Payload: payload},
		Call:  &rpc.Call{Timing: rpc.Timing{Deadline: end, HasWaited: true}},
	})
	if got.Fail == nil {
		proto.Merge(answer, got.Message)
	}
	return got.Fail
}
