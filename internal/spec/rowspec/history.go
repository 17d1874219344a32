package rowspec

import (
	"time"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// HistoryNumber and HistoryName identify the log with the history of an actor. No field can have this number.
const HistoryNumber, HistoryName = 1 << 29, "history"

// History returns the log with the history of a kind with these options, or nil if the kind has none. No field declares it.
func History(options *cajunv1.Actor) *Spec {
	if !options.GetHistory() {
		return nil
	}
	return HistoryWith(options.GetHistoryTtl().AsDuration())
}

// HistoryWith returns the log with a history whose entries have this ttl, or 0.
func HistoryWith(ttl time.Duration) *Spec {
	row := (*historyv1.Entry)(nil).ProtoReflect().Descriptor()
	s := &Spec{Number: HistoryNumber, Name: HistoryName, Row: row, TTL: ttl, Time: row.Fields().ByName("at")}
	s.Key = append(s.Key, row.Fields().ByName("number"))
	return s
}
