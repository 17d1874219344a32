package process

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file gives a process another version.

// NoMoveWithoutVersion is the reason why a process without a log keeps its version.
const NoMoveWithoutVersion = "an earlier release has stored it, and it has not run since: move it after its next run, or resend it if it is a dead letter"

// Moved returns the change that gives a process or its dead letter a version. A process that waits or has stopped runs at once, because
// the code of that version may begin further steps.
func Moved(number uint64, row *statev1.StoredTask, version uint32, j *journal.Actor) journal.Change {
	next := proto.CloneOf(row)
	next.Message.Version = journal.StoredVersion(version)
	if j.Process(number) == nil {
		return journal.PutDead(number, next)
	}

	next.WaitsNanos = 0
	if Differs(row) {
		next.Retry = nil
	}
	return journal.PutProcess(number, next)
}
