package rpc

import (
	"errors"
	"io"
	"regexp"

	connectv1 "connectrpc.com/connect"
	"connectrpc.com/connect/v2"
	grpccodes "google.golang.org/grpc/codes"
	grpcstatus "google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/anypb"
)

// This file converts errors between calls, which use connect-go v2, and programs that use connect-go v1 or gRPC.

// callError is the error of a call as programs get it. Servers of gRPC and of connect-go v1 find its public form in it.
type callError struct{ error }

// Unwrap returns the error.
func (e *callError) Unwrap() error { return e.error }

func (e *callError) public() *connect.Error {
	public, _ := Public(e.error)
	return public
}

// GRPCStatus returns what a server of gRPC sends for the error.
func (e *callError) GRPCStatus() *grpcstatus.Status {
	public := e.public()
	status := grpcstatus.New(grpccodes.Code(public.Code()), ClientText(public.Message())).Proto()
	for _, d := range public.Details() {
		status.Details = append(status.Details, anyOf(d))
	}
	return grpcstatus.FromProto(status)
}

// As lets errors.As find what a server of connect-go v1 sends for the error.
func (e *callError) As(target any) bool {
	to, ok := target.(**connectv1.Error)
	if !ok {
		return false
	}

	public := e.public()
	v1 := connectv1.NewError(connectv1.Code(public.Code()), publicTextError{ClientText(public.Message()), e})
	for _, d := range public.Details() {
		if detail, err := connectv1.NewErrorDetail(anyOf(d)); err == nil {
			v1.AddDetail(detail)
		}
	}
	*to = v1
	return true
}

// publicTextError is the public text of the error of a call.
type publicTextError struct {
	text string
	call *callError
}

func (e publicTextError) Error() string { return e.text }

// Unwrap returns the error of the call.
func (e publicTextError) Unwrap() error { return e.call }

func anyOf(d *connect.ErrorDetail) *anypb.Any {
	return &anypb.Any{TypeUrl: "type.googleapis.com/" + d.Type, Value: d.Value}
}

// CodedError returns the outermost error of connect-go v1 or v2 in err as one of v2, or nil.
func CodedError(err error) *connect.Error {
	if v1, ok := firstCoded(err).(*connectv1.Error); ok && v1 != nil {
		return fromV1(v1)
	}
	e, _ := errors.AsType[*connect.Error](err)
	return e
}

// firstCoded returns the outermost error of either version, or nil. Unlike errors.As, it asks no method As, because the errors of calls
// and of steps answer that with something else.
func firstCoded(err error) error {
	switch e := err.(type) {
	case *connect.Error:
		return err
	case *connectv1.Error:
		if public, isOfCall := e.Unwrap().(publicTextError); isOfCall {
			return firstCoded(public.call)
		}
		return err
	case interface{ Unwrap() error }:
		return firstCoded(e.Unwrap())
	case interface{ Unwrap() []error }:
		for _, inner := range e.Unwrap() {
			if coded := firstCoded(inner); coded != nil {
				return coded
			}
		}
	}
	return nil
}

// fromV1 converts an error of connect-go v1. As in v2, that of a client is remote.
func fromV1(v1 *connectv1.Error) *connect.Error {
	e := connect.NewError(connect.Code(v1.Code()), v1.Message()).WithCause(v1.Unwrap())
	for _, d := range v1.Details() {
		e = e.WithDetail(&connect.ErrorDetail{Type: d.Type(), Value: d.Bytes()})
	}
	if mayBeOfClient(v1) {
		return e.WithRemote()
	}
	return e
}

// httpStatus matches the text of the error that a client of connect-go v1 makes of a response without an error of Connect.
var httpStatus = regexp.MustCompile(`^(HTTP status )?[1-5]\d\d\b`)

// mayBeOfClient reports whether a client of connect-go v1 may have returned the error. That version marks only those that a server has sent.
// So each code of a failed connection counts, because its text has addresses.
func mayBeOfClient(v1 *connectv1.Error) bool {
	switch v1.Code() {
	case connectv1.CodeUnavailable, connectv1.CodeDeadlineExceeded, connectv1.CodeCanceled, connectv1.CodeUnknown, connectv1.CodeInternal:
		return true
	}
	return connectv1.IsWireError(v1) || httpStatus.MatchString(v1.Message())
}

// ForConnectClient is ForProgram for a client of Connect. That takes each error that matches io.EOF for the end of a stream.
func ForConnectClient(err error) error {
	err = ForProgram(err)
	if call, isOfCall := err.(*callError); isOfCall && errors.Is(err, io.EOF) {
		return &callError{noEndError{call.error}}
	}
	return err
}

// noEndError matches what its error matches, except for io.EOF.
type noEndError struct{ error }

// Is implements the interface of errors.Is.
func (e noEndError) Is(target error) bool { return target != io.EOF && errors.Is(e.error, target) }

// As implements the interface of errors.As.
func (e noEndError) As(target any) bool { return errors.As(e.error, target) }
