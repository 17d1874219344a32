package bulkapi

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/patch"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file finds the steps that write or reveal fields with debug_redact in states and rows. The flag of a patch is not enough, because
// its values can have more than its named fields. Requests do not count, because an operator who may call a method can set each field.

// checkHidden refuses steps that need the right for hidden fields, unless the caller has it.
func (s *Service) checkHidden(ctx context.Context, all kinds, actors []*adminv1.ActorSteps) error {
	if s.CheckHidden == nil || s.CheckHidden(ctx, "") == nil {
		return nil
	}
	f := make(secrets)
	for _, a := range actors {
		for _, step := range a.GetSteps() {
			if reason := f.inStep(all[a.GetKind()], step); reason != "" {
				return s.CheckHidden(ctx, reason)
			}
		}
	}
	return nil
}

// secrets remembers what the types of messages can contain.
type secrets map[protoreflect.MessageDescriptor]secrecy

// secrecy tells whether a type declares hidden fields at any depth, and whether an Any or an extension in it can have some.
type secrecy struct{ isDeclared, isPossible bool }

// inStep returns why a step needs the right, or "".
func (f secrets) inStep(k *kind, step *statev1.ImportStep) string {
	p := step.GetPatch()
	if p.GetHasHidden() {
		return "the import has fields with debug_redact"
	}
	if step.GetAction() == statev1.ImportStep_ACTION_REPLACE && f.inKind(k) {
		return "the import would replace fields with debug_redact of " + k.Identity
	}
	isFound := f.inValue(k.state, step.GetState())
	for _, row := range step.GetRows() {
		number := row.GetCollection()
		if p != nil {
			number = p.GetCollection()
		}
		if spec := k.collections[number]; spec != nil {
			isFound = isFound || hidesKeys(spec) || f.inValue(spec.Row, row.GetValue())
		} else if p != nil && number == 0 {
			isFound = isFound || f.inValue(k.state, row.GetValue())
		}
	}
	if isFound {
		return "the import has values of fields with debug_redact of " + k.Identity
	}
	return ""
}

// hidesKeys reports whether it is a secret which rows a collection has.
func hidesKeys(spec *rowspec.Spec) bool {
	return column.IsHidden(spec.Field) || slices.ContainsFunc(spec.Key, column.IsHidden)
}

func (f secrets) inKind(k *kind) bool {
	for _, spec := range k.collections {
		if column.IsHidden(spec.Field) || f.of(spec.Row).isDeclared {
			return true
		}
	}
	return k.state != nil && f.of(k.state).isDeclared
}

// inValue reports whether an encoded message has a hidden value. Unknown fields count in a type that can have one, because the program of
// the owner may know them. The owner refuses what cannot be decoded.
func (f secrets) inValue(t protoreflect.MessageDescriptor, encoded []byte) bool {
	if t == nil || len(encoded) == 0 || !f.of(t).isPossible {
		return false
	}
	m := patch.TypeOf(t).New().Interface()
	if (proto.UnmarshalOptions{AllowPartial: true}).Unmarshal(encoded, m) != nil {
		return false
	}
	whole := proto.Clone(m)
	column.Hide(m.ProtoReflect(), protoregistry.GlobalTypes)
	return !proto.Equal(whole, m)
}

func (f secrets) of(t protoreflect.MessageDescriptor) secrecy {
	s, isKnown := f[t]
	if isKnown {
		return s
	}
	for types, i := []protoreflect.MessageDescriptor{t}, 0; i < len(types); i++ {
		s.isPossible = s.isPossible || types[i].FullName() == column.Any || types[i].ExtensionRanges().Len() > 0
		for _, field := range column.AllFields(types[i]) {
			if column.IsHidden(field) {
				s = secrecy{true, true}
			}
			if field.Message() != nil && !slices.Contains(types, field.Message()) {
				types = append(types, field.Message())
			}
		}
	}
	f[t] = s
	return s
}
