package gateway_test

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
)

// These tests check the bytes of requests and responses without a client library.

// raw sends a request over HTTP/2, which gRPC needs. The headers are pairs of names and values.
func (o *office) raw(base, method, path, contentType, body string, headers ...string) answer {
	o.t.Helper()
	req, err := http.NewRequestWithContext(testContext(o.t), method, base+path, strings.NewReader(body))
	if err != nil {
		o.t.Fatal(err)
	}
	req.Header.Set("Content-Type", contentType)
	for i := 0; i < len(headers); i += 2 {
		req.Header.Add(headers[i], headers[i+1])
	}
	transport := &http.Transport{Protocols: new(http.Protocols)}
	transport.Protocols.SetUnencryptedHTTP2(true)
	defer transport.CloseIdleConnections()
	return o.via(transport, req)
}

// frame adds the prefix that messages have in streams and in gRPC.
func frame(message string) string {
	return string(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message)))) + message
}

// lastFrame returns the last frame of a body and its flags.
func lastFrame(t testing.TB, body []byte) (flags byte, message string) {
	t.Helper()
	for len(body) >= 5 {
		size := 5 + int(binary.BigEndian.Uint32(body[1:]))
		if size > len(body) {
			break
		}
		flags, message, body = body[0], string(body[5:size]), body[size:]
	}
	if len(body) > 0 {
		t.Errorf("a frame is cut off: %q", body)
	}
	return flags, message
}

// grpcStatus returns the gRPC status of a call from the trailers, or from the headers if the
// response has no body.
func (a answer) grpcStatus() string {
	if s := a.Trailer.Get("Grpc-Status"); s != "" {
		return s
	}
	return a.Header.Get("Grpc-Status")
}

// statuses contains the HTTP statuses of errors in Connect's protocol.
var statuses = map[connect.Code]int{
	connect.CodeCanceled: 499, connect.CodeUnknown: 500, connect.CodeInvalidArgument: 400, connect.CodeDeadlineExceeded: 504,
	connect.CodeNotFound: 404, connect.CodeAlreadyExists: 409, connect.CodePermissionDenied: 403, connect.CodeResourceExhausted: 429,
	connect.CodeFailedPrecondition: 400, connect.CodeAborted: 409, connect.CodeOutOfRange: 400, connect.CodeUnimplemented: 501,
	connect.CodeInternal: 500, connect.CodeUnavailable: 503, connect.CodeDataLoss: 500, connect.CodeUnauthenticated: 401,
}

// TestCodesOnTheWire checks each code in each protocol, for unary calls and for streams.
func TestCodesOnTheWire(t *testing.T) {
	o := open(t)
	const path = "/actors/codes/desk.v1.Desk/"
	for code := range statuses {
		o.on(code.String(), func(context.Context) error { return connect.NewError(code, "über & out") })
		o.on("watch "+code.String(), func(context.Context) error { return connect.NewError(code, "über & out") })
	}
	o.eachGateway(t, func(t *testing.T, base string) {
		for code, status := range statuses {
			o.curl(base, path+"Try", `{"script":"`+code.String()+`"}`).want(t, status, code.String(), "über & out")

			message, err := proto.Marshal(&deskv1.TryRequest{Script: code.String()})
			if err != nil {
				t.Fatal(err)
			}
			a := o.raw(base, "POST", path+"Try", "application/grpc", frame(string(message)), "Te", "trailers")
			text := a.Trailer.Get("Grpc-Message") + a.Header.Get("Grpc-Message")
			if a.StatusCode != 200 || a.grpcStatus() != fmt.Sprint(int(code)) || text != "%C3%BCber & out" {
				t.Errorf("%v by gRPC: %s, %v, trailers %v", code, a.Status, a.Header, a.Trailer)
			}

			a = o.raw(base, "POST", path+"Try", "application/grpc-web+proto", frame(string(message)))
			flags, trailers := lastFrame(t, a.body)
			if trailers == "" { // the response has only headers
				flags, trailers = 0x80, "grpc-status: "+a.Header.Get("Grpc-Status")+"\r\n"
			}
			if a.StatusCode != 200 || flags != 0x80 || !strings.Contains(trailers, fmt.Sprintf("grpc-status: %d\r\n", code)) {
				t.Errorf("%v by gRPC-Web: %s, %v %x %q", code, a.Status, a.Header, flags, trailers)
			}

			a = o.raw(base, "POST", "/desk.v1.Desk/Watch", "application/connect+json", frame(`{"desk":"`+code.String()+`"}`))
			flags, end := lastFrame(t, a.body)
			var got struct {
				Error struct {
					Code, Message string
					Details       []struct{ Type string }
				}
			}
			if err := json.Unmarshal([]byte(end), &got); err != nil || a.StatusCode != 200 || flags != 2 || got.Error.Code != code.String() || got.Error.Message != "über & out" || len(got.Error.Details) != 1 {
				t.Errorf("%v at the end of a stream: %s %x %s, %v", code, a.Status, flags, end, err)
			}
		}
	})
}

// TestInvalidRequests checks that invalid requests do not reach an actor.
func TestInvalidRequests(t *testing.T) {
	o := open(t, gateway.WithMaxMessage(1<<10))
	const path, js = "/actors/none/desk.v1.Desk/", "application/json"
	o.eachGateway(t, func(t *testing.T, base string) {
		for what, c := range map[string]struct {
			method, path, contentType, body string
			headers                         []string
			status                          int
			code                            string
		}{
			"PUT":                             {"PUT", path + "Try", js, `{}`, nil, 405, "unknown"},
			"DELETE":                          {"DELETE", path + "Try", js, ``, nil, 405, "unknown"},
			"HEAD":                            {"HEAD", path + "Look", "", ``, nil, 405, ""},
			"GET without a message":           {"GET", path + "Look?connect=v1", "", ``, nil, 415, "unknown"},
			"GET of an unknown encoding":      {"GET", path + "Look?connect=v1&encoding=yaml&message={}", "", ``, nil, 415, "unknown"},
			"GET with a body":                 {"GET", path + "Look?connect=v1&encoding=json&message={}", js, `{}`, nil, 415, "unknown"},
			"GET of a stream":                 {"GET", path + "Watch?connect=v1&encoding=json&message={}", "", ``, nil, 405, "unknown"},
			"GET of another version":          {"GET", path + "Look?connect=v2&encoding=json&message={}", "", ``, nil, 400, "invalid_argument"},
			"GET without its message":         {"GET", path + "Look?connect=v1&encoding=json", "", ``, nil, 400, "invalid_argument"},
			"GET of no base64":                {"GET", path + "Look?connect=v1&encoding=proto&base64=1&message=!!", "", ``, nil, 400, "invalid_argument"},
			"GET of base64 that is cut off":   {"GET", path + "Look?connect=v1&encoding=proto&base64=1&message=A", "", ``, nil, 400, "invalid_argument"},
			"text":                            {"POST", path + "Try", "text/plain", `{}`, nil, 415, "unknown"},
			"a form":                          {"POST", path + "Try", "application/x-www-form-urlencoded", `a=b`, nil, 415, "unknown"},
			"no content type":                 {"POST", path + "Try", "", `{}`, nil, 415, "unknown"},
			"an unknown encoding":             {"POST", path + "Try", "application/yaml", `{}`, nil, 415, "unknown"},
			"a call as a stream":              {"POST", path + "Try", "application/connect+json", frame(`{}`), nil, 415, "unknown"},
			"a stream as a call":              {"POST", path + "Watch", js, `{}`, nil, 415, "unknown"},
			"another version":                 {"POST", path + "Try", js, `{}`, []string{"Connect-Protocol-Version", "2"}, 400, "invalid_argument"},
			"a timeout in words":              {"POST", path + "Try", js, `{}`, []string{"Connect-Timeout-Ms", "soon"}, 400, "invalid_argument"},
			"a timeout below zero":            {"POST", path + "Try", js, `{}`, []string{"Connect-Timeout-Ms", "-1"}, 400, "invalid_argument"},
			"a timeout with a fraction":       {"POST", path + "Try", js, `{}`, []string{"Connect-Timeout-Ms", "1.5"}, 400, "invalid_argument"},
			"a timeout of 11 digits":          {"POST", path + "Try", js, `{}`, []string{"Connect-Timeout-Ms", "10000000000"}, 400, "invalid_argument"},
			"no time at all":                  {"POST", path + "Try", js, `{}`, []string{"Connect-Timeout-Ms", "0"}, 504, "deadline_exceeded"},
			"an unknown compression":          {"POST", path + "Try", js, `{}`, []string{"Content-Encoding", "br"}, 501, "unimplemented"},
			"what is not compressed":          {"POST", path + "Try", js, `{}`, []string{"Content-Encoding", "gzip"}, 400, "invalid_argument"},
			"a body that is too long":         {"POST", path + "Try", js, `{"padding":"` + strings.Repeat("A", 2<<10) + `"}`, nil, 429, "resource_exhausted"},
			"a long body that declares a lot": {"POST", path + "Try", "application/proto", strings.Repeat("\x00", 8<<20), nil, 429, "resource_exhausted"},
		} {
			a := o.raw(base, c.method, c.path, c.contentType, c.body, c.headers...)
			if a.StatusCode != c.status || a.Code != c.code {
				t.Errorf("%s: %s %q, want %d and %q", what, a.Status, a.body, c.status, c.code)
			}
			if a.StatusCode == 415 && c.method == "POST" && !strings.Contains(a.Message, "application/connect+json or application/connect+proto") && !strings.Contains(a.Message, "application/json or application/proto") {
				t.Errorf("%s: the response does not list the accepted content types: %s", what, a.body)
			}
			details := 1
			if c.status == http.StatusTooManyRequests {
				details++
				if !strings.Contains(string(a.body), "LIMIT_SIZE") {
					t.Errorf("%s: the response does not name the limit: %s", what, a.body)
				}
			}
			if a.Header.Get(gateway.OutcomeHeader) != "NOT_EXECUTED" || (c.method != "HEAD" && (len(a.Details) != details || a.outcome() != "OUTCOME_NOT_EXECUTED")) {
				t.Errorf("%s: the response has not one outcome: %v %s", what, a.Header, a.body)
			}
			if (a.StatusCode == 405 && a.Header.Get("Allow") == "") || (a.StatusCode == 415 && c.method == "POST" && a.Header.Get("Accept-Post") == "") {
				t.Errorf("%s: the response does not list what is allowed: %v", what, a.Header)
			}
		}
		for what, c := range map[string]struct {
			body    string
			headers []string
			status  string
		}{
			"a timeout without a unit":   {frame(""), []string{"Grpc-Timeout", "5"}, "3"},
			"a timeout of another unit":  {frame(""), []string{"Grpc-Timeout", "5x"}, "3"},
			"a timeout of 9 digits":      {frame(""), []string{"Grpc-Timeout", "123456789S"}, "3"},
			"no time at all":             {frame(""), []string{"Grpc-Timeout", "0m"}, "4"},
			"an unknown compression":     {frame(""), []string{"Grpc-Encoding", "br"}, "12"},
			"no message":                 {"", nil, "12"},
			"two messages":               {frame("") + frame(""), nil, "12"},
			"a message that is cut off":  {"\x00\x00\x00\x00\x05ab", nil, "13"}, // gRPC's code for data that was damaged in transit
			"a frame that is cut off":    {"\x00\x00", nil, "13"},
			"a message that is too long": {"\x00\x7f\xff\xff\xffab", nil, "8"},
			"no protobuf":                {frame("\xff\xff"), nil, "3"},
		} {
			a := o.raw(base, "POST", path+"Try", "application/grpc+proto", c.body, append(c.headers, "Te", "trailers")...)
			if a.StatusCode != 200 || a.grpcStatus() != c.status {
				t.Errorf("%s by gRPC: %s, %v, trailers %v; want the status %s", what, a.Status, a.Header, a.Trailer, c.status)
			}
			if a.Header.Get(gateway.OutcomeHeader) != "NOT_EXECUTED" || a.Header.Get("Grpc-Status-Details-Bin") == "" || len(a.Header.Values("Grpc-Status")) != 1 || len(a.Trailer) > 0 {
				t.Errorf("%s by gRPC: the response has no outcome: %v, trailers %v", what, a.Header, a.Trailer)
			}
			if strings.Contains(what, "timeout") || strings.Contains(what, "time at all") || strings.Contains(what, "compression") {
				continue // other protocols have other names for these headers
			}
			a = o.raw(base, "POST", path+"Watch", "application/connect+proto", c.body)
			if flags, end := lastFrame(t, a.body); a.StatusCode != 200 || flags != 2 || strings.Count(end, "OUTCOME_NOT_EXECUTED") != 1 || a.Header.Get(gateway.OutcomeHeader) != "NOT_EXECUTED" {
				t.Errorf("%s in a stream: %s %v %x %q", what, a.Status, a.Header, flags, end)
			}
		}
	})
	if o.allRuns() != 0 {
		t.Errorf("%d invalid requests reached an actor", o.allRuns())
	}
}

// TestSuccessOnTheWire checks the headers and trailers of successful calls.
func TestSuccessOnTheWire(t *testing.T) {
	o := open(t)
	o.eachGateway(t, func(t *testing.T, base string) {
		const path = "/actors/fine/desk.v1.Desk/Try"
		for contentType, body := range map[string]string{
			"application/json": `{}`, "application/json; charset=utf-8": `{}`, "application/proto": "",
			"application/grpc": frame(""), "application/grpc+proto": frame(""), "application/grpc+json": frame(`{}`),
			"application/grpc-web": frame(""), "application/grpc-web+proto": frame(""), "application/grpc-web+json": frame(`{}`),
		} {
			a := o.raw(base, "POST", path, contentType, body, "Te", "trailers", "Accept-Encoding", "br", "Grpc-Accept-Encoding", "br", "Connect-Protocol-Version", "1")
			if a.StatusCode != 200 || (a.Header.Get("Content-Type") != strings.TrimSuffix(contentType, "; charset=utf-8") && a.Header.Get("Content-Type") != contentType) {
				t.Errorf("%s: %s %v %q", contentType, a.Status, a.Header, a.body)
			}
			switch {
			case strings.Contains(contentType, "grpc-web"):
				if flags, end := lastFrame(t, a.body); flags != 0x80 || !strings.Contains(end, "grpc-status: 0\r\n") || len(a.Trailer) > 0 {
					t.Errorf("%s ends with %x %q", contentType, flags, end)
				}
			case strings.Contains(contentType, "grpc"):
				if a.Trailer.Get("Grpc-Status") != "0" {
					t.Errorf("%s: trailers %v", contentType, a.Trailer)
				}
			case !strings.HasPrefix(a.Header.Get("Content-Type"), "application/"):
				t.Errorf("%s: %v", contentType, a.Header)
			}
		}
	})
}

// TestRefusalsOnTheWire checks errors from before Connect handles a request. They must have the
// format of the request's protocol.
func TestRefusalsOnTheWire(t *testing.T) {
	o := open(t)
	o.eachGateway(t, func(t *testing.T, base string) {
		const path = "/actors/a/no.such.Service/Method"
		for _, contentType := range []string{"application/grpc", "application/grpc+json", "application/grpc-web", "application/grpc-web+proto"} {
			a := o.raw(base, "POST", path, contentType, frame(""), "Te", "trailers")
			_, end := lastFrame(t, a.body)
			if a.StatusCode != 200 || a.Header.Get("Content-Type") != contentType || (a.grpcStatus() != "12" && !strings.Contains(end, "grpc-status: 12\r\n")) {
				t.Errorf("%s: %s %v %q, trailers %v", contentType, a.Status, a.Header, a.body, a.Trailer)
			}
		}
		a := o.raw(base, "POST", path, "application/connect+json", frame(`{}`))
		if flags, end := lastFrame(t, a.body); a.StatusCode != 200 || flags != 2 || !strings.Contains(end, `"unimplemented"`) || a.Header.Get("Content-Type") != "application/connect+json" {
			t.Errorf("a stream: %s %v %x %q", a.Status, a.Header, flags, end)
		}
		for _, contentType := range []string{"application/proto", "text/plain", ""} {
			o.raw(base, "POST", path, contentType, "").want(t, 404, "unimplemented", "no.such.Service")
		}
		a = o.get(base, path+"?connect=v1&encoding=json&message={}")
		a.want(t, 404, "unimplemented", "no.such.Service")
		if a.Header.Get("Content-Type") != "application/json" {
			t.Errorf("GET: %v", a.Header)
		}
	})
}
