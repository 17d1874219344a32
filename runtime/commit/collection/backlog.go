package collection

import (
	"context"
	"encoding/binary"
	"hash/fnv"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file has the backlogs of queues. A backlog is a collection that no field declares, and it does not count as a state. The key of
// an element is its position. The row of the queue has the first and the last position, so no read passes deleted rows.

// firstBacklog is the lowest number of a backlog. It is above those of all fields and of the history.
const firstBacklog = 1 << 30

// BacklogOf returns the number of the collection with the backlog of a method. The number is stored, so the hash must never change.
func BacklogOf(method string) uint32 {
	hash := fnv.New32a()
	hash.Write([]byte(method))
	return firstBacklog | hash.Sum32()%firstBacklog
}

// IsBacklog reports whether the collection is the backlog of a queue, or has the pieces of values.
func (h Header) IsBacklog() bool { return h.Number() >= firstBacklog }

// isDeclared reports whether a field declares the collection.
func (h Header) isDeclared() bool { return h.Number() < rowspec.HistoryNumber }

// BacklogKey returns the key of the element at a position.
func BacklogKey(position uint64) string { return string(binary.BigEndian.AppendUint64(nil, position)) }

// Push stores an element of a backlog, and keeps its value. It reads nothing.
func (t *Turn) Push(number uint32, position uint64, value []byte) error {
	h := t.Header(number)
	key := BacklogKey(position)
	if err := t.room(1, len(key)+len(value), h); err != nil {
		return err
	}
	t.own.add(op{kind: put, id: h.ID, span: state.KeySpan(key), value: value})
	t.own.set(h)
	return nil
}

// Step limits what Take removes. It stops when the elements have this many Bytes. Ahead is how many it reads if it has to ask the store.
type Step struct{ Elements, Bytes, Ahead int }

// Take removes the first elements behind a position and up to another one from a backlog, and returns them with the position of the
// last one. Nobody may modify them.
func (t *Turn) Take(ctx context.Context, number uint32, after, upTo uint64, step Step) (values [][]byte, last uint64, err error) {
	most := step.Elements
	bytes := step.Bytes
	all := state.Span{From: BacklogKey(after + 1), To: BacklogKey(upTo + 1)}
	ls := lenders{read: func(key string) ([]byte, error) {
		found, err := t.Get(ctx, number, []string{key}, func() []string { return nil })
		return found[key], err
	}}
	for q := (Query{Span: all, want: most, ahead: step.Ahead}); len(values) == 0 && !q.IsEmpty(); {
		p, err := t.page(ctx, number, q)
		if err != nil {
			return nil, 0, err
		}
		for _, row := range p.rows {
			if len(row.Name) != len(all.From) { // the key is damaged, so its position counts as missing
				continue
			}
			element, err := ls.whole(row.Value)
			if err != nil {
				return nil, 0, err
			}
			values, last = append(values, element), binary.BigEndian.Uint64([]byte(row.Name))
			bytes -= len(element)
			if bytes <= 0 || len(values) == most {
				break
			}
		}
		q.Span = q.behind(p.covered)
	}
	if len(values) == 0 {
		return nil, 0, nil
	}
	all.To = BacklogKey(last + 1)
	return values, last, t.purge(t.Header(number), all)
}

// Drop deletes the elements behind a position and up to another one from a backlog. It reads nothing.
func (t *Turn) Drop(number uint32, after, upTo uint64) error {
	return t.purge(t.Header(number), state.Span{From: BacklogKey(after + 1), To: BacklogKey(upTo + 1)})
}

// Without returns c with the deletion of the collections that match. It reads nothing. If c is nil, hs has the headers of the actor.
func (c *Changes) Without(hs Headers, matches func(Header) bool) *Changes {
	if c != nil {
		hs = c.headers
	}
	for _, h := range hs {
		if !h.IsDropped && matches(h) {
			c = c.continued(hs)
			c.drop(h.ID)
		}
	}
	return c
}
