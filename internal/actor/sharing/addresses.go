package sharing

import (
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

// ranges has ranges of addresses. An end is the first address behind its range.
type ranges struct{ starts, ends []uintptr }

func (r *ranges) clear() {
	r.starts = r.starts[:0]
	r.ends = r.ends[:0]
}

func (r *ranges) add(start, size uintptr) {
	if size > 0 {
		r.starts = append(r.starts, start)
		r.ends = append(r.ends, start+size)
	}
}

// overlap reports whether two ranges have a byte in common. Otherwise, starts and ends alternate.
func (r *ranges) overlap() bool {
	slices.Sort(r.starts)
	slices.Sort(r.ends)
	for i := 1; i < len(r.starts); i++ {
		if r.starts[i] < r.ends[i-1] {
			return true
		}
	}
	return false
}
