package journal

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"sync"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file stores broadcasts, which are messages to many actors: at the sender as one message, and at each receiver as a receipt.
//
// The receiver sees a shard as the caller, as for other messages. A receipt is a stored reply with the number of the broadcast, and with
// a hash of the sending actor. It also stands for all earlier broadcasts of this actor, because they arrive in order. The watermark
// passes a broadcast when its row is removed, and then the receipt is forgotten.

// broadcastSuffix ends the name of a broadcast's row, and of a shard as the caller of broadcasts.
const broadcastSuffix = "*"

// IsBroadcast reports whether a message is for many actors.
func IsBroadcast(m *statev1.Message) bool { return m.GetAudience() != nil }

// RemoveBroadcast removes a broadcast that has passed all its receivers.
func RemoveBroadcast(sequence uint64) Change {
	return Change{name: numberedName(outboxRow, sequence) + broadcastSuffix}
}

// IsBroadcast reports whether the change puts a broadcast.
func (c Change) IsBroadcast() bool { return IsBroadcast(c.row.GetMessage()) }

// Broadcast returns the broadcast that the change puts with its number, or 0 and nil.
func (c Change) Broadcast() (sequence uint64, m *statev1.Message) {
	if !c.IsBroadcast() {
		return 0, nil
	}
	return numberInName(c.name[len(outboxRow):][:8]), c.row.GetMessage()
}

func isBroadcastRow(name string) bool {
	return len(name) == len(outboxRow)+8+len(broadcastSuffix) && strings.HasPrefix(name, outboxRow) && strings.HasSuffix(name, broadcastSuffix)
}

// BroadcastCaller returns the name of a shard as the caller of broadcasts.
func BroadcastCaller(s state.Shard) string {
	return guarantee.ShardCaller(s.Kind, s.Number) + broadcastSuffix
}

func isBroadcastCaller(session string) bool {
	return strings.HasSuffix(session, broadcastSuffix) && guarantee.IsShardCaller(session)
}

// HasReceived reports whether the actor has got a broadcast of the sender with this hash. It forgets the receipts that it does not need.
// The actor must have no prepared turns.
func (a *Actor) HasReceived(call guarantee.CallID, sender []byte, watermark uint64) bool {
	a.assertLocked()
	w := a.window(call.Session)
	w.Advance(watermark)
	if call.Sequence < w.Watermark() {
		return true
	}
	var receipts []uint64
	for encoded := range w.Answers {
		if r := decodeReply(encoded); bytes.Equal(r.GetRequestHash(), sender) {
			receipts = append(receipts, r.GetSequence())
		}
	}
	if len(receipts) == 0 {
		return false
	}
	for _, earlier := range receipts[:len(receipts)-1] {
		w.Drop(earlier)
	}
	return call.Sequence <= receipts[len(receipts)-1]
}

// hasBroadcastTo reports whether a broadcast of the actor has yet to read rows in a span of a collection.
func (it *items) hasBroadcastTo(id uint64, span state.Span) bool {
	for _, row := range it.outbox {
		if to := row.GetMessage().GetAudience(); to.GetCollection() == id && slices.ContainsFunc(collection.DecodeSpans(to.GetSpans()), span.Overlaps) {
			return true
		}
	}
	return false
}

// BroadcastCollections returns the collections that the broadcasts among some stored rows have yet to read.
func BroadcastCollections(rows []state.Row) (ids []uint64) {
	for _, row := range rows {
		if !isBroadcastRow(row.Name) {
			continue
		}
		if task, err := decodeTask(row); err == nil && len(task.GetMessage().GetAudience().GetSpans()) > 0 {
			ids = append(ids, task.GetMessage().GetAudience().GetCollection())
		}
	}
	return ids
}

// KeepsRows returns a function for collection.Turn.IsKept, which takes the lock of the actor. It returns nil if no rows are kept.
func (a *Actor) KeepsRows(lock sync.Locker) func(id uint64, span state.Span) bool {
	a.assertLocked()
	if len(a.outbox) == 0 {
		return nil
	}
	return func(id uint64, span state.Span) bool {
		lock.Lock()
		defer lock.Unlock()
		return a.hasBroadcastTo(id, span)
	}
}

// ReadRows reads stored rows of an actor that need not be in memory.
func (s *Shard) ReadRows(ctx context.Context, key string, q state.RowQuery) (state.RowPage, error) {
	return (&Actor{shard: s, key: key}).ReadRows(ctx, q)
}
