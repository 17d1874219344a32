package inspect

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/admin/table"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/history"
	"github.com/cajun-go/cajun/state"
)

// This file writes the lines of an export. Data that cannot be read gets a line with an error, so that it neither stops the export nor
// is missing unnoticed.

const (
	// The parts of an actor, see HomePosition. Its collections follow.
	statePart, tasksPart = 1, 2
	// exportPageBytes is the size of a page, unless it has only one line.
	exportPageBytes = 1 << 20
	// exportedRows is the number of rows in one read of a collection.
	exportedRows = 1000
)

// addLines adds the lines of an actor, or those behind the position of the request.
func (p *homePage) addLines(ctx context.Context, a *homeActor) error {
	part := uint64(statePart)
	row := ""
	if from := p.request.GetPosition(); from.GetKey() == a.id.Key {
		part, row = from.GetPart(), string(from.GetRow())
	}
	// rest returns the first row of a part that is left, or false if the page has passed the part, or is full.
	rest := func(of uint64) (from string, isLeft bool) {
		if of == part {
			from = row
		}
		return from, of >= part && p.Next == nil
	}
	if _, isLeft := rest(statePart); isLeft && p.add(a, statePart, "", p.actorLine(a)) {
		p.Counts.Actors++
	}
	if from, isLeft := rest(tasksPart); isLeft {
		for task, err := range journal.ReadTasks(ctx, p.State, a.id, a.stored, from) {
			if err == nil && task.Sort == journal.Process && isLeftover(task.StoredTask) {
				continue
			}
			if err != nil || !p.add(a, tasksPart, task.Row, p.taskLine(ctx, a.id, task)) {
				return err
			}
		}
	}
	for _, h := range a.Headers {
		if from, isLeft := rest(tasksPart + uint64(h.Number())); isLeft && !h.IsDropped {
			if err := p.exportRows(ctx, a, h, from); err != nil {
				return err
			}
		}
	}
	return nil
}

// add adds a line. If the page is full, it sets the next position to that of the line, and returns false.
func (p *homePage) add(a *homeActor, part uint64, row string, line homeclient.Line) bool {
	line.Kind = a.id.Shard.Kind
	line.Key = a.id.Key
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(line); err != nil { // such as a value that is nested too deeply
		line.Value, line.Request, line.Error = nil, nil, errNoJSON.Error()
		_ = encoder.Encode(line) // it has only texts now
	}
	if len(p.lines) > 0 && (len(p.lines)+text.Len() > exportPageBytes || time.Since(p.began) > homePageTime) {
		p.Next = &adminv1.HomePosition{Kind: line.Kind, Key: line.Key, Part: part, Row: []byte(row)}
		return false
	}
	p.lines = append(p.lines, text.Bytes()...)
	if line.Error != "" {
		p.Unreadable++
	}
	return true
}

// actorLine returns the first line of an actor.
func (p *homePage) actorLine(a *homeActor) homeclient.Line {
	line := homeclient.Line{Type: homeclient.ActorLine, IsOnlyInMemory: a.IsTombstone() && !a.isDamaged}
	switch kind := p.Actors.Kinds[a.id.Shard.Kind]; {
	case a.isDamaged:
		line.Error = "the record of the actor is damaged"
	case line.IsOnlyInMemory:
	case kind != nil && kind.State() != nil:
		line.Value = toJSON(&line, dynamicpb.NewMessage(kind.State()), a.State, protoregistry.GlobalTypes)
	case len(a.State) > 0:
		line.Error = "no node hosts the kind with a state, so the type of the stored state is unknown"
	}
	return line
}

// exportRows adds the rows of a collection from a key on.
func (p *homePage) exportRows(ctx context.Context, a *homeActor, h collection.Header, from string) error {
	if h.HasPieces() { // their steps and messages have lines
		return nil
	}
	var spec *rowspec.Spec
	if kind := p.Actors.Kinds[a.id.Shard.Kind]; kind != nil {
		specs := kind.Collections()
		if i := slices.IndexFunc(specs, func(s *rowspec.Spec) bool { return s.Number == h.Number() }); i >= 0 {
			spec = specs[i]
		}
	}
	part := tasksPart + uint64(h.Number())
	isHistory := h.Number() == rowspec.HistoryNumber
	if spec != nil && table.IsHidden(spec) {
		p.add(a, part, "", homeclient.Line{Type: "hidden_rows", Name: spec.Name})
		return nil
	}
	for more := true; more; {
		page, err := collection.Read(ctx, p.State, h, state.RowQuery{Actor: a.id, Spans: []state.Span{{From: from, To: state.EndOfKeys}}, Limit: exportedRows})
		if err != nil {
			return err
		}
		for _, row := range page.Rows {
			line := homeclient.Line{Type: "row"}
			switch {
			case isHistory:
				line, err = p.historyLine(ctx, a.id.Shard.Kind, row.Value)
				if err != nil {
					return err
				}
			case h.IsBacklog():
				element := journal.Task{Sort: journal.Queued}
				element.StoredTask, element.Damage = journal.DecodeTask(row.Value)
				line = p.taskLine(ctx, a.id, element)
			case spec == nil:
				line.Error = fmt.Sprintf("the actor has rows in the collection with the number %d, which its node does not know", h.Number())
			default:
				line.Name = spec.Name
				line.Value = toJSON(&line, dynamicpb.NewMessage(spec.Row), row.Value, protoregistry.GlobalTypes)
			}
			if !p.add(a, part, row.Name, line) || (spec == nil && !isHistory && !h.IsBacklog()) {
				return nil
			}
			from = state.KeySpan(row.Name).To
		}
		more = page.More
	}
	return nil
}

// historyLine returns the line of an entry of a history.
func (p *homePage) historyLine(ctx context.Context, kind string, encoded []byte) (line homeclient.Line, err error) {
	if p.hiders == nil {
		p.hiders = make(map[string]*history.Hider)
	}
	line.Type = "history"
	if p.Actors.Kinds[kind] == nil {
		line.Error = "no node hosts the kind, so it is unknown which fields of its history have debug_redact"
		return line, nil
	}
	if p.hiders[kind] == nil {
		p.hiders[kind], err = p.historyHider(ctx, kind)
		if err != nil {
			return line, err
		}
	}
	e := new(historyv1.Entry)
	if proto.Unmarshal(encoded, e) == nil { // toJSON reports a damaged one
		p.hiders[kind].Hide(e)
		encoded, _ = proto.Marshal(e) // its texts are still valid
	}
	line.Value = toJSON(&line, e, encoded, protoregistry.GlobalTypes)
	return line, nil
}

// taskLine returns the line of a task. Like the other replies to operators, it has no headers of calls, and no results of steps. Nobody
// has declared which parts of these are secret.
func (p *homePage) taskLine(ctx context.Context, of state.Actor, t journal.Task) (line homeclient.Line) {
	var value proto.Message
	switch t.Sort {
	case journal.Timer:
		line.Type, value = "timer", describeTimer("", "", t.Name, t.StoredTask)
	case journal.Received:
		line.Type, value = "received", describeMessage(t.StoredTask)
	case journal.Queued:
		line.Type, value = "queued", describeMessage(t.StoredTask)
	case journal.Sent:
		line.Type, value = "sent", describeMessage(t.StoredTask)
	case journal.DeadLetter:
		letter := describeDeadLetter(state.Actor{}, t.StoredTask)
		line.Type = "dead_letter"
		value = letter
		letter.Id = t.Number
	case journal.EndedProcess:
		line.Type, value = "process", describePast(t.Number, t.StoredTask)
	case journal.Process:
		line.Type, value = "process", describeRow(t.Number, t.StoredTask)
	case journal.Step:
		line.Type, line.Name, value = "step", strconv.FormatUint(t.Number, 10), describeStep(t.Name, t.GetStep())
		if t.Number == journal.ResultsNumber {
			line.Type, line.Name = "process_result", t.Name
		}
	}
	var err error
	line.Value, err = protojson.Marshal(value)
	if t.Damage != nil || err != nil {
		return homeclient.Line{Type: line.Type, Error: "its row is damaged"}
	}
	if m := t.GetMessage(); len(m.GetPayload()) > 0 {
		p.addRequest(ctx, &line, of, m)
	}
	return line
}

// addRequest adds the request of a stored message to a line, or why it cannot be read.
func (l *Local) addRequest(ctx context.Context, line *homeclient.Line, of state.Actor, m *statev1.Message) {
	if v, isApart := collection.ValueIn(m.GetPayload()); isApart {
		line.Error = fmt.Sprintf("the request has %d bytes, which is too much for an export", v.Size)
		return
	}
	identity := of.Shard.Kind
	if m.GetKind() != "" {
		info, _ := l.Table.Kind(m.GetKind())
		identity = info.Identity
	}
	var request protoreflect.MessageDescriptor
	var types column.Types = protoregistry.GlobalTypes
	if hosted := l.Actors.Kinds[identity]; hosted != nil && hosted.Method(m.GetMethod()) != nil {
		request = hosted.Method(m.GetMethod()).Request().Descriptor()
	} else if kind, err := l.Kinds.Kind(ctx, identity); err == nil {
		if method, ok := kind.Method(m.GetMethod()); ok {
			request, types = method.Descriptor().Input(), kind.Types()
		}
	}
	if request == nil {
		line.Error = "no node that can be asked now has the method, so the type of the request is unknown"
		return
	}
	line.Request = toJSON(line, dynamicpb.NewMessage(request), m.GetPayload(), types)
}

var errNoJSON = errors.New("it has a value that JSON cannot show")

// toJSON decodes into a message, and returns it without its hidden fields. It tells the line what is missing. An error has no value.
func toJSON(line *homeclient.Line, m proto.Message, encoded []byte, types column.Types) []byte {
	descriptor := m.ProtoReflect().Descriptor()
	if (proto.UnmarshalOptions{AllowPartial: true, Resolver: types}).Unmarshal(encoded, m) != nil || stateschema.CheckValues(encoded, descriptor) != nil {
		line.Error = fmt.Sprintf("the stored value is no %s", descriptor.FullName())
		return nil
	}
	var hasLost bool
	line.Hidden, hasLost = column.HideAndTell(m.ProtoReflect(), types)
	if hasLost {
		line.Error = "it lacks the content of an Any, because the program cannot read its type"
	}
	text, err := protojson.MarshalOptions{AllowPartial: true, Resolver: types}.Marshal(m)
	if err != nil {
		line.Error = errNoJSON.Error()
		return nil
	}
	return text
}

// deflate compresses lines for another node.
func deflate(lines []byte) []byte {
	if len(lines) == 0 {
		return nil
	}
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestSpeed) // the level is valid, and a buffer takes everything
	_, _ = w.Write(lines)
	_ = w.Close()
	return packed.Bytes()
}

// inflate is the reverse of deflate.
func inflate(packed []byte) (string, error) {
	if len(packed) == 0 {
		return "", nil
	}
	lines, err := io.ReadAll(flate.NewReader(bytes.NewReader(packed)))
	return string(lines), err
}
