package gateway_test

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
)

// TestRefusalsOfConnect checks requests that Connect refuses before it calls the gateway. The client must get Connect's
// code and text in its own protocol, and the outcome.
func TestRefusalsOfConnect(t *testing.T) {
	o := open(t)
	const path = "/actors/none/desk.v1.Desk/"
	o.eachGateway(t, func(t *testing.T, base string) {
		for _, c := range []struct {
			contentType, name, value, mention string
			status                            string
		}{
			{"application/json", "Content-Encoding", "br", `unknown compression "br"`, "unimplemented"},
			{"application/connect+json", "Connect-Content-Encoding", "br", `unknown compression "br"`, "unimplemented"},
			{"application/connect+json", "Connect-Protocol-Version", "2", "connect-protocol-version", "invalid_argument"},
			{"application/connect+json", "Connect-Timeout-Ms", "soon", "parse timeout", "invalid_argument"},
			{"application/connect+json", "Connect-Timeout-Ms", strings.Repeat("1", 5000), "headers", "invalid_argument"}, // Connect compresses its error
			{"application/connect+json", "Connect-Content-Encoding", strings.Repeat("b", 5000), "unknown compression", "unimplemented"},
			{"application/grpc", "Grpc-Encoding", "br", `unknown compression "br"`, "12"},
			{"application/grpc+json", "Grpc-Timeout", "ü%", "timeout", "3"},
			{"application/grpc-web+proto", "Grpc-Encoding", "br", `unknown compression "br"`, "12"},
		} {
			method := "Try"
			if strings.Contains(c.contentType, "connect+") {
				method = "Watch"
			}
			a := o.raw(base, "POST", path+method, c.contentType, frame(`{}`), c.name, c.value, "Accept-Encoding", "gzip", "Connect-Accept-Encoding", "gzip")
			code := a.Code
			text := a.Message
			switch {
			case method == "Watch":
				_, end := lastFrame(t, a.body)
				var got struct {
					Error struct{ Code, Message string }
				}
				if err := json.Unmarshal([]byte(end), &got); err != nil {
					t.Errorf("%s: %v in %q", c.value, err, end)
				}
				code = got.Error.Code
				text = got.Error.Message
			case strings.Contains(c.contentType, "grpc"):
				code, text = a.grpcStatus(), a.Trailer.Get("Grpc-Message")+a.Header.Get("Grpc-Message")
			}
			if code != c.status || !strings.Contains(strings.ToLower(text), c.mention) || a.Header.Get("Content-Type") != c.contentType ||
				a.Header.Get(gateway.OutcomeHeader) != "NOT_EXECUTED" || len(a.Header.Values("Grpc-Status")) > 1 {
				t.Errorf("%s: %.20s: got %q, %q, %v", c.contentType, c.value, code, text, a.Header)
			}
		}
		// Over HTTP/1.1, the errors of Connect and of the gateway would be in different trailers.
		req, err := http.NewRequestWithContext(testContext(t), http.MethodPost, base+path+"Try", strings.NewReader(frame("")))
		must(t, err)
		if a := o.do(req, "Content-Type", "application/grpc", "Grpc-Encoding", "br"); len(a.Header.Values("Grpc-Status")) != 1 || len(a.Trailer) > 0 {
			t.Errorf("gRPC over HTTP/1.1: %v, trailers %v", a.Header, a.Trailer)
		}
		// Clients of gRPC get the errors for a wrong method or codec in their protocol, too.
		for contentType, method := range map[string]string{"application/grpc": "DELETE", "application/grpc+yaml": "POST", "application/grpc-web+yaml": "POST"} {
			a := o.raw(base, method, path+"Try", contentType, frame(""))
			if protocol, _, _ := strings.Cut(contentType, "+"); a.StatusCode != 200 || a.grpcStatus() != "2" || a.Header.Get("Content-Type") != protocol {
				t.Errorf("%s of %s: %s %v %s, trailers %v", method, contentType, a.Status, a.Header, a.body, a.Trailer)
			}
		}
		for query, mention := range map[string]string{
			"connect=v1&encoding=yaml&message={}": `does not know the encoding "yaml"`, "connect=v1&message={}": "needs the encoding", "connect=v1&encoding=json": "missing message",
		} {
			if a := o.get(base, path+"Look?"+query); !strings.Contains(a.Message, mention) {
				t.Errorf("GET with %s: %s", query, a.body)
			}
		}
		if a := o.raw(base, "GET", path+"Look?connect=v1&encoding=json&message={}", "application/json", `{}`); !strings.Contains(a.Message, "has no body") {
			t.Errorf("GET with a body: %s", a.body)
		}
		// Reflection needs HTTP/2.
		a := o.curl(base, "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", ``)
		a.want(t, http.StatusHTTPVersionNotSupported, "unknown", "HTTP/2")
	})
	if o.allRuns() != 0 {
		t.Errorf("%d invalid requests reached an actor", o.allRuns())
	}
}

// TestOutcomeHeader checks the header for each outcome and protocol, with and without the detail in the error.
func TestOutcomeHeader(t *testing.T) {
	for _, opts := range [][]gateway.Option{nil, {gateway.WithoutCallStatus()}} {
		o := open(t, opts...)
		o.on("refuse", func(context.Context) error {
			return connect.NewError(connect.CodeNotFound, "no such thing").WithDetail(&connect.ErrorDetail{Type: "google.protobuf.Empty"})
		})
		o.eachGateway(t, func(t *testing.T, base string) {
			for name, protocol := range protocols {
				client := clientFor(t, base+"/actors/k", protocol...)
				for script, want := range map[string]string{"": "", "refuse": "ANSWERED", "unknown method": "NOT_EXECUTED"} {
					ctx, info := connect.NewClientContext(testContext(t))
					spec := specOf(t, "Try")
					if want == "NOT_EXECUTED" {
						spec.Procedure = "/desk.v1.Desk/Nothing"
					}
					err := client.CallUnary(ctx, spec, &deskv1.TryRequest{Script: script}, new(deskv1.TryResponse))
					if got := info.ResponseHeader().Get(gateway.OutcomeHeader); got != want {
						t.Errorf("%s, %q: the header is %q", name, script, got)
					}
					e := new(connect.Error)
					details := 0
					if errors.As(err, &e) {
						for _, d := range e.Details() {
							if d.Type == "cajun.v1.CallStatus" {
								details++
							}
						}
						if others := len(e.Details()) - details; script == "refuse" && others != 1 {
							t.Errorf("%s: the error has %d details of the handler", name, others)
						}
					}
					if wanted := opts == nil && want != ""; details != 0 != wanted {
						t.Errorf("%s, %q: the error has %d outcomes: %v", name, script, details, err)
					}
				}
			}
		})
	}
}

// TestOutcomeAtTheEndOfAStream checks streams that fail after an event, because the gateway closes.
func TestOutcomeAtTheEndOfAStream(t *testing.T) {
	o := open(t)
	infos := map[string]*connect.CallInfo{}
	streams := map[string]connect.ClientStream{}
	for protocol, opts := range protocols {
		ctx, info := connect.NewClientContext(testContext(t))
		infos[protocol], streams[protocol] = info, follow(ctx, t, clientFor(t, o.elsewhere, opts...), protocol)
		wantSum(t, streams[protocol], 0)
	}
	must(t, o.Node(2).Close())
	for protocol, stream := range streams {
		if err := stream.Receive(new(deskv1.AddResponse)); connect.CodeOf(err) != connect.CodeUnavailable {
			t.Errorf("%s: got %v", protocol, err)
		}
		if got := infos[protocol].ResponseTrailer().Get(gateway.OutcomeHeader); got != "MAYBE_EXECUTED" {
			t.Errorf("%s: the trailer is %q", protocol, got)
		}
	}
}

// TestUnexpectedErrorsOfInterceptors checks errors for which Connect sends neither a text nor details.
func TestUnexpectedErrorsOfInterceptors(t *testing.T) {
	var log lines
	failures := map[string]error{
		"go error": errors.New("secret"), "another server": connect.NewError(connect.CodeNotFound, "secret").WithRemote(),
		"late": context.DeadlineExceeded, "unchanged": connecthttp.NewNotModifiedError(),
	}
	o := open(t, gateway.WithLogger(slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))),
		gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
			return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
				info, _ := connect.CallInfoForServerContext(ctx)
				return failures[info.RequestHeader().Get("X-Do")]
			}
		}))
	for do, want := range map[string]struct {
		status int
		code   string
	}{"go error": {500, "internal"}, "another server": {500, "internal"}, "late": {504, "deadline_exceeded"}} {
		a := o.curl(o.here, "/actors/k/desk.v1.Desk/Try", `{}`, "X-Do", do)
		a.want(t, want.status, want.code)
		if a.Message == "" || strings.Contains(a.Message, "secret") || a.outcome() != "OUTCOME_NOT_EXECUTED" {
			t.Errorf("%s: %s", do, a.body)
		}
	}
	if n := log.count("secret"); n != 2 {
		t.Errorf("the log has %d warnings, want one per sort of errors", n)
	}
	a := o.get(o.here, "/actors/k/desk.v1.Desk/Look?connect=v1&encoding=json&message={}", "X-Do", "unchanged")
	if a.StatusCode != http.StatusNotModified || a.Header.Get(gateway.OutcomeHeader) != "" {
		t.Errorf("not modified: %s %v", a.Status, a.Header)
	}
}

// TestLargeRequestWithoutCallStatus checks a refusal for clients that accept only the details of actors.
func TestLargeRequestWithoutCallStatus(t *testing.T) {
	o := open(t, gateway.WithoutCallStatus(), gateway.WithMaxMessage(1<<10))
	o.eachGateway(t, func(t *testing.T, base string) {
		for name, protocol := range protocols {
			request := &deskv1.TryRequest{Script: strings.Repeat("x", 2<<10)}
			err := clientFor(t, base+"/actors/k", protocol...).CallUnary(testContext(t), specOf(t, "Try"), request, new(deskv1.TryResponse))
			e, ok := errors.AsType[*connect.Error](err)
			if !ok || e.Code() != connect.CodeResourceExhausted || len(e.Details()) > 0 {
				t.Errorf("%s: the error is %v, want resource_exhausted without details", name, err)
			}
		}
	})
}
