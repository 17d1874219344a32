//go:build slow

package mcp_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

const (
	// page is the origin that the gateways allow.
	page       = "https://app.example.com"
	initialize = `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{"elicitation":{}},` +
		`"clientInfo":{"name":"test","version":"1"}}}`
	list = `{"jsonrpc":"2.0","id":2,"method":"tools/list"}`
	get  = `{"jsonrpc":"2.0","id":3,"method":"tools/call","params":{"name":"Account_Get","arguments":{"account":"alice"}}}`
)

// send sends a request with pairs of headers to a handler, and checks the status.
func send(t *testing.T, h http.Handler, want int, method, url, body string, headers ...string) *httptest.ResponseRecorder {
	t.Helper()
	r := httptest.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	w := httptest.NewRecorder()
	r.Header = http.Header{"Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"}}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	h.ServeHTTP(w, r)
	if w.Code != want {
		t.Errorf("%s %.300s %q: got %d %.200s, want %d", method, body, headers, w.Code, w.Body, want)
	}
	return w
}

func TestSessions(t *testing.T) {
	s := start(t)
	at := func(node int) http.Handler {
		return gateway.NewHandler(s.Node(node), gateway.WithAuthorize(login), mcp.Serve())
	}
	own := at(1)
	beside := at(1)
	other := at(2)
	begin := func() string {
		return send(t, own, 200, "POST", mcp.Path, initialize, "User", "alice").Header().Get("Mcp-Session-Id")
	}
	id := begin()
	as := func(h http.Handler, want int, method, user string, headers ...string) {
		t.Helper()
		send(t, h, want, method, mcp.Path, get, append(headers, "User", user, "Mcp-Session-Id", id)...)
	}
	for _, method := range []string{"POST", "GET", "DELETE"} {
		as(own, 404, method, "bob", gateway.PrincipalHeader, "alice")
		as(own, 403, method, "guest")
		as(own, 401, method, "")
	}
	as(own, 200, "POST", "alice")
	as(own, 405, "GET", "alice")
	as(beside, 200, "POST", "alice")
	as(other, 200, "POST", "alice")
	as(own, 204, "DELETE", "alice")
	for _, method := range []string{"POST", "GET", "DELETE"} {
		as(own, 404, method, "alice")
	}
	id = "invented"
	as(own, 404, "POST", "alice")

	id = begin()
	defer as(own, 204, "DELETE", "alice")
	if err := s.Node(1).Close(); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); runtime.Gosched() {
		if _, isMember := s.Node(2).Member(s.Node(1).ID()); !isMember {
			break
		}
	}
	as(other, 404, "POST", "alice")
}

func TestNoUserTakesAllSessions(t *testing.T) {
	h := gateway.NewHandler(start(t).Node(1), gateway.WithAuthorize(login), mcp.Serve())
	var users, ids []string
	begin := func(user string) {
		id := send(t, h, 200, "POST", mcp.Path, initialize, "User", user).Header().Get("Mcp-Session-Id")
		users, ids = append(users, user), append(ids, id)
		if id == "" {
			t.Errorf("%s gets no session", user)
		}
	}
	as := func(i, want int, method string) {
		t.Helper()
		send(t, h, want, method, mcp.Path, list, "User", users[i], "Mcp-Session-Id", ids[i])
	}
	begin("alice")
	for range mcp.MaxSessions - 1 {
		begin("script")
	}
	as(1, 200, "POST")
	begin("bob")    // in place of 2
	begin("script") // in place of 3
	for i := range ids {
		if i == 2 || i == 3 {
			as(i, 404, "POST")
		} else {
			as(i, 204, "DELETE")
		}
	}
}

func TestFaultOfTheLoginCostsNoSession(t *testing.T) {
	n := start(t).Node(0)
	for code, want := range map[connect.Code]int{connect.CodeUnavailable: 503, connect.CodeResourceExhausted: 429, connect.CodePermissionDenied: 200} {
		h := gateway.NewHandler(n, mcp.Serve(), gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
			return "", connect.NewError(code, "no")
		}))
		send(t, h, want, "POST", mcp.Path, initialize)
	}
}

// mute is a stream that cannot encode replies.
type mute struct{ connect.ServerStream }

func (mute) Send(any) error { return errors.New("the time is out of range") }

func TestCallWithoutReplyIsNotRepeated(t *testing.T) {
	s := start(t)
	h := gateway.NewHandler(s.Node(1), gateway.WithAuthorize(login), mcp.Serve(mcp.Permit(func(gateway.Request, *cajun.Effect) bool { return true })),
		gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
			return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
				if strings.HasSuffix(spec.Procedure, "/Pay") {
					stream = mute{stream}
				}
				return next(ctx, spec, stream)
			}
		}))
	for range 2 {
		got := send(t, h, 200, "POST", mcp.Path, `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"`+pay+`","arguments":`+payBob+`}}`, "User", "alice")
		if cents := dryrun.Get(t, s.Node(0), "alice").GetCents(); !strings.Contains(got.Body.String(), "The call is done") || cents != 400 {
			t.Errorf("got %s and %d cents", got.Body, cents)
		}
	}
}

func TestOrigins(t *testing.T) {
	n := start(t).Node(0)
	closed := gateway.NewHandler(n, mcp.Serve(mcp.SingleUser()))
	named := gateway.NewHandler(n, mcp.Serve(mcp.SingleUser()), gateway.WithHosts("api.example.com"))
	open := gateway.NewHandler(n, mcp.Serve(mcp.SingleUser()), gateway.WithCORS(page))
	const api = "https://api.example.com"
	send(t, closed, 200, "POST", api+mcp.Path, list)
	send(t, closed, 403, "POST", api+mcp.Path, list, "Origin", page)
	send(t, closed, 200, "POST", api+mcp.Path+"/", list) // as many manuals write it
	send(t, closed, 403, "POST", api+mcp.Path+"/", list, "Origin", page)
	send(t, closed, 403, "POST", api+mcp.Path, list, "Origin", api) // DNS rebinding looks like this
	send(t, closed, 403, "POST", "http://localhost:1/mcp", list, "Origin", "http://localhost:2")
	send(t, closed, 200, "POST", "http://localhost:1/mcp", list, "Origin", "http://localhost:1")
	send(t, named, 200, "POST", api+mcp.Path, list, "Origin", api)
	send(t, open, 403, "POST", api+mcp.Path, list, "Origin", "null")
	exposed := send(t, open, 200, "POST", api+mcp.Path, list, "Origin", page).Header().Get("Access-Control-Expose-Headers")
	if !strings.Contains(exposed, "Mcp-Session-Id") || !strings.Contains(exposed, "Www-Authenticate") {
		t.Errorf("a page may read only %s", exposed)
	}
	for _, method := range []string{"POST", "DELETE"} {
		w := send(t, open, 204, "OPTIONS", api+mcp.Path, "", "Origin", page, "Access-Control-Request-Method", method,
			"Access-Control-Request-Headers", "authorization,content-type,last-event-id,mcp-method,mcp-name,mcp-protocol-version,mcp-session-id")
		if w.Header().Get("Access-Control-Allow-Origin") != page {
			t.Errorf("the preflight of %s fails", method)
		}
	}
}

func TestClientsFindTheLogin(t *testing.T) {
	const metadata = "/.well-known/oauth-protected-resource"
	const challenge = `resource_metadata="https://api.example.com` + metadata + `/v1/mcp", scope="read pay"`
	n := start(t).Node(0)
	option := mcp.Serve(mcp.Login("https://api.example.com/v1/mcp", "https://login.example.com", "read", "pay"))
	wants := func(w *httptest.ResponseRecorder, want string) {
		t.Helper()
		if got := w.Header().Get("WWW-Authenticate"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	h := gateway.NewHandler(n, gateway.WithAuthorize(login), option)
	wants(send(t, h, 401, "POST", mcp.Path, initialize), "Bearer "+challenge)
	wants(send(t, h, 401, "POST", mcp.Path, list, "Authorization", "Bearer old"), `Bearer error="invalid_token", `+challenge)
	send(t, h, 403, "POST", mcp.Path, list, "User", "guest")
	for _, path := range []string{metadata, metadata + mcp.Path, metadata + "/v1/mcp"} {
		body, _ := io.ReadAll(send(t, h, 200, "GET", path, "", "Origin", page).Body)
		if !strings.Contains(string(body), `"resource":"https://api.example.com/v1/mcp","authorization_servers":["https://login.example.com"]`) {
			t.Errorf("%s has %s", path, body)
		}
	}

	h = gateway.NewHandler(n, option, gateway.WithAuthorize(func(ctx context.Context, r gateway.Request) (string, error) {
		if r.Kind == gateway.ToolsService {
			return r.Header.Get("User"), nil // everybody may list the tools
		}
		return login(ctx, r)
	}))
	id := send(t, h, 200, "POST", mcp.Path, initialize).Header().Get("Mcp-Session-Id")
	wants(send(t, h, 401, "POST", mcp.Path, get), "Bearer "+challenge)
	wants(send(t, h, 401, "POST", mcp.Path, get, "Mcp-Session-Id", id), "Bearer "+challenge)
	send(t, h, 204, "DELETE", mcp.Path, "", "Mcp-Session-Id", id)

	for _, wrong := range []mcp.Option{mcp.Login("/mcp", page), mcp.Login(page, "http://login.example.com"), mcp.Login(page, page, "a b")} {
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), gateway.With("127.0.0.1:0", gateway.WithAuthorize(login), mcp.Serve(wrong)))
		if err == nil {
			node.Close()
		}
		if !strings.Contains(fmt.Sprint(err), "mcp: Login got") {
			t.Errorf("a wrong login gives %v", err)
		}
	}
}

func TestOnlyAPersonApproves(t *testing.T) {
	s := start(t)
	for _, version := range []string{"2026-07-28", "2025-11-25"} {
		for _, answer := range []sdk.ElicitResult{
			{Action: "accept"}, {Action: "accept", Content: object{}}, {Action: "accept", Content: object{"approve": false}},
			{Action: "accept", Content: object{"approve": "true"}}, {Action: "decline", Content: object{"approve": true}}, {Action: "cancel"},
		} {
			var form any
			client := sdk.NewClient(&sdk.Implementation{Name: "test"}, &sdk.ClientOptions{
				ElicitationHandler: func(_ context.Context, r *sdk.ElicitRequest) (*sdk.ElicitResult, error) {
					form = r.Params.RequestedSchema
					return &answer, nil
				}})
			a := &agent{site: s, user: "alice"}
			a.connected = must(client.Connect(t.Context(), &sdk.StreamableClientTransport{Endpoint: "http://" + s.gateways[0] + mcp.Path,
				HTTPClient: &http.Client{Transport: a}}, &sdk.ClientSessionOptions{ProtocolVersion: version}))
			got := a.call(pay, payBob)
			isExplained := strings.Contains(got, "has not approved") || (version > "2026" && strings.Contains(got, "schema")) // by the client
			a.connected.Close()
			if !isExplained || dryrun.Get(t, s.Node(0), "alice").GetCents() != 500 ||
				fmt.Sprint(form) != "map[properties:map[approve:map[title:Store these changes type:boolean]] required:[approve] type:object]" {
				t.Errorf("%s: the answer %v to %v gives %s", version, answer, form, got)
			}
		}
	}
}
