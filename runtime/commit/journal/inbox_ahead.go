package journal

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// AcceptedAhead returns the first accepted message that matches, is due, and may run ahead of all earlier ones, or nil. The outboxes of all
// actors count as one sender here, because an actor has several names in an inbox.
func (it *items) AcceptedAhead(now int64, matches func(*statev1.Message) bool) (sequence uint64, row *statev1.StoredTask) {
	const outboxes = ""
	hasEarlier := make(map[string]bool) // senders
	for sequence, row := range it.Received {
		sender := row.GetSender()
		if guarantee.IsShardCaller(sender) {
			sender = outboxes
		}
		if hasEarlier[sender] {
			continue
		}
		if row.GetRetry().GetRetryNanos() <= now && matches(row.GetMessage()) {
			return sequence, row
		}
		hasEarlier[sender] = true
	}
	return 0, nil
}
