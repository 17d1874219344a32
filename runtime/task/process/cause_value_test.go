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

func (*LockedError) Error() string { return "locked" }

// restored returns the error of a step that has failed with a cause, with its run and its log.
func restored(cause error) (*Run, *bytes.Buffer, error) {
	log := new(bytes.Buffer)
	r := &Run{Method: &Method{Spec: &rpc.Method{Kind: new(rpc.Kind)}},
		Process: &Process{Processes: New(Config{Logger: slog.New(slog.NewTextHandler(log, nil))})}}
	return r, log, r.ErrorOf(nil, "a", &statev1.Step{Failure: storedFailure(cause)})
}

func TestOwnIs(t *testing.T) {
	r, _, err := restored(&APIError{Code: 7, Reason: "quota", token: "secret", Err: io.EOF, Body: []byte("a")})
	if !errors.Is(err, &APIError{Code: 7, Reason: "quota"}) || errors.Is(err, &APIError{Code: 7}) ||
		errors.Is(err, &APIError{Code: 8, Reason: "quota"}) || r.Over != nil {
		t.Errorf("errors.Is has a wrong answer, and the run has ended with %v", r.Over)
	}
	r, _, err = restored(&APIError{Code: 7, Header: map[string]string{}})
	if errors.Is(err, io.EOF) || r.Over != nil {
		t.Errorf("after a question about another type, the run has ended with %v", r.Over)
	}
	if errors.Is(err, &APIError{Code: 8}) || !strings.Contains(fmt.Sprint(r.Over), "needs the method Is") {
		t.Errorf("without a value, the run has ended with %v", r.Over)
	}
}

func TestUnknownInterfaceEndsNoRun(t *testing.T) {
	r, log, err := restored(&APIError{Code: 7})
	for range 2 {
		if errors.As(err, new(interface{ RetryAfter() time.Duration })) || errors.As(err, new(interface{ Timeout() bool })) || r.Over != nil {
			t.Errorf("the run has ended with %v", r.Over)
		}
	}
	if strings.Count(log.String(), "\n") != 1 || !strings.Contains(log.String(), "RetryAfter") {
		t.Errorf("the log has %q", log)
	}
}

func TestCausesStoreNoHiddenTexts(t *testing.T) {
	for i, cause := range []error{
		&APIError{token: "secret", Body: []byte("secret")}, &APIError{Header: map[string]string{"a": "secret"}},
		connect.NewError(connect.CodeAborted, "hidden").WithCause(errors.New("secret")),
	} {
		if stored, _ := proto.Marshal(storedFailure(cause)); bytes.Contains(stored, []byte("secret")) {
			t.Errorf("cause %d is stored as %q", i, stored)
		}
	}
	if value, _ := causeValue(&LockedError{Count: 1}, ""); value != nil {
		t.Errorf("an error with a lock is stored as %q", value)
	}
}

func TestAsReturnsAllStringsOrEndsRun(t *testing.T) {
	_, _, err := restored(fmt.Errorf("shown: %w", &APIError{Code: 7, Reason: "quota", token: "shown"}))
	if api, _ := errors.AsType[*APIError](err); api == nil || api.Code != 7 || api.Reason != "quota" || api.token != "shown" {
		t.Errorf("errors.As returns %#v", api)
	}
	r, _, err := restored(&APIError{token: "secret"})
	if api, _ := errors.AsType[*APIError](err); api != nil || !strings.Contains(fmt.Sprint(r.Over), "unexported field") {
		t.Errorf("errors.As returns %#v, and the run has ended with %v", api, r.Over)
	}
}
