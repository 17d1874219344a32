package journal

import (
	"encoding/binary"
	"hash/fnv"

	"google.golang.org/protobuf/encoding/protowire"
)

// This file tells the lives of an actor apart, for the readers of its logs. Nothing of a deleted actor stays in the store, so a counter
// cannot do that.

const (
	// NoBirth is the birth of an actor without data. UnknownBirth is that of data whose record has none.
	NoBirth, UnknownBirth = 0, 1
	// birthField is the number of ActorRecord.birth, and birthBytes its size.
	birthField, birthBytes = 5, 5
)

// HasData reports whether an actor with this birth has data.
func HasData(birth uint32) bool { return birth&1 == 1 }

// IsDeletedBetween reports whether an actor was deleted between two births.
func IsDeletedBetween(before, now uint32) bool { return now == NoBirth || before^now > countBits }

// Birth returns a number that stays the same while the actor exists. It counts the staged turns.
func (a *Actor) Birth() uint32 {
	a.assertLocked()
	if a.Waiting() > 0 {
		return a.staged.birth
	}
	if len(a.state) == 0 {
		return a.birth
	}
	return max(a.birth, UnknownBirth)
}

// birthAfter returns the birth after one more turn of a stage. It is not random, because restore adds prepared turns again.
func (a *Actor) birthAfter(s *stage, t Write) uint32 {
	birth := s.birth
	if s.size.Turns == 0 {
		birth = a.Birth()
	}
	if t.replaces {
		birth = NoBirth
	}
	switch {
	case t.deletes:
		return NoBirth
	case len(t.state) == 0:
		return birth
	case birth != NoBirth:
		return birth | 1 // see countBits
	}
	hash := fnv.New32a()
	var encoded [8]byte
	for _, n := range [...]uint64{a.shard.Fence.Epoch, a.number, a.Position(), uint64(s.size.Turns)} {
		hash.Write(binary.BigEndian.AppendUint64(encoded[:0], n))
	}
	return max(hash.Sum32()&^countBits, countBits+1) | 1
}

// appendBirth adds a birth to an encoded record. It comes behind the check of the size, because it must not take room from the state.
func appendBirth(record []byte, birth uint32) []byte {
	if birth <= UnknownBirth {
		return record
	}
	return protowire.AppendFixed32(protowire.AppendTag(record, birthField, protowire.Fixed32Type), birth)
}
