package actor

import (
	"bytes"
	"slices"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/telemetry"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// This file stores replies, and returns them to repeated calls.

// recall returns the stored reply to a call, or a failure if the call must not run. If the call has
// to run, done is false.
func (c *call) recall() (r rpc.Result, done bool) {
	if !c.isDeduplicated {
		return r, false
	}
	if fail := c.activation.load(); fail != nil { // the data were dropped after a failed commit
		return rpc.Failed(fail), true
	}
	d := c.activation.durable
	if fail := d.admitCaller(c); fail != nil {
		return rpc.Failed(fail), true
	}
	if c.broadcast != nil {
		return d.recallBroadcast(c)
	}
	d.participant.Lock()
	reply, verdict := c.look()
	d.participant.Unlock()
	if verdict == journal.Unread {
		var fail *rpc.Failure
		if reply, verdict, fail = c.readKey(); fail != nil {
			return rpc.Failed(fail), true
		}
	}
	if verdict == guarantee.Full && c.stores != nil {
		return rpc.Result{}, false // the calls whose replies fill the window may wait for this transaction
	}
	if verdict == guarantee.Full && c.CallID.Key == "" && rpc.GoesAhead(c.task.Kind) {
		return rpc.Result{}, false // guarantee.MaxOpen bounds the replies before it
	}
	switch verdict {
	case guarantee.Known:
		d.activation.shard.kind.metrics.Count(telemetry.Repeat)
		r = c.replay(reply)
		if c.transaction != nil {
			r.Changes = &transaction.Changes{Parts: c.readParts()}
		}
		return r, true
	case guarantee.Forgotten:
		return rpc.Result{Fail: rpc.Refuse(connect.CodeFailedPrecondition,
			"the reply to call %s is deleted, because its caller has received it or stopped waiting", c.CallID)}, true
	case guarantee.Full:
		if c.CallID.Key != "" {
			return rpc.Result{Fail: rpc.Refuse(connect.CodeResourceExhausted,
				"the actor has the maximum number of stored replies to calls with idempotency keys, and keeps each for %v: use "+
					"more actors, or a state store with collections, which has no such limit", journal.KeyRetention)}, true
		}
		return rpc.Result{Fail: rpc.Refuse(connect.CodeResourceExhausted,
			"the caller has more than %d EXACTLY_ONCE calls to this actor "+
				"whose replies it has not acknowledged", guarantee.MaxOutstanding)}, true
	}
	return rpc.Result{}, false
}

// look asks the journal about the call. An idempotency key counts under each name of the method. The caller holds the participant.
func (c *call) look() (*statev1.Reply, guarantee.Verdict) {
	j := c.activation.durable.journal
	reply, verdict := j.Look(c.CallID, c.method.identity(), c.watermark, c.open...)
	for _, name := range c.method.otherNames() {
		if c.CallID.Key == "" || verdict == guarantee.Known {
			break
		}
		if earlier, found := j.Look(c.CallID, name, 0); found == guarantee.Known || found == journal.Unread {
			reply = earlier
			verdict = found
		}
	}
	return reply, verdict
}

// appendKeys appends the idempotency key of the call under each name of its method.
func (c *call) appendKeys(calls []journal.KeyedCall) []journal.KeyedCall {
	calls = append(calls, journal.KeyedCall{Method: c.method.identity(), Key: c.CallID.Key})
	for _, name := range c.method.otherNames() {
		calls = append(calls, journal.KeyedCall{Method: name, Key: c.CallID.Key})
	}
	return calls
}

// readKey asks the store about the idempotency key of the call. The same read serves the calls in the mailbox.
func (c *call) readKey() (reply *statev1.Reply, verdict guarantee.Verdict, fail *rpc.Failure) {
	a := c.activation
	d := a.durable
	own := c.appendKeys(nil)
	a.shard.node.workers.Yield(a)
	var corrupt error
	// The large replies to other calls may fill the first page.
	for _, following := range [][]journal.KeyedCall{a.queuedKeys(), nil} {
		d.participant.Lock()
		q := d.journal.KeyQuery(own[0], append(following, own[1:]...))
		d.participant.Unlock()
		a.assertYielded()
		page, err := d.journal.ReadRows(a.shard.ctx, q)
		if err != nil {
			fail = a.unreadRows(err)
			if c.transaction == nil {
				fail = rpc.Unavailable("the actor's idempotency keys cannot be read now, so the call has not run: %v", err).WithCause(err)
			}
			return nil, verdict, fail
		}
		d.participant.Lock()
		corrupt = d.journal.LearnKeys(q, page)
		reply, verdict = c.look()
		d.participant.Unlock()
		if verdict != journal.Unread {
			return reply, verdict, nil
		}
	}
	return nil, verdict, rpc.Refuse(connect.CodeDataLoss, "the call has not run: %v", corrupt).WithCause(corrupt)
}

// queuedKeys returns the first calls with idempotency keys in the mailbox.
func (a *activation) queuedKeys() (calls []journal.KeyedCall) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for n, c := 0, a.head; c != nil && n < maxGuessCalls && len(calls) < journal.MaxKeysAhead; n, c = n+1, c.next {
		if c.CallID.Key != "" {
			calls = c.appendKeys(calls)
		}
	}
	return calls
}

// replay returns the stored reply to a repeated call.
func (c *call) replay(stored *statev1.Reply) rpc.Result {
	wasCalled := func(name string) bool {
		hash, err := journal.RequestHash(c.hashedName(name), c.req)
		return err == nil && bytes.Equal(hash, stored.GetRequestHash())
	}
	if !bytes.Equal(c.hash, stored.GetRequestHash()) && !slices.ContainsFunc(c.method.otherNames(), wasCalled) {
		return rpc.Failed(anotherRequest(c.CallID))
	}
	r := storedResult(stored)
	if _, isApart := collection.ValueIn(r.Payload); isApart {
		if err := c.activation.durable.settle(); err != nil { // the pieces may be on their way
			return rpc.Failed(undoneBy(err))
		}
		r = c.activation.shard.withLargeReply(c.activation.self.key, r)
	}
	r.Replayed = !c.repeat
	return r
}

// anotherRequest refuses a call that has the ID of an earlier one.
func anotherRequest(id guarantee.CallID) *rpc.Failure {
	return rpc.Refuse(connect.CodeInvalidArgument, "call %s was made before with another request: use a new key for a new call", id)
}

// admitCaller refuses calls of sessions that are not members. The actor may have deleted the
// replies to the calls of an ended session, so a repeat of such a call could run twice.
//
// Earlier owners of the shard could delete the replies of a session only before the fence was
// raised. They did so only if they knew that the session had ended. So a list of members that was
// read after the fence shows the end of that session, too. A session that has just joined may be
// missing in the list. Then its node retries the call.
func (d *durable) admitCaller(c *call) *rpc.Failure {
	a := d.activation
	n := a.shard.node
	session := c.CallID.Session
	if c.CallID.Key != "" || session == n.Session.ID() {
		return nil
	}
	d.participant.Lock()
	known := d.journal.Knows(session)
	d.participant.Unlock()
	if guarantee.IsShardCaller(session) {
		if known || c.peer == nil {
			return nil
		}
		// The actor may have been removed after it had handled the message. A former owner of the sender could then be
		// late by days, but it is not a member any more.
		session = c.peer.Session()
	}
	if !known {
		n.workers.Yield(a)
		if err := a.refreshMembers(); err != nil {
			return rpc.Unavailable("the list of members cannot be read now, and the actor needs it to deduplicate the call: %v",
				err).WithCause(err)
		}
	}
	if _, member := n.View.Get(session); !member {
		return rpc.Unavailable("the calling session %s is not a member of the cluster, or has just joined: a node that has "+
			"left cannot repeat its calls", session)
	}
	return nil
}

// isRemembered reports whether the reply is stored under the call's ID. A stored task is removed by the commit of its turn
// instead. The reply to a message is stored at every level if the turn has called other actors, because a repeat must not call
// them again.
func (c *call) isRemembered() bool {
	if c.unfinished != nil {
		return c.unfinished.isRemembered()
	}
	if c.awaitsProcess() {
		return false // the end of the process stores the reply, and a start that is refused may be repeated
	}
	return c.isDeduplicated && (c.Level == guarantee.ExactlyOnce || c.turn.scope() != nil)
}

// addReply adds the result of a call to a turn that must be deduplicated. The reply is encoded.
func (c *call) addReply(turn *journal.Write, r rpc.Result) {
	turn.Call, turn.Method, turn.Watermark, turn.Open = c.CallID, c.method.identity(), c.watermark, c.open
	turn.Reply = &statev1.Reply{Sequence: c.CallID.Sequence, RequestHash: c.hash, Payload: r.Payload}
	if fail := r.Fail; fail != nil {
		stored := &statev1.Failure{Code: uint32(fail.Code), Message: fail.Message, InternalText: fail.InternalText,
			Outcome: uint32(rpc.EncodeOutcome(fail.Outcome))}
		for _, d := range fail.Details {
			stored.Details = append(stored.Details, &statev1.Detail{Type: d.Type, Value: d.Value})
		}
		turn.Reply.Failure = stored
	}
}

// storedResult returns the result that a stored reply contains.
func storedResult(stored *statev1.Reply) rpc.Result {
	f := stored.GetFailure()
	if f == nil {
		return rpc.Result{Payload: stored.GetPayload()}
	}
	fail := &rpc.Failure{Code: connect.Code(f.GetCode()), Message: f.GetMessage(),
		Outcome: rpc.DecodeOutcome(cajunv1.Outcome(f.GetOutcome())), InternalText: f.GetInternalText(), Final: true}
	for _, d := range f.GetDetails() {
		fail.Details = append(fail.Details, &connect.ErrorDetail{Type: d.GetType(), Value: d.GetValue()})
	}
	return rpc.Failed(fail)
}
