package journal

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file reads the rows beside the record for an export, and names them for an import. It changes nothing.

// QueueState is the sort of the row of a queue. Its Task.Name is the method. ReadTasks does not return it.
const QueueState TaskSort = queueRow

// RowOfTask returns the name of the row of a task. Timers and queues have only a name, steps also the number of their process, and
// the others only a number. m may be nil.
func RowOfTask(sort TaskSort, number uint64, name string, m *statev1.Message) string {
	switch {
	case sort == Timer || sort == QueueState:
		return string(sort) + name
	case sort == Sent && IsBroadcast(m):
		name = broadcastSuffix
	}
	return numberedName(string(sort), number) + name
}

// RowOfKey returns the name of the row of an idempotency key.
func RowOfKey(method, key string) string { return keyRow + keyName(method, key) }

// Unowned reads an actor that the caller does not own. Stored is from a read with WithFirstRows. Further rows come from the store, so the
// caller has to make sure that they are of the same moment. An error ends each list.
type Unowned struct {
	Store  state.Store
	ID     state.Actor
	Stored state.Snapshot
}

// CheckRows refuses an actor with rows that the other methods would pass over, apart from its hold and the replies to its callers.
func (u Unowned) CheckRows() error {
	known := []string{outboxRow, inboxRow, deadRow, timerRow, processRow, stepRow, pastRow, queueRow, frontRow, holdRow, callerRow, keyRow,
		packRow, StateRow, collection.HeaderRow}
	for _, row := range u.Stored.Rows {
		switch prefix := row.Name[:min(2, len(row.Name))]; {
		case row.Name == unfinishedRow:
			return fmt.Errorf("%w: the actor has an unfinished turn: let a node run it first", ErrCorrupt)
		case !slices.Contains(known, prefix):
			return fmt.Errorf("%w: the row %q cannot be read: %w", ErrCorrupt, prefix, errNewer)
		case prefix == holdRow:
			if _, err := decodeTask(row); err != nil {
				return fmt.Errorf("%w: the hold cannot be read: %w", ErrCorrupt, err)
			}
		}
	}
	return nil
}

// rows returns the rows whose names begin with a prefix of two bytes or more.
func (u Unowned) rows(ctx context.Context, prefix string) iter.Seq2[state.Row, error] {
	return u.rowsFrom(ctx, prefix, "")
}

// rowsFrom is rows from a name on. The rows in packs come in their places, as if they were stored there.
func (u Unowned) rowsFrom(ctx context.Context, prefix, from string) iter.Seq2[state.Row, error] {
	return func(yield func(state.Row, error) bool) {
		packed := slices.DeleteFunc(packedRows(u.Stored.Rows, prefix), func(row state.Row) bool { return row.Name < from })
		for row, err := range u.ownRows(ctx, prefix, from) {
			// A later page has the same name if the process was unpacked meanwhile.
			for ; len(packed) > 0 && packed[0].Name <= row.Name; packed = packed[1:] {
				if packed[0].Name != row.Name && !yield(packed[0], nil) {
					return
				}
			}
			if !yield(row, err) || err != nil {
				return
			}
		}
		for _, row := range packed {
			if !yield(row, nil) {
				return
			}
		}
	}
}

// ownRows is rowsFrom without the rows in packs.
func (u Unowned) ownRows(ctx context.Context, prefix, from string) iter.Seq2[state.Row, error] {
	return func(yield func(state.Row, error) bool) {
		span := state.PrefixSpan(prefix)
		span.From = max(span.From, from)
		sort := prefix[:2]
		read := source(func(context.Context, state.RowQuery) (state.RowPage, error) {
			return state.RowPage{Rows: rowsWith(u.Stored.Rows, prefix)}, nil
		})
		if len(rowsWith(u.Stored.Rows, sort)) >= FirstRows && (isInArchive(sort) || sort == keyRow) {
			read = sourceOf(u.Store, u.ID)
		}
		for page, err := range read.pages(ctx, state.RowQuery{Spans: []state.Span{span}, Limit: archivePage}) {
			if err != nil {
				yield(state.Row{}, err)
				return
			}
			for _, row := range page.Rows {
				if row.Name >= from && !yield(row, nil) {
					return
				}
			}
		}
	}
}

// Tasks returns the tasks of a sort in the order of their rows. It leaves out the elements that were deleted from their queues.
func (u Unowned) Tasks(ctx context.Context, sort TaskSort) iter.Seq2[Task, error] {
	return u.tasks(ctx, sort, string(sort))
}

// Steps returns the steps of a process, ordered by name.
func (u Unowned) Steps(ctx context.Context, process uint64) iter.Seq2[Task, error] {
	return u.tasks(ctx, Step, numberedName(stepRow, process))
}

func (u Unowned) tasks(ctx context.Context, sort TaskSort, prefix string) iter.Seq2[Task, error] {
	return func(yield func(Task, error) bool) {
		for row, err := range u.rows(ctx, prefix) {
			var t Task
			switch {
			case err != nil:
			case sort == QueueState:
				t = taskIn(Timer, row) // it has a name, too
				t.Sort = sort
				err = t.Damage
			default:
				t = taskIn(sort, row)
				if sort == Sent {
					t.Name = ""
				}
				err = t.Damage
			}
			if err == nil && isDropped(u.Stored, t) {
				continue
			}
			if !yield(t, err) || err != nil {
				return
			}
		}
	}
}

// StoredKey is an idempotency key with its reply, which is not nil.
type StoredKey struct {
	KeyedCall
	Reply *statev1.Reply
}

// Keys returns the idempotency keys in the order of their rows, also expired ones that are still stored.
func (u Unowned) Keys(ctx context.Context) iter.Seq2[StoredKey, error] {
	return func(yield func(StoredKey, error) bool) {
		for row, err := range u.rows(ctx, keyRow) {
			stored := new(statev1.KeyRow)
			method, key, hasKey := strings.Cut(strings.TrimPrefix(row.Name, keyRow), "\x00")
			if err == nil && (!hasKey || proto.Unmarshal(row.Value, stored) != nil || stored.GetReply() == nil) {
				err = fmt.Errorf("%w: the row of an idempotency key cannot be read", ErrCorrupt)
			}
			if !yield(StoredKey{KeyedCall{method, key}, stored.GetReply()}, err) || err != nil {
				return
			}
		}
	}
}

// HasHandled reports whether a stored actor would take a message of a shard for a repeat, and has not failed at it. sender is the hash of
// the sender's key for a broadcast, and otherwise nil.
func HasHandled(stored state.Snapshot, from state.Shard, number uint64, sender []byte) (bool, error) {
	session := guarantee.ShardCaller(from.Kind, from.Number)
	if sender != nil {
		session = BroadcastCaller(from)
	}
	var c callers
	record := new(statev1.ActorRecord)
	err := proto.Unmarshal(stored.Record, record)
	if err == nil {
		err = c.loadRecorded(record)
	}
	if rows := rowsWith(stored.Rows, callerRow+session); err == nil && len(rows) > 0 && rows[0].Name == callerRow+session {
		err = c.load(session, rows[0].Value, false)
	}
	if err != nil {
		return false, fmt.Errorf("%w: the replies of a receiver cannot be read: %w", ErrCorrupt, err)
	}
	i, found := c.find(session)
	if !found {
		return false, nil
	}
	w := &c.sessions[i]
	if sender == nil {
		reply, verdict := w.Look(number)
		return verdict == guarantee.Forgotten || (verdict == guarantee.Known && decodeReply(reply).GetFailure() == nil), nil
	}
	for encoded := range w.Answers {
		if r := decodeReply(encoded); r.GetSequence() >= number && bytes.Equal(r.GetRequestHash(), sender) {
			return true, nil
		}
	}
	return number < w.Watermark(), nil
}

// ReceiverIn returns the receiver of a broadcast in the key of a row. See package rowspec for the encoding.
func ReceiverIn(row string, to *statev1.Audience) string {
	field := row[min(len(row), int(to.GetOffset())):]
	if to.GetEncoding() == statev1.Audience_ENCODING_STRING {
		field, _, _ = strings.Cut(field, "\x00")
		if !strings.Contains(field, "\x01") {
			return field
		}
		return strings.NewReplacer("\x01\x01", "\x00", "\x01\x02", "\x01").Replace(field)
	}
	var b [8]byte
	copy(b[:], field)
	n := binary.BigEndian.Uint64(b[:])
	if to.GetEncoding() == statev1.Audience_ENCODING_UNSIGNED {
		return strconv.FormatUint(n, 10)
	}
	return strconv.FormatInt(int64(n^1<<63), 10)
}
