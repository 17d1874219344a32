// Package format1 reads the rows of release v0.1.0 that have another format today: timers, dead letters, and turns that
// had not ended. The rows of later releases have the present format.
//
// A store rewrites timers and dead letters when the first node of a later release starts, see state.Upgrader. Unfinished
// turns stay as they are until their actor has run them again, see Turn.
package format1

import (
	"fmt"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// Prefixes of the names of rows that Convert may change.
const (
	DeadPrefix  = "d/"
	TimerPrefix = "t/"
)

// Convert returns the present value of a row, and whether it differs from the stored one.
func Convert(row state.Row) (value []byte, changed bool, err error) {
	isTimer := strings.HasPrefix(row.Name, TimerPrefix)
	if (!isTimer && !strings.HasPrefix(row.Name, DeadPrefix)) || !isOld(row.Value) {
		return row.Value, false, nil
	}
	convert := convertDead
	if isTimer {
		convert = convertTimer
	}
	task, err := convert(row.Value)
	if err == nil {
		value, err = proto.MarshalOptions{Deterministic: true}.Marshal(task)
	}
	if err != nil {
		return nil, false, fmt.Errorf("the row %q of release v0.1.0 cannot be read: %w", row.Name[:len(TimerPrefix)], err)
	}
	return value, true, nil
}

// isOld reports whether a row is a TimerRow or a DeadRow. Their third field is a number that is never 0. In a StoredTask
// the field is a text.
func isOld(value []byte) bool {
	const third = 3
	for len(value) > 0 {
		number, kind, n := protowire.ConsumeField(value)
		if n < 0 {
			return false // damaged, which the caller finds when it decodes the row
		}
		if number == third && kind == protowire.VarintType {
			return true
		}
		value = value[n:]
	}
	return false
}

func convertTimer(value []byte) (*statev1.StoredTask, error) {
	old := new(statev1.TimerRow)
	err := proto.Unmarshal(value, old)
	return &statev1.StoredTask{Message: old.GetMessage(), Retry: old.GetRetry(), DueNanos: old.GetDueNanos(),
		EveryNanos: old.GetEveryNanos(), Sequence: old.GetSequence()}, err
}

// convertDead returns a dead letter without a time for the next attempt, because release v0.1.0 never sent it again by
// itself. The row has the time that was planned before the last attempt.
func convertDead(value []byte) (*statev1.StoredTask, error) {
	old := new(statev1.DeadRow)
	err := proto.Unmarshal(value, old)
	if old.GetRetry() != nil {
		old.Retry.RetryNanos = 0
	}
	return &statev1.StoredTask{Message: old.GetMessage(), Retry: old.GetRetry(), Since: old.GetSince(),
		Inbox: old.GetInbox(), Sender: old.GetSender(), CallId: old.GetCallId()}, err
}

// Agenda returns the present form of an agenda. An odd due time shows today that an actor is only due for its removal.
// Release v0.1.0 did not remove actors.
func Agenda(a state.Agenda) state.Agenda {
	if a.Due > 1 {
		a.Due &^= 1
	}
	return a
}
