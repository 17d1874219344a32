package actor

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
)

// This file keeps the receivers of a broadcast while its own transaction goes on to change their rows. The delivery reads the rows after
// the commit. So a new row is cut out of the audience, and the key of a deleted one is added to it.

// keepReceivers calls change, which puts or deletes a row, and corrects the broadcasts of the transaction.
func (a access) keepReceivers(key string, isPut bool, change func() error) error {
	var corrected []journal.Outgoing
	for sequence, m := range broadcastsOf(append(a.call.activation.lock.presentEffects(), a.effects)) {
		if outbox.ReadsRow(m, a.Header(a.spec.Number).ID, key) {
			corrected = append(corrected, journal.Outgoing{Sequence: sequence, Row: &statev1.StoredTask{Message: m}})
		}
	}
	if corrected == nil {
		return change()
	}
	exists, err := a.WillBeStored(a.reading, a.spec.Number, key)
	if err != nil {
		return err
	}
	if exists == isPut {
		return change()
	}
	for _, b := range corrected {
		if b.Row.Message = outbox.DespiteChange(b.Row.GetMessage(), key, isPut); proto.Size(b.Row.GetMessage()) > journal.MaxItem {
			return fmt.Errorf("%w, because the message of an earlier SendAll has no room for more keys that are added or deleted after it: "+
				"change the rows before SendAll, or use DeleteAll", collection.ErrLimit)
		}
	}
	if err := change(); err != nil {
		return err
	}
	for _, b := range corrected {
		a.effects.replaceBroadcast(b)
	}
	return nil
}

// broadcastsOf returns the broadcasts after some turns, by number.
func broadcastsOf(turns []*effects) (latest map[uint64]*statev1.Message) {
	for _, e := range turns {
		for _, c := range e.changes {
			if sequence, m := c.Broadcast(); m != nil {
				if latest == nil {
					latest = make(map[uint64]*statev1.Message)
				}
				latest[sequence] = m
			}
		}
	}
	return latest
}

// replaceBroadcast makes the turn store another row for a broadcast of its transaction. e.mu is held.
func (e *effects) replaceBroadcast(b journal.Outgoing) {
	e.changes = slices.DeleteFunc(e.changes, func(c journal.Change) bool { sequence, _ := c.Broadcast(); return sequence == b.Sequence })
	e.changes = append(e.changes, journal.PutOutbox(b.Sequence, b.Row))
	deliverLatest([]*effects{e})
}

// deliverLatest makes some turns deliver their broadcasts as the last of them stores these. For several turns, call it only after the
// decision, because a later one may be undone alone.
func deliverLatest(turns []*effects) {
	latest := broadcastsOf(turns)
	for _, e := range turns {
		for i, sent := range e.outbox {
			if m := latest[sent.Sequence]; m != nil && m != sent.Row.GetMessage() {
				e.outbox[i].Row = &statev1.StoredTask{Message: m}
			}
		}
	}
}

// presentEffects is effectsUpTo for the present write. l may be nil.
func (l *actorLock) presentEffects() []*effects {
	if l == nil {
		return nil
	}
	return l.effectsUpTo(l.present)
}

// effectsUpTo returns the effects with changes of a write, and of those that it is based on, in the order of their turns.
func (l *actorLock) effectsUpTo(n int) (turns []*effects) {
	for ; n > 0; n = l.writes[n-1].previous {
		if e := l.writes[n-1].effect; e != nil && len(e.changes) > 0 {
			turns = append(turns, e)
		}
	}
	slices.Reverse(turns)
	return turns
}
