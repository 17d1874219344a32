package process

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestFailureWithoutCauses has a failure as v0.4.0 stores it.
func TestFailureWithoutCauses(t *testing.T) {
	old := &statev1.Step{Failure: &statev1.Failure{Code: uint32(connect.CodeCanceled), Message: context.Canceled.Error()}}
	err := new(Run).ErrorOf(nil, "a", old)
	if errors.Is(err, context.Canceled) || errors.As(err, new(*fs.PathError)) || connect.CodeOf(err) != connect.CodeCanceled {
		t.Error(err)
	}
}

func TestStoredErrorEndsNoRun(t *testing.T) {
	err := new(Run).ErrorOf(nil, "a", &statev1.Step{Failure: new(Processes).stepFailure(errors.Join(errors.New(ErrStopped.Error()), ErrAgain))})
	if errors.Is(err, ErrStopped) || errors.Is(err, ErrAgain) {
		t.Error(err)
	}
}

func TestCausesFitIntoAStep(t *testing.T) {
	all := []error{errors.New(strings.Repeat("a", maxErrorText))}
	for i := range 5000 {
		all = append(all, fmt.Errorf("error %d", i))
	}
	if size := proto.Size(&statev1.Failure{Causes: new(Processes).stepFailure(errors.Join(all...)).GetCauses()}); size > rpc.MaxCauses {
		t.Errorf("the causes have %d bytes", size)
	}
	detail := &connect.ErrorDetail{Type: "a.B", Value: make([]byte, MaxResult-maxErrorText-2<<10)}
	f := new(Processes).stepFailure(connect.NewError(connect.CodeAborted, all[0].Error()).WithDetail(detail).WithCause(errors.Join(all...)))
	if proto.Size(f) > MaxResult || len(f.GetCauses()) == 0 {
		t.Errorf("the failure has %d bytes and %d causes", proto.Size(f), len(f.GetCauses()))
	}
}

func TestEndedProcessHasNoCauses(t *testing.T) {
	past := pastRow(nil, nil, map[string]*statev1.Step{"a": {Failure: new(Processes).stepFailure(errors.New("secret"))}}, 1)
	if strings.Contains(past.String(), "secret") {
		t.Error(past)
	}
}

// CodedError has a method like that of a connect error.
type CodedError struct{ error }

func (CodedError) Code() int { return 1 }

func TestInterfaceOfConnectError(t *testing.T) {
	err := new(Run).ErrorOf(nil, "a", &statev1.Step{Failure: new(Processes).stepFailure(CodedError{context.Canceled})})
	var coded interface{ Code() connect.Code }
	if !errors.As(err, &coded) || coded.Code() != connect.CodeUnknown {
		t.Error(err)
	}
}
