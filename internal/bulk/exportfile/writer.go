package exportfile

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/difference"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// ErrUnknownHidden means that an export without hidden fields cannot tell which fields these are.
var ErrUnknownHidden = errors.New("the store does not tell which fields have debug_redact, because no node has recorded that for " +
	"the kind: export with --hidden, or start a node of this version first")

// Writer writes a file. Call Actor for each actor, then Collection and Row in the order of their numbers and keys, and then Task and Key
// in the order of their rows. Errors about stored data wrap journal.ErrCorrupt. After an error, the Writer must not be used.
type Writer struct {
	out       *bufio.Writer
	text      bytes.Buffer
	hasHidden bool
	find      func(name string) (Kind, bool, error)
	// kinds has the kinds that have a line, by their names. A name that the store lacks has nil.
	kinds         map[string]*source
	hiders        map[*source]*difference.Hider
	actors, lines int64

	// These describe the present actor and its present collection. skips is true if its rows get no lines.
	kind       *source
	key        string
	collection uint32
	skips      bool
}

// NewWriter begins a file. find returns the kind with a name, or false if the store has none.
func NewWriter(out io.Writer, h Header, find func(name string) (Kind, bool, error)) (*Writer, error) {
	w := &Writer{out: bufio.NewWriterSize(out, 64<<10), hasHidden: h.HasHidden, find: find, kinds: make(map[string]*source),
		hiders: make(map[*source]*difference.Hider)}
	of := h.Selection
	err := w.write(header{headerLine, formatName, formatVersion, selection{of.GetKinds(), of.GetKey(), of.GetOption(), of.GetName()},
		h.Time.UTC(), h.HasHidden, h.IsOneMoment, h.Cluster})
	for _, kind := range of.GetKinds() { // also one without actors, because a restore deletes those that it has got since
		if err == nil {
			_, err = w.source(kind)
		}
	}
	return w, err
}

func (w *Writer) write(l any) error {
	w.text.Reset()
	encoder := json.NewEncoder(&w.text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(l); err != nil {
		return err
	}
	if w.text.Len() > MaxLine {
		return fmt.Errorf("a line would have %d bytes, and at most %d are possible", w.text.Len(), MaxLine)
	}
	w.lines++
	_, err := w.out.Write(w.text.Bytes())
	return err
}

// add writes a line of the present actor.
func (w *Writer) add(l *line) error {
	l.Kind = w.kind.Identity
	l.Key = w.key
	if !utf8.ValidString(l.Name) {
		l.Name, l.RawName = "", []byte(l.Name)
	}
	slices.Sort(l.Lacks)
	l.Lacks = slices.Compact(l.Lacks)
	return w.write(l)
}

// source returns the kind with a name, or nil. Its first use writes its line.
func (w *Writer) source(name string) (*source, error) {
	if s, isKnown := w.kinds[name]; isKnown {
		return s, nil
	}
	k, found, err := w.find(name)
	if err != nil || !found {
		w.kinds[name] = nil
		return nil, err
	}
	if w.kinds[k.Identity] == nil {
		w.kinds[k.Identity], err = newSource(k)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", journal.ErrCorrupt, err)
		}
		l, err := k.line()
		if err == nil {
			err = w.write(l)
		}
		if err != nil {
			return nil, err
		}
	}
	w.kinds[name] = w.kinds[k.Identity]
	return w.kinds[name], nil
}

// Actor begins an actor. kind is an identity.
func (w *Writer) Actor(kind, key string, has journal.Contents) (err error) {
	w.kind, err = w.source(kind)
	if err != nil {
		return err
	}
	if w.kind == nil {
		return fmt.Errorf("the store has no kind %s", kind)
	}
	if !w.hasHidden && len(w.kind.Schemas.Services()) == 0 {
		return ErrUnknownHidden
	}
	w.key = key
	w.actors++
	l := &line{Type: actorLine}
	if d := w.kind.messages[declared.State]; d != nil || len(has.State) > 0 {
		l.Value, l.Encoded, err = w.value(l, d, has.State, "the state")
		if err != nil {
			return err
		}
	}
	l.Exists = has.Exists && string(l.Value) == "{}" && !has.Headers.AreLive()
	return w.add(l)
}

// value returns a stored message as JSON, or else encoded. It tells the line what is left out. d is nil if the type is unknown.
func (w *Writer) value(l *line, d protoreflect.MessageDescriptor, stored []byte, what string) (text json.RawMessage, encoded []byte, err error) {
	if d == nil && w.hasHidden {
		return nil, stored, nil
	}
	if d == nil {
		l.Lacks = append(l.Lacks, what+", whose type is unknown")
		return nil, nil, nil
	}
	m := dynamicpb.NewMessage(d)
	if err := decode(stored, m); err != nil {
		return nil, nil, fmt.Errorf("%w: %s is no %s", journal.ErrCorrupt, what, d.FullName())
	}
	if err := stateschema.CheckValues(stored, d); err != nil { // m has other values than the store
		if w.hasHidden {
			return nil, stored, nil
		}
		return nil, nil, fmt.Errorf("%w: %s can only be exported with --hidden: %w", journal.ErrCorrupt, what, err)
	}
	w.hide(l, m)
	return toJSON(m)
}

// hide removes the hidden fields of a message, unless the file has them. Unknown fields and the content of an Any may be hidden, too.
func (w *Writer) hide(l *line, m protoreflect.Message) {
	if w.hasHidden {
		return
	}
	hidden, hasLost := column.HideAndTell(m, noTypes())
	l.Lacks = append(l.Lacks, hidden...)
	if hasLost {
		l.Lacks = append(l.Lacks, string(column.Any))
	}
}

// shows reports whether the rows of a collection of the present actor get lines.
func (w *Writer) shows(number uint32) bool {
	spec := specIn(w.kind.specs, number)
	return w.hasHidden || number == rowspec.HistoryNumber || number > collection.ValuesNumber || (spec != nil && !column.IsHidden(spec.Field))
}

// Collection begins a collection of the present actor. last is the highest number that one of its rows has had.
func (w *Writer) Collection(number uint32, last int64) error {
	w.collection, w.skips = number, !w.shows(number)
	l := &line{Type: collectionLine, Number: uint64(number), Last: last}
	spec := specIn(w.kind.specs, number)
	switch {
	case spec != nil:
		l.Name = spec.Name
	case number == rowspec.HistoryNumber:
		l.Name = rowspec.HistoryName
	case number == collection.ValuesNumber && w.skips: // the lines that refer to its values name what they lack
		return nil
	}
	if !w.hasHidden && number < rowspec.HistoryNumber && hidesKeys(spec) {
		l.Last = 0
	}
	if w.skips && spec != nil {
		l.Lacks = []string{string(spec.Field.FullName())}
	} else if w.skips {
		l.Lacks = []string{"the rows of a removed collection"}
	}
	return w.add(l)
}

// Row writes a row of the present collection.
func (w *Writer) Row(row state.Row) (err error) {
	switch {
	case w.skips:
		return nil
	case w.collection == rowspec.HistoryNumber:
		return w.entry(row.Value)
	case w.collection == collection.ValuesNumber:
		return w.add(&line{Type: pieceLine, RawName: []byte(row.Name), Encoded: row.Value})
	case w.collection > collection.ValuesNumber:
		return w.element(row)
	}
	l := &line{Type: rowLine}
	var d protoreflect.MessageDescriptor
	if spec := specIn(w.kind.specs, w.collection); spec != nil {
		l.Name = spec.Name
		d = spec.Row
	}
	l.Value, l.Encoded, err = w.value(l, d, row.Value, "a row")
	if err != nil {
		return err
	}
	return w.add(l)
}

func (w *Writer) entry(stored []byte) (err error) {
	l := &line{Type: historyLine}
	e := new(historyv1.Entry)
	if err := decode(stored, e); err != nil {
		return fmt.Errorf("%w: an entry of the history cannot be read", journal.ErrCorrupt)
	}
	if k := w.kind; !w.hasHidden {
		if w.hiders[k] == nil {
			w.hiders[k] = difference.NewHider(k.messages[declared.State], k.specs, k.Schemas.WithForgotten(declared.State), k.Schemas.WithForgotten(declared.Rows))
		}
		w.hide(l, e.ProtoReflect())
		before := proto.CloneOf(e)
		w.hiders[k].Hide(e)
		if !proto.Equal(e, before) {
			l.Lacks = append(l.Lacks, "values in the history")
		}
	}
	l.Value, l.Encoded, err = toJSON(e.ProtoReflect())
	if err != nil {
		return err
	}
	return w.add(l)
}

// End writes the end mark, and all lines that are left in the buffer.
func (w *Writer) End() error {
	if err := w.write(&line{Type: endLine, Actors: w.actors, Lines: w.lines}); err != nil {
		return err
	}
	return w.out.Flush()
}
