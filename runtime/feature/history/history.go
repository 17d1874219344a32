// Package history makes the entries of the history of an actor, and hides their values for readers.
//
// The history is a collection, and an entry is a row in the write that it describes. So it is stored or undone with that write.
// journal.Cause decides which writes get one. The history has reached the state of the latest write that the journal knows. If the
// state before a turn differs from that, the activation has changed it, and the write that stores it gets an entry for that, too.
package history

import (
	"bytes"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/timestamppb"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
)

// These take the place of a method in entries that no call has caused.
const byActivation, byTTL = "(activation)", "(ttl)"

// Recorder adds the entries to the writes of one kind. The zero value is for a kind without a history.
type Recorder struct {
	spec        *rowspec.Spec
	state       protoreflect.MessageType
	collections collection.Specs
}

// NewRecorder returns the recorder of a kind with this state. Its history is among the collections, if it has one.
func NewRecorder(state protoreflect.MessageType, collections collection.Specs) Recorder {
	return Recorder{collections[rowspec.HistoryNumber], state, collections}
}

// IsOn reports whether the kind has a history.
func (r *Recorder) IsOn() bool { return r.spec != nil }

// MayRecord reports whether Record may change a write.
func (r *Recorder) MayRecord(w *journal.Write) bool {
	return !w.IsRecorded && (w.Deletes() || (r.IsOn() && w.Cause.Records() != journal.Nothing))
}

// Record adds the entries that the cause of a write asks for. before is the encoded state that its handler has found.
func (r *Recorder) Record(a feature.Actor, w *journal.Write, before []byte) {
	after := a.Journal().StateAfter(w)
	w.IsRecorded = true
	switch {
	case w.Deletes():
		r.recordDeletion(a, w)
	case w.Cause.Records() == journal.ItsRequest:
		if len(w.Changes) > 0 {
			r.add(a, w, w.Author.Entry(), collection.WithoutValues)
		}
	case w.Cause.Records() == journal.ItsChanges:
		if changes := r.compare(a, before, after, w.Rows); len(changes) > 0 {
			entry := w.Author.Entry()
			entry.Changes = changes
			r.recordActivation(a, w, before)
			r.add(a, w, entry, collection.WithValues)
			return
		}
		fallthrough
	default:
		r.recordActivation(a, w, after)
	}
}

// recordDeletion replaces the history by one entry without values. If there is nothing to delete, the entry of an earlier deletion
// stays.
func (r *Recorder) recordDeletion(a feature.Actor, w *journal.Write) {
	j := a.Journal()
	switch headers := j.Headers(); {
	case !r.IsOn(): // an earlier program may have kept one
		w.Rows = w.Rows.WithoutHistory(headers)
	case j.HasData() || w.Clears():
		entry := &historyv1.Entry{Method: byTTL}
		if w.Author != nil {
			entry = w.Author.Entry()
		}
		entry.IsDeletion = true
		r.add(a, w, entry, collection.Deletion)
	}
}

// recordActivation adds an entry if the activation has left this state, and the history has not reached it.
func (r *Recorder) recordActivation(a feature.Actor, w *journal.Write, activated []byte) {
	if changes := r.compare(a, a.Journal().Latest(), activated, nil); len(changes) > 0 {
		r.add(a, w, &historyv1.Entry{Method: byActivation, Changes: changes}, collection.WithValues)
	}
}

// compare does not block the commits of the actor, because it may decode large states.
func (r *Recorder) compare(a feature.Actor, before, after []byte, rows *collection.Changes) (changes []*historyv1.Change) {
	if rows != nil || !bytes.Equal(before, after) {
		a.Unlocked(func() { changes = differences(r.state, before, after, r.collections, rows) })
	}
	return changes
}

func (r *Recorder) add(a feature.Actor, w *journal.Write, entry *historyv1.Entry, sort collection.EntrySort) {
	j := a.Journal()
	now := time.Unix(0, a.Now())
	headers := j.OpenRows()
	room := roomFor(j.FreeBytes(*w))
	w.Rows = w.Rows.WithEntry(headers, r.spec, sort, now, func(number int64) []byte {
		entry.Number, entry.At = number, timestamppb.New(now)
		return encode(entry, room)
	})
}

// Entries returns how many entries the write of a handler gets at most. before is that of Record.
func (r *Recorder) Entries(j *journal.Actor, before []byte) int {
	switch {
	case !r.IsOn():
		return 0
	case bytes.Equal(j.Latest(), before):
		return 1
	}
	return 2
}

// IsCramped reports whether the entry of a write may be cut because of the prepared writes beside it.
func (r *Recorder) IsCramped(j *journal.Actor, w *journal.Write) bool {
	if !r.IsOn() {
		return false
	}
	limit, free := j.FreeBytes(*w)
	return roomFor(limit, free) != roomFor(limit, limit)
}
