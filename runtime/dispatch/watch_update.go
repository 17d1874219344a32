package dispatch

import (
	"crypto/sha256"
	"errors"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file has what goes into a watch, and what comes out. Both work on encoded messages, so they need no generated types.

// Read is a call that can be watched.
type Read struct {
	Pid     Pid
	Method  *rpc.Method
	Request proto.Message
	// Next is the result of NextField for the method.
	Next protowire.Number
	// Stays is true if the reader keeps its request after a page, because its owner begins another watch then.
	Stays bool
	// First and Lives are set if the watch continues an earlier one. They are its first request, and the last result of Reader.Lives.
	First proto.Message
	Lives Lives
}

// NextField returns the number of the field in which a reply names the next request of a log, or 0 without one.
func NextField(request, reply protoreflect.MessageDescriptor) protowire.Number {
	f := reply.Fields().ByName("next")
	if f == nil || f.IsList() {
		return 0
	}
	if f.Message() == nil || f.Message().FullName() != request.FullName() {
		return 0
	}
	return f.Number()
}

// Update is a result of a watch. All readers of a feed get the same one, and must not change it.
type Update struct {
	// Reply is nil if Err is not. Payload is its encoded form.
	Reply   proto.Message
	Payload []byte
	Err     error
	// Hash is the same for equal results, on all nodes that run the same program.
	Hash [16]byte
	// Next is the encoded request with which the watch continues, if HasNext is true.
	Next    string
	HasNext bool
	// IsLast is true if the watch has ended. Err is then the reason.
	IsLast bool
	// IsRestart is true if Err tells that the log has begun anew.
	IsRestart bool
	lives     seenLives
	// isDropped is true if the update only stands for a large page. No reader gets it.
	isDropped bool
	// Forms keeps what readers make of the result, such as its JSON, so that only one of them does that work.
	Forms sync.Map
}

// newUpdate returns the update for the result of an evaluation. next is Read.Next.
func newUpdate(reply proto.Message, err error, next protowire.Number) *Update {
	u := &Update{Err: err}
	if err == nil {
		u.Payload, err = encode(reply)
		if err != nil {
			u.Err = rpc.UnreadableReply(err).Err()
		}
	}
	content := u.Payload
	if u.Err != nil {
		content = describeError(u.Err)
	} else {
		u.Reply = reply
		u.findNext(next)
	}
	sum := sha256.Sum256(content)
	copy(u.Hash[:], sum[:])
	return u
}

func encode(m proto.Message) ([]byte, error) {
	return proto.MarshalOptions{Deterministic: true}.Marshal(m)
}

// describeError returns bytes that differ from those of other errors, and from each encoded message.
func describeError(err error) []byte {
	content := protowire.AppendString([]byte{0}, err.Error())
	if e, _ := errors.AsType[*connect.Error](err); e != nil {
		for _, d := range e.Details() {
			content = protowire.AppendBytes(protowire.AppendString(content, d.Type), d.Value)
		}
	}
	return content
}

// findNext sets Next from the field of the reply with this number.
func (u *Update) findNext(next protowire.Number) {
	for rest := u.Payload; next != 0 && len(rest) > 0; {
		number, kind, size := protowire.ConsumeField(rest)
		if size < 0 {
			return
		}
		if number == next && (kind == protowire.BytesType || kind == protowire.StartGroupType) {
			_, _, tag := protowire.ConsumeTag(rest)
			value, _ := protowire.ConsumeBytes(rest[tag:])
			if kind == protowire.StartGroupType { // the message has the encoding DELIMITED
				value, _ = protowire.ConsumeGroup(number, rest[tag:])
			}
			u.Next = u.Next + string(value)
			u.HasNext = true
		}
		rest = rest[size:]
	}
}

// isEmpty reports whether the result is a reply without fields.
func (u *Update) isEmpty() bool { return u.Err == nil && len(u.Payload) == 0 }

// hasSameResult reports whether two updates have the same reply or error, from the same lives of their actors.
func (u *Update) hasSameResult(other *Update) bool {
	return u.Hash == other.Hash && u.lives.equals(other.lives)
}
