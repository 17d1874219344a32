package exportfile

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file writes the lines of stored work and of idempotency keys.

const (
	lacksResults = "the results of steps"
	// lacksRelatives keeps a parent from waiting for a child that is not imported, and the other way round.
	lacksRelatives = "the results of processes that wait for each other"
	lacksReceivers = "the receivers of a broadcast"
	lacksHash      = "the hashes of requests that may have hidden values"
)

// Task writes a row beside the record, and the steps if it is a process. It modifies them. A broadcast has a list of keys, and
// Audience.Collection if they are from rows.
func (w *Writer) Task(t journal.Task, steps []journal.Task) error {
	of, found := findType(func(of taskType) bool { return of.stored == t.Sort })
	if !found {
		return fmt.Errorf("an export has no line for the row %q", t.Row)
	}
	lines := []*line{{Type: of.name, Name: t.Name, Number: t.Number}}
	if of.name == resultLine {
		return w.result(lines[0], t.StoredTask)
	}
	if err := w.setTask(lines[0], t.StoredTask); err != nil {
		return err
	}
	for _, step := range steps {
		l := &line{Type: stepLine, Name: step.Name, Number: step.Number}
		if err := w.setTask(l, step.StoredTask); err != nil {
			return err
		}
		lines, lines[0].Lacks = append(lines, l), append(lines[0].Lacks, l.Lacks...)
	}
	for _, l := range lines {
		if err := w.add(l); err != nil {
			return err
		}
	}
	return nil
}

// result writes the result of a process, which it modifies. The name of the line is the method.
func (w *Writer) result(l *line, t *statev1.StoredTask) (err error) {
	if end := t.GetStep(); len(end.GetValue()) > 0 {
		l.Reply, end.Value, err = w.payload(l, w.kind.messages[declared.Replies(l.Name)], end.GetValue(), "the reply")
		if err != nil {
			return err
		}
	}
	w.hide(l, t.ProtoReflect())
	if !w.hasHidden {
		hideInReply(l, t.GetStep().GetFailure())
	}
	l.Value, l.Encoded, err = toJSON(t.ProtoReflect())
	if err != nil {
		return err
	}
	return w.add(l)
}

// element writes a row of a backlog.
func (w *Writer) element(row state.Row) error {
	t := new(statev1.StoredTask)
	if decode(row.Value, t) != nil || len(row.Name) != len(collection.BacklogKey(0)) {
		return fmt.Errorf("%w: an element of a queue cannot be read", journal.ErrCorrupt)
	}
	journal.UpgradeTask(t)
	l := &line{Type: backlogLine, Number: binary.BigEndian.Uint64([]byte(row.Name))}
	if err := w.setTask(l, t); err != nil {
		return err
	}
	return w.add(l)
}

// setTask gives a line its value and its request.
func (w *Writer) setTask(l *line, t *statev1.StoredTask) (err error) {
	if err := reference(func(kind, _ *string) error { _, err := w.source(*kind); return err }).inTask(t); err != nil {
		return err
	}
	if m := t.GetMessage(); m != nil && (t.GetPast() == nil || m.GetKind() != "") { // an ended process keeps only its method
		if err := w.setRequest(l, m); err != nil {
			return err
		}
	}
	if s := t.GetStep(); s != nil {
		s.Value = inFirstGeneration(s.GetValue())
	}
	for _, answer := range t.GetAnswers() {
		answer.Payload = inFirstGeneration(answer.GetPayload())
	}
	if !w.hasHidden {
		w.hideInTask(l, t)
	}
	if to := t.GetMessage().GetAudience(); to != nil {
		to.Collection = 0
	}
	l.Value, l.Encoded, err = toJSON(t.ProtoReflect())
	return err
}

// inFirstGeneration returns a payload whose reference to a large value, if any, does not depend on the generation of its pieces.
func inFirstGeneration(payload []byte) []byte {
	v, isApart := collection.ValueIn(payload)
	if !isApart {
		return payload
	}
	stored := v.Encode()
	v.Collection = collection.ValuesNumber << 32
	return bytes.Replace(payload, stored, v.Encode(), 1)
}

// setRequest moves the request of a message to its line, if JSON can show it.
func (w *Writer) setRequest(l *line, m *statev1.Message) (err error) {
	receiver := w.kind
	if m.GetKind() != "" {
		receiver, err = w.source(m.GetKind())
		if err != nil {
			return err
		}
	}
	var d protoreflect.MessageDescriptor
	if receiver != nil {
		d = receiver.messages[declared.Requests(m.GetMethod())]
	}
	l.Request, m.Payload, err = w.payload(l, d, m.GetPayload(), "the request")
	return err
}

// payload is value for a request or a reply. The engine stores some of these without reading them, so one that cannot be read is no damage.
func (w *Writer) payload(l *line, d protoreflect.MessageDescriptor, stored []byte, what string) (text json.RawMessage, encoded []byte, err error) {
	if d == nil && len(stored) == 0 {
		return nil, nil, nil
	}
	if _, isApart := collection.ValueIn(stored); isApart {
		if !w.hasHidden {
			l.Lacks = append(l.Lacks, "large values")
			return nil, nil, nil
		}
		return nil, inFirstGeneration(stored), nil
	}
	text, encoded, err = w.value(l, d, stored, what)
	if errors.Is(err, journal.ErrCorrupt) {
		return w.value(l, nil, stored, what)
	}
	return text, encoded, err
}

// hideInTask removes the parts of a task of which nobody has declared what is secret.
func (w *Writer) hideInTask(l *line, t *statev1.StoredTask) {
	if past := t.GetPast(); past != nil {
		past.Values = nil // they are only shown, so an import lacks nothing
	}
	w.hide(l, t.ProtoReflect())
	m := t.GetMessage()
	showsRequest := l.Request != nil && len(l.Lacks) == 0 && m.GetContinuations() == 0 // then its hash tells nothing more
	for _, a := range awaitersOf(t) {
		if len(a.GetRequestHash()) > 0 && !showsRequest && w.kind.hidesRequest(a.GetMethod()) {
			a.RequestHash, a.RequestDigest = nil, nil
			l.Lacks = append(l.Lacks, lacksHash)
		}
	}
	for name := range m.GetHeaders() {
		if !slices.Contains([]string{"cajun-principal", "cajun-approver", awaiterHeader, "traceparent", "tracestate"}, name) {
			delete(m.Headers, name)
			l.Lacks = append(l.Lacks, "headers")
		}
	}
	if to := m.GetAudience(); to.GetCollection() != 0 && hidesKeys(specIn(w.kind.specs, uint32(to.GetCollection()>>32))) {
		m.Audience, l.Lacks = new(statev1.Audience), append(l.Lacks, lacksReceivers)
	}
	for _, s := range append([]*statev1.Step{t.GetStep()}, t.GetPast().GetSteps()...) {
		isEngines := slices.Contains([]statev1.Step_Kind{statev1.Step_KIND_FIRST, statev1.Step_KIND_ALL, statev1.Step_KIND_MARK}, s.GetKind())
		hideInFailure(l, s.GetFailure())
		if len(s.GetValue()) > 0 && !isEngines {
			s.Value, l.Lacks = nil, append(l.Lacks, lacksResults)
		}
	}
	for _, answer := range t.GetAnswers() {
		hideInFailure(l, answer.GetFailure())
		answer.Payload = nil
	}
	hasParent := t.GetAwaiter().GetKind() != "" || headerAwaiter(m) != nil
	if t.GetPast() == nil && (hasParent || t.GetStep().GetChild() != nil || len(t.GetAnswers())+len(t.GetChildRequests()) > 0) {
		l.Lacks = append(l.Lacks, lacksRelatives)
	}
}

func hideInFailure(l *line, f *statev1.Failure) {
	if len(f.GetDetails())+len(f.GetCauses()) > 0 {
		f.Details, f.Causes, l.Lacks = nil, nil, append(l.Lacks, "the details of errors")
	}
}

// hideInReply is hideInFailure for an error that callers get. It still answers them without its causes, and must still keep their calls from
// running again. So the line does not lack those, and the error only notes that they are left out.
func hideInReply(l *line, f *statev1.Failure) {
	if len(f.GetDetails()) > 0 {
		hideInFailure(l, f)
	} else if len(f.GetCauses()) > 0 {
		f.Causes = []*statev1.Cause{{IsCut: true}}
	}
}

// Key writes an idempotency key with its reply, which it modifies.
func (w *Writer) Key(method, key string, reply *statev1.Reply) (err error) {
	l := &line{Type: keyLine, Method: method, Name: key}
	if reply.GetFailure() == nil || len(reply.GetPayload()) > 0 {
		l.Reply, reply.Payload, err = w.payload(l, w.kind.messages[declared.Replies(method)], reply.GetPayload(), "the reply")
		if err != nil {
			return err
		}
	}
	w.hide(l, reply.ProtoReflect())
	if !w.hasHidden {
		hideInReply(l, reply.GetFailure())
		if len(reply.GetRequestHash()) > 0 && w.kind.hidesRequest(method) {
			reply.RequestHash, reply.RequestDigest = nil, nil
			l.Lacks = append(l.Lacks, lacksHash)
		}
	}
	l.Value, l.Encoded, err = toJSON(reply.ProtoReflect())
	if err != nil {
		return err
	}
	return w.add(l)
}
