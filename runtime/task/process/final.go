package process

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Final is an error that a retry cannot change.
type Final struct {
	err error
	// step is the name of the step whose result the error is, or empty.
	step string
	// mistake is true if the code of the process must be corrected. The error is then no result of a step.
	mistake bool
	// causes is nil unless the error is made from a stored step.
	causes *storedCauses
}

// NewFinal returns an error that becomes the result of a step.
func NewFinal(err error) error {
	if v := reflect.ValueOf(err); v.Kind() == reflect.Pointer && v.IsNil() { // its methods may panic
		err = fmt.Errorf("%v (the error is a nil %T, which is not nil as an error)", err, err)
	}
	f := &Final{err: err}
	if inner, ok := errors.AsType[*Final](err); ok {
		f.step = inner.step
		f.mistake = inner.mistake // a dead letter still continues at the step that has failed
	}
	return f
}

// Mistake returns the error of a process whose code must be corrected. It ends the process.
func Mistake(format string, args ...any) error {
	return &Final{err: fmt.Errorf(format, args...), mistake: true}
}

// IsMistake reports whether the outermost Final in an error is a Mistake.
func IsMistake(err error) bool {
	final, ok := errors.AsType[*Final](err)
	return ok && final.mistake
}

// CompensationFailed returns the end of a run in which a compensation has returned an error.
func CompensationFailed(err error) error {
	return NewFinal(fmt.Errorf("a compensation has failed: %w", err))
}

// IsFinal reports whether an error contains a Final.
func IsFinal(err error) bool {
	_, ok := errors.AsType[*Final](err)
	return ok
}

// WaitsForMemory reports whether stored work that has failed with this error waits for room, without counting the attempt.
func WaitsForMemory(err error) bool { return errors.Is(err, rpc.ErrMemoryFull) && !IsFinal(err) }

// Error implements error.
func (f *Final) Error() string { return f.err.Error() }

// Unwrap returns the error.
func (f *Final) Unwrap() error { return f.err }

// Is lets errors.Is find the errors that were in the error of a step before it was stored.
func (f *Final) Is(target error) bool { return f.causes != nil && f.causes.is(target) }

// As does the same for errors.As.
func (f *Final) As(target any) bool {
	return f.causes != nil && f.causes.as(reflect.ValueOf(target).Elem())
}

// CarriedCauses implements rpc.Carrier.
func (f *Final) CarriedCauses() rpc.Causes {
	if f.causes == nil {
		return nil
	}
	return append(rpc.Causes{}, f.causes.all...)
}

// maxErrorText is the maximum length of the text of a stored error in bytes.
const maxErrorText = 16 << 10

// minCauses is the room in bytes that the details of a stored error leave to its causes.
const minCauses = 1 << 10

// stepFailure returns the part of a step's error that all runs get: the code, the text, the details and the causes.
func (s *Processes) stepFailure(err error) *statev1.Failure {
	return s.storedFailure(err, failureOf(err))
}

// endFailure is stepFailure for the error with which a process ends. Its callers get it like that of a handler. The error of a step in it
// keeps its full text.
func (s *Processes) endFailure(err error) *statev1.Failure {
	final, _ := errors.AsType[*Final](err)
	isOfStep := (final != nil && final.step != "") || rpc.CodedError(err).Unwrap() == errInternalText
	describe := rpc.OwnError
	if isOfStep {
		describe = failureOf
	}

	stored := s.storedFailure(err, describe(err))
	stored.Causes = rpc.Causes(stored.GetCauses()).ForCaller(ErrStopped, ErrAgain, ErrTurnIsFull, ErrNeedsKey)
	return stored
}

// storedFailure returns the failure f of an error with its causes, in a size that fits into a step.
func (s *Processes) storedFailure(err error, f *rpc.Failure) *statev1.Failure {
	stored := &statev1.Failure{Code: uint32(f.Code), Message: rpc.CutText(f.Message, maxErrorText), InternalText: f.InternalText}
	size := 0
	for _, d := range f.Details {
		size += len(d.Type) + len(d.Value) + 16
		if size > MaxResult-maxErrorText-minCauses {
			break // the error must fit into a step
		}
		stored.Details = append(stored.Details, &statev1.Detail{Type: d.Type, Value: d.Value})
	}
	causes := rpc.CausesOf(err, fmt.Sprintln(err, f.Message), min(rpc.MaxCauses, MaxResult-proto.Size(stored)))
	if s.ClusterVersion != nil {
		causes = causes.InFormatOf(s.ClusterVersion())
	}
	stored.Causes = causes
	return stored
}

// failureOf returns the failure for an error with a Final in it. It has the whole text. The code is that of the outermost
// connect error around or inside the Final. An error that is only joined with the Final gives its code if there is no other.
func failureOf(err error) *rpc.Failure {
	text := fmt.Sprint(err)
	cause := err
	if final, ok := errors.AsType[*Final](err); ok {
		cause = final.err
	}
	coded := rpc.CodedError(err)
	inner := rpc.CodedError(cause)
	if _, around := errors.AsType[*Final](coded.Unwrap()); inner != nil && !around {
		coded = inner
	}
	if coded == nil {
		f := rpc.OwnError(cause) // for the code of a context's error
		f.Message = rpc.CleanText(text)
		return f
	}
	if coded.Message() != "" || text == coded.Error() { // the code is written before the text again
		text = strings.Replace(text, coded.Error(), coded.Message(), 1)
	}
	own := fmt.Sprint(cause)
	if inner != nil {
		own = strings.Replace(own, inner.Error(), inner.Message(), 1)
	}
	if !strings.Contains(text, own) && !strings.Contains(text, fmt.Sprint(cause)) { // a connect error does not print its cause
		text = strings.TrimPrefix(text+": ", ": ") + own
	}
	whole := connect.NewError(coded.Code(), text)
	details := coded.Details()
	if inner != nil && len(rpc.OwnError(coded).Details) == 0 {
		details = append(details, inner.Details()...)
	}
	for _, d := range details {
		whole = whole.WithDetail(d)
	}
	f := rpc.OwnError(whole)
	f.InternalText = f.InternalText || text != coded.Message() || coded.Unwrap() == errInternalText
	if rpc.IsForeign(coded) || rpc.IsForeign(inner) { // the workflow may need its code and details, but no client gets them
		f.MarkForeign()
	}
	return f
}

// errInternalText is the cause of the error of a step whose text no client of a gateway may see.
var errInternalText = errors.New("the text of the error is internal")

// ErrorOf returns the final error of a stored step, or nil. The first run gets the same error as all later ones. b is the branch
// whose code gets it, or nil.
func (r *Run) ErrorOf(b *Branch, name string, s *statev1.Step) error {
	f := s.GetFailure()
	if f == nil {
		return nil
	}
	err := connect.NewError(connect.Code(f.GetCode()), f.GetMessage())
	for _, d := range f.GetDetails() {
		err = err.WithDetail(&connect.ErrorDetail{Type: d.GetType(), Value: d.GetValue()})
	}
	if f.GetInternalText() {
		err = err.WithCause(errInternalText)
	}

	causes := &storedCauses{run: func() *Run { return r }, step: name, all: r.causesOf(s)}
	if b != nil {
		causes.run = b.run
		causes.script = b.script
	}
	return &Final{err: err, step: name, causes: causes}
}
