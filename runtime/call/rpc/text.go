package rpc

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/link"
)

const (
	// maxErrorText bounds the text of an error in bytes, and maxErrorDetails the sum of its details and causes.
	// An error of that size fits into a commit together with every allowed state.
	maxErrorText    = 16 << 10
	maxErrorDetails = 192 << 10
)

// roomForCauses returns the bytes that the details leave to the causes.
func (f *Failure) roomForCauses() int {
	room := maxErrorDetails
	for _, d := range f.Details {
		room -= len(d.Type) + len(d.Value)
	}
	return min(room, MaxCauses)
}

// ValidText replaces the bytes of s that are not UTF-8 by U+FFFD, because protobuf and the link
// refuse them. Use it only for text for people. Refuse invalid keys and names instead, because two
// different ones could become equal.
func ValidText(s string) string { return strings.ToValidUTF8(s, string(utf8.RuneError)) }

// CleanText shortens and cleans the text of an error, so that it can be stored and sent.
func CleanText(s string) string { return shorten(ValidText(s), maxErrorText) }

// shorten returns s if it has at most n bytes. Otherwise its end gives way to a note.
func shorten(s string, n int) string {
	if len(s) <= n {
		return s
	}
	const noteSize = len("… (9223372036854775807 bytes are left out)")
	beginning := CutText(s, n-noteSize)
	return fmt.Sprintf("%s… (%d bytes are left out)", beginning, len(s)-len(beginning))
}

// ClientText is CleanText for the text that a client gets. It keeps the limit even in JSON, whose escapes have up to six bytes.
func ClientText(s string) string {
	s = ValidText(s)
	size := 0
	for i, r := range s {
		switch {
		case r < ' ', strings.ContainsRune("<>&\u2028\u2029", r):
			size += len(`\u0000`)
		case r == '"', r == '\\':
			size += len(`\"`)
		default:
			size += utf8.RuneLen(r)
		}
		if size > maxErrorText {
			return shorten(s, i)
		}
	}
	return s
}

// CutText returns the beginning of s with at most n bytes and without a partial character.
func CutText(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for i := n; i > n-utf8.UTFMax && i > 0; i-- {
		if utf8.RuneStart(s[i]) {
			return s[:i]
		}
	}
	return s[:n]
}

// addDetails adds the details of a handler's error. It leaves out the details of the runtime about
// other calls. It also leaves out details that are too many or too large to be stored, and mentions
// that in the text.
func (f *Failure) addDetails(details []*connect.ErrorDetail) {
	size := 0
	left := 0
	for _, d := range details {
		if d == nil || d.Type == statusType || d.Type == limitType || d.Type == hungType || d.Type == reasonType {
			continue
		}
		bytes := len(d.Type) + len(d.Value)
		if size+bytes > maxErrorDetails || len(d.Type) > link.MaxText/2 || len(f.Details) == link.MaxDetails {
			left++
			continue
		}
		size += bytes
		if !utf8.ValidString(d.Type) {
			d = &connect.ErrorDetail{Type: ValidText(d.Type), Value: d.Value}
		}
		f.Details = append(f.Details, d)
	}
	if left > 0 {
		f.Message += fmt.Sprintf(" (%d details are left out, because an error has at most %d of them with %d bytes)", left,
			link.MaxDetails, maxErrorDetails)
	}
}
