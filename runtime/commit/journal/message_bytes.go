package journal

// MessageBytes has the sizes of an actor's messages in memory.
type MessageBytes struct {
	// Sent is for its outbox. Kept is for its inbox, its dead letters, and the fronts of its queues.
	Sent, Kept int
}

// MessageBytes returns the sizes of the actor's messages.
func (it *items) MessageBytes() MessageBytes { return it.messageBytes }

// add notes that the rows with this prefix have grown.
func (b *MessageBytes) add(prefix string, bytes int) {
	switch prefix {
	case outboxRow:
		b.Sent += bytes
	case inboxRow, deadRow, frontRow:
		b.Kept += bytes
	}
}
