package link

import (
	"errors"
	"fmt"
)

// Limits of all parts of a frame except its payload, which Config.MaxMessage limits. Encoder and Decoder both enforce
// them.
//
// Texts must also be UTF-8. Each node checks a text once, when the text enters the node:
//   - A Decoder checks all texts from a peer, because the peer may be broken or hostile. A Receiver does not check them
//     again.
//   - The caller of Send checks the Kind, the Method and the Key of a Request, because it must refuse invalid actors on
//     its own node, too. An Encoder does not check them again.
//   - An Encoder checks all other texts, because the peer ends the whole stream after an invalid text.
const (
	// MaxText is the maximum length of each string in a frame in bytes.
	MaxText = 64 << 10
	// MaxChain is the maximum number of actors in Request.Chain.
	MaxChain = 256
	// MaxOpen is the maximum number of sequences in Request.OpenBelow. It equals guarantee.MaxOpen.
	MaxOpen = 1024
	// MaxHeaders is the maximum number of Request.Headers.
	MaxHeaders = 128
	// MaxDetails is the maximum number of Response.Details.
	MaxDetails = 64
	// MaxOverhead is the maximum encoded size of a frame without its payload in bytes.
	MaxOverhead = 512 << 10
)

// ErrMalformed is returned if a frame or a batch is not valid according to cajun.link.v1.
var ErrMalformed = errors.New("link: malformed frame")

// tooLargeError is ErrTooLarge for a part of a frame.
type tooLargeError struct {
	what     string
	n, limit int
}

func (e tooLargeError) Error() string {
	return fmt.Sprintf("%v: %d %s, the limit is %d", ErrTooLarge, e.n, e.what, e.limit)
}

func (e tooLargeError) Unwrap() error { return ErrTooLarge }
