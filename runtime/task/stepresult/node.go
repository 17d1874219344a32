package stepresult

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// A node is a value in the exact form. Its bytes are its kind, a length as a varint, and then so many bytes of text or so many
// parts. Stored results have these bytes, so they must not change.
type node struct {
	kind  kind
	text  string
	parts []node
}

// A kind with a small letter has a text, and one with a capital letter has parts.
type kind byte

const (
	kindNil     kind = 'n'
	kindBool    kind = 'b'
	kindInteger kind = 'i'
	kindFloat   kind = 'f'
	kindComplex kind = 'c'
	kindString  kind = 's' // also bytes
	kindMessage kind = 'm'
	kindMisfit  kind = 'u' // a message that CheckValues refuses as it was returned, so that the check says nothing
	kindJSON    kind = 'j' // what the type's own methods write
	kindDynamic kind = 'D' // the name and the bytes of a dynamicpb.Message
	kindTime    kind = 'T' // seconds, nanoseconds, the name of the zone, and the offset if the zone has no rules
	kindList    kind = 'L'
	kindMap     kind = 'M' // keys and values in turn
	kindStruct  kind = 'S' // names and values in turn
	kindPointer kind = 'P' // a pointer to nil; other pointers are written as what they point to
	kindTyped   kind = 'A' // the type and the value in an interface
)

// maxDepth bounds the recursion. Package json has the same limit.
const maxDepth = 10_000

var errDamaged = errors.New("the bytes are damaged")

func leaf(k kind, text string) node     { return node{kind: k, text: text} }
func branch(k kind, parts ...node) node { return node{kind: k, parts: parts} }

func (k kind) hasParts() bool { return k < 'a' }

// isZero reports whether the node is nil, false, 0 or "".
func (n node) isZero() bool {
	switch n.kind {
	case kindBool:
		return n.text == "false"
	case kindInteger, kindFloat:
		return n.text == "0"
	}
	return n.kind == kindNil || (n.kind == kindString && n.text == "")
}

func (n node) append(b []byte) []byte {
	b = binary.AppendUvarint(append(b, byte(n.kind)), uint64(len(n.text)+len(n.parts)))
	for _, part := range n.parts {
		b = part.append(b)
	}
	return append(b, n.text...)
}

// parseNode returns the first node in b, and the bytes after it.
func parseNode(b []byte, depth int) (n node, rest []byte, ok bool) {
	if len(b) < 2 || depth > 2*maxDepth {
		return n, nil, false
	}
	n.kind = kind(b[0])
	length, size := binary.Uvarint(b[1:])
	if size <= 0 || length > uint64(len(b)-1-size) {
		return n, nil, false
	}
	b = b[1+size:]
	if !n.kind.hasParts() {
		return leaf(n.kind, string(b[:length])), b[length:], true
	}
	for range length {
		var part node
		if part, b, ok = parseNode(b, depth+1); !ok {
			return n, nil, false
		}
		n.parts = append(n.parts, part)
	}
	return n, b, true
}

// A refusal says which part of a result cannot be written or read.
type refusal struct {
	// path leads from the part up to the result.
	path   []string
	reason string
}

func refuse(format string, args ...any) *refusal {
	return &refusal{reason: fmt.Sprintf(format, args...)}
}

// in adds the place of the part in its parent.
func (r *refusal) in(format string, args ...any) *refusal {
	r.path = append(r.path, fmt.Sprintf(format, args...))
	return r
}

// Error cuts long paths, because the reason of a dead letter has a limit.
func (r *refusal) Error() string {
	down := slices.Clone(r.path)
	slices.Reverse(down)
	return fmt.Sprintf("result%.300s %s", strings.Join(down, ""), r.reason)
}
