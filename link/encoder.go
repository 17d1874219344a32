package link

import (
	"encoding/binary"
	"hash/maphash"

	"google.golang.org/protobuf/encoding/protowire"
)

const (
	// MaxRoutes is the maximum number of pairs of kind and method that have a number on a stream.
	MaxRoutes = 512
	// maxRoute is the maximum length of kind and method together in bytes. Longer pairs get no number.
	maxRoute = 256
	// routeBuckets is the number of lists into which an Encoder divides its routes.
	routeBuckets = 64
	// usualAddress is the size in bytes into which the fields of most addresses fit.
	usualAddress = 96
)

// An Encoder writes the frames of one stream. A sender calls Encode, takes the lock that orders the frames of the
// stream, and calls Append. The Encoder assigns numbers to pairs of kind and method, so that only the first request to
// a method contains the names. See Request.route in cajun.link.v1.
type Encoder struct {
	maxMessage int

	// Only Append uses the tables. They are nil unless the frames are ordered.
	routes    *sentRoutes
	addresses *sentAddresses
}

// NewEncoder returns an Encoder for a receiver that accepts payloads of up to maxMessage bytes. 0 means
// DefaultMaxMessage. With ordered set, the Encoder assigns numbers to routes and to frequent addresses. Then one Decoder
// must read all frames in the order in which they were appended.
func NewEncoder(maxMessage int, ordered bool) *Encoder {
	if maxMessage <= 0 {
		maxMessage = DefaultMaxMessage
	}
	e := &Encoder{maxMessage: maxMessage}
	if ordered {
		e.routes = new(sentRoutes)
		e.addresses = &sentAddresses{seed: maphash.MakeSeed()}
	}
	return e
}

// Append assigns the ID of a frame, appends the frame to a cajun.link.v1.Batch, and returns the extended slice. The
// argument encoded must be the result of Encode of the same Encoder for f. Calls of Append must not be concurrent, but
// Encode may run at the same time.
func (e *Encoder) Append(batch []byte, f *Frame, encoded *Encoded) []byte {
	head := appendUint(make([]byte, 0, usualAddress), frameID, f.AssignID())
	if f.Request != nil {
		head = e.appendAddress(head, f.Request)
	}
	if len(encoded.payload) > 0 {
		head = appendTag(head, framePayload, protowire.BytesType)
		head = binary.AppendUvarint(head, uint64(len(encoded.payload)))
	}

	batch = appendTag(batch, encoded.field, protowire.BytesType)
	batch = binary.AppendUvarint(batch, uint64(len(head)+len(encoded.payload)+len(encoded.rest)))
	batch = append(batch, head...)
	batch = append(batch, encoded.payload...)
	return append(batch, encoded.rest...)
}

// appendAddress appends the address of a request in the shortest form that the receiver knows.
func (e *Encoder) appendAddress(b []byte, r *Request) []byte {
	if e.addresses != nil {
		number, isKnown := e.addresses.number(r)
		b = appendUint(b, requestAddress, number)
		if isKnown {
			return b
		}
	}

	number, isKnown := e.routes.number(route{r.Kind, r.Method})
	b = appendUint(b, requestRoute, number)
	if !isKnown {
		b = appendBytes(b, requestKind, r.Kind)
		b = appendBytes(b, requestMethod, r.Method)
	}
	b = appendBytes(b, requestKey, r.Key)
	b = appendUint(b, requestShard, uint64(r.Shard))
	b = appendUint(b, requestEpoch, r.Epoch)
	b = appendUint(b, requestLevel, uint64(r.Level))
	return appendBool(b, requestOneWay, r.OneWay)
}

// route identifies a method by its kind and its name.
type route struct{ kind, method string }

// hash reads only a part of the names, because a map would cost a fifth of the encoding. The names are those of a program, so few
// of them have the same hash.
func (r route) hash() uint {
	hash := uint(len(r.kind)*7 + len(r.method))
	if r.method != "" {
		hash += uint(r.method[0])*3 + uint(r.method[len(r.method)-1])*11
	}
	return hash
}

// sentRoutes contains the numbers of routes.
type sentRoutes struct {
	count   uint64
	buckets [routeBuckets][]sentRoute
}

type sentRoute struct {
	route
	number uint64
}

// number returns the number of a route, or 0. If isKnown is false, the request must contain the names. t may be nil.
func (t *sentRoutes) number(r route) (number uint64, isKnown bool) {
	if t == nil {
		return 0, false
	}
	bucket := &t.buckets[r.hash()%routeBuckets]
	for _, known := range *bucket {
		if known.route == r {
			return known.number, true
		}
	}

	if r == (route{}) || t.count == MaxRoutes || len(r.kind)+len(r.method) > maxRoute {
		return 0, false
	}
	t.count++
	*bucket = append(*bucket, sentRoute{r, t.count})
	return t.count, false
}
