package actor

import (
	"slices"

	"connectrpc.com/connect/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/broadcast"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file connects package broadcast to the turn of a sender.

// Audience names the receivers of a broadcast: a list of keys, or a span of rows.
type Audience struct {
	Keys []string
	// Rows is nil for a list. The key of a receiver follows Prefix in the key of a row, and has the type of Field.
	Rows   *Collection
	Span   state.Span
	Prefix string
	Field  any
}

// Network returns the network of the turn's node.
func (t *Turn) Network() Network { return t.call.activation.shard.node.Network }

// Broadcast adds a message for many actors to the commit of the turn. The call has no key.
func (t *Turn) Broadcast(o *rpc.Call, to *Audience) *rpc.Failure {
	a := t.call.activation
	envelope := o.Envelope
	envelope.Level = guarantee.ExactlyOnce
	envelope.Hops = t.call.Hops + 1
	m, err := storedtask.NewMessage(o.ActorID, o.Method, o.MethodName(), link.TaskDeliver, envelope, o.Request)
	if err != nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", o.Method.Path(), err)
	}

	if fail := broadcast.Check(o, t.call.Hops); fail != nil {
		return fail
	}
	if fail := t.checkAudience(o, to); fail != nil {
		return fail
	}

	return t.change("SendAll", func(e *effects) (fail *rpc.Failure) {
		m.Audience = broadcast.ToKeys(to.Keys)
		if to.Rows != nil {
			m.Audience, fail = broadcast.ToRows(e.collections(), to.Rows.spec, to.Span, to.Prefix, to.Field)
		}
		if fail != nil || len(m.Audience.Keys)+len(m.Audience.Spans) == 0 {
			return fail
		}

		if fail := e.roomToBroadcast(m); fail != nil {
			return fail
		}

		e.send(a.shard.outbox, rpc.ActorID{Kind: o.Kind, Key: outbox.Everybody}, m)
		if to.Rows != nil {
			e.rows.Keep(m.Audience.Collection, to.Span)
		}
		t.call.noteTask(e, m, link.Task{})
		return nil
	})
}

// roomToBroadcast refuses a broadcast for which the turn or the actor has no room. e.mu is held.
func (e *effects) roomToBroadcast(m *statev1.Message) *rpc.Failure {
	invariant.Held(&e.mu)

	if fail := broadcast.CheckSize(m); fail != nil {
		return fail
	}
	if fail := e.roomToSend(); fail != nil {
		return fail
	}

	d := e.durable
	d.participant.Lock()
	defer d.participant.Unlock()
	if fail := d.tasks().RoomForMessage(m); fail != nil {
		return fail
	}
	return d.tasks().RoomToSend(m, e.countSent())
}

// checkAudience refuses receivers that the turn cannot name.
func (t *Turn) checkAudience(o *rpc.Call, to *Audience) *rpc.Failure {
	if to.Rows != nil {
		return checkRows(*to.Rows, t, false)
	}
	kind, _ := t.call.activation.shard.node.Table.Kind(o.Kind)
	return broadcast.CheckKeys(o, kind.Home, to.Keys)
}

// keepReceivers calls change, which puts or deletes a row, and corrects the broadcasts of the transaction.
func (a access) keepReceivers(key string, isPut bool, change func() error) error {
	e := a.effects
	corrected, err := broadcastsOf(append(a.call.activation.lock.presentEffects(), e)).Correct(a.reading, a.Turn, a.spec.Number, key, isPut)
	if err == nil {
		err = change()
	}
	if err != nil || corrected == nil {
		return err
	}
	for _, b := range corrected {
		b.Row.IsHeld = e.durable.hold.Load() != nil
		put := journal.PutOutbox(b.Sequence, b.Row)
		e.changes = append(slices.DeleteFunc(e.changes, put.IsAboutSame), put)
	}
	deliverLatest([]*effects{e})
	return nil
}

// broadcastsOf returns the broadcasts after some turns.
func broadcastsOf(turns []*effects) (latest broadcast.Latest) {
	for _, e := range turns {
		latest = latest.With(e.changes)
	}
	return latest
}

// deliverLatest makes some turns deliver their broadcasts as the last of them stores these. For several turns, call it only after the
// decision, because a later one may be rolled back alone.
func deliverLatest(turns []*effects) {
	latest := broadcastsOf(turns)
	for _, e := range turns {
		latest.Update(e.outbox)
	}
}

// ReadRows implements outbox.Shard.
func (s *Shard) ReadRows(key string, q state.RowQuery) (state.RowPage, error) {
	return s.stored.ReadRows(s.ctx, key, q)
}

// Broadcast implements outbox.Shard.
func (s *Shard) Broadcast(r *linkv1.BroadcastRequest) []*linkv1.BroadcastFailure {
	return s.node.Network.Broadcast(s.ctx, r)
}
