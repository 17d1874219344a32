package collection

import (
	"slices"
	"sort"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// This file has the operations on lists of spans, which are in order and do not overlap. None modifies its list.

// firstBehind returns the position of the first span that ends behind a key.
func firstBehind(spans []state.Span, key string) int {
	return sort.Search(len(spans), func(i int) bool { return spans[i].To > key })
}

// overlapping returns the positions from which and up to which the spans overlap another one.
func overlapping(spans []state.Span, other state.Span) (from, to int) {
	return firstBehind(spans, other.From), sort.Search(len(spans), func(i int) bool { return spans[i].From >= other.To })
}

// minus returns the parts of spans that are outside of cut.
func minus(spans []state.Span, cut state.Span) []state.Span {
	from, to := overlapping(spans, cut)
	if from >= to {
		return spans
	}
	ends := []state.Span{{From: spans[from].From, To: cut.From}, {From: cut.To, To: spans[to-1].To}}
	return slices.Concat(spans[:from], slices.DeleteFunc(ends, state.Span.IsEmpty), spans[to:])
}

// Plus returns the union of spans and one more.
func Plus(spans []state.Span, more state.Span) []state.Span {
	from := sort.Search(len(spans), func(i int) bool { return spans[i].To >= more.From })
	to := sort.Search(len(spans), func(i int) bool { return spans[i].From > more.To })
	if from < to {
		more = state.Span{From: min(more.From, spans[from].From), To: max(more.To, spans[to-1].To)}
	}
	return slices.Concat(spans[:from], []state.Span{more}, spans[to:])
}

// union returns a list with the keys of some spans, which may have any order, and may overlap. Plus for each would take quadratic time.
func union(spans []state.Span) (list []state.Span) {
	for _, s := range slices.SortedFunc(slices.Values(spans), func(a, b state.Span) int { return strings.Compare(a.From, b.From) }) {
		if n := len(list); n > 0 && s.From <= list[n-1].To {
			list[n-1].To = max(list[n-1].To, s.To)
		} else {
			list = append(list, s)
		}
	}
	return list
}

// firstPart returns the part at which a read of a span begins. It is within a gap, or it touches none.
func firstPart(gaps []state.Span, s state.Span, descending bool) (part state.Span, isGap bool) {
	from, to := overlapping(gaps, s)
	switch {
	case from >= to:
		return s, false
	case descending && gaps[to-1].To >= s.To:
		return state.Span{From: max(s.From, gaps[to-1].From), To: s.To}, true
	case descending:
		return state.Span{From: gaps[to-1].To, To: s.To}, false
	case gaps[from].From <= s.From:
		return state.Span{From: s.From, To: min(s.To, gaps[from].To)}, true
	}
	return state.Span{From: s.From, To: gaps[from].From}, false
}

// isInGap reports whether a gap has the key.
func isInGap(gaps []state.Span, key string) bool {
	i := firstBehind(gaps, key)
	return i < len(gaps) && gaps[i].From <= key
}

// bytesOf returns the size of the bounds of spans.
func bytesOf(spans []state.Span) (n int) {
	for _, s := range spans {
		n += len(s.From) + len(s.To)
	}
	return n
}

// EncodeSpans returns the bounds of spans.
func EncodeSpans(spans []state.Span) (bounds [][]byte) {
	for _, s := range spans {
		bounds = append(bounds, []byte(s.From), []byte(s.To))
	}
	return bounds
}

// DecodeSpans undoes EncodeSpans.
func DecodeSpans(bounds [][]byte) (spans []state.Span) {
	for i := 0; i+1 < len(bounds); i += 2 {
		spans = append(spans, state.Span{From: string(bounds[i]), To: string(bounds[i+1])})
	}
	return spans
}
