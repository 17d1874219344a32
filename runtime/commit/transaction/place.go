package transaction

import "encoding/binary"

// Place is the position of a call among all calls of its transaction. The calls of a handler are numbered below the place of
// the handler's own call, like sections of a book: 1, 1.1, 1.2, 2. Each attempt of a call has its own number.
//
// A handler begins a call only after the one before has returned or was given up. So nobody waits for a call any more once a
// later one exists, except for the calls that contain the later one. Calls from goroutines can overlap, but they count only if they
// have no actor in common. So the same is true for all calls that reach one actor.
//
// The empty place is unknown, and so are all places below it.
type Place string

// RootPlace returns the place of the n-th outermost handler. Several turns of a root can share a transaction.
func RootPlace(n uint32) Place { return Place(binary.BigEndian.AppendUint32(nil, n)) }

// Root returns the place of the outermost handler above p.
func (p Place) Root() Place { return p[:min(len(p), 4)] }

// Below returns the place of the n-th call that the handler at p makes.
func (p Place) Below(n uint32) Place {
	if p == "" {
		return ""
	}
	return p + RootPlace(n)
}

// Before reports whether both places are known, and p is the earlier one.
func (p Place) Before(other Place) bool { return p != "" && p < other }
