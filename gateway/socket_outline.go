package gateway

import (
	"bytes"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/input"
)

// This file finds out whose frame it is that the gateway cannot hold. Decoders of JSON keep at least one whole string, and limit the depth.

const (
	// maxOutlineString has room for the longest key, with an escape for each byte.
	maxOutlineString = len(`\u0000`)*cajun.MaxKey + len(`""`)
	maxOutline       = 2 * maxOutlineString
)

// nesting follows the structure of JSON, one byte at a time. The zero value is at its start.
type nesting struct {
	depth               int
	isString, isEscaped bool
}

func (n *nesting) step(c byte) {
	switch {
	case n.isEscaped:
		n.isEscaped = false
	case n.isString:
		n.isEscaped = c == '\\'
		n.isString = c != '"'
	case c == '"':
		n.isString = true
	case c == '{', c == '[':
		n.depth++
	case c == '}', c == ']':
		n.depth--
	}
}

// isTooDeep reports whether a frame has more levels than any valid one. The stack of its parser would grow with them.
func isTooDeep(frame []byte) bool {
	if bytes.Count(frame, []byte("{"))+bytes.Count(frame, []byte("[")) <= input.MaxJSONDepth {
		return false
	}
	var n nesting
	for _, c := range frame {
		n.step(c)
		if n.depth > input.MaxJSONDepth {
			return true
		}
	}
	return false
}

// outline is a frame in which the objects, the arrays and the long strings are empty.
type outline struct {
	nesting
	text []byte
	// stringStart is where the latest string begins in text. isDropping is set within one that is too long.
	stringStart int
	isDropping  bool
}

// isTooLong reports whether the outline has given up, because the frame has too many members.
func (o *outline) isTooLong() bool { return len(o.text) > maxOutline }

// add takes the next part of the frame.
func (o *outline) add(part []byte) {
	for _, c := range part {
		before := o.nesting
		o.step(c)
		isNested := before.depth > 1 && o.depth > 1
		isSpace := !o.isString && (c == ' ' || c == '\t' || c == '\r' || c == '\n')

		switch {
		case isNested, isSpace, o.isTooLong(), o.isDropping && o.isString:
			continue
		case o.isString && !before.isString:
			o.stringStart = len(o.text)
		case o.isString && len(o.text)-o.stringStart >= maxOutlineString:
			o.text = o.text[:o.stringStart+1]
			o.isDropping = true
			continue
		}
		o.isDropping = false
		o.text = append(o.text, c)
	}
}
