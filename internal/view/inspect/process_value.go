package inspect

import (
	"context"
	"strings"

	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/homeclient"
	"github.com/cajun-go/cajun/internal/base/processview"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file shows the requests of processes and the results of their steps, without fields that have debug_redact. An encoded message is
// shown only if it is the reply of a child.

// processValues shows the values of one process.
type processValues struct {
	*Local
	// hidden is the result of processview.HiddenNames, or nil before its first use.
	hidden map[string]bool
}

func (v *processValues) request(ctx context.Context, of state.Actor, m *statev1.Message) *adminv1.ProcessValue {
	if large, isApart := collection.ValueIn(m.GetPayload()); isApart {
		return &adminv1.ProcessValue{IsCut: true, Size: large.Size}
	}
	var line homeclient.Line
	v.addRequest(ctx, &line, of, m)
	return shownValue(line.Request, len(m.GetPayload()))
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
	}
	if v.hidden == nil {
		v.hidden = processview.HiddenNames(protoregistry.GlobalFiles)
	}
	return shownValue(processview.SafeJSON(stored, v.hidden), len(stored))
}

// ended returns the request of a process that has ended, or nil, and gives its steps their results.
func (v *processValues) ended(ctx context.Context, of state.Actor, row *statev1.StoredTask, steps []*adminv1.ProcessStep) *adminv1.ProcessValue {
	kept := row.GetPast().GetValues()
	for _, s := range steps {
		if result := kept.GetResults()[s.GetName()]; result != nil {
			s.Result = &adminv1.ProcessValue{Json: strings.ToValidUTF8(string(result.GetData()), ""), IsCut: result.GetIsCut(), Size: result.GetSize()}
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

// reply returns the reply of a child as JSON, or nil.
func (v *processValues) reply(ctx context.Context, child *statev1.Child, encoded []byte) []byte {
	kind, err := v.Kinds.Kind(ctx, child.GetKind())
	if err != nil {
		return nil
	}
	method, ok := kind.Method(child.GetMethod())
	if !ok {
		return nil
	}
	return toJSON(new(homeclient.Line), dynamicpb.NewMessage(method.Descriptor().Output()), encoded, kind.Types())
}

// shownValue returns a value with the beginning of its JSON, which may be nil.
func shownValue(text []byte, size int) *adminv1.ProcessValue {
	compact := processview.Compact(text)
	n := min(len(compact), processview.MaxValueText)
	return &adminv1.ProcessValue{Json: strings.ToValidUTF8(string(compact[:n]), ""), IsCut: n < len(compact), Size: uint32(size)}
}
