package collection

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// This file has the large values of processes. A value is stored in pieces, which never change. The row of its step or message has a Value
// in its place. Their collection has the number of a backlog, so nothing takes it for data of the program.

const (
	// ValuesNumber is the number of the collection.
	ValuesNumber = firstBacklog
	// pieceBytes is so small that a piece fits into a commit beside each state.
	pieceBytes = 128 << 10
	// referencePrefix begins an encoded Value. No message and no JSON begins so.
	referencePrefix = "\x00\x02"
)

// ErrNoValue means that the store does not have all pieces of a value.
var ErrNoValue = errors.New("the state store does not have the value, or it is damaged")

// ValueID identifies a value in its actor. Process is 0 for the request of a message. No number is used twice.
type ValueID struct{ Process, Number uint64 }

func (id ValueID) prefix() []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, id.Process), id.Number)
}

func (id ValueID) span() state.Span { return state.PrefixSpan(string(id.prefix())) }

// valueIDIn returns the value that the key of a piece belongs to.
func valueIDIn(key string) (id ValueID, ok bool) {
	if len(key) != 20 {
		return id, false
	}
	return ValueID{binary.BigEndian.Uint64([]byte(key)), binary.BigEndian.Uint64([]byte(key[8:]))}, true
}

// Value refers to a value. Its fields are stored in this order.
type Value struct {
	ValueID
	// Collection is the generation that has the pieces.
	Collection uint64
	Size       uint32
	Hash       [16]byte
}

// NewValue returns the reference for data that an actor with these headers is about to store.
func NewValue(hs Headers, id ValueID, data []byte) Value {
	h, _ := hs.Live(ValuesNumber)
	return Value{id, h.ID, uint32(len(data)), hashOf(data)}
}

func hashOf(data []byte) [16]byte {
	sum := sha256.Sum256(data)
	return [16]byte(sum[:])
}

// Encode returns what a row has in the place of the data.
func (v Value) Encode() []byte {
	b, _ := binary.Append([]byte(referencePrefix), binary.BigEndian, v) // its fields have fixed sizes
	return b
}

// EncodeAsRequest returns what a message has in the place of its request: a zero byte, and the result of Encode.
func (v Value) EncodeAsRequest() []byte { return append([]byte{0}, v.Encode()...) }

// ValueIn returns the reference that a row has in the place of a result or a request.
func ValueIn(stored []byte) (v Value, ok bool) {
	if len(stored) == 0 || stored[0] != 0 {
		return v, false
	}
	rest, ok := bytes.CutPrefix(stored, []byte(referencePrefix))
	if !ok {
		rest, ok = bytes.CutPrefix(stored[1:], []byte(referencePrefix))
	}
	if !ok {
		return v, false
	}
	decoded := new(Value)
	_, err := binary.Decode(rest, binary.BigEndian, decoded)
	return *decoded, err == nil
}

// MoveValue returns what a row has in the place of data, after its pieces have moved to another generation. It returns other data unchanged.
func MoveValue(stored []byte, generation func() uint64) []byte {
	v, ok := ValueIn(stored)
	if !ok {
		return stored
	}
	v.Collection = generation()
	start := bytes.Index(stored, []byte(referencePrefix))
	return append(slices.Clone(stored[:start]), v.Encode()...)
}

// Is reports whether the reference is for these data.
func (v Value) Is(data []byte) bool { return len(data) == int(v.Size) && hashOf(data) == v.Hash }

// Pieces returns the rows of a value. They share its memory.
func (v Value) Pieces(data []byte) (rows []state.Row) {
	for piece := range slices.Chunk(data, pieceBytes) {
		rows = append(rows, state.Row{Name: string(binary.BigEndian.AppendUint32(v.prefix(), uint32(len(rows)))), Value: piece})
	}
	return rows
}

// Read returns the data. The commits with its pieces must have ended.
func (v Value) Read(ctx context.Context, from Source) ([]byte, error) {
	data := make([]byte, 0, v.Size)
	q := state.RowQuery{Collection: v.Collection, Limit: state.PageBytes / pieceBytes}
	err := from.Each(ctx, q, v.span(), func(row state.Row) bool {
		data = append(data, row.Value...)
		return len(data) < int(v.Size)
	})
	if err != nil {
		return nil, err
	}
	if !v.Is(data) {
		return nil, ErrNoValue
	}
	return data, nil
}

// Each calls yield for the stored rows in a span, until it returns false. q describes the reads.
func (from Source) Each(ctx context.Context, q state.RowQuery, span state.Span, yield func(state.Row) bool) error {
	for !span.IsEmpty() {
		q.Spans = []state.Span{span}
		page, err := from(ctx, q)
		if err != nil {
			return err
		}
		for _, row := range page.Rows {
			if !yield(row) {
				return nil
			}
			span.From = state.KeySpan(row.Name).To
		}
		if !page.More {
			break
		}
	}
	return nil
}

// ListValues returns the next values of which the store has pieces, at most so many. It begins at a key. next is the key of the
// value after them, or "" at the end.
func ListValues(ctx context.Context, from Source, h Header, key string, most int) (ids []ValueID, next string, err error) {
	span := state.AllKeys()
	span.From = max(span.From, key)
	err = from.Each(ctx, state.RowQuery{Collection: h.ID, Limit: min(8*most, longPage), KeysOnly: true}, span, func(row state.Row) bool {
		switch id, ok := valueIDIn(row.Name); {
		case !ok, len(ids) > 0 && ids[len(ids)-1] == id:
		case len(ids) == most:
			next = row.Name
			return false
		default:
			ids = append(ids, id)
		}
		return true
	})
	return ids, next, err
}

// HasPieces reports whether the collection is that of the values.
func (h Header) HasPieces() bool { return h.Number() == ValuesNumber }

// WithPiece returns the changes of a write that only stores a piece.
func WithPiece(hs Headers, piece state.Row) *Changes {
	c := newChanges(hs)
	h, _ := hs.Live(ValuesNumber)
	c.add(op{kind: put, id: h.ID, span: state.KeySpan(piece.Name), value: piece.Value})
	c.set(h)
	return c
}

// WithoutPieces returns the changes of a write that removes some values.
func WithoutPieces(hs Headers, ids []ValueID) *Changes {
	c := newChanges(hs)
	h, _ := hs.Live(ValuesNumber)
	for _, id := range ids {
		c.add(op{kind: purge, isSweep: true, id: h.ID, span: id.span()})
	}
	return c
}

// PutValue adds all pieces of a value to the turn, or none.
func (t *Turn) PutValue(v Value, data []byte) error {
	h := t.Header(ValuesNumber)
	pieces := v.Pieces(data)
	if err := t.room(len(pieces), len(data)+len(pieces)*len(pieces[0].Name), h); err != nil {
		return err
	}
	for _, piece := range pieces {
		t.own.add(op{kind: put, id: h.ID, span: state.KeySpan(piece.Name), value: piece.Value})
	}
	t.own.set(h)
	return nil
}

// Follow tells a turn without changes the headers after writes that were staged meanwhile.
func (t *Turn) Follow(hs Headers) { t.own = newChanges(hs) }

// PutValues calls yield for the value of each piece that the changes store.
func (c *Changes) PutValues(yield func(ValueID) bool) {
	for e := range c.Edits {
		if id, ok := valueIDIn(e.Span.From); ok && e.Number == ValuesNumber && e.Value != nil && !yield(id) {
			return
		}
	}
}

// Pushed calls yield for each element that the changes add to a backlog.
func (c *Changes) Pushed(yield func(element []byte) bool) {
	for e := range c.Edits {
		if e.Number > ValuesNumber && e.Value != nil && !yield(e.Value) {
			return
		}
	}
}

// DropsBacklog reports whether the changes delete the backlog of a queue.
func (c *Changes) DropsBacklog() bool {
	return slices.ContainsFunc(c.ops, func(o op) bool { return o.kind == hide && Header{ID: o.id}.Number() > ValuesNumber })
}
