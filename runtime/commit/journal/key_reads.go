package journal

import (
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// This file reads the idempotency keys of an actor that has too many for its memory.
//
// A key stays in memory until its commit is stored. So the store has the truth about each key that is not in memory, although commits
// are on their way during the read. No turn runs between the question and the answer, so no key is added meanwhile.

const (
	// maxCachedKeys and maxHeldKeyBytes limit the stored keys that an actor keeps in memory, if its store can read single rows.
	maxCachedKeys     = 1024
	maxCachedKeyBytes = 1 << 20
	// MaxKeysAhead limits the further keys that one read fetches.
	MaxKeysAhead = 255

	// Unread is the verdict about an idempotency key that only the store knows. See KeyQuery.
	Unread guarantee.Verdict = 255
)

// KeyedCall identifies a call with an idempotency key.
type KeyedCall struct{ Method, Key string }

// KeyQuery returns the query for ReadRows after the verdict Unread. It also asks for the keys of other calls that will follow. Pass
// the result to LearnKeys before the next turn.
func (a *Actor) KeyQuery(call KeyedCall, following []KeyedCall) state.RowQuery {
	a.assertLocked()
	names := []string{keyName(call.Method, call.Key)}
	for _, c := range following {
		if name := keyName(c.Method, c.Key); a.keys.rows[name] == nil {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	q := state.RowQuery{Collection: state.RecordRows}
	for _, name := range slices.Compact(names) {
		q.Spans = append(q.Spans, state.KeySpan(keyRow+name))
	}
	q.Limit = len(q.Spans) + 1 // so only the size of the replies ends a page
	return q
}

// LearnKeys takes the result of a KeyQuery. If a page has ended early, later keys stay Unread. The error wraps ErrCorrupt, and tells
// that one of the keys stays Unread because its row cannot be decoded.
func (a *Actor) LearnKeys(q state.RowQuery, page state.RowPage) (err error) {
	a.assertLocked()
	k := &a.own().keys
	k.absent = make(map[string]struct{}, len(q.Spans))
	for _, span := range q.Spans {
		if !page.More || span.From < page.Rows[len(page.Rows)-1].Name {
			k.absent[span.From[len(keyRow):]] = struct{}{}
		}
	}
	for _, row := range page.Rows {
		name := row.Name[len(keyRow):]
		stored := new(statev1.KeyRow)
		delete(k.absent, name)
		if failure := proto.Unmarshal(row.Value, stored); failure != nil {
			err = a.corrupt("row of an idempotency key", failure)
		} else {
			k.remember(name, stored)
		}
	}
	return err
}

// trimKeys drops the stored keys from memory if there are too many.
func (a *Actor) trimKeys() {
	if len(a.keys.rows) <= maxCachedKeys && a.keys.bytes <= maxCachedKeyBytes {
		return
	}
	k := &a.own().keys
	old := k.rows
	unstored := slices.Clone(k.flushed)
	if a.draft != nil {
		unstored = slices.Concat(unstored, a.staged.keys, a.prepared.stage.keys)
	}
	a.leaveKeysToStore()
	k.rows = nil
	k.bytes = 0
	for _, name := range unstored {
		if row := old[name]; row != nil {
			k.remember(name, row)
		}
	}
}

// leaveKeysToStore notes that the store has keys that are not in memory. From then on only sweeps delete keys, because they see
// whether a key was used again.
func (a *Actor) leaveKeysToStore() {
	a.own().keys.isPartial, a.keys.aging = true, nil
	a.obsolete = slices.DeleteFunc(a.obsolete, isKeyRow)
}

// HasUnreadKeys reports whether the store may have keys that Remembered does not count.
func (a *Actor) HasUnreadKeys() bool {
	a.assertLocked()
	return a.keys.isPartial
}
