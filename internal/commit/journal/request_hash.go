package journal

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// RequestHash returns a hash of a call's method and arguments, which detects a call ID that is used for another call.
// Go encodes maps in random order, so RequestHash uses the deterministic encoding of the actor's owner. The fields are
// sorted by number, because a message may contain fields that this version of the method does not know.
func RequestHash(method string, req proto.Message) ([]byte, error) {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(req)
	if err != nil {
		return nil, err
	}
	if req != nil && len(req.ProtoReflect().GetUnknown()) > 0 {
		b = sortFields(b)
	}
	h := sha256.New()
	h.Write(append([]byte(method), 0))
	h.Write(b)
	return h.Sum(nil)[:16], nil
}

// sortFields sorts the fields of an encoded message by their numbers.
func sortFields(b []byte) []byte {
	type field struct {
		number protowire.Number
		bytes  []byte
	}
	var fields []field
	for rest := b; len(rest) > 0; {
		number, _, n := protowire.ConsumeField(rest)
		if n < 0 {
			return b
		}
		fields = append(fields, field{number, rest[:n]})
		rest = rest[n:]
	}
	slices.SortStableFunc(fields, func(x, y field) int { return cmp.Compare(x.number, y.number) })
	sorted := make([]byte, 0, len(b))
	for _, f := range fields {
		sorted = append(sorted, f.bytes...)
	}
	return sorted
}
