package actor

import (
	"cmp"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
)

// This file adds a broadcast to the commit of its sender. Package outbox delivers it.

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
	a, envelope := t.call.activation, o.Envelope
	envelope.Level, envelope.Hops = guarantee.ExactlyOnce, t.call.Hops+1
	m, err := storedtask.NewMessage(o.ActorID, o.Method, o.MethodName(), link.TaskDeliver, envelope, o.Request)
	if err != nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", o.Method.Path(), err)
	}
	if fail := t.checkBroadcast(o, to); fail != nil {
		return fail
	}
	return t.change("SendAll", func(e *effects) (fail *rpc.Failure) {
		if !state.HasCollections(a.shard.node.State) {
			return rpc.FailedPrecondition("nothing is sent, because SendAll needs a state store with collections: implement state.RowStore")
		}
		if m.Audience, fail = e.audience(to); fail != nil || len(m.Audience.Keys)+len(m.Audience.Spans) == 0 {
			return fail
		}
		if fail := e.addBroadcast(a, o.Kind, m); fail != nil {
			return fail
		}
		if to.Rows != nil {
			e.rows.Keep(m.Audience.Collection, to.Span)
		}
		t.call.noteTask(e, m, link.Task{})
		return nil
	})
}

// checkBroadcast refuses a broadcast that the receivers cannot get.
func (t *Turn) checkBroadcast(o *rpc.Call, to *Audience) *rpc.Failure {
	if t.call.Hops >= storedtask.MaxHops {
		return rpc.FailedPrecondition("nothing is sent, because the handler runs for the latest of a chain of %d messages: %s",
			storedtask.MaxHops, chainAdvice)
	}
	if number := o.Method.Options.KeyField; number != 0 {
		if request := o.Request.ProtoReflect(); request.Has(request.Descriptor().Fields().ByNumber(number)) {
			return rpc.Refuse(connect.CodeInvalidArgument, "nothing is sent, because the field %s of the request names one actor: "+
				"leave it empty, and each receiver finds its own key there", request.Descriptor().Fields().ByNumber(number).Name())
		}
	}
	if to.Rows != nil {
		return checkRows(*to.Rows, t, false)
	}
	kind, _ := t.call.activation.shard.node.Table.Kind(o.Kind)
	for _, key := range to.Keys {
		if fail := cmp.Or(rpc.CheckKey(o.Method.Kind.Name, key), rpc.CheckHome(o.Method.Kind.Name, kind.Home, key)); fail != nil {
			return fail
		}
		if fail := rpc.CheckKeyField(o.Method, key, o.Request); fail != nil {
			return fail
		}
	}
	return nil
}

// audience returns receivers in the form that is stored. It leaves out the rows that are deleted now. e.mu is held.
func (e *effects) audience(to *Audience) (*statev1.Audience, *rpc.Failure) {
	if to.Rows == nil {
		return &statev1.Audience{Keys: slices.Compact(slices.Sorted(slices.Values(to.Keys)))}, nil
	}
	spec := to.Rows.spec
	h := e.collections().Header(spec.Number)
	stored := &statev1.Audience{Collection: h.ID, Spans: collection.EncodeSpans(h.Visible(to.Span)), Offset: uint32(len(to.Prefix)), Name: spec.Name}
	if to.Span != state.AllKeys() {
		stored.Name = "a range of " + spec.Name
	}
	switch to.Field.(type) {
	case string:
		stored.Encoding = statev1.Audience_ENCODING_STRING
	case int32, int64, uint32:
		stored.Encoding = statev1.Audience_ENCODING_SIGNED
	case uint64:
		stored.Encoding = statev1.Audience_ENCODING_UNSIGNED
	default:
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing is sent, because the field that orders these rows of %s is a %T: "+
			"the key of an actor must be a string or an integer", spec.Name, to.Field)
	}
	return stored, nil
}

// addBroadcast puts a broadcast to the kind with this identity among what the turn's commit stores. e.mu is held.
func (e *effects) addBroadcast(a *activation, kind string, m *statev1.Message) *rpc.Failure {
	d, size := e.durable, proto.Size(m)
	if size > journal.MaxItem && len(m.GetAudience().GetKeys()) > 0 && len(m.GetPayload()) < journal.MaxItem/2 {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "nothing is sent, because the message has %d bytes with its keys, and at most %d are "+
			"taken: keep the keys in a collection", size, journal.MaxItem)
	}
	d.participant.Lock()
	fail := cmp.Or(e.roomToSend(), d.tasks().RoomFor(size), d.tasks().RoomInOutbox(len(e.reserved)))
	d.participant.Unlock()
	if fail == nil {
		e.send(a.shard.outbox, rpc.ActorID{Kind: kind, Key: outbox.Everybody}, m)
	}
	return fail
}

// ReadRows implements outbox.Shard.
func (s *Shard) ReadRows(key string, q state.RowQuery) (state.RowPage, error) {
	return s.stored.ReadRows(s.ctx, key, q)
}

// Broadcast implements outbox.Shard.
func (s *Shard) Broadcast(r *linkv1.BroadcastRequest) []*linkv1.BroadcastFailure {
	return s.node.Network.Broadcast(s.ctx, r)
}
