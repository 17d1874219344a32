package outbox

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// This file has the rules for stored work that may kill its node: messages, timers and processes.
//
//  1. Healthy work stores nothing before it runs. So after a crash, all work that was due is a suspect.
//  2. A suspect stores a mark before each run. The result of the run replaces the mark.
//  3. A mark that is there after another crash is a failed attempt.
//  4. From then on the suspect runs apart from others like it, see Line. So crashes tell it from innocent work.

const (
	// ApartCrashes is the number of crashes after which a suspect waits in the Line.
	ApartCrashes = 2
	// AloneCrashes is the number of crashes after which a handler runs alone. Calls do not wait for its message any more.
	AloneCrashes = 3
	// MinCrashes is the number of crashes before which no crash gives work up, whatever its retry policy says. The
	// earlier ones also hit innocent work. After MaxCrashes, work is given up in any case.
	MinCrashes, MaxCrashes = 4, 6
)

// Takeover describes how an ownership of a shard has begun.
type Takeover struct {
	Epoch uint64
	// AfterCrash is true if the owner before has vanished. It has neither handed the shard over nor was it closed.
	AfterCrash bool
	// Began is the time of the takeover, in nanoseconds of the cluster's time.
	Began int64
}

// MayHaveRun reports whether work with this number and due time may have run when the owner before crashed.
func (o Takeover) MayHaveRun(number uint64, due int64) bool {
	return o.AfterCrash && number < guarantee.FirstSequence(o.Epoch) && due <= o.Began
}

// HasCrashed reports whether the record has a mark that a crash has left behind.
func (o Takeover) HasCrashed(t *statev1.RetryState) bool {
	return o.AfterCrash && IsMarked(t) && t.GetRunningEpoch() != o.Epoch
}

// Marked returns a copy of the record with the mark of this owner. The record may be nil.
func (o Takeover) Marked(t *statev1.RetryState) *statev1.RetryState {
	next := Unmarked(t)
	next.Crashes, next.RunningEpoch = max(1, t.GetCrashes()), o.Epoch
	return next
}

// Unmarked returns a copy of the record without a mark. The record may be nil.
func Unmarked(t *statev1.RetryState) *statev1.RetryState {
	next := new(statev1.RetryState)
	proto.Merge(next, t)
	next.RunningEpoch = 0
	return next
}

// IsMarked reports whether the record says that its work runs.
func IsMarked(t *statev1.RetryState) bool { return t.GetRunningEpoch() != 0 }

// LacksMark reports whether the record belongs to a suspect that must not begin yet.
func LacksMark(t *statev1.RetryState) bool { return t.GetCrashes() > 0 && !IsMarked(t) }

// WithRetry returns a copy of a row with another record of its attempts.
func WithRetry(row *statev1.StoredTask, t *statev1.RetryState) *statev1.StoredTask {
	next := proto.CloneOf(row)
	next.Retry = t
	return next
}

// Crash returns the failure of a run whose node has crashed. t is the record before that run.
func Crash(t *statev1.RetryState) *FailedAttempt {
	return &FailedAttempt{Crashed: true, Outcome: guarantee.MaybeExecuted, Timeout: 1, Reason: fmt.Sprintf(
		"its node crashed while it ran (crash %d): it may kill its node, for example because it needs too much memory or "+
			"calls os.Exit; look for the cause in the logs of the crashed nodes", t.GetCrashes()+1)}
}
