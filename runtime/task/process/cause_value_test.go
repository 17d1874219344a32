package process

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

type (
	// APIError matches each APIError with its code and its reason.
	APIError struct {
		Code          int
		Reason, token string
		Err           error
		Header        map[string]string
		Body          []byte `json:"-"`
	}
	// LimitError has a method whose name is not stored.
	LimitError struct{}
	// LockedError changes while others have it.
	LockedError struct {
		sync.Mutex
		Count int
	}
)

func (e *APIError) Error() string { return fmt.Sprint("api ", e.Code) }

func (e *APIError) Is(target error) bool {
	other, ok := target.(*APIError)
	return ok && other.Code == e.Code && other.Reason == e.Reason
}

func (*APIError) String() string { return "" }

func (*APIError) Timeout() int { return 0 }

func (*LimitError) Error() string { return "limit" }

func (*LimitError) RetryAfter() time.Duration { return time.Second }

func (*LockedError) Error() string { return "locked" }

// restored returns the error of a step that has failed with a cause, with its run.
func restored(cause error) (*Run, error) {
	r := &Run{Method: &Method{Spec: &rpc.Method{Kind: new(rpc.Kind)}},
		Process: &Process{Processes: New(Config{Logger: slog.New(slog.DiscardHandler)})}}
	return r, r.ErrorOf(nil, "a", &statev1.Step{Failure: new(Processes).stepFailure(cause)})
}

func TestOwnIs(t *testing.T) {
	r, err := restored(&APIError{Code: 7, Reason: "quota", token: "secret", Err: io.EOF, Body: []byte("a")})
	if !errors.Is(err, &APIError{Code: 7, Reason: "quota"}) || errors.Is(err, &APIError{Code: 7}) ||
		errors.Is(err, &APIError{Code: 8, Reason: "quota"}) || r.Over != nil {
		t.Errorf("errors.Is has a wrong answer, and the run has ended with %v", r.Over)
	}
	r, err = restored(&APIError{Code: 7, Header: map[string]string{}})
	if errors.Is(err, io.EOF) || r.Over != nil {
		t.Errorf("after a question about another type, the run has ended with %v", r.Over)
	}
	if errors.Is(err, &APIError{Code: 8}) || !strings.Contains(fmt.Sprint(r.Over), "needs the method Is") {
		t.Errorf("without a value, the run has ended with %v", r.Over)
	}
}

func TestInterfacesAreFound(t *testing.T) {
	retryable := new(interface{ RetryAfter() time.Duration })
	r, err := restored(&LimitError{})
	if errors.As(err, new(interface{ Timeout() bool })) || r.Over != nil {
		t.Errorf("after a question about a method that the error lacks, the run has ended with %v", r.Over)
	}
	if !errors.As(err, retryable) || (*retryable).RetryAfter() != time.Second || r.Over != nil {
		t.Errorf("after a question about a method that the error has, the run has ended with %v", r.Over)
	}

	r, err = restored(fmt.Errorf("wrapped: %w", io.EOF))
	if errors.As(err, retryable) || r.Over != nil {
		t.Errorf("for an error with only common methods, the run has ended with %v", r.Over)
	}
}

func TestCausesStoreNoHiddenTexts(t *testing.T) {
	for i, cause := range []error{
		&APIError{token: "secret", Body: []byte("secret")}, &APIError{Header: map[string]string{"a": "secret"}},
		connect.NewError(connect.CodeAborted, "hidden").WithCause(errors.New("secret")),
	} {
		if stored, _ := proto.Marshal(new(Processes).stepFailure(cause)); bytes.Contains(stored, []byte("secret")) {
			t.Errorf("cause %d is stored as %q", i, stored)
		}
	}
	if value := rpc.CausesOf(&LockedError{Count: 1}, "", rpc.MaxCauses)[0].GetValue(); value != nil {
		t.Errorf("an error with a lock is stored as %q", value)
	}
}

func TestAsReturnsAllStringsOrEndsRun(t *testing.T) {
	_, err := restored(fmt.Errorf("shown: %w", &APIError{Code: 7, Reason: "quota", token: "shown"}))
	if api, _ := errors.AsType[*APIError](err); api == nil || api.Code != 7 || api.Reason != "quota" || api.token != "shown" {
		t.Errorf("errors.As returns %#v", api)
	}
	r, err := restored(&APIError{token: "secret"})
	if api, _ := errors.AsType[*APIError](err); api != nil || !strings.Contains(fmt.Sprint(r.Over), "unexported field") {
		t.Errorf("errors.As returns %#v, and the run has ended with %v", api, r.Over)
	}
}
