package process

import (
	"slices"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/commit/collection"
)

// This file keeps the request of an ended process for operators, and the replies of its children. No field with
// debug_redact outlives its process. Any other result can be the value of such a field, so only its size is kept.

const (
	// maxPastBytes bounds the values in one record, because a load of the actor returns up to journal.FirstRows records.
	maxPastBytes = 4 << 10
	// maxPastJobBytes is maxPastBytes for a method with a queue, which leaves many records.
	maxPastJobBytes = 1 << 10
	// maxReadBytes bounds the values that are decoded for one record.
	maxReadBytes = 64 << 10
)

// pastValues collects the values of one record.
type pastValues struct {
	// method is nil if this node lacks it. Nothing tells then which fields are secret, so only sizes are kept.
	method *Method
	// room and readable are the bytes that may still be kept, and decoded.
	room, readable int
}

// newPastValues returns the values of a process. The request gets up to half of the room, and the latest of the kept steps get the rest.
func newPastValues(method *Method, row *statev1.StoredTask, kept []*statev1.Step, steps map[string]*statev1.Step) *statev1.PastValues {
	v := pastValues{method: method}
	if method != nil {
		v.room, v.readable = maxPastBytes, maxReadBytes
		if method.Spec.Options.Queue != nil {
			v.room = maxPastJobBytes
		}
	}

	values := &statev1.PastValues{Request: v.request(row.GetMessage().GetPayload())}
	for _, past := range slices.Backward(kept) {
		s := steps[past.GetName()]
		if len(s.GetValue()) == 0 || HasBranches(s.GetKind()) || s.GetIsCancelled() {
			continue
		}
		if values.Results == nil {
			values.Results = make(map[string]*statev1.PastValue)
		}
		values.Results[past.GetName()] = v.result(s)
	}
	return values
}

// admit returns a value that has only its size. It is cut unless its data may be decoded.
func (v *pastValues) admit(stored []byte) *statev1.PastValue {
	if large, isApart := collection.ValueIn(stored); isApart {
		return &statev1.PastValue{Size: large.Size, IsCut: true}
	}
	value := &statev1.PastValue{Size: uint32(len(stored)), IsCut: v.room == 0 || len(stored) > v.readable}
	if !value.GetIsCut() {
		v.readable -= len(stored)
	}
	return value
}

func (v *pastValues) request(stored []byte) *statev1.PastValue {
	value := v.admit(stored)
	if value.GetIsCut() {
		return value
	}

	var data []byte
	request, err := withoutSecrets(v.method.Spec.Request(), stored)
	if err == nil {
		data, err = proto.MarshalOptions{AllowPartial: true}.Marshal(request)
	}
	if err != nil || len(data) > v.room/2 {
		value.IsCut = true
		return value
	}
	value.Data = data
	v.room -= len(data)
	return value
}

func (v *pastValues) result(s *statev1.Step) *statev1.PastValue {
	if _, isApart := collection.ValueIn(s.GetValue()); !isApart && s.GetKind() != statev1.Step_KIND_CALL {
		return &statev1.PastValue{Size: uint32(len(s.GetValue()))}
	}
	value := v.admit(s.GetValue())
	if value.GetIsCut() {
		return value
	}

	// A reader decodes the text to hide the fields that get debug_redact later, so a part of it would be useless.
	text := processview.Compact(replyJSON(s))
	if len(text) > min(v.room, processview.MaxValueText) {
		value.IsCut = true
		return value
	}
	value.Data = text
	v.room -= len(text)
	return value
}

// replyJSON returns the reply of a child, or nil if its type is unknown.
func replyJSON(s *statev1.Step) []byte {
	i := slices.IndexFunc(s.GetResultMessages(), func(m *statev1.ResultMessage) bool { return m.GetPath() == 0 })
	if i < 0 {
		return nil
	}
	t, err := protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName(s.GetResultMessages()[i].GetName()))
	if err != nil {
		return nil
	}
	reply, err := withoutSecrets(t, s.GetValue())
	if err != nil {
		return nil
	}
	text, _ := protojson.MarshalOptions{AllowPartial: true}.Marshal(reply) // nil after an error
	return text
}

func withoutSecrets(t protoreflect.MessageType, encoded []byte) (proto.Message, error) {
	m := t.New()
	if err := (proto.UnmarshalOptions{AllowPartial: true}).Unmarshal(encoded, m.Interface()); err != nil {
		return nil, err
	}
	column.Hide(m, protoregistry.GlobalTypes)
	return m.Interface(), nil
}
