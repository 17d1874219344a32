package exportfile

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file reads the lines of collections.

const (
	// maxBacklogs limits the backlogs of an actor that lose elements.
	maxBacklogs = 10_000
	// pieceKeyBytes is the size of the key of a piece.
	pieceKeyBytes = 20
	withoutKeys   = "rows whose keys are hidden"
)

var errOrder = errors.New("it appears twice, or is not at its place: keep the order of the lines, and sort rows by their keys")

// specs returns the present collection in the file and in the target. Each may be nil. An actor keeps its history also without the option.
func (a *actor) specs() (written, spec *rowspec.Spec) {
	written, spec = specIn(a.from.specs, a.collection), specIn(a.Collections, a.collection)
	if spec == nil && a.collection == rowspec.HistoryNumber {
		spec = rowspec.HistoryWith(0)
	}
	return written, spec
}

func (r *Reader) readCollection(l *line) error {
	a := &r.actor
	if l.Number <= uint64(a.collection) || l.Number > math.MaxInt32 || a.beside != "" {
		return errOrder
	}
	a.collection = uint32(l.Number)
	a.row = ""
	a.last = l.Last
	a.skips = false
	written, spec := a.specs()
	switch {
	case l.Last < 0:
		return errors.New("the last number of the collection is negative")
	case a.collection >= collection.ValuesNumber:
	case a.collection > rowspec.HistoryNumber:
		return errors.New("no collection can have this number")
	case len(l.Lacks) > 0 || (!r.header.HasHidden && written != nil && hidesKeys(written)), spec == nil && a.RowsMessage() == nil:
		a.skips = true
	case spec == nil || spec.Field != nil: // the comparison refuses a collection that has only got another number
		a.skips = spec == nil
		if err := a.compare(declared.Rows, a.RowsMessage()); err != nil {
			return err
		}
	}
	if !a.skips {
		r.give(Item{Sort: Collection, Collection: &statev1.ImportedCollection{Number: a.collection, Last: l.Last}})
	}
	return nil
}

// typeOfRows returns the type of the lines of a collection.
func typeOfRows(number uint32) string {
	switch {
	case number == rowspec.HistoryNumber:
		return historyLine
	case number == collection.ValuesNumber:
		return pieceLine
	case number > collection.ValuesNumber:
		return backlogLine
	}
	return rowLine
}

func (r *Reader) readRow(l *line) error {
	a := &r.actor
	written, spec := a.specs()
	switch {
	case a.collection == 0 || a.beside != "" || l.Type != typeOfRows(a.collection) || (written != nil && l.Name != written.Name):
		return errors.New("it does not follow the line of its collection")
	case a.skips && spec == nil && written != nil:
		return r.omitRow(written.Name)
	case a.skips && written != nil:
		r.summary.MayLack = true
		r.leaveOut(withoutKeys)
		return nil
	case a.skips:
		r.note(&r.summary.Undeclared, "rows of a removed collection, which no program can read", "")
		return nil
	case l.Type == backlogLine:
		return r.readElement(l)
	case l.Type == pieceLine:
		if len(l.Name) != pieceKeyBytes || len(l.Encoded) == 0 {
			return errors.New("the piece of a large value is damaged")
		}
		return r.giveRow(Other, l.Name, l.Encoded)
	}
	var from protoreflect.MessageDescriptor
	if written != nil {
		from = written.Row
	} else if l.Type == historyLine {
		from = spec.Row
	}
	encoded, m, err := convert(l.Value, l.Encoded, from, spec.Row)
	if err != nil {
		return err
	}
	key := spec.KeyOf(m)
	if (a.last > 0 || l.Type == historyLine) && spec.IsLog() && spec.NumberIn(key) > a.last {
		return errors.New(`its number is above "last" in the line of its collection, so a later row would replace it: raise "last"`)
	}
	return r.giveDeclared(spec, key, encoded, m)
}

// giveDeclared gives a row of a declared collection, or an entry of the history.
func (r *Reader) giveDeclared(spec *rowspec.Spec, key string, encoded []byte, m protoreflect.Message) error {
	r.findInMessage(m, place{isHidden: spec.Field != nil && column.IsHidden(spec.Field)})
	if spec.Field == nil {
		return r.giveRow(History, key, encoded)
	}
	return r.giveRow(Row, key, encoded)
}

func (r *Reader) giveRow(sort Sort, key string, value []byte) error {
	if err := r.passRow(key); err != nil {
		return err
	}
	return r.giveAt(Item{Sort: sort}, key, value)
}

func (r *Reader) giveAt(item Item, key string, value []byte) error {
	if len(value) > collection.MaxRowBytes {
		return fmt.Errorf("the row has %d bytes, and at most %d are possible", len(value), collection.MaxRowBytes)
	}
	item.Row = &statev1.ImportedRow{Collection: r.actor.collection, Key: []byte(key), Value: value}
	r.give(item)
	return nil
}

func (r *Reader) passRow(key string) error {
	if len(key) > state.MaxRowKeyBytes {
		return fmt.Errorf("the key of the row has %d bytes, and at most %d are possible", len(key), state.MaxRowKeyBytes)
	}
	if key <= r.actor.row {
		return errOrder
	}
	r.actor.row = key
	return nil
}

// readElement reads an element of a backlog. Those behind one that is left out move up, because a queue reports a gap as damage.
func (r *Reader) readElement(l *line) error {
	a := &r.actor
	t, err := r.task(l)
	if err != nil {
		return err
	}
	if err := r.passRow(collection.BacklogKey(l.Number)); err != nil {
		return err
	}
	if l.Number == 0 || collection.BacklogOf(t.GetMessage().GetMethod()) != a.collection {
		return errors.New("the element has no position, or belongs to another queue")
	}
	if len(l.Lacks) > 0 {
		r.leaveOut("elements of queues" + thatLack)
		return a.addGap()
	}
	encoded, err := r.complete(l, t, true)
	if errors.Is(err, errMisread) {
		err = r.omitMisread("elements of queues", t.GetMessage().GetMethod(), err)
		if err != nil {
			return err
		}
		return a.addGap()
	} else if err != nil {
		return err
	}
	return r.giveAt(Item{Sort: Queued, Task: t, Stored: journal.Queued}, collection.BacklogKey(l.Number-a.gaps[a.collection]), encoded)
}

// addGap counts an element of the present backlog that is left out.
func (a *actor) addGap() error {
	if a.gaps == nil {
		a.gaps = make(map[uint32]uint64)
	}
	a.gaps[a.collection]++
	if len(a.gaps) > maxBacklogs {
		return fmt.Errorf("the actor has more than %d queues", maxBacklogs)
	}
	return nil
}

// lacksKey reports whether an old line names a field of the key as hidden.
func lacksKey(spec *rowspec.Spec, hidden []string) bool {
	return slices.ContainsFunc(spec.Key, func(f protoreflect.FieldDescriptor) bool {
		return column.IsHidden(f) || slices.Contains(hidden, string(f.FullName()))
	})
}
