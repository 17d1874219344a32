package link

import (
	"encoding/binary"
	"slices"
	"sync/atomic"

	"google.golang.org/protobuf/encoding/protowire"
)

const (
	// MaxRoutes is the maximum number of pairs of kind and method that have a number on a stream.
	MaxRoutes = 512
	// maxRoute is the maximum length of kind and method together in bytes. Longer pairs get no number.
	maxRoute = 256
)

// An Encoder writes the frames of one stream. A sender calls Encode, takes the lock that orders the frames of the
// stream, and calls Append. The Encoder assigns numbers to pairs of kind and method, so that only the first request to
// a method contains the names. See Request.route in cajun.link.v1.
type Encoder struct {
	maxMessage int
	ordered    bool
	// numbers points to an immutable value, so that senders can read it without a lock.
	numbers atomic.Pointer[numbers]
}

// route identifies a method by its kind and its name.
type route struct{ kind, method string }

// routeBuckets is the number of lists into which an Encoder divides its routes.
const routeBuckets = 64

// bucket returns the list of a route. It reads only a part of the names, because a map would cost a fifth of the encoding. The names
// are those of a program, so few of them share a list.
func (r route) bucket() uint {
	hash := uint(len(r.kind)*7 + len(r.method))
	if r.method != "" {
		hash += uint(r.method[0])*3 + uint(r.method[len(r.method)-1])*11
	}
	return hash % routeBuckets
}

// numbers contains the numbers of routes.
type numbers struct {
	count   uint32
	buckets [routeBuckets][]numbered
}

type numbered struct {
	route
	number uint32
}

// NewEncoder returns an Encoder for a receiver that accepts payloads of up to maxMessage bytes. 0 means
// DefaultMaxMessage. With ordered set, the Encoder assigns numbers to routes. Then one Decoder must read all frames in
// the order in which they were appended.
func NewEncoder(maxMessage int, ordered bool) *Encoder {
	if maxMessage <= 0 {
		maxMessage = DefaultMaxMessage
	}
	return &Encoder{maxMessage: maxMessage, ordered: ordered}
}

// Append assigns the ID of a frame, appends the frame to a cajun.link.v1.Batch, and returns the extended slice. The
// argument encoded must be the result of Encode of the same Encoder for f. Calls of Append must not be concurrent, but
// Encode may run at the same time.
func (e *Encoder) Append(batch []byte, f *Frame, encoded *Encoded) []byte {
	number := uint32(0)
	if encoded.named && e.ordered {
		number = e.define(route{f.Request.Kind, f.Request.Method})
	}
	id := f.AssignID()
	size := sizeUint(id) + sizeUint(uint64(number)) + len(encoded.rest)
	if len(encoded.payload) > 0 {
		size += 1 + protowire.SizeBytes(len(encoded.payload))
	}
	batch = appendTag(batch, encoded.field, protowire.BytesType)
	batch = binary.AppendUvarint(batch, uint64(size))
	batch = appendUint(batch, frameID, id)
	batch = appendBytes(batch, framePayload, encoded.payload)
	batch = appendUint(batch, requestRoute, uint64(number))
	return append(batch, encoded.rest...)
}

// number returns the number of a route, or 0.
func (e *Encoder) number(r route) uint32 {
	if known := e.numbers.Load(); known != nil {
		for _, n := range known.buckets[r.bucket()] {
			if n.route == r {
				return n.number
			}
		}
	}
	return 0
}

// define assigns a number to a route. It returns 0 if the route gets no number, or if it got one after the frame was
// encoded.
func (e *Encoder) define(r route) uint32 {
	known := e.numbers.Load()
	if known == nil {
		known = new(numbers)
	}
	if known.count == MaxRoutes || len(r.kind)+len(r.method) > maxRoute || e.number(r) != 0 {
		return 0
	}
	changed := &numbers{known.count + 1, known.buckets}
	bucket := &changed.buckets[r.bucket()]
	*bucket = append(slices.Clip(*bucket), numbered{r, changed.count})
	e.numbers.Store(changed)
	return changed.count
}

// sizeUint returns the size of a field with a tag of one byte.
func sizeUint(v uint64) int {
	if v == 0 {
		return 0
	}
	return 1 + protowire.SizeVarint(v)
}
