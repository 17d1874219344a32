package gateway_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// billingError returns an error as a client of Connect gets it from another service.
func billingError(code connect.Code) error {
	return connect.NewError(code, "secret").WithDetail(&connect.ErrorDetail{Type: "secret.Detail"}).WithRemote()
}

// postTo returns the response of a handler to a request with JSON.
func postTo(h http.Handler, path, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodPost, "http://localhost"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

// TestErrorsOfOtherServices checks that only the log gets the code, the text and the details of another service's error.
func TestErrorsOfOtherServices(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		otherGateway, _ := errors.AsType[*connect.Error](rpc.NewError(connect.CodeNotFound, guarantee.Answered, "secret"))
		// Another release may word this differently.
		otherOutage, _ := errors.AsType[*connect.Error](rpc.NewError(connect.CodeUnavailable, guarantee.NotExecuted, "secret"))
		failures := map[string]error{
			"unchanged": billingError(connect.CodeUnauthenticated),
			"wrapped":   fmt.Errorf("cannot charge: %w", billingError(connect.CodeResourceExhausted)),
			"joined":    errors.Join(io.EOF, billingError(connect.CodeUnavailable), connect.NewError(connect.CodeAborted, "no")),
			"gateway":   otherGateway.WithRemote(),
			"outage":    otherOutage.WithRemote(),
		}
		for script, failure := range failures {
			o.on(script, func(context.Context) error { return failure })
			o.on("nested "+script, func(ctx context.Context) error {
				_, err := deskv1cajun.NewDeskPid(o.Client(), "inner").Try(ctx, &deskv1.TryRequest{Script: script})
				return err
			})
		}

		for name := range failures {
			for _, script := range []string{name, "nested " + name} {
				var log lines
				h := gateway.NewHandler(o.Client(), gateway.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
				w := postTo(h, "/keys/a/desk.v1.Desk/Try", `{"script":"`+script+`"}`)
				if w.Code != http.StatusInternalServerError || strings.Contains(w.Body.String(), "secret") {
					t.Errorf("%s: the client got %d %s", script, w.Code, w.Body)
				}
				if log.count("secret") != 1 {
					t.Errorf("%s: the log lacks the error", script)
				}
			}
		}
	})
}

// TestErrorsOfPidsInOwnServer checks which errors of a Pid a program's own server of Connect sends to its client.
func TestErrorsOfPidsInOwnServer(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		o.on("plain", func(context.Context) error { return errors.New("secret") })
		o.on("watch a", func(context.Context) error { return errors.New("secret") })
		o.on("remote", func(context.Context) error { return billingError(connect.CodeNotFound) })
		o.on("chosen", func(context.Context) error { return connect.NewError(connect.CodeNotFound, "no such day") })
		pid := deskv1cajun.NewDeskPid(o.Client(), "a")
		call := func(ctx context.Context, script string) error {
			_, err := pid.Try(ctx, &deskv1.TryRequest{Script: script})
			return err
		}
		_, ofStream := pid.Watch(t.Context(), new(deskv1.LookRequest))
		_, ofKey := deskv1cajun.NewDeskPid(o.Client(), "").Try(t.Context(), new(deskv1.TryRequest))
		ofTransport := connect.NewClient(cajun.NewTransport(o.Client(), "a")).CallUnary(t.Context(), specOf(t, "Try"),
			&deskv1.TryRequest{Script: "plain"}, new(deskv1.TryResponse))
		ofFunction := cajun.Atomically(t.Context(), o.Client(), func(ctx context.Context) error { return call(ctx, "plain") })
		keyed := cajun.WithIdempotencyKey(t.Context(), "k")
		ofNode := rpc.Unavailable("node secret cannot be reached").Err()

		for name, tt := range map[string]struct {
			err    error
			status int
		}{
			"plain":       {call(t.Context(), "plain"), 500},
			"remote":      {call(t.Context(), "remote"), 500},
			"stored":      {call(keyed, "remote"), 500},
			"replayed":    {call(keyed, "remote"), 500},
			"stream":      {ofStream, 500},
			"transport":   {ofTransport, 500},
			"Atomically":  {ofFunction, 500},
			"node":        {rpc.ForProgram(ofNode), 500},
			"interceptor": {rpc.ForProgram(fmt.Errorf("traced: %w", ofNode)), 500},
			"chosen":      {call(t.Context(), "chosen"), 404},
			"key":         {ofKey, 400},
			"overload":    {rpc.ForProgram(rpc.Overloaded("a", "it is busy", 0, false).Err()), 429},
		} {
			shop := connect.NewServer()
			shop.Register(connect.Method{Spec: connect.Spec{Procedure: "/shop.Shop/Buy", StreamType: connect.StreamTypeUnary},
				Handler: func(context.Context, connect.Spec, connect.ServerStream) error { return tt.err }})
			mux := http.NewServeMux()
			connecthttp.Mount(mux, shop)

			w := postTo(mux, "/shop.Shop/Buy", "{}")
			if w.Code != tt.status || strings.Contains(w.Body.String(), "secret") {
				t.Errorf("%s: the client got %d %s", name, w.Code, w.Body)
			}
			if tt.status == 500 && !strings.Contains(tt.err.Error(), "secret") {
				t.Errorf("%s: the program got only %q", name, tt.err)
			}
		}
	})
}

// TestErrorsOfPidsInGatewayCode checks an authorizer that passes on the marked error of its own call. A passing fault must not become
// a denial.
func TestErrorsOfPidsInGatewayCode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		h := gateway.NewHandler(o.Client(), gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
			return "", rpc.ForProgram(rpc.Lost("node secret cannot be reached").Err())
		}))
		w := postTo(h, "/keys/a/desk.v1.Desk/Try", "{}")
		isHidden := !strings.Contains(w.Body.String(), "secret")
		if w.Code != http.StatusServiceUnavailable || w.Header().Get(gateway.OutcomeHeader) != "NOT_EXECUTED" || !isHidden {
			t.Errorf("the client got %d %s", w.Code, w.Body)
		}
	})
}

// TestErrorsAreBounded checks errors that quote a long request, also with characters that JSON escapes.
func TestErrorsAreBounded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		h := gateway.NewHandler(o.Client())
		socket := server.open(t).greet()
		for i, character := range []string{"z", "<", "é", `\"`} {
			request := `{"amount":"` + strings.Repeat(character, 20_000) + `"}`
			var body struct{ Message json.RawMessage }
			err := json.Unmarshal(postTo(h, "/keys/a/desk.v1.Desk/Add", request).Body.Bytes(), &body)
			if text := string(body.Message); err != nil || len(text) > 16<<10+len(`""`) || !strings.Contains(text, "are left out") {
				t.Errorf("%s: the text has %d bytes: %v", character, len(text), err)
			}

			socket.desk("call", i+1, "Add", "a", `,"request":`+request)
			if text := socket.next().Error.Message; len(text) > 16<<10 || !strings.Contains(text, "are left out") {
				t.Errorf("%s: the text in the frame has %d bytes", character, len(text))
			}
		}
	})
}
