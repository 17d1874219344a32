package dispatch

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/actor/slots"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file stores a broadcast with the turn of a handler, and later brings it to the nodes of its receivers.

// SendAll stores a broadcast. method is a one-way method of the generated Pid type P.
func SendAll[P any, Req proto.Message](ctx context.Context, method func(P, context.Context, Req) error, req Req, to *actor.Audience) error {
	c, err := captureExpression(ctx, reflect.TypeFor[P](), method, func(ctx context.Context) error { return method(*new(P), ctx, req) })
	return sendAll(ctx, c, err, req, to)
}

// sendAll stores the result of a capture as a broadcast.
func sendAll(ctx context.Context, c captured, err error, req proto.Message, to *actor.Audience) error {
	isNoMethod := errors.Is(err, errNoMethod) || errors.Is(err, errSeveralCalls)
	isOtherCall := err == nil && (!c.spec.OneWay || c.req != req)
	switch {
	case isNoMethod || isOtherCall:
		return rpc.Refuse(connect.CodeInvalidArgument, "nothing is sent, because SendAll runs no function for each receiver: "+
			"pass a one-way method of a generated Pid type, such as chatv1cajun.UserPid.Notify").Err()
	case err != nil:
		return err
	}
	if callOptionsFrom(ctx).isCaptured {
		return take(ctx, Pid{}, c.spec, req, link.TaskBroadcast)
	}

	turn := actor.TurnFrom(ctx)
	if turn == nil {
		return rpc.FailedPrecondition("nothing is sent, because the message of SendAll is stored with the actor that sends it: " +
			"call SendAll in a handler, or in a turn of a process, with the context that it gets").Err()
	}

	d := Of(turn.Network().(Caller))
	if err := d.CheckContext(ctx); err != nil {
		return err
	}

	o := new(outgoing)
	o.Method = c.spec
	o.Request = c.asSent
	o.options = c.options(ctx)
	o.audience = to
	o.Task.Kind = link.TaskAccept
	_, err = d.call(ctx, o)
	return err
}

// checkKey refuses a call whose key is invalid, or differs from the key field of its request.
func (o *outgoing) checkKey() *rpc.Failure {
	if o.audience != nil {
		return nil // see Turn.Broadcast
	}
	fail := rpc.CheckKey(o.Method.Kind.Name, o.Key)
	if fail == nil && (o.Method.Options.KeyField != 0 || o.Method.RawKey != nil) {
		fail = o.BindKey()
	}
	return fail
}

const (
	// maxSearches bounds how many owners one attempt of a broadcast looks for at the same time, and searchTimeout all its searches.
	maxSearches, searchTimeout = 64, 5 * time.Second
	// responseGrace is how much longer than the timeout of a request its sender waits for the response.
	responseGrace = actor.BroadcastGrace + time.Second
)

// owner is the node of a shard, or the reason why there is none.
type owner struct {
	member *member.Member
	fail   *rpc.Failure
	// key is that of a receiver in the shard. hasRefused is true if the node has not taken the message for one.
	key        string
	hasRefused bool
}

// Broadcast makes one attempt to deliver a broadcast, with one request for each node. It returns the failures in no particular order.
func (d *Dispatcher) Broadcast(ctx context.Context, r *linkv1.BroadcastRequest) (failures []*linkv1.BroadcastFailure) {
	name := r.GetMessage().GetKind()
	kind, isKnown := d.Table.Kind(name)
	if !isKnown {
		reason, isFinal := d.Table.WhyUnknown(ctx, name)
		for i := range r.GetKeys() {
			failures = append(failures, &linkv1.BroadcastFailure{Index: uint32(i), Reason: reason, IsFinal: isFinal})
		}
		return failures
	}

	shards := make([]uint32, len(r.GetKeys()))
	owners := make(map[uint32]*owner)
	var unknown []*owner
	for i, key := range r.GetKeys() {
		if fail := cmp.Or(rpc.CheckKey(name, key), rpc.CheckHome(name, kind.Home, key)); fail != nil {
			failures = append(failures, &linkv1.BroadcastFailure{Index: uint32(i), Reason: fail.Message, IsFinal: true})
			shards[i] = noShard
			continue
		}
		shards[i] = kind.ShardOf(key)
		if owners[shards[i]] == nil {
			o := &owner{key: key, member: d.knownOwner(kind.Identity, shards[i])}
			owners[shards[i]] = o
			if o.member == nil {
				unknown = append(unknown, o)
			}
		}
	}
	d.findOwners(ctx, kind, unknown)

	parts := make(map[string][]uint32) // positions of keys by session
	for i, shard := range shards {
		switch o := owners[shard]; {
		case o == nil:
		case o.member == nil:
			reason := cmp.Or(o.fail, rpc.Unavailable("this node is not a member of the cluster now")).Message
			failures = append(failures, &linkv1.BroadcastFailure{Index: uint32(i), Reason: reason})
		default:
			parts[o.member.Session] = append(parts[o.member.Session], uint32(i))
		}
	}

	var sending sync.WaitGroup
	var mu sync.Mutex
	var refusing []*owner
	for session, part := range parts {
		sending.Go(func() {
			slices.SortFunc(part, func(a, b uint32) int { return cmp.Compare(shards[a], shards[b]) }) // so that a commit has few shards
			failed, hasAnswered := d.broadcastPart(ctx, session, r, part)
			mu.Lock()
			defer mu.Unlock()
			failures = append(failures, failed...)
			for _, f := range failed {
				o := owners[shards[f.GetIndex()]]
				isRefusal := hasAnswered && !f.GetIsFinal() && !f.GetMayHaveRun()
				if isRefusal && !o.hasRefused {
					o.hasRefused = true
					refusing = append(refusing, o)
				}
			}
		})
	}
	sending.Wait()

	d.findOwners(ctx, kind, refusing)
	return failures
}

// findOwners lets nodes claim shards without an owner. It asks an owner that has refused to serve its shard, because its claim may have
// timed out.
func (d *Dispatcher) findOwners(ctx context.Context, kind placement.KindInfo, owners []*owner) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	var searches sync.WaitGroup
	places := make(slots.Slots, maxSearches)
	for _, o := range owners {
		places <- struct{}{} // each search ends with the context
		searches.Go(func() {
			defer places.Release()
			o.fail = d.Visit(ctx, kind.Identity, o.key, func(_ context.Context, m *member.Member) *rpc.Failure {
				o.member = m
				if !o.hasRefused {
					return nil
				}
				rec, _ := d.Table.Lookup(kind.Identity, kind.ShardOf(o.key))
				f := rpc.Unavailable("the owner of the shard does not serve it")
				o.hasRefused = false
				f.Redirect = &link.Redirect{Owner: rec.Owner, Epoch: rec.Epoch, Target: rec.Target}
				return f
			})
		})
	}
	searches.Wait()
}

// noShard stands for the shard of an invalid key.
const noShard = ^uint32(0)

// knownOwner returns the member that serves a shard as far as this node knows, or nil.
func (d *Dispatcher) knownOwner(kind string, shard uint32) *member.Member {
	rec, found := d.Table.Lookup(kind, shard)
	if !found || rec.Phase == placement.Released {
		return nil
	}
	if k := d.Actors.Hosted(kind); rec.Owner == d.Session.ID() && (k == nil || k.Shard(shard) == nil) {
		return nil // it has to be claimed again
	}
	return d.View.Find(rec.Owner)
}

// broadcastPart brings a broadcast to the keys at some positions, which the node with this session owns.
func (d *Dispatcher) broadcastPart(ctx context.Context, session string, all *linkv1.BroadcastRequest, part []uint32) (
	failures []*linkv1.BroadcastFailure, hasAnswered bool,
) {
	r := &linkv1.BroadcastRequest{Message: all.Message, CallSession: all.CallSession, CallSequence: all.CallSequence, Watermark: all.Watermark,
		Sender: all.Sender, Repeat: all.Repeat, Accepts: all.Accepts, TimeoutNanos: all.TimeoutNanos, Awaited: all.Awaited,
		Keys: make([]string, len(part))}
	for i, at := range part {
		r.Keys[i] = all.Keys[at]
	}
	response, fail := d.askToBroadcast(ctx, session, r)
	failures = response.GetFailures()
	for _, f := range failures {
		if int(f.GetIndex()) >= len(part) {
			fail = rpc.Lost("the answer of a node to a message of SendAll cannot be read")
			break
		}
		f.Index = part[f.GetIndex()]
	}
	if fail == nil {
		return failures, true
	}
	failures = make([]*linkv1.BroadcastFailure, len(part))
	mayHaveRun := fail.Outcome != guarantee.NotExecuted
	for i, at := range part {
		failures[i] = &linkv1.BroadcastFailure{Index: at, Reason: fail.Message, IsFinal: fail.Final && !mayHaveRun, MayHaveRun: mayHaveRun}
	}
	return failures, false
}

// askToBroadcast sends a request to the node with this session, which may be this one.
func (d *Dispatcher) askToBroadcast(ctx context.Context, session string, r *linkv1.BroadcastRequest) (*linkv1.BroadcastResponse, *rpc.Failure) {
	if session == d.Session.ID() {
		run, fail := d.Actors.Receive(session, r)
		if fail != nil {
			return nil, fail
		}
		result := run(ctx)
		return result.Message.(*linkv1.BroadcastResponse), nil
	}
	if d.View.Find(session) == nil {
		return nil, rpc.Unavailable("the node of the receivers has left the cluster")
	}
	ctx, cancel := context.WithTimeout(ctx, time.Duration(r.GetTimeoutNanos())+responseGrace)
	defer cancel()
	result := peer.Call(ctx, d.Peers.Peer(session), rpc.NodeCall(ctx, link.TaskBroadcast, r, rpc.TypeOf[*linkv1.BroadcastResponse]()), nil)
	response, _ := result.Message.(*linkv1.BroadcastResponse)
	return response, result.Fail
}
