package broadcast

import (
	"context"
	"fmt"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file describes the receivers of a broadcast in its row.

// Check refuses a broadcast that no receiver could get. hops is that of the handler that sends it.
func Check(o *rpc.Call, hops uint32) *rpc.Failure {
	if hops >= storedtask.MaxHops {
		return rpc.FailedPrecondition("nothing is sent, because the handler runs for the latest of a chain of %d messages: %s",
			storedtask.MaxHops, storedtask.ChainAdvice)
	}
	if number := o.Method.Options.KeyField; number != 0 {
		if request := o.Request.ProtoReflect(); request.Has(request.Descriptor().Fields().ByNumber(number)) {
			return rpc.Refuse(connect.CodeInvalidArgument, "nothing is sent, because the field %s of the request names one actor: "+
				"leave it empty, and each receiver finds its own key there", request.Descriptor().Fields().ByNumber(number).Name())
		}
	}
	return nil
}

// CheckKeys refuses a list with a key that cannot get the call. home is the option of their kind.
func CheckKeys(o *rpc.Call, home string, keys []string) *rpc.Failure {
	for _, key := range keys {
		fail := rpc.CheckKey(o.Method.Kind.Name, key)
		if fail == nil {
			fail = rpc.CheckHome(o.Method.Kind.Name, home, key)
		}
		if fail != nil {
			return fail
		}
		if fail := rpc.CheckKeyField(o.Method, key, o.Request); fail != nil {
			return fail
		}
	}
	return nil
}

// CheckSize refuses a message that is too large because of its list of keys.
func CheckSize(m *statev1.Message) *rpc.Failure {
	if size := proto.Size(m); size > journal.MaxItem && len(m.GetAudience().GetKeys()) > 0 && len(m.GetPayload()) < journal.MaxItem/2 {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "nothing is sent, because the message has %d bytes with its keys, and at most %d are "+
			"taken: keep the keys in a collection", size, journal.MaxItem)
	}
	return nil
}

// ToKeys returns the receivers of a list in the form that is stored.
func ToKeys(keys []string) *statev1.Audience {
	return &statev1.Audience{Keys: slices.Compact(slices.Sorted(slices.Values(keys)))}
}

// ToRows is ToKeys for a span of a collection. It leaves out the rows that are deleted now. The key of a receiver follows prefix in the
// key of a row, and has the type of field.
func ToRows(rows *collection.Turn, spec *rowspec.Spec, span state.Span, prefix string, field any) (*statev1.Audience, *rpc.Failure) {
	h := rows.Header(spec.Number)
	stored := &statev1.Audience{Collection: h.ID, Spans: collection.EncodeSpans(h.Visible(span)), Offset: uint32(len(prefix)), Name: spec.Name}
	if span != state.AllKeys() {
		stored.Name = "a range of " + spec.Name
	}
	switch field.(type) {
	case string:
		stored.Encoding = statev1.Audience_ENCODING_STRING
	case int32, int64, uint32:
		stored.Encoding = statev1.Audience_ENCODING_SIGNED
	case uint64:
		stored.Encoding = statev1.Audience_ENCODING_UNSIGNED
	default:
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing is sent, because the field that orders these rows of %s is a %T: "+
			"the key of an actor must be a string or an integer", spec.Name, field)
	}
	return stored, nil
}

// Latest has the broadcasts of a transaction by number, as its latest turn would store them. The zero value has none.
type Latest map[uint64]*statev1.Message

// With returns the broadcasts after one more turn. It may modify l.
func (l Latest) With(changes []journal.Change) Latest {
	for _, c := range changes {
		if sequence, m := c.Broadcast(); m != nil {
			if l == nil {
				l = make(Latest)
			}
			l[sequence] = m
		}
	}
	return l
}

// Correct returns the broadcasts that must be stored again to keep their receivers, if their own transaction puts or deletes a row. The
// delivery reads the rows after the commit. So a new row is cut out of the audience, and the key of a deleted one is added to it.
func (l Latest) Correct(ctx context.Context, rows *collection.Turn, number uint32, key string, isPut bool) (corrected []journal.Outgoing, _ error) {
	for sequence, m := range l {
		if outbox.ReadsRow(m, rows.Header(number).ID, key) {
			corrected = append(corrected, journal.Outgoing{Sequence: sequence, Row: &statev1.StoredTask{Message: m}})
		}
	}
	if corrected == nil {
		return nil, nil
	}
	if exists, err := rows.WillBeStored(ctx, number, key); err != nil || exists == isPut {
		return nil, err
	}
	for _, b := range corrected {
		b.Row.Message = outbox.DespiteChange(b.Row.GetMessage(), key, isPut)
		if proto.Size(b.Row.GetMessage()) > journal.MaxItem {
			return nil, fmt.Errorf("%w, because the message of an earlier SendAll has no room for more keys that are added or deleted after it: "+
				"change the rows before SendAll, or use DeleteAll", collection.ErrLimit)
		}
	}
	return corrected, nil
}

// Update replaces the broadcasts among the messages of a turn by their latest form.
func (l Latest) Update(sent []journal.Outgoing) {
	for i, s := range sent {
		if m := l[s.Sequence]; m != nil && m != s.Row.GetMessage() {
			sent[i].Row = &statev1.StoredTask{Message: m}
		}
	}
}
