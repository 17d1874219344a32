package link

import "hash/maphash"

const (
	internSlots = 512
	internMax   = 64 // longer strings are not stored
)

// interner returns the same string for the same bytes, as long as no other string has taken its slot. Streams repeat
// the same few kinds, methods, sessions and actors. So most calls save an allocation and a UTF-8 check. The memory is
// limited to internSlots*internMax bytes, even for a hostile peer.
type interner struct {
	seed  maphash.Seed
	slots []string // allocated on first use
}

func newInterner() interner { return interner{seed: maphash.MakeSeed()} }

// text reads the current field of in.
func (t *interner) text(in *fields) string {
	b := in.bytes()
	if len(b) == 0 {
		return ""
	}
	if len(b) > internMax {
		return in.textOf(b)
	}
	if t.slots == nil {
		t.slots = make([]string, internSlots)
	}
	slot := &t.slots[maphash.Bytes(t.seed, b)%internSlots]
	if *slot != string(b) {
		*slot = in.textOf(b)
	}
	return *slot
}
