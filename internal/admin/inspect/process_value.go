package inspect

import (
	"context"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file shows the requests of processes and the replies of their children, without fields that have debug_redact. The results of
// other steps have no type that tells which parts are hidden, so most operators see only their size.

// processValues shows the values of one process.
type processValues struct {
	*Local
	// seesHidden is true for an operator who may see the values of fields with debug_redact.
	seesHidden bool
}

func (v *processValues) request(ctx context.Context, of state.Actor, m *statev1.Message) *adminv1.ProcessValue {
	if large, isApart := collection.ValueIn(m.GetPayload()); isApart {
		return &adminv1.ProcessValue{IsCut: true, Size: large.Size}
	}
	var line homeclient.Line
	v.addRequest(ctx, &line, of, m)
	request := shownValue(line.Request, len(m.GetPayload()))
	if isAllHidden := request.GetJson() == "{}" && request.GetSize() > 0; isAllHidden { // it must not look empty
		request.Json = ""
	}
	return request
}

// result returns the result of a step, or nil if it has none. s may be nil.
func (v *processValues) result(ctx context.Context, s *statev1.Step) *adminv1.ProcessValue {
	stored := s.GetValue()
	switch large, isApart := collection.ValueIn(stored); {
	case isApart:
		return &adminv1.ProcessValue{IsCut: true, Size: large.Size}
	case len(stored) == 0 || hasBranches(s) || s.GetIsCancelled():
		return nil
	case s.GetKind() == statev1.Step_KIND_CALL:
		return shownValue(v.reply(ctx, s.GetChild(), stored), len(stored))
	case s.GetKind() == statev1.Step_KIND_MARK, v.seesHidden && !isMessage(s):
		return shownValue(stored, len(stored))
	}
	return shownValue(nil, len(stored))
}

// isMessage reports whether the result of a step is an encoded message. Its bytes may be valid JSON by chance.
func isMessage(s *statev1.Step) bool {
	return slices.ContainsFunc(s.GetResultMessages(), func(m *statev1.ResultMessage) bool { return m.GetPath() == 0 })
}

// ended returns the request of a process that has ended, or nil, and gives its steps their results.
func (v *processValues) ended(ctx context.Context, of state.Actor, row *statev1.StoredTask, steps []*adminv1.ProcessStep) *adminv1.ProcessValue {
	kept := row.GetPast().GetValues()
	children := make(map[string]*statev1.Child)
	for _, s := range row.GetPast().GetSteps() {
		children[s.GetName()] = s.GetChild()
	}
	for _, s := range steps {
		if result := kept.GetResults()[s.GetName()]; result != nil {
			s.Result = shownValue(v.keptReply(ctx, children[s.GetName()], result.GetData()), int(result.GetSize()))
			s.Result.IsCut = s.Result.GetIsCut() || result.GetIsCut()
		}
	}

	request := kept.GetRequest()
	switch {
	case request == nil:
		return nil
	case request.GetIsCut():
		return &adminv1.ProcessValue{IsCut: true, Size: request.GetSize()}
	}
	shown := v.request(ctx, of, &statev1.Message{Method: row.GetMessage().GetMethod(), Payload: request.GetData()})
	shown.Size = request.GetSize()
	return shown
}

// newReply returns an empty reply of a child, or nil if its type is unknown. child may be nil.
func (v *processValues) newReply(ctx context.Context, child *statev1.Child) (*dynamicpb.Message, column.Types) {
	if child == nil {
		return nil, nil
	}
	info, _ := v.Table.Kind(child.GetKind())
	if hosted := v.Actors.Kinds[info.Identity]; hosted != nil {
		if m := hosted.Method(child.GetMethod()); m != nil && m.Reply != nil {
			return dynamicpb.NewMessage(m.Reply().Descriptor()), protoregistry.GlobalTypes
		}
	}
	kind, err := v.Kinds.Kind(ctx, child.GetKind())
	if err != nil {
		return nil, nil
	}
	method, ok := kind.Method(child.GetMethod())
	if !ok {
		return nil, nil
	}
	return dynamicpb.NewMessage(method.Descriptor().Output()), kind.Types()
}

// reply returns the reply of a child as JSON, or nil.
func (v *processValues) reply(ctx context.Context, child *statev1.Child, encoded []byte) []byte {
	m, types := v.newReply(ctx, child)
	if m == nil {
		return nil
	}
	return toJSON(new(homeclient.Line), m, encoded, types)
}

// keptReply is reply for the JSON in the record of an ended process, whose fields can have got debug_redact since. Older records also
// have the results of steps without a child, for which it returns nil.
func (v *processValues) keptReply(ctx context.Context, child *statev1.Child, text []byte) []byte {
	m, types := v.newReply(ctx, child)
	if m == nil {
		return nil
	}
	if err := (protojson.UnmarshalOptions{AllowPartial: true, DiscardUnknown: true, Resolver: types}).Unmarshal(text, m); err != nil {
		return nil
	}
	encoded, err := proto.MarshalOptions{AllowPartial: true}.Marshal(m)
	if err != nil {
		return nil
	}
	return v.reply(ctx, child, encoded)
}

// shownValue returns a value with the beginning of its JSON, which may be nil.
func shownValue(text []byte, size int) *adminv1.ProcessValue {
	compact := processview.Compact(text)
	n := min(len(compact), processview.MaxValueText)
	return &adminv1.ProcessValue{Json: strings.ToValidUTF8(string(compact[:n]), ""), IsCut: n < len(compact), Size: uint32(size)}
}
