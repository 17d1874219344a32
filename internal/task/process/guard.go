package process

import (
	"bytes"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
)

// This file keeps nodes of release v0.4.0 from running a process that they would misread, for example because it is cancelled. Its
// request gets a first byte with which no message begins. Each run on such a node then fails before the code begins, and is retried.
// The same holds for an accepted start that is cancelled.
//
// Such a node never runs beside this version. But the stores do not refuse it, so it can get their data after a rollback.
//
// Nodes of v0.5.0 remove one such byte. So a process with a version has two, and these nodes fail in the same way. A reference to a large request
// begins with that byte itself, and gets none: they must still find it, or they would remove the request as unused.

const guardByte = 0

// RequestOf returns the encoded request of a stored message or process, or the reference to it.
func RequestOf(m *statev1.Message) []byte {
	request := m.GetPayload()
	if m.GetVersion() == 0 {
		return bytes.TrimPrefix(request, []byte{guardByte})
	}
	if v, isApart := collection.ValueIn(request); isApart {
		return v.Encode()
	}
	return bytes.TrimPrefix(request, []byte{guardByte, guardByte})
}

// withGuard returns the payload for a result of RequestOf.
func withGuard(request []byte, version uint32) []byte {
	if version == 0 {
		return append([]byte{guardByte}, request...)
	}
	if _, isApart := collection.ValueIn(request); isApart {
		return request
	}
	return append([]byte{guardByte, guardByte}, request...)
}

// IsGuarded reports whether the request of a process has the guard.
func IsGuarded(row *statev1.StoredTask) bool {
	return bytes.HasPrefix(row.GetMessage().GetPayload(), []byte{guardByte})
}

// Guarded returns a copy of the row of a process that no release runs which would misread it.
func Guarded(row *statev1.StoredTask) *statev1.StoredTask {
	row = proto.CloneOf(row)
	row.Message.Payload = withGuard(RequestOf(row.GetMessage()), row.GetMessage().GetVersion())
	return row
}

// NeedsNewNodes notes that the code has taken a way which it would not take on a node of v0.4.0.
func (r *Run) NeedsNewNodes() { r.NeedsGuard.Store(true) }
