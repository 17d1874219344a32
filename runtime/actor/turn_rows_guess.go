package actor

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file guesses which rows the calls in a mailbox will ask for. So one read of the store serves many calls. A wrong guess only
// fills the cache.

const (
	// maxGuesses limits the calls for which one read fetches rows, and maxGuessDepth the nesting of the field in their requests.
	maxGuesses, maxGuessDepth = 100, 3
	// maxGuessCalls limits the calls that are looked at, because the mailbox is locked meanwhile.
	maxGuessCalls = 4 * maxGuesses
)

// fieldPath leads to a field of a request.
type fieldPath []protoreflect.FieldDescriptor

// guessKeys returns keys that the waiting calls of the same method will probably ask for. If the present request has a field of the
// missing key, these keys have the values of the same field in their requests.
func (c *call) guessKeys(spec *rowspec.Spec, missing string) (keys []string) {
	a := c.activation
	a.mu.Lock()
	defer a.mu.Unlock()
	if c.req == nil || a.head == nil {
		return nil
	}
	parts := spec.Split(missing)
	paths := make([]fieldPath, len(parts))
	for i, part := range parts {
		paths[i] = pathTo(c.req.ProtoReflect(), part, maxGuessDepth)
	}
	if !slices.ContainsFunc(paths, func(p fieldPath) bool { return p != nil }) {
		return nil
	}
	for n, next := 0, a.head; next != nil && n < maxGuessCalls && len(keys) < maxGuesses; n, next = n+1, next.next {
		if next.method != c.method || next.req == nil || next.isWithdrawn() {
			continue
		}
		for i, path := range paths {
			if path != nil {
				parts[i] = path.encodeIn(next.req.ProtoReflect())
			}
		}
		keys = append(keys, strings.Join(parts, ""))
	}
	return keys
}

// pathTo returns the path of a field whose value has this encoding as a part of a key, or nil.
func pathTo(m protoreflect.Message, encoded string, depth int) fieldPath {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch f := fields.Get(i); {
		case !m.Has(f) || f.Cardinality() == protoreflect.Repeated:
		case rowspec.CanBeKey(f):
			if rowspec.EncodeField(f, m.Get(f)) == encoded {
				return fieldPath{f}
			}
		case f.Message() != nil && depth > 1:
			if inner := pathTo(m.Get(f).Message(), encoded, depth-1); inner != nil {
				return append(fieldPath{f}, inner...)
			}
		}
	}
	return nil
}

// encodeIn returns the value of the field in a request, as a part of a key.
func (p fieldPath) encodeIn(m protoreflect.Message) string {
	for _, f := range p[:len(p)-1] {
		m = m.Get(f).Message()
	}
	return rowspec.EncodeField(p[len(p)-1], m.Get(p[len(p)-1]))
}
