package journal

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file writes the rows beside the record that an import brings: tasks, and idempotency keys.

// replacedRows returns the prefixes of the rows that Write.ReplaceActor removes.
func replacedRows() []string {
	return append(clearedRows(), outboxRow, inboxRow, queueRow, frontRow, keyRow, unfinishedRow)
}

// ReplaceActor makes the write remove all tasks and idempotency keys before Changes are applied, and begin a new Birth. The keys go, because
// the new state may lack their calls. Replies to sessions stay, because no caller repeats such a call on purpose.
//
// The write must have its commit to itself, and the actor must deliver no message.
func (w *Write) ReplaceActor() { w.replaces = true }

// ImportedRow is a row beside the record of an imported actor. It has either a task or a key.
type ImportedRow struct {
	name string
	task *statev1.StoredTask
	key  *statev1.KeyRow
}

// ReadImported decodes a row, and refuses one that an actor could not load or run.
func ReadImported(name string, value []byte) (r ImportedRow, err error) {
	r.name = name
	switch prefix := name[:min(2, len(name))]; {
	case len(name) <= len(prefix) || len(name) > 1024 || len(value) > MaxTurn:
		return r, fmt.Errorf("its name has %d bytes, and its value %d", len(name), len(value))
	case prefix == keyRow:
		r.key = new(statev1.KeyRow)
		return r, proto.Unmarshal(value, r.key)
	case prefix == unfinishedRow || !slices.Contains(replacedRows(), prefix):
		return r, errors.New("it is neither a task nor an idempotency key")
	case prefix != timerRow && prefix != queueRow:
		if err := checkNumbered(state.Row{Name: name}, prefix == stepRow); err != nil {
			return r, err
		}
	}
	r.task, err = DecodeTask(value)
	if err != nil {
		return r, err
	}
	if strings.HasPrefix(name, timerRow) {
		UpgradeTimer(r.task)
	}
	switch m := r.task.GetMessage(); {
	case strings.HasPrefix(name, deadRow) && KeepsNumber(r.task):
		return r, errors.New("it is a dead letter that its receiver would have to recognize by its number")
	case len(m.GetAudience().GetSpans()) > 0:
		return r, errors.New("it is a message to the keys of rows")
	case strings.HasPrefix(name, queueRow) != (r.task.GetQueue() != nil), strings.HasPrefix(name, stepRow) != (r.task.GetStep() != nil):
		return r, errors.New("its value does not fit its name")
	}
	return r, nil
}

// Size returns more than the row takes in a commit.
func (r ImportedRow) Size() int {
	const expiry = 16
	return len(r.name) + proto.Size(r.task) + proto.Size(r.key) + expiry
}

// Encode returns the value of the row for a cluster with this version.
func (r ImportedRow) Encode(version protocol.Version) ([]byte, error) {
	if r.key != nil {
		return proto.Marshal(r.key)
	}
	return proto.Marshal(InFormatOf(version, r.task))
}

// IsWork reports whether the row would make anything run.
func (r ImportedRow) IsWork() bool {
	switch r.name[:2] {
	case keyRow, pastRow, stepRow:
		return false
	case deadRow:
		return isRetried(r.task)
	case queueRow:
		return r.task.GetQueue().GetAdded() > r.task.GetQueue().GetTaken()
	}
	return true
}

// HighestNumber returns the number above which the owner has to go on, because numbers order the tasks of an actor.
func (r ImportedRow) HighestNumber() (highest uint64) {
	switch prefix := r.name[:2]; prefix {
	case keyRow, timerRow, outboxRow:
	case queueRow:
		q := r.task.GetQueue()
		highest = max(q.GetDroppedBelow(), q.GetOwnLimits().GetLastPlaced())
		for _, t := range q.GetRemovedTimers() {
			highest = max(highest, t.GetBelow())
		}
	default:
		highest = max(numberInName(r.name[len(prefix):]), r.task.GetResult().GetNumber())
	}
	return highest
}

// MoveValues lets the row refer to large values in another generation.
func (r ImportedRow) MoveValues(generation func() uint64) {
	if reply := r.key.GetReply(); reply != nil {
		reply.Payload = collection.MoveValue(reply.GetPayload(), generation)
	}
	MoveValues(r.task, generation)
}

// MoveValues is ImportedRow.MoveValues for a task, which may be nil.
func MoveValues(task *statev1.StoredTask, generation func() uint64) {
	if s := task.GetStep(); s != nil {
		s.Value = collection.MoveValue(s.GetValue(), generation)
	}
	if m := task.GetMessage(); m != nil {
		m.Payload = collection.MoveValue(m.GetPayload(), generation)
	}
	for _, answer := range task.GetAnswers() {
		answer.Payload = collection.MoveValue(answer.GetPayload(), generation)
	}
}

// Import adds a row to the write. A key begins a new KeyRetention. A message to another actor is held, and gets the next number.
func (w *Write) Import(r ImportedRow, next func() uint64) {
	switch {
	case r.key != nil:
		w.imported = new(append(w.importedKeys(), r))
	case strings.HasPrefix(r.name, outboxRow):
		w.Change(PutHeld(next(), r.task.GetMessage()))
	default:
		w.Change(Change{name: r.name, row: r.task})
	}
}

func (w *Write) importedKeys() []ImportedRow {
	if w.imported == nil {
		return nil
	}
	return *w.imported
}

// addImport is the part of add for ReplaceActor and for imported keys.
func (a *Actor) addImport(s *stage, t *Write) {
	if t.replaces {
		x := a.own()
		x.items = items{processes: processes{keepsPast: x.keepsPast, rewrites: x.rewrites + 1}}
		x.keys, x.obsolete = keys{}, slices.DeleteFunc(x.obsolete, isKeyRow)
		s.cleared = a.version > 0
		s.replaced = a.version > 0
	}
	if t.imported != nil {
		a.trimKeys()
	}
	for _, r := range t.importedKeys() {
		a.addKey(s, r.name[len(keyRow):], r.key.GetReply())
	}
}
