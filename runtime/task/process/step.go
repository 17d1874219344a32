package process

import (
	"reflect"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has what all sorts of steps share.

const (
	// MaxName is the maximum length of a step's name in bytes. MaxStored is the maximum number of steps of a process.
	MaxName, MaxStored = 256, 10_000
	// MaxResult is the maximum size of a result in the row of its step, in bytes.
	MaxResult = journal.MaxItem - 1<<10
)

// Read takes the result of a step. It is nil for a step without a result. An error ends the run. Read can be called more than once,
// and also for a step that then returns an error: the code must not get the result in that case.
type Read func(result []byte) error

// Result describes how the code gets the result of a step. It is the zero value for a step without a result.
type Result struct {
	// Type is the Go type that Read decodes.
	Type reflect.Type
	Read Read
}

// Step is one call of Step, Turn, Wait or Await. Its methods store rows and return them. The driver then sets Row.
type Step struct {
	Run  *Run
	Name string
	Kind statev1.Step_Kind
	// Options are those of a Step or Turn.
	Options StepOptions
	Read    Read
	// ResultType is nil unless the result has a type of the program.
	ResultType reflect.Type
	// Value is the result for the code.
	Value []byte
	// Earlier is the result of EarlierFailures before this attempt.
	Earlier *statev1.RetryState

	// The other fields change only under Run.Mu. Row is the step as it is stored, or as it has begun. It is replaced instead of modified.
	Row *statev1.Step
	// Began is the begin of this attempt.
	Began int64
	// IsWorking is true while the step runs code or a turn, and IsWaiting while it waits for the actor, a child or a time.
	IsWorking, IsWaiting bool
	// calling is the wait of the step's function for another process.
	calling calling

	progress
}

// CheckName returns the mistake in the name of a step, or nil.
func CheckName(name string) error {
	if name == "" || len(name) > MaxName || !utf8.ValidString(name) {
		return Mistake("the name of a step is %.300q: use 1 to %d bytes of UTF-8", name, MaxName)
	}
	return nil
}

// TooManySteps returns the mistake of a process that has MaxStored steps, and begins another one.
func TooManySteps() error {
	return Mistake("the process has %d steps, and no more are stored: return Process.Continue after some rounds", MaxStored)
}

// HasBranches reports whether steps of a kind are a First or All.
func HasBranches(k statev1.Step_Kind) bool {
	return k == statev1.Step_KIND_FIRST || k == statev1.Step_KIND_ALL
}

// IsAttempted reports whether steps of a kind run a function that can fail.
func IsAttempted(k statev1.Step_Kind) bool {
	return k == statev1.Step_KIND_STEP || k == statev1.Step_KIND_TURN
}

// Ended returns the step with a result, which it has got now.
func (s *Step) Ended(value []byte, failure *statev1.Failure) *statev1.Step {
	r := s.Run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	row := proto.CloneOf(s.Row)
	row.Value, row.Failure, row.EndedNanos, row.Retry = value, failure, r.NextTime(), nil
	if failure == nil {
		s.describeResult(row)
	}
	return row
}

// PlaceOf returns the time that gives a step its place among the others.
func PlaceOf(s *statev1.Step) int64 { return max(s.GetBeganNanos(), s.GetResumedNanos()) }

// ReturnOf returns the time that gives the result of an ended step its place among the others.
func ReturnOf(s *statev1.Step) int64 { return max(s.GetEndedNanos(), s.GetSettledNanos()) }
