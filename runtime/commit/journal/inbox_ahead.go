package journal

import (
	"encoding/binary"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file lets work pass the accepted messages of other senders.

// AcceptedAhead is Accepted for only the messages that match.
func (it *items) AcceptedAhead(now int64, matches func(*statev1.Message) bool) (sequence uint64, row *statev1.StoredTask) {
	for sequence, row := range it.FirstOfLines {
		if row.GetRetry().GetRetryNanos() <= now && matches(row.GetMessage()) {
			return sequence, row
		}
	}
	return 0, nil
}

// SendersOf returns the senders of the accepted messages and broadcasts of another actor. The arguments are those of MessageSender.
func SendersOf(caller string, number uint64) []string {
	return []string{MessageSender(caller, number), BroadcastSender(caller+broadcastSuffix, binary.BigEndian.AppendUint64(nil, number))}
}
