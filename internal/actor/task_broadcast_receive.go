package actor

import (
	"cmp"
	"context"
	"encoding/hex"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/stream"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/attempt"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
)

// This file brings a broadcast to the receivers on this node. Each gets a call like that of any other message. If its handler fails, it
// gets a second call, which stores the message with the receiver.

const (
	// maxReceiving bounds the calls of broadcasts that a node works on. It takes one request above that.
	maxReceiving = 16 << 10
	// maxBroadcastReason bounds the text of a failure in a response, in bytes.
	maxBroadcastReason = 240
	// BroadcastGrace is how much longer than the timeout of its handlers a request waits. In this time, an actor whose handler has timed
	// out stores the message. Otherwise the sender would ask again, and might have to wait for the next run of this handler, too.
	BroadcastGrace = 500 * time.Millisecond
)

// broadcast is a request for some actors of this node. It is the Peer of their calls, whose IDs are the positions of the keys.
type broadcast struct {
	*linkv1.BroadcastRequest
	host   *Hosted
	kind   placement.KindInfo
	method *hostedMethod
	// from is the session of the sender's node, and sender names the sending actor in accepted messages.
	from, sender string
	deadline     time.Time
	// running and accepting are shared by the calls with these tasks.
	running, accepting callExtras

	mu sync.Mutex
	// results has the failure of each call, which is unanswered until the call has ended. failed has that of its handler.
	results, failed []*rpc.Failure
	unanswered      *rpc.Failure
	// open counts the calls that have not ended. done gets a value after the last one.
	open int
	done chan struct{}
}

// Receive takes a broadcast from the node with this session. It does not block. Call run once, which delivers the message, and returns a
// *linkv1.BroadcastResponse. A failure means that no actor has got the message.
func (sys *System) Receive(from string, r *linkv1.BroadcastRequest) (run func(context.Context) rpc.Result, fail *rpc.Failure) {
	m := r.GetMessage()
	kind, _ := sys.Table.Kind(m.GetKind())
	b := &broadcast{BroadcastRequest: r, host: sys.Kinds[kind.Identity], kind: kind, from: from, done: make(chan struct{}, 1),
		sender: r.GetCallSession() + "/" + hex.EncodeToString(r.GetSender()), deadline: time.Now().Add(time.Duration(r.GetTimeoutNanos()))}
	if b.host == nil {
		return nil, rpc.Unavailable("node %s does not host %s", sys.Node, m.GetKind())
	}
	if b.method, fail = b.host.methodFor(m.GetKind(), m.GetMethod(), rpc.ShapeOneWay, link.TaskDeliver); fail != nil {
		fail.Final = !fail.MethodMissing || !sys.hasMethod(kind.Identity, m.GetMethod()) // otherwise the update moves the actors
		return nil, fail
	}
	n := int64(len(r.GetKeys()))
	if sys.receiving.Add(n)-n >= maxReceiving {
		sys.receiving.Add(-n)
		return nil, rpc.Unavailable("node %s works on too many messages of SendAll now", sys.Node)
	}
	b.running = callExtras{task: link.Task{Kind: link.TaskDeliver}, isMessage: true, watermark: r.GetWatermark(), hash: r.GetSender(), broadcast: b}
	b.accepting = b.running
	b.accepting.task.Kind, b.accepting.skipsHandler = link.TaskAccept, true
	return func(ctx context.Context) rpc.Result {
		defer sys.receiving.Add(-n)
		ctx, cancel := context.WithDeadline(ctx, b.deadline.Add(BroadcastGrace))
		defer cancel()
		return rpc.Result{Message: b.run(ctx, &sys.waits)}
	}, nil
}

// hasMethod reports whether any host of a kind has a method.
func (n *node) hasMethod(kind, method string) bool {
	for m := range n.View.Snapshot().All() {
		if m.Hosts(kind) && m.Knows(kind, method) {
			return true
		}
	}
	return false
}

// run makes the calls, and waits for them until ctx ends.
func (b *broadcast) run(ctx context.Context, ws *waits) *linkv1.BroadcastResponse {
	response := new(linkv1.BroadcastResponse)
	b.results, b.failed = make([]*rpc.Failure, len(b.Keys)), make([]*rpc.Failure, len(b.Keys))
	b.unanswered, b.open = rpc.Lost("the actor has not handled the message in time"), len(b.Keys)+1
	for i := range b.results {
		b.results[i] = b.unanswered
	}
	defer ws.beginBroadcast(b)()
	now := time.Now()
	for i := range b.Keys {
		b.call(i, b.Accepts, now)
	}
	b.end(-1, nil)
	select {
	case <-b.done:
	case <-ctx.Done():
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for i, fail := range b.results {
		if fail != nil {
			response.Failures = append(response.Failures, &linkv1.BroadcastFailure{Index: uint32(i), Reason: rpc.CutText(fail.Message, maxBroadcastReason),
				IsFinal:    !fail.IsTransient() && fail.Outcome != guarantee.MaybeExecuted,
				MayHaveRun: fail.Outcome == guarantee.MaybeExecuted || b.failed[i] != nil})
		}
	}
	return response
}

// openKeys returns the receivers whose calls have not ended.
func (b *broadcast) openKeys() (keys []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for i, fail := range b.results {
		if fail == b.unanswered {
			keys = append(keys, b.Keys[i])
		}
	}
	return keys
}

// call puts the call for the key at a position into its mailbox. If accepts is true, the actor only stores the message.
func (b *broadcast) call(i int, accepts bool, now time.Time) {
	key := b.Keys[i]
	number := b.kind.ShardOf(key)
	s := b.host.Shard(number)
	if s == nil {
		b.end(i, rpc.Unavailable("the shard %d of %s has moved, or its new owner does not serve it yet", number, b.kind.Identity))
		return
	}
	c := &call{method: b.method, Envelope: storedtask.Envelope(b.Message), repeat: b.Repeat && !accepts, began: now, callExtras: &b.running,
		replyTo: replyTo{peer: b, requestID: uint64(i)}}
	c.CallID, c.turn.deadline = guarantee.CallID{Session: b.CallSession, Sequence: b.CallSequence}, b.deadline
	if accepts {
		c.callExtras, c.turn.deadline = &b.accepting, now.Add(deliveryTimeout)
	}
	if b.Awaited && !s.admits(false) { // only in a drain, because such a call needs no admission
		extras := *c.callExtras
		c.callExtras, extras.awaited = &extras, true
	}
	fail := rpc.CheckKey(b.kind.Identity, key)
	if fail == nil {
		fail = s.deliver(key, c)
	}
	if fail != nil {
		b.end(i, fail)
	}
}

// decode gives a call a request of its own. A repeated turn decodes it again, so it needs no copy.
func (b *broadcast) decode(key string, c *call) *rpc.Failure {
	spec := b.method.spec
	c.req = b.method.newRequest()
	if fail := rpc.DecodeStoredRequest(spec, b.Message.GetPayload(), c.req); fail != nil {
		return fail
	}
	fail := rpc.CheckKeyField(spec, key, c.req)
	rpc.FillKeyField(spec, key, c.req)
	return fail
}

// end notes the result for the key at a position. The position -1 ends the making of calls.
func (b *broadcast) end(i int, fail *rpc.Failure) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if i >= 0 {
		b.results[i] = fail
	}
	if b.open--; b.open == 0 {
		b.done <- struct{}{}
	}
}

// Respond implements Peer.
func (b *broadcast) Respond(id uint64, r rpc.Result) {
	if r.Fail != nil && !r.Fail.IsTransient() && !b.Accepts {
		b.mu.Lock()
		isFirst := b.failed[id] == nil
		b.failed[id] = cmp.Or(b.failed[id], r.Fail)
		if b.mu.Unlock(); isFirst {
			b.call(int(id), true, time.Now())
			return
		}
	}
	b.end(int(id), r.Fail)
}

// Session implements Peer.
func (b *broadcast) Session() string { return b.from }

// Register implements Peer. Nobody cancels a message.
func (b *broadcast) Register(uint64, interface{ Cancel() }) {}

// Streams implements Peer. A one-way method opens no stream.
func (b *broadcast) Streams() *stream.Set { return nil }

// recallBroadcast is recall for the call of a broadcast. The actor stores the message instead of running it, if the call asks for that or
// if an earlier message of the sender waits. A method with a queue stores each message anyway.
func (d *durable) recallBroadcast(c *call) (r rpc.Result, done bool) {
	b := c.broadcast
	d.participant.Lock()
	isKnown, mustWait := d.journal.HasReceived(c.CallID, c.hash, c.watermark), c.skipsHandler
	for _, row := range d.journal.Received {
		mustWait = mustWait || row.GetSender() == b.sender
	}
	d.participant.Unlock()
	if isKnown || !mustWait || d.isQueued(c.method) {
		return r, isKnown
	}
	change, fail := d.acceptBroadcast(c)
	if fail != nil {
		return rpc.Failed(fail), true
	}
	w := &journal.Write{Cause: journal.ByRequest, Changes: []journal.Change{change}, UseReserve: true, Wakes: true}
	c.addReply(w, r)
	if fail := d.checkSize(w); fail != nil {
		return rpc.Failed(fail), true
	}
	return d.submitFor(w, r, nil, nil), true
}

// acceptBroadcast returns the change that stores the message of a broadcast with its receiver.
func (d *durable) acceptBroadcast(c *call) (journal.Change, *rpc.Failure) {
	a, b := d.activation, c.broadcast
	row := &statev1.StoredTask{Message: proto.CloneOf(b.Message), Sender: b.sender, CallId: c.idString()}
	row.Message.Key = a.self.key
	var failed *attempt.Failure
	b.mu.Lock()
	if fail := b.failed[c.requestID]; fail != nil {
		failed = attempt.FailureOf(fail, time.Duration(b.TimeoutNanos))
	}
	b.mu.Unlock()
	d.participant.Lock()
	defer d.participant.Unlock()
	d.mayFail = true
	return d.tasks().AcceptBroadcast(row, failed)
}
