package imports

import (
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/patch"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file imports a whole actor from an export.

// HasData reports whether the import of a whole actor would overwrite anything.
func HasData(j *journal.Actor) bool {
	have := j.Counts()
	return j.HasData() || have.Outbox+have.Inbox > 0 || !j.IsClear() ||
		slices.ContainsFunc(j.Queues(), func(q *journal.Queue) bool { return !q.IsAtRest() })
}

// Replace fills the write that replaces or deletes the actor. It leaves the write empty unless the outcome is Done.
func (m Import) Replace(step *statev1.ImportStep, w *journal.Write) (*statev1.ImportResult, *rpc.Failure) {
	j := m.Journal()
	if step.GetAction() == statev1.ImportStep_ACTION_DELETE {
		w.Cause = journal.ByRestore
		w.ReplaceActor()
		w.DeleteActor(false)
		if hs := j.Headers(); len(hs) > 0 { // the history records the deletion in its own way
			w.Rows = w.Rows.WithoutStaged(hs).Without(hs, func(h collection.Header) bool { return h.Number() != rowspec.HistoryNumber })
		}
		w.Change(journal.PutHold(nil))
		return Result(Done), nil
	}
	encoded, err := m.canonicalState(step.GetState())
	if err != nil {
		return nil, invalid("the state cannot be read: %v", err)
	}
	s, fail := m.stage(step)
	if s == nil {
		return Result(Unstaged), fail
	}
	rows, err := s.Show(m.Collections, m.now(), true)
	if rows == nil || err != nil {
		return Result(Unstaged), limitFailure(err)
	}
	var hold *statev1.Hold
	if _, isPacked := rows.Headers().Packed(); isPacked {
		hold = NewHold(w, m.Now())
		hold.Unpacking = &statev1.Unpacking{EndsHold: !s.HasWork()}
	}
	if len(rows.Headers())+len(j.Headers()) > 0 {
		w.Rows = rows
	}
	w.Cause = journal.ByRestore
	w.ReplaceActor()
	w.SetState(encoded)
	if step.GetExists() {
		w.CreateActor()
	}
	w.Change(journal.PutHold(hold))
	return &statev1.ImportResult{Outcome: Done, IsHeld: s.HasWork()}, nil
}

// canonicalState returns a state in the encoding of handlers, because another one would look like a change.
func (m Import) canonicalState(encoded []byte) ([]byte, error) {
	if len(encoded) == 0 {
		return nil, nil
	}
	if m.State == nil {
		return nil, errors.New("the kind has none")
	}
	decoded := m.State.New().Interface()
	if err := proto.Unmarshal(encoded, decoded); err != nil {
		return nil, err
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(decoded)
}

// stageWhole stages the rows of a step without a patch.
func (m Import) stageWhole(s *collection.Staging, step *statev1.ImportStep) *rpc.Failure {
	for _, c := range step.GetCollections() {
		if err := m.checkCollection(c.GetNumber()); err != nil {
			return invalid("%v", err)
		}
		s.Raise(c.GetNumber(), c.GetLast())
	}
	values := func() uint64 { return s.Generation(collection.ValuesNumber).ID }
	types := make(map[uint32]protoreflect.MessageType)
	for _, row := range step.GetRows() {
		if row.GetCollection() != state.RecordRows {
			if err := m.stageRow(s, row, types, values); err != nil {
				return invalid("a row of the collection %d is refused: %v", row.GetCollection(), err)
			}
			continue
		}
		r, err := journal.ReadImported(string(row.GetKey()), row.GetValue())
		var value []byte
		if err == nil {
			r.MoveValues(values)
			value, err = r.Encode(m.Journal().ClusterVersion())
		}
		if err != nil {
			return invalid("the row %.2q is refused: %v", row.GetKey(), err)
		}
		if fail := m.CheckNumber(r.HighestNumber()); fail != nil {
			return fail
		}
		pack(s, &statev1.ImportedRow{Key: row.GetKey(), Value: value}, r.IsWork())
	}
	return nil
}

func (m Import) checkCollection(number uint32) error {
	if h := (collection.Header{ID: uint64(number) << 32}); m.Collections[number] == nil && number != rowspec.HistoryNumber && !h.IsBacklog() {
		return fmt.Errorf("the program of the actor's node declares no collection with the number %d", number)
	}
	return nil
}

// stageRow stages a row of a collection. types has the types of rows so far, and values returns the generation of large values.
func (m Import) stageRow(s *collection.Staging, row *statev1.ImportedRow, types map[uint32]protoreflect.MessageType, values func() uint64) error {
	number := row.GetCollection()
	key := string(row.GetKey())
	value := row.GetValue()
	last := int64(0)
	err := m.checkCollection(number)
	switch spec := m.Collections[number]; {
	case err != nil:
	case len(key) == 0 || len(key) > state.MaxRowKeyBytes || len(value) > collection.MaxRowBytes:
		err = fmt.Errorf("it has %d bytes, and its key %d", len(value), len(key))
	case number == collection.ValuesNumber:
	case number == rowspec.HistoryNumber:
		entry := new(historyv1.Entry)
		err = proto.Unmarshal(value, entry)
		if err == nil && key != rowspec.Encode(entry.GetNumber()) {
			err = errWrongKey
		}
		last = entry.GetNumber()
		if len(entry.GetChanges()) > 0 {
			s.NoteHistoryValues()
		}
	case spec == nil: // a backlog
		var task *statev1.StoredTask
		task, err = journal.DecodeTask(value)
		if err == nil {
			journal.MoveValues(task, values)
			value, err = proto.Marshal(task)
		}
	default:
		if types[number] == nil {
			types[number] = patch.TypeOf(spec.Row)
		}
		last, err = spec.NumberIn(key), checkKey(spec, types[number], key, value)
	}
	if err == nil {
		s.Put(number, key, value, last)
	}
	return err
}

var errWrongKey = errors.New("its key is not that of its value")

// checkKey returns an error if a value is no row with this key.
func checkKey(spec *rowspec.Spec, t protoreflect.MessageType, key string, value []byte) error {
	row := t.New()
	if err := proto.Unmarshal(value, row.Interface()); err != nil {
		return err
	}
	if spec.KeyOf(row) != key {
		return errWrongKey
	}
	return nil
}

// unpackTasks adds the next packed tasks and keys to a write, and returns the key of the packed row behind them.
func (m Import) unpackTasks(w *journal.Write, from string) (next string, _ error) {
	rows, next, err := m.readPacked(from, max(m.Limits.Rows/2, 1))
	if err != nil {
		return "", err
	}
	w.Cause = journal.ByRequest
	for _, row := range rows {
		r, err := journal.ReadImported(string(row.GetKey()), row.GetValue())
		if err != nil {
			return "", err
		}
		w.Import(r, m.Tasks().NextNumber)
	}
	return next, nil
}
