package attempt

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// This file has the rules for poison messages: stored work that crashes its node. That can also be a timer or a process.
//
//  1. Healthy work stores nothing before it runs. So after a crash, all work that was due is a suspect.
//  2. A suspect stores a mark before each attempt. The result of the attempt replaces the mark.
//  3. A mark that is there after another crash is a failed attempt.
//  4. From then on the suspect runs apart from others like it, see Quarantine. So crashes tell it from innocent work.

const (
	// apartCrashes is the number of crashes after which a suspect waits in the Quarantine.
	apartCrashes = 2
	// aloneCrashes is the number of crashes after which a handler runs alone. Calls do not wait for its message any more.
	aloneCrashes = 3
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

// ProcessMayHaveRun is MayHaveRun for a process whose turn it is. Its queue does not count, because that may have closed while it ran.
func (o Takeover) ProcessMayHaveRun(number uint64, row *statev1.StoredTask) bool {
	return o.MayHaveRun(number, max(row.GetWaitsNanos(), row.GetRetry().GetRetryNanos()))
}

// HasCrashed reports whether the record has a mark that a crash has left behind.
func (o Takeover) HasCrashed(t *statev1.RetryState) bool {
	return o.AfterCrash && IsMarked(t) && t.GetRunningEpoch() != o.Epoch
}

// Verdict is what has to happen before an attempt. RunApart includes Mark, and RunAlone includes both.
type Verdict uint8

const (
	// Run is for work that is no suspect.
	Run Verdict = iota
	// Mark means that the work stores a mark first, unless it has one.
	Mark
	// RunApart means that it also waits in the Quarantine, unless a call waits for it. A message at its sender does so from RunAlone on.
	RunApart
	// RunAlone means that calls do not wait for it any more.
	RunAlone
	// CountCrash means that it does not run now. The failure of Crash is stored instead.
	CountCrash
)

// Before returns the verdict about the next attempt of work with this record, which may be nil.
func (o Takeover) Before(t *statev1.RetryState, mayHaveRun bool) Verdict {
	if o.HasCrashed(t) {
		return CountCrash
	}
	return Suspicion(t, mayHaveRun)
}

// Suspicion is Before for work whose crashes are all counted.
func Suspicion(t *statev1.RetryState, mayHaveRun bool) Verdict {
	switch crashes := t.GetCrashes(); {
	case crashes >= aloneCrashes:
		return RunAlone
	case crashes >= apartCrashes:
		return RunApart
	case crashes > 0 || mayHaveRun:
		return Mark
	}
	return Run
}

// IsAlone reports whether work with this record gets RunAlone.
func IsAlone(t *statev1.RetryState) bool { return Suspicion(t, false) == RunAlone }

// Alone returns a record for which IsAlone is true. It stands for a message whose record is at another node.
func Alone() *statev1.RetryState { return &statev1.RetryState{Crashes: aloneCrashes} }

// Marked returns a copy of the record with the mark of this owner. The record may be nil.
func (o Takeover) Marked(t *statev1.RetryState) *statev1.RetryState {
	next := Unmarked(t)
	next.Crashes = max(1, t.GetCrashes())
	next.RunningEpoch = o.Epoch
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

// Crash returns the failure of an attempt whose node has crashed. t is the record before that run.
func Crash(t *statev1.RetryState) *Failure {
	return &Failure{Crashed: true, Outcome: guarantee.MaybeExecuted, Timeout: 1, Reason: fmt.Sprintf(
		"its node crashed while it ran (crash %d): it may kill its node, for example because it needs too much memory or "+
			"calls os.Exit; look for the cause in the logs of the crashed nodes", t.GetCrashes()+1)}
}
