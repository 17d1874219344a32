package journal

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/digest"
)

// RequestPrint identifies the request of a call. It detects a call ID that is used for another call.
type RequestPrint struct {
	// Hash is the RequestHash. It differs for equal requests that were encoded in other ways.
	Hash []byte
	// Digest does not depend on the encoding. See package digest.
	Digest []byte
}

// PrintRequest returns the print of a call's request. task describes what the call does in place of running the handler, or is "".
//
// hasKey is true for a call with an idempotency key. The ID of any other call is used again only by the retries of its node, so it needs
// only the cheap part of the digest.
func PrintRequest(method, task string, req proto.Message, hasKey bool) (RequestPrint, error) {
	encoded, err := encodeRequest(req)
	if err != nil {
		return RequestPrint{}, err
	}

	p := RequestPrint{Hash: hashEncoded(method+task, encoded)}
	if hasKey {
		p.Digest, err = digest.Whole(req, encoded)
	} else {
		p.Digest = digest.Content(encoded)
	}
	if err != nil {
		return RequestPrint{}, err
	}
	if task != "" {
		digest.Qualify(p.Digest, task)
	}
	return p, nil
}

// A StoredPrint is a row with the print of an earlier call: a Reply or an Awaiter.
type StoredPrint interface {
	GetRequestHash() []byte
	GetRequestDigest() []byte
}

// Matches reports whether an earlier call had the request req, whose print is p. methods are all names of its method, each
// followed by the task.
func (p RequestPrint) Matches(first StoredPrint, req proto.Message, methods ...string) bool {
	if bytes.Equal(p.Hash, first.GetRequestHash()) {
		return true
	}
	if len(first.GetRequestDigest()) == 0 {
		return matchesHash(first.GetRequestHash(), req, methods)
	}
	return digest.Match(p.Digest, first.GetRequestDigest())
}

// RequestHash returns a hash of a method and of the deterministic encoding of its request.
func RequestHash(method string, req proto.Message) ([]byte, error) {
	encoded, err := encodeRequest(req)
	if err != nil {
		return nil, err
	}
	return hashEncoded(method, encoded), nil
}

// encodeRequest returns the bytes that RequestHash covers. Fields that this version of the method does not know take their places among
// the others.
func encodeRequest(req proto.Message) ([]byte, error) {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(req)
	if err != nil {
		return nil, err
	}
	if req != nil && len(req.ProtoReflect().GetUnknown()) > 0 {
		b = sortFields(b)
	}
	return b, nil
}

func hashEncoded(method string, encoded []byte) []byte {
	h := sha256.New()
	h.Write(append([]byte(method), 0))
	h.Write(encoded)
	return h.Sum(nil)[:16]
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
