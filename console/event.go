package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// maxEventValue bounds each part of an event that comes from the client, in characters.
const maxEventValue = 300

// eventOf returns the event for the request of a change, or nil for a preview. It reads the request by reflection, so
// that a new method of the API has its event, too.
func eventOf(a admission, method string, request proto.Message) *adminv1.Event {
	if r, ok := request.(*adminv1.CallActorRequest); ok && r.GetEffectId() == "" && !r.GetAnyEffect() {
		return nil
	}
	e := &adminv1.Event{Type: adminv1.EventType_EVENT_TYPE_OPERATOR, Operator: cut(cmp.Or(a.operator.Name, "an operator"))}
	if a.user != "" && a.user != a.operator.Name {
		e.Operator += " (user " + cut(a.user) + ")"
	}
	e.Text = e.GetOperator() + " asks to" + words(method)
	if facts := addFields(e, request.ProtoReflect()); len(facts) > 0 {
		e.Text += " (" + strings.Join(facts, ", ") + ")"
	}
	return e
}

// addFields sets the actor of an event, and the name of its timer or step. It returns the other fields that contain no data of actors.
func addFields(e *adminv1.Event, m protoreflect.Message) (facts []string) {
	key := m.Descriptor().Fields().ByName("key")
	technicalFields := []protoreflect.Name{"due", "effect_id", "idempotency_key", "in_pages", "page_token", "plan", "shown", "until"}
	for _, f := range column.AllFields(m.Descriptor()) {
		switch v := m.Get(f); {
		case !m.Has(f) || f.IsList() || f.IsMap() || slices.Contains(technicalFields, f.Name()):
		case f.Message() != nil:
			facts = append(facts, addFields(e, v.Message())...)
		case f == key:
			e.Key = cut(v.String())
		case f.Name() == "kind" && key != nil && m.Has(key):
			e.Kind = cut(v.String())
		case f.Name() == "name", f.Name() == "step":
			e.Detail = cut(v.String())
		case column.IsHidden(f):
		case f.Enum() != nil && f.Enum().Values().ByNumber(v.Enum()) != nil:
			prefix := strings.TrimSuffix(string(f.Enum().Values().Get(0).Name()), "UNSPECIFIED")
			facts = append(facts, strings.ToLower(strings.TrimPrefix(string(f.Enum().Values().ByNumber(v.Enum()).Name()), prefix)))
		default:
			facts = append(facts, string(f.Name())+" "+cut(v.String()))
		}
	}
	return facts
}

// words returns " delete actor" for DeleteActor.
func words(method string) string {
	var text strings.Builder
	for _, r := range method {
		if unicode.IsUpper(r) {
			text.WriteByte(' ')
		}
		text.WriteRune(unicode.ToLower(r))
	}
	return text.String()
}

// cut returns the beginning of a text as valid UTF-8.
func cut(text string) string {
	return strings.ToValidUTF8(fmt.Sprintf("%.*s", maxEventValue, text), "?")
}
