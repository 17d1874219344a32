//go:build slow

package model

import (
	"hash/maphash"
	"slices"
	"unsafe"
)

// This file contains the search that all models use.

// space describes the states of a model. All fields of S must have the size of one byte, so that S has no padding.
type space[S any] struct {
	first S
	// next calls out for each event that is possible in a state. The text of an event is needed only with tracing. A fault
	// may happen, but no transaction may need it to end.
	next func(s *S, tracing bool, out func(event string, u *S, isFault bool))
	// wrong returns a description of an invalid state, or "".
	wrong func(s *S) string
	// isComplete reports whether all transactions have ended, and all actors are free.
	isComplete func(s *S) bool
}

// search contains the states that were found, in the order of their distance from the first one.
type search struct {
	keys    [][2]uint64
	parents []int32
	// from and to are the ends of all events but faults, and complete marks states from which all transactions can end.
	from, to []int32
	complete []bool
}

// explore visits all states, and at most max states. It returns the first error, a shortest way to it, and the number of
// states.
func (p space[S]) explore(max int) (problem string, trace []string, states int) {
	seeds := [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}
	key := func(s *S) [2]uint64 {
		raw := unsafe.String((*byte)(unsafe.Pointer(s)), unsafe.Sizeof(*s))
		return [2]uint64{maphash.String(seeds[0], raw), maphash.String(seeds[1], raw)}
	}
	f := search{keys: [][2]uint64{key(&p.first)}, parents: []int32{-1}}
	known := map[[2]uint64]int32{f.keys[0]: 0}
	for level, later := []S{p.first}, []S(nil); len(level) > 0; level, later = later, level[:0] {
		for n := range level {
			s := &level[n]
			i := int32(len(f.complete))
			if problem = p.wrong(s); problem != "" {
				return problem, p.trace(f.way(i), key), len(f.keys)
			}
			f.complete = append(f.complete, p.isComplete(s))
			p.next(s, false, func(_ string, u *S, isFault bool) {
				k := key(u)
				j, ok := known[k]
				if !ok {
					j = int32(len(f.keys))
					known[k], f.keys, f.parents, later = j, append(f.keys, k), append(f.parents, i), append(later, *u)
				}
				if !isFault {
					f.from, f.to = append(f.from, i), append(f.to, j)
				}
			})
			if len(f.keys) > max {
				return "too many states", nil, len(f.keys)
			}
		}
	}
	if i := f.blocked(); i >= 0 {
		return neverEnds, p.trace(f.way(i), key), len(f.keys)
	}
	return "", nil, len(f.keys)
}

// blocked returns a state from which no order of events without faults ends all transactions, or -1.
func (f *search) blocked() int32 {
	for e, idle := len(f.to)-1, 0; idle < len(f.to); e, idle = (e+len(f.to)-1)%len(f.to), idle+1 {
		if f.complete[f.to[e]] && !f.complete[f.from[e]] {
			f.complete[f.from[e]], idle = true, 0
		}
	}
	return int32(slices.Index(f.complete, false))
}

// way returns the keys of the states on a shortest way to a state.
func (f *search) way(i int32) (keys [][2]uint64) {
	for ; i > 0; i = f.parents[i] {
		keys = append(keys, f.keys[i])
	}
	slices.Reverse(keys)
	return keys
}

// trace returns the events on a way.
func (p space[S]) trace(way [][2]uint64, key func(s *S) [2]uint64) (events []string) {
	s := p.first
	for _, k := range way {
		from := s
		found := false
		p.next(&from, true, func(event string, u *S, _ bool) {
			if !found && key(u) == k {
				events, s, found = append(events, event), *u, true
			}
		})
	}
	return events
}
