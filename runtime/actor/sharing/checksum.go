package sharing

import (
	"encoding/binary"
	"hash/maphash"
	"math/bits"
	"reflect"
	"unsafe"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/runtime/protoimpl"
)

// This file shows that code has left a message untouched, several times as fast as an encoding would.

// Checksum is a seeded hash of the values in a message, and of the addresses of its messages, lists and maps. The zero value says nothing.
type Checksum uint64

// Matches reports whether two checksums of one Layout prove that the message is untouched. If they do not, it may still have equal values.
func (c Checksum) Matches(other Checksum) bool { return c != 0 && c == other }

// deepestSum is the number of nested pointers at which a sum is given up. That ends the walk through a cycle.
const deepestSum = 200

// Checksum returns the checksum of a message. It is zero if the message has extensions or dynamic messages, or is nested very deeply.
func (l *Layout) Checksum(m proto.Message) Checksum {
	s := l.summers.Get().(*summer)
	s.hasGivenUp = false
	sum := s.pointer(0, l.root, reflect.ValueOf(m).UnsafePointer())
	if s.hasGivenUp {
		sum = 0
	}

	s.entry = entry{}
	l.summers.Put(s)
	return Checksum(sum)
}

// summer is one walk through a message. Its methods take the sum so far, and return it with a further value.
type summer struct {
	seed       maphash.Seed
	keys       [2]uint64
	depth      int
	hasGivenUp bool
	entry      entry
}

// entry has room for any key or value of a map, so that reflection allocates none.
type entry struct {
	scalar  uint64
	text    string
	data    []byte
	message unsafe.Pointer
}

// roomFor returns the address of the field for values of a type.
func (e *entry) roomFor(of *part) unsafe.Pointer {
	switch of.form {
	case stringForm:
		return unsafe.Pointer(&e.text)
	case sliceForm:
		return unsafe.Pointer(&e.data)
	case pointerForm:
		return unsafe.Pointer(&e.message)
	}
	return unsafe.Pointer(&e.scalar)
}

// mix is the step of wyhash.
func (s *summer) mix(sum, value uint64) uint64 {
	high, low := bits.Mul64(sum^s.keys[0], value^s.keys[1])
	return high ^ low
}

// value adds the value at an address.
func (s *summer) value(sum uint64, of *part, at unsafe.Pointer) uint64 {
	switch of.form {
	case scalarForm:
		return s.scalars(sum, at, of.size)
	case stringForm:
		return s.text(sum, *(*string)(at))
	case pointerForm:
		return s.pointer(sum, of, *(*unsafe.Pointer)(at))
	case sliceForm:
		return s.slice(sum, of, at)
	case mapForm:
		return s.entries(sum, of, at)
	case oneofForm:
		variant, wrapper := of.wrapperAt(at)
		return s.pointer(sum, variant, wrapper)
	case structForm:
		for i := range of.members {
			m := &of.members[i]
			sum = s.value(sum, m.part, unsafe.Add(at, m.offset))
		}
	case extensionsForm:
		if len(*(*protoimpl.ExtensionFields)(at)) > 0 {
			s.hasGivenUp = true
		}
	case foreignForm:
		s.hasGivenUp = true
	}
	return sum
}

// scalars adds size bytes without pointers.
func (s *summer) scalars(sum uint64, at unsafe.Pointer, size uintptr) uint64 {
	data := unsafe.Slice((*byte)(at), size)
	switch size {
	case 1:
		return s.mix(sum, uint64(data[0]))
	case 4:
		return s.mix(sum, uint64(binary.NativeEndian.Uint32(data)))
	case 8:
		return s.mix(sum, binary.NativeEndian.Uint64(data))
	}
	return s.mix(sum, maphash.Bytes(s.seed, data))
}

func (s *summer) text(sum uint64, text string) uint64 {
	sum = s.mix(sum, uint64(len(text)))
	if text == "" {
		return sum
	}
	return s.mix(sum, maphash.String(s.seed, text))
}

func (s *summer) pointer(sum uint64, of *part, p unsafe.Pointer) uint64 {
	sum = s.mix(sum, uint64(uintptr(p)))
	if s.depth == deepestSum {
		s.hasGivenUp = true
	}
	if p == nil || s.hasGivenUp {
		return sum
	}

	s.depth++
	sum = s.value(sum, of.element, p)
	s.depth--
	return sum
}

func (s *summer) slice(sum uint64, of *part, at unsafe.Pointer) uint64 {
	first, length, _ := sliceAt(at)
	sum = s.mix(sum, uint64(uintptr(first)))
	if first == nil {
		return sum
	}

	sum = s.mix(sum, uint64(length))
	if of.element.form == scalarForm {
		return s.scalars(sum, first, length*of.element.size)
	}
	for i := range length {
		sum = s.value(sum, of.element, unsafe.Add(first, i*of.element.size))
	}
	return sum
}

// entries adds a map. Its entries have no order, so each gets a hash of its own.
func (s *summer) entries(sum uint64, of *part, at unsafe.Pointer) uint64 {
	address := *(*unsafe.Pointer)(at)
	sum = s.mix(sum, uint64(uintptr(address)))
	if address == nil {
		return sum
	}

	// A nested map uses the same room, but only after the walk has read it.
	keyAt := s.entry.roomFor(of.key)
	valueAt := s.entry.roomFor(of.element)
	key := reflect.NewAt(of.key.goType, keyAt).Elem()
	value := reflect.NewAt(of.element.goType, valueAt).Elem()

	var total uint64
	var iterator reflect.MapIter
	iterator.Reset(reflect.NewAt(of.goType, at).Elem())
	for iterator.Next() {
		key.SetIterKey(&iterator)
		hash := s.value(0, of.key, keyAt)
		value.SetIterValue(&iterator)
		total += s.value(hash, of.element, valueAt)
	}
	return s.mix(sum, total)
}
