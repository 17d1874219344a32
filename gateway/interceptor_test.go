package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// TestErrorsOfInterceptors checks errors that an interceptor got from its own calls. The gateway
// must hide their internal texts, and set the outcome of the served call.
func TestErrorsOfInterceptors(t *testing.T) {
	var o *office
	o = open(t, gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			info, _ := connect.CallInfoForServerContext(ctx)
			when, do, _ := strings.Cut(info.RequestHeader().Get("X-Do"), " ")
			if when != "before" {
				if err := next(ctx, spec, stream); err != nil {
					if when == "around" {
						return fmt.Errorf("looked at: %w", err)
					}
					return err
				}
			}
			switch do {
			case "go away":
				return connect.NewError(connect.CodeUnauthenticated, "log in first")
			case "no key":
				_, err := deskv1cajun.NewDeskPid(o.Client(), "").Try(ctx, &deskv1.TryRequest{})
				return err
			}
			_, err := deskv1cajun.NewDeskPid(o.Client(), "guard").Try(ctx, &deskv1.TryRequest{Script: do})
			return err
		}
	}))
	o.on("go error", func(context.Context) error { return errors.New("secret") })
	o.on("no", func(context.Context) error { return connect.NewError(connect.CodeAborted, "not now") })
	client := clientFor(t, o.here+"/actors/k", connecthttp.WithGRPC()) // gRPC can report an error after the reply
	for _, c := range []struct {
		do, script string
		code       connect.Code
		outcome    cajunv1.Outcome
		mention    string
	}{
		{"before go away", "", connect.CodeUnauthenticated, cajunv1.Outcome_OUTCOME_NOT_EXECUTED, "log in first"},
		{"after go away", "", connect.CodeUnauthenticated, cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED, "log in first"},
		{"before no key", "", connect.CodeInvalidArgument, cajunv1.Outcome_OUTCOME_NOT_EXECUTED, ""},
		{"after no key", "", connect.CodeInvalidArgument, cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED, ""},
		{"before go error", "", connect.CodeInternal, cajunv1.Outcome_OUTCOME_NOT_EXECUTED, "the actor failed"},
		{"after go error", "", connect.CodeInternal, cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED, "the actor failed"},
		{"after ", "no", connect.CodeAborted, cajunv1.Outcome_OUTCOME_ANSWERED, "not now"},
		{"around ", "no", connect.CodeAborted, cajunv1.Outcome_OUTCOME_ANSWERED, "not now"},
	} {
		ctx, info := connect.NewClientContext(testContext(t))
		info.RequestHeader().Set("X-Do", c.do)
		_, err := try(ctx, t, client, &deskv1.TryRequest{Script: c.script})
		if connect.CodeOf(err) != c.code || !strings.Contains(err.Error(), c.mention) || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: got %v", c.do, err)
		}
		if got := outcomeIn(t, err); got != c.outcome {
			t.Errorf("%s: the outcome is %v, want %v", c.do, got, c.outcome)
		}
	}
	if a := o.curl(o.here, "/grpc.health.v1.Health/Check", `{"service":"no.such.Service"}`, "X-Do", "after "); a.outcome() != "OUTCOME_NOT_EXECUTED" {
		t.Errorf("the gateway's own service: %s", a.body)
	}
}

// outcomeIn returns the outcome of an error. The error must have one CallStatus.
func outcomeIn(t *testing.T, err error) cajunv1.Outcome {
	t.Helper()
	e := new(connect.Error)
	status := new(cajunv1.CallStatus)
	found := 0
	if !errors.As(err, &e) {
		t.Fatalf("got %v", err)
	}
	for _, d := range e.Details() {
		if d.Type != string(status.ProtoReflect().Descriptor().FullName()) {
			continue
		}
		found++
		if err := proto.Unmarshal(d.Value, status); err != nil {
			t.Fatal(err)
		}
	}
	if found != 1 {
		t.Errorf("%v has %d outcomes", err, found)
	}
	return status.GetOutcome()
}

// TestResponseHeaders checks that interceptors set headers and trailers, also from fields of the reply.
func TestResponseHeaders(t *testing.T) {
	o := open(t, gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			info, _ := connect.CallInfoForServerContext(ctx)
			info.ResponseHeader().Set("Cache-Control", "max-age=60")
			info.ResponseTrailer().Set("Served-By", "desk")
			return next(ctx, spec, replyHeader{stream, info})
		}
	}))
	o.eachGateway(t, func(t *testing.T, base string) {
		a := o.curl(base, "/actors/k/desk.v1.Desk/Try", `{}`)
		if a.Header.Get("Cache-Control") != "max-age=60" || a.Header.Get("Trailer-Served-By") != "desk" || a.Header.Get("Desk") != "k" {
			t.Errorf("got %s %v", a.Status, a.Header)
		}
	})
}

// replyHeader sends the field desk of each reply also as a header.
type replyHeader struct {
	connect.ServerStream
	info *connect.CallInfo
}

func (r replyHeader) Send(reply any) error {
	m := reply.(proto.Message).ProtoReflect()
	r.info.ResponseHeader().Set("Desk", m.Get(m.Descriptor().Fields().ByName("desk")).String())
	return r.ServerStream.Send(reply)
}
