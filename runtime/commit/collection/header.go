package collection

import (
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// HeaderRow begins the names of the rows beside an actor's record that have a Header.
const HeaderRow = "r/"

// Header is what an actor in memory always knows of a collection.
type Header struct {
	// ID has the number of the collection in the upper half, and a generation in the lower half.
	ID uint64
	// Last is the highest number that a row of a log has had. It is stored in the actor's record.
	Last int64
	// Gaps are the spans whose rows are deleted, but may still be stored. They are in order, and nobody modifies the list.
	Gaps []state.Span
	// IsDropped is true if all rows are deleted. New rows then belong to the next generation.
	IsDropped bool
	// Due is the time of the next search for old rows in Unix milliseconds, or 0. That search continues at Cursor, and was planned
	// for TTL.
	Due    int64
	Cursor string
	TTL    time.Duration
	// HasValues is true if the history has got an entry with values since the latest deletion of the actor.
	HasValues bool
	// StagedBy is the import that fills the generation, or 0. The header of its packed rows counts its steps and generations. See staging.go.
	StagedBy                       uint64
	StagedSteps, StagedGenerations uint32
}

// Number returns the number of the collection.
func (h Header) Number() uint32 { return uint32(h.ID >> 32) }

// Visible returns the parts of a span that are outside of the gaps.
func (h Header) Visible(span state.Span) []state.Span {
	if span.IsEmpty() {
		return nil
	}
	var parts []state.Span
	for _, gap := range h.Gaps[firstBehind(h.Gaps, span.From):] {
		if gap.From >= span.To {
			break
		}
		if span.From < gap.From {
			parts = append(parts, state.Span{From: span.From, To: gap.From})
		}
		span.From = gap.To
		if span.IsEmpty() {
			return parts
		}
	}
	return append(parts, span)
}

// hasSameRow reports whether two headers are stored as the same row.
func (h Header) hasSameRow(other Header) bool {
	return h.ID == other.ID && h.IsDropped == other.IsDropped && h.Due == other.Due && h.Cursor == other.Cursor && h.TTL == other.TTL &&
		h.HasValues == other.HasValues && h.StagedBy == other.StagedBy && h.StagedSteps == other.StagedSteps &&
		h.StagedGenerations == other.StagedGenerations && h.hasSameGaps(other)
}

func (h Header) hasSameGaps(other Header) bool {
	return len(h.Gaps) == len(other.Gaps) && (len(h.Gaps) == 0 || &h.Gaps[0] == &other.Gaps[0] || slices.Equal(h.Gaps, other.Gaps))
}

func headerName(id uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte(HeaderRow), id))
}

// IDIn returns the ID of the collection whose header is in the row with this name.
func IDIn(name string) (id uint64, ok bool) {
	if rest, isHeader := strings.CutPrefix(name, HeaderRow); isHeader && len(rest) == 8 {
		return binary.BigEndian.Uint64([]byte(rest)), true
	}
	return 0, false
}

func (h Header) row() state.Row {
	value, err := proto.Marshal(&statev1.CollectionHeader{Gaps: EncodeSpans(h.Gaps), IsDropped: h.IsDropped, DueMillis: h.Due,
		Cursor: []byte(h.Cursor), TtlNanos: int64(h.TTL), HasValues: h.HasValues, StagedBy: h.StagedBy, StagedSteps: h.StagedSteps,
		StagedGenerations: h.StagedGenerations})
	if err != nil {
		panic(err) // the message has no text
	}
	return state.Row{Name: headerName(h.ID), Value: value}
}

// Headers has the headers of an actor, ordered by ID. Nobody modifies it.
type Headers []Header

// HeadersIn returns the headers of a stored actor. numbers is from its record.
func HeadersIn(rows []state.Row, numbers []*statev1.LastNumber) (hs Headers, err error) {
	for _, row := range rows {
		id, isHeader := strings.CutPrefix(row.Name, HeaderRow)
		if !isHeader {
			continue
		}
		m := new(statev1.CollectionHeader)
		if err := proto.Unmarshal(row.Value, m); err != nil || len(id) != 8 {
			return nil, errors.Join(errors.New("the header of a collection is damaged"), err)
		}
		h := Header{ID: binary.BigEndian.Uint64([]byte(id)), Gaps: DecodeSpans(m.GetGaps()), IsDropped: m.GetIsDropped(),
			Due: m.GetDueMillis(), Cursor: string(m.GetCursor()), TTL: time.Duration(m.GetTtlNanos()), HasValues: m.GetHasValues(),
			StagedBy: m.GetStagedBy(), StagedSteps: m.GetStagedSteps(), StagedGenerations: m.GetStagedGenerations()}
		if i := slices.IndexFunc(numbers, func(n *statev1.LastNumber) bool { return n.GetCollection() == h.ID }); i >= 0 {
			h.Last = numbers[i].GetLast()
		}
		hs = append(hs, h)
	}
	return hs, nil
}

// LastNumbers returns the part of the headers that is stored in the actor's record.
func (hs Headers) LastNumbers() (numbers []*statev1.LastNumber) {
	for i := range hs {
		if hs[i].Last > 0 {
			numbers = append(numbers, &statev1.LastNumber{Collection: hs[i].ID, Last: hs[i].Last})
		}
	}
	return numbers
}

// index returns the position of a header, or where it belongs.
func (hs Headers) index(id uint64) (i int, exists bool) {
	for i < len(hs) && hs[i].ID < id {
		i++
	}
	return i, i < len(hs) && hs[i].ID == id
}

func (hs Headers) find(id uint64) (h Header, exists bool) {
	if i, exists := hs.index(id); exists {
		return hs[i], true
	}
	return Header{}, false
}

// Live returns the header of the collection with a number. If there is none, it returns that of a new generation.
func (hs Headers) Live(number uint32) (h Header, exists bool) {
	h.ID = uint64(number) << 32
	for i := range hs {
		switch other := &hs[i]; {
		case other.Number() != number, other.IsStaged() && other.ID != h.ID:
		case !other.IsDropped:
			return *other, true
		default:
			h.ID = other.ID + 1
		}
	}
	return h, false
}

// unusedAfter returns the next ID that no generation has.
func (hs Headers) unusedAfter(id uint64) uint64 {
	for exists := true; exists; {
		id++
		_, exists = hs.index(id)
	}
	return id
}

// AreLive reports whether the actor has a collection that is not dropped. The history and backlogs do not count.
func (hs Headers) AreLive() bool {
	return slices.ContainsFunc(hs, func(h Header) bool { return !h.IsDropped && h.isDeclared() })
}

// HaveGaps reports whether deleted rows may still be stored.
func (hs Headers) HaveGaps() bool {
	return slices.ContainsFunc(hs, Header.needsSweep)
}

func (h Header) needsSweep() bool { return len(h.Gaps) > 0 && !h.IsStaged() }

// Due returns the time of the next search for old rows in Unix milliseconds, or 0.
func (hs Headers) Due() (due int64) {
	for i := range hs {
		if next := hs[i].Due; next != 0 && (due == 0 || next < due) {
			due = next
		}
	}
	return due
}
