package brokerlink

import (
	"encoding/binary"
	"strings"
)

// kind is the type of a message.
type kind byte

const (
	// kindOpen asks the peer to accept a connection. It is repeated until the peer answers with a state.
	kindOpen kind = iota + 1
	// kindState contains the states of connections. Each node sends it regularly as a heartbeat.
	kindState
	// kindData contains a piece of the data of a connection. Its offset is the number of bytes before it.
	kindData
	// kindEnd ends the data of a connection at the offset.
	kindEnd
	// kindReset refuses a connection, or ends one that is broken or unknown.
	kindReset
	// kindEcho is a message of a node to itself. It shows that the broker delivers messages.
	kindEcho
)

// connID identifies a connection. It is random.
type connID [16]byte

// message is a message between two inboxes. It is encoded as kind, ID, offset, length of from, from, and payload.
type message struct {
	kind    kind
	id      connID
	offset  uint64
	from    string // inbox of the sender
	payload []byte
}

// maxHeader is the maximum size of a message without its payload.
const maxHeader = 1 + 16 + 8 + 1 + maxName

// maxName is the maximum length of the name of an inbox.
const maxName = 200

// isName reports whether an inbox can have this name.
func isName(s string) bool {
	return s != "" && len(s) <= maxName && !strings.ContainsFunc(s, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune("._-", r)
	})
}

// append appends the encoded message to b.
func (m *message) append(b []byte) []byte {
	b = append(b, byte(m.kind))
	b = append(b, m.id[:]...)
	b = binary.BigEndian.AppendUint64(b, m.offset)
	b = append(b, byte(len(m.from)))
	b = append(b, m.from...)
	return append(b, m.payload...)
}

// parse decodes a message. The payload is a part of b.
func parse(b []byte) (m message, ok bool) {
	const fixed = maxHeader - maxName
	if len(b) < fixed || len(b) < fixed+int(b[fixed-1]) {
		return m, false
	}
	m.kind, m.id, m.offset = kind(b[0]), connID(b[1:17]), binary.BigEndian.Uint64(b[17:25])
	from := b[fixed : fixed+int(b[fixed-1])]
	payload := b[fixed+int(b[fixed-1]):]
	m.from = string(from)
	m.payload = payload
	return m, isName(m.from)
}

// connState is the state of one end of a connection.
type connState struct {
	id connID
	// sent is the number of bytes that this end has sent. allowed is the number of bytes that it accepts in total.
	sent, allowed uint64
}

const stateSize = 16 + 8 + 8

func (s *connState) append(b []byte) []byte {
	b = append(b, s.id[:]...)
	b = binary.BigEndian.AppendUint64(b, s.sent)
	return binary.BigEndian.AppendUint64(b, s.allowed)
}

// parseStates decodes the payload of a kindState.
func parseStates(b []byte) (states []connState) {
	for ; len(b) >= stateSize; b = b[stateSize:] {
		states = append(states, connState{id: connID(b[:16]), sent: binary.BigEndian.Uint64(b[16:]),
			allowed: binary.BigEndian.Uint64(b[24:])})
	}
	return states
}
