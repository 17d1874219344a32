package rpc_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"reflect"
	"strings"
	"testing"

	connectv1 "connectrpc.com/connect"
	"connectrpc.com/connect/v2"
	grpccodes "google.golang.org/grpc/codes"
	grpcstatus "google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

var errOther = errors.New("other")

func causesOf(err error) rpc.Causes { return rpc.CausesOf(err, err.Error(), rpc.MaxCauses) }

// answer returns "true", "false" or "doubt".
func answer(index int, doubt error) string {
	if doubt != nil {
		return "doubt"
	}
	return fmt.Sprint(index >= 0)
}

func as[E error](causes rpc.Causes) string {
	return answer(causes.Restore(reflect.ValueOf(new(E)).Elem()))
}

func want(t *testing.T, wanted string, answers ...string) {
	t.Helper()
	if got := strings.Join(answers, " "); got != wanted {
		t.Errorf("the answers are %q, want %q", got, wanted)
	}
}

func TestMovedTypeIsADoubt(t *testing.T) {
	original := url.EscapeError("%z")
	causes := causesOf(fmt.Errorf("wrapped: %w", original))
	ask := func(causes rpc.Causes) []string {
		return []string{as[url.EscapeError](causes), as[*fs.PathError](causes), answer(causes.Find(original)), answer(causes.Find(errOther)),
			answer(causes.Find(context.Canceled))}
	}
	want(t, "true false true false false", ask(causes)...)

	for _, c := range causes {
		c.Type = strings.Replace(c.GetType(), "net/url.", "example.com/older.", 1)
	}
	want(t, "doubt doubt doubt false false", ask(causes)...)
	want(t, "false false false false false", ask(causes.Received())...)
}

func TestCutCausesAreADoubt(t *testing.T) {
	for count, wanted := range map[int]string{
		50:     "true false true false true false",
		1000:   "doubt false true false true false",
		20_000: "doubt doubt true false doubt doubt",
	} {
		var all []error
		for i := range count {
			all = append(all, fmt.Errorf("line %d", i))
		}
		first := causesOf(errors.Join(append(all, errOther, io.EOF, url.EscapeError("%z"))...))
		passedOn := rpc.HandlerError(rpc.StoredFailure(&statev1.Failure{Causes: first}, 0).Err()).Causes()
		for _, causes := range []rpc.Causes{first, passedOn} {
			if size := proto.Size(&statev1.Failure{Causes: causes}); size > rpc.MaxCauses {
				t.Errorf("the causes of %d errors have %d bytes", count, size)
			}
			want(t, wanted, answer(causes.Find(errOther)), answer(causes.Find(url.InvalidHostError("a"))), answer(causes.Find(io.EOF)),
				answer(causes.Find(context.Canceled)), as[url.EscapeError](causes), as[*fs.PathError](causes))
		}
		want(t, "false", answer(first.InFormatOf(protocol.V8-1).Find(errors.New("another"))))
	}
}

func TestStatusOfGRPCIsNoDoubt(t *testing.T) {
	want(t, "false", answer(causesOf(grpcstatus.Error(grpccodes.NotFound, "no")).Find(errOther)))
}

func TestServerOfV1SendsPublicError(t *testing.T) {
	for wanted, fail := range map[string]*rpc.Failure{
		`{"code":"not_found","message":"no item"`:                          rpc.HandlerError(connect.NewError(connect.CodeNotFound, "no item")),
		`{"code":"internal","message":"the actor failed"`:                  rpc.HandlerError(errors.New("secret")),
		`{"code":"unavailable","message":"the actor cannot be reached now`: rpc.Unavailable("node secret is gone"),
		`{"code":"internal","message":"the actor failed","details"`: rpc.HandlerError(connectv1.NewError(connectv1.CodeUnavailable,
			&url.Error{Op: "Post", URL: "http://secret", Err: io.EOF})),
	} {
		type empty = emptypb.Empty
		handler := connectv1.NewUnaryHandler("/a.B/C", func(context.Context, *connectv1.Request[empty]) (*connectv1.Response[empty], error) {
			return nil, fmt.Errorf("secret: %w", rpc.ForProgram(fail.Err()))
		})
		request := httptest.NewRequest("POST", "/a.B/C", strings.NewReader("{}"))
		request.Header.Set("Content-Type", "application/json")
		response := httptest.NewRecorder()
		handler.ServeHTTP(response, request)
		if body := response.Body.String(); !strings.HasPrefix(body, wanted) || strings.Contains(body, "secret") {
			t.Errorf("the client gets %s, want %s", body, wanted)
		}
	}
}

type roundTrip func(*http.Request) (*http.Response, error)

func (f roundTrip) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// TestErrorOfV1ClientIsPrivate has a handler that returns the error of a real client.
func TestErrorOfV1ClientIsPrivate(t *testing.T) {
	transports := map[string]roundTrip{"no connection": func(*http.Request) (*http.Response, error) { return nil, errors.New("dial secret: refused") }}
	for _, status := range []int{400, 401, 403, 404, 429, 500, 503} {
		transports[fmt.Sprint(status)] = func(r *http.Request) (*http.Response, error) {
			return &http.Response{StatusCode: status, Status: fmt.Sprint(status, " secret"), Body: io.NopCloser(strings.NewReader("no")), Request: r}, nil
		}
	}
	for name, transport := range transports {
		for _, protocol := range []connectv1.ClientOption{connectv1.WithProtoJSON(), connectv1.WithGRPC(), connectv1.WithGRPCWeb()} {
			client := connectv1.NewClient[emptypb.Empty, emptypb.Empty](&http.Client{Transport: transport}, "http://secret.test/a.B/C", protocol)
			_, err := client.CallUnary(t.Context(), connectv1.NewRequest(new(emptypb.Empty)))
			fail := rpc.HandlerError(err)
			if public, _ := rpc.Public(fail.Err()); strings.Contains(public.Message(), "secret") || !fail.InternalText {
				t.Errorf("%s: for %v, clients get %v", name, err, public)
			}
		}
	}
}

func TestProgramsOwnV1ErrorKeepsItsCode(t *testing.T) {
	ofCall := rpc.ForProgram(rpc.HandlerError(errors.New("secret")).Err())
	if code := connectv1.CodeOf(rpc.ForProgram(connectv1.NewError(connectv1.CodeNotFound, ofCall))); code != connectv1.CodeNotFound {
		t.Errorf("the code is %v", code)
	}
}

func TestFailureIsNoEndOfStream(t *testing.T) {
	err := rpc.ForConnectClient(rpc.HandlerError(errors.Join(io.EOF, errOther)).Err())
	if errors.Is(err, io.EOF) || !errors.Is(err, errOther) || grpcstatus.Code(err) != grpccodes.Internal {
		t.Errorf("the error %v has other answers", err)
	}
}
