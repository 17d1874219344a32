package sharing

import (
	"cmp"
	"math/bits"
	"slices"
)

// This file remembers the memory that a search has seen.

// addressSet is a hash set with linear probing. Unlike a map, it is cleared in constant time, and is several times as fast. Call clear
// before its first use.
type addressSet struct {
	// slots has a power of two as its length, and is at most half full.
	slots []slot
	count int
	// generation marks the slots that are in use.
	generation uint64
}

type slot struct {
	address    uintptr
	generation uint64
}

const (
	fewestSlots = 64
	// fibonacci is 2^64 divided by the golden ratio. The high bits of a product with it spread addresses evenly.
	fibonacci = 0x9e3779b97f4a7c15
)

func (s *addressSet) clear() {
	s.generation++
	s.count = 0
}

// add adds an address, and reports whether it is new.
func (s *addressSet) add(address uintptr) (isNew bool) {
	if 2*s.count >= len(s.slots) {
		s.grow()
	}

	mask := uint64(len(s.slots) - 1)
	i := uint64(address) * fibonacci >> bits.LeadingZeros64(mask)
	for s.slots[i].generation == s.generation {
		if s.slots[i].address == address {
			return false
		}
		i = (i + 1) & mask
	}
	s.slots[i] = slot{address, s.generation}
	s.count++
	return true
}

func (s *addressSet) grow() {
	old := s.slots
	s.slots = make([]slot, max(2*len(old), fewestSlots))
	s.count = 0
	for _, used := range old {
		if used.generation == s.generation {
			s.add(used.address)
		}
	}
}

// span is a range of addresses. end is the first address behind it.
type span struct{ start, end uintptr }

// ranges is a list of spans.
type ranges struct {
	spans []span
	// scratch is the memory for sort.
	scratch []span
}

func (r *ranges) clear() { r.spans = r.spans[:0] }

func (r *ranges) add(start, size uintptr) {
	if size > 0 {
		r.spans = append(r.spans, span{start, start + size})
	}
}

// overlap reports whether two spans have a byte in common.
func (r *ranges) overlap() bool {
	r.sort()
	for i := 1; i < len(r.spans); i++ {
		if r.spans[i].start < r.spans[i-1].end {
			return true
		}
	}
	return false
}

// fewSpans is the length up to which comparisons are faster than a radix sort.
const fewSpans = 48

// sort orders the spans by their starts. A comparison sort of thousands would take longer than the rest of a search, so this is a radix sort.
func (r *ranges) sort() {
	if len(r.spans) <= fewSpans {
		slices.SortFunc(r.spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })
		return
	}

	var differing uintptr
	for _, s := range r.spans {
		differing |= s.start ^ r.spans[0].start
	}
	r.scratch = slices.Grow(r.scratch[:0], len(r.spans))[:len(r.spans)]
	for shift := 0; differing>>shift != 0; shift += 8 {
		if uint8(differing>>shift) != 0 {
			sortByByte(r.scratch, r.spans, shift)
			r.spans, r.scratch = r.scratch, r.spans
		}
	}
}

// sortByByte copies spans in the order of one byte of their starts. Spans with equal bytes keep their order.
func sortByByte(sorted, spans []span, shift int) {
	var next [256]int
	for _, s := range spans {
		next[uint8(s.start>>shift)]++
	}

	position := 0
	for b, count := range next {
		next[b] = position
		position += count
	}

	for _, s := range spans {
		b := uint8(s.start >> shift)
		sorted[next[b]] = s
		next[b]++
	}
}
