package actor

import "time"

// Notice tells operators about an actor, or about all actors of the node.
type Notice struct {
	Time time.Time
	Type NoticeType
	// Kind is the identity of the kind.
	Kind, Key string
	Shard     uint32
	Text      string
	// Detail can contain data of actors, such as the value of a panic.
	Detail string
}

// NoticeType is the reason of a Notice.
type NoticeType uint8

const (
	// NoticePanic means that a handler has panicked.
	NoticePanic NoticeType = iota + 1
	// NoticeDeadLetter means that a stored message has become a dead letter.
	NoticeDeadLetter
	// NoticeSuspended means that the node's lease was not confirmed in time, so all its actors wait.
	NoticeSuspended
)
