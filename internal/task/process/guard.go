package process

import (
	"bytes"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps nodes of release v0.4.0 from running a process that they would misread, for example because it is cancelled. Its
// request gets a first byte with which no message begins. Each run on such a node then fails before the code begins, and is retried.
// The same holds for an accepted start that is cancelled.
//
// Such a node never runs beside this version. But the stores do not refuse it, so it can get their data after a rollback.

const guardByte = 0

// RequestOf returns the encoded request of a stored message or process.
func RequestOf(m *statev1.Message) []byte { return bytes.TrimPrefix(m.GetPayload(), []byte{guardByte}) }

// IsGuarded reports whether the request of a process has the guard.
func IsGuarded(row *statev1.StoredTask) bool {
	return len(RequestOf(row.GetMessage())) < len(row.GetMessage().GetPayload())
}

// Guarded returns a copy of the row of a process that only this release and later ones run.
func Guarded(row *statev1.StoredTask) *statev1.StoredTask {
	row = proto.CloneOf(row)
	row.Message.Payload = append([]byte{guardByte}, RequestOf(row.GetMessage())...)
	return row
}

// NeedsNewNodes notes that the code has taken a way which it would not take on a node of v0.4.0.
func (r *Run) NeedsNewNodes() { r.NeedsGuard.Store(true) }
