package link

import (
	"hash/maphash"
	"strings"
	"sync/atomic"

	"github.com/cajun-go/cajun/guarantee"
)

// This file is the table in which both ends of a stream keep the addresses of frequent requests. Such a request has the number of
// its address in place of six fields. See Request.address in cajun.link.v1.

const (
	// MaxAddresses is the number of addresses that a stream keeps in each direction.
	MaxAddresses = 512
	// maxAddress is the maximum length of kind, method and key together in bytes. Longer addresses get no number.
	maxAddress = 512
)

// address has the fields that stay the same when a caller calls a method of an actor again.
type address struct {
	route
	key    string
	epoch  uint64
	shard  uint32
	level  guarantee.Level
	oneWay bool
}

func addressOf(r *Request) address {
	return address{route{r.Kind, r.Method}, r.Key, r.Epoch, r.Shard, r.Level, r.OneWay}
}

// isOf reports whether a is the address of r.
func (a *address) isOf(r *Request) bool {
	isSameActor := a.key == r.Key && a.kind == r.Kind && a.shard == r.Shard && a.epoch == r.Epoch
	return isSameActor && a.method == r.Method && a.level == r.Level && a.oneWay == r.OneWay
}

// addressLength returns the bytes of the texts in the address of r.
func addressLength(r *Request) int { return len(r.Kind) + len(r.Method) + len(r.Key) }

// sentAddresses is the table of an Encoder. The hash of an address chooses its number.
type sentAddresses struct {
	seed  maphash.Seed
	slots [MaxAddresses]struct {
		address *address
		// candidate is the hash of the latest request that has found another address here. An address takes the slot with its
		// second request in a row, so that calls to a great many actors cost little more than their hash.
		candidate uint64
	}
}

// number returns the number of the address of r, or 0. If isKnown is false, the request must contain its address.
func (t *sentAddresses) number(r *Request) (number uint64, isKnown bool) {
	if r.Key == "" || addressLength(r) > maxAddress {
		return 0, false
	}
	hash := maphash.String(t.seed, r.Key) + uint64(route{r.Kind, r.Method}.hash())
	slot := &t.slots[hash%MaxAddresses]
	number = hash%MaxAddresses + 1

	switch {
	case slot.address != nil && slot.address.isOf(r):
		slot.candidate = 0
		return number, true
	case slot.candidate != hash:
		slot.candidate = hash
		return 0, false
	}

	slot.candidate = 0
	slot.address = new(addressOf(r))
	slot.address.key = strings.Clone(r.Key) // it may be a part of a long string
	return number, false
}

// receivedAddresses is the table of a Decoder, by the number minus 1.
type receivedAddresses [MaxAddresses]*receivedAddress

// receivedAddress is an address, and the Memo of its route.
type receivedAddress struct {
	address
	memo *atomic.Value
}

// resolve stores the address of a request with a key, and gives another one the address that its number stands for.
func (t *receivedAddresses) resolve(in *fields, r *Request, number uint32) {
	in.limit("addresses", int(min(number, MaxAddresses+1)), MaxAddresses)
	in.limit("bytes of an address", addressLength(r), maxAddress)
	if in.err != nil {
		return
	}
	if r.Key != "" {
		t[number-1] = &receivedAddress{addressOf(r), r.Memo}
		return
	}

	a := t[number-1]
	if a == nil {
		in.fail("a request with an unknown address")
		return
	}
	r.Kind = a.kind
	r.Method = a.method
	r.Key = a.key
	r.Shard = a.shard
	r.Epoch = a.epoch
	r.Level = a.level
	r.OneWay = a.oneWay
	r.Memo = a.memo
}
