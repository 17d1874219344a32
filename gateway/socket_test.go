package gateway_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	mistakesv1 "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
)

func TestSocketCalls(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		s := server.open(t).greet()
		s.desk("call", 1, "Add", "a", addOne).want(`1 {"desk":"a","sum":"1"} last`)
		s.desk("call", 2, "TellOnce", "a", addOne).want(`2 {} last`)
		s.desk("call", 0, "Tell", "a", addOne)
		s.desk("call", 0, "Add", "a", addOne)
		s.desk("call", 3, "Increase", "a", `,"idempotencyKey":"k"`+addOne).want(`3 {"desk":"a","sum":"5"} last`)
		s.desk("call", 4, "Add", "a", `,"idempotencyKey":"k"`+addOne).want(`4 {"desk":"a","sum":"5"} replayed last`)
		s.desk("call", 5, "Try", "a", `,"timeoutMs":700`).want(`5 {"desk":"a","left":"700"} last`)

		f := s.desk("call", 0, "Add", "a", `,"request":{"amount":-1}`).want("0 out_of_range ANSWERED last")
		if f.Method != "desk.v1.Desk/Add" || f.Key != "a" {
			t.Errorf("the error of a call without an ID names %s and %s", f.Method, f.Key)
		}
		o.block()
		s.desk("call", 6, "Try", "a", blocking)
		synctest.Wait()
		if f := s.send(`{"type":"cancel","id":6}`).next(); f.Error.Code != "canceled" || !f.Last {
			t.Errorf("a cancelled call got %v", f)
		}
	})
}

func TestSocketNeedsItsOption(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		conn, response := servePipes(t, gateway.NewHandler(cajuntest.Start(t, 1).Node(0))).handshake(t)
		if conn != nil {
			t.Fatal("the gateway has opened a socket")
		}
		body, _ := io.ReadAll(response.Body)
		if response.StatusCode != http.StatusNotFound || !strings.Contains(string(body), "gateway.WithSocket") {
			t.Errorf("got %s: %s", response.Status, body)
		}
	})
}

// TestSocketErrorsMatchHTTP sends each call both ways.
func TestSocketErrorsMatchHTTP(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		refuse := func(next connect.ServerFunc) connect.ServerFunc {
			return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
				if info, _ := connect.CallInfoForServerContext(ctx); info.RequestHeader().Get("Idempotency-Key") == "intercepted" {
					return connect.NewError(connect.CodeAborted, "not today")
				}
				return next(ctx, spec, stream)
			}
		}
		o, server := socketOffice(t, gateway.WithLogger(discard()), gateway.WithInterceptors(refuse),
			gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
				if r.Key == "private" {
					return "", errors.New("the password is hunter2")
				}
				return "", nil
			}))
		o.on("fail", func(context.Context) error { return errors.New("the password is hunter2") })
		s := server.open(t).greet()
		for i, c := range []struct{ method, key, request, idempotencyKey string }{
			{"desk.v1.Desk/Add", "a", `{"amount":-1}`, "k"},
			{"desk.v1.Desk/Add", "a", `{"amount":"x"}`, "k"},
			{"desk.v1.Desk/Add", "a", `{"desk":"b"}`, "k"},
			{"desk.v1.Desk/Add", "a", `{}`, "intercepted"},
			{"desk.v1.Desk/Add", "private", `{}`, "k"},
			{"desk.v1.Desk/Try", "a", `{}`, "k"},
			{"desk.v1.Desk/Try", "a", `{"script":"fail"}`, ""},
			{"desk.v1.Desk/None", "a", `{}`, ""},
			{"no.such.Service/Add", "a", `{}`, ""},
			{"board.v1.Board/Secret", "a", `{}`, ""},
		} {
			req, _ := http.NewRequest(http.MethodPost, gateway.BaseURL("http://localhost", c.key)+"/"+c.method, strings.NewReader(c.request))
			req.Header.Set("Content-Type", "application/json")
			rest := ""
			if c.idempotencyKey != "" {
				req.Header.Set("Idempotency-Key", c.idempotencyKey)
				rest = fmt.Sprintf(`,"idempotencyKey":%q`, c.idempotencyKey)
			}
			want := o.via(server.client().Transport.(*http.Transport), req)
			got := s.send(fmt.Sprintf(`{"type":"call","id":%d,"method":%q,"key":%q,"request":%s%s}`, i+1, c.method, c.key, c.request, rest)).next().Error
			isSame := got.Code == want.Code && got.Message == want.Message && got.Outcome == want.Header.Get(gateway.OutcomeHeader)
			if !isSame || got.Code == "" || len(got.Details) != len(want.Details) {
				t.Errorf("%v: the socket has %+v, and HTTP has %s", c, got, want.body)
			}
		}
	})
}

func TestSocketRefusesFramesThatDoNotFit(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		s := server.open(t).greet()
		s.desk("call", 1, "Watch", "a", "").want("1 invalid_argument NOT_EXECUTED last")
		s.desk("stream", 2, "Add", "a", "").want("2 invalid_argument NOT_EXECUTED last")
		s.desk("call", 3, "Add", "", `,"request":{"desk":"a"}`).want("3 invalid_argument NOT_EXECUTED last")
		s.desk("call", 4, "Add/Add", "a", "").want("4 invalid_argument NOT_EXECUTED last")
		s.desk("call", 5, "Add", "a", `,"idempotencyKey":""`).want("5 invalid_argument NOT_EXECUTED last")
		s.send(`{"type":"call","id":6,"method":"cajun.link.v1.LinkService/Call","key":"a"}`).want("6 unimplemented NOT_EXECUTED last")
		s.send(`{"type":"watch","id":7,"method":"board.v1.Board/Secret","key":"a"}`).want("7 unimplemented last")
		if n := o.allRuns(); n != 0 {
			t.Errorf("%d handlers have run", n)
		}
	})
}

func TestSocketStreamsAndWatches(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		s := server.open(t).greet()
		s.desk("call", 0, "TellOnce", "a", addOne)
		s.desk("stream", 1, "Watch", "a", "").want(`1 {"desk":"a","sum":"1"}`)
		s.desk("call", 0, "Add", "a", addOne).want(`1 {"desk":"a","sum":"2"}`)
		if f := s.send(`{"type":"cancel","id":1}`).next(); f.Error.Code != "canceled" || !f.Last {
			t.Errorf("a cancelled stream got %v", f)
		}

		o.post("b", "1")
		const notes = `{"type":"watch","id":%d,"method":"board.v1.Board/Notes","request":{"board":"b"},"tag":%q}`
		first := s.send(fmt.Sprintf(notes, 2, "")).next()
		s.send(`{"type":"cancel","id":2}`).want("2 canceled NOT_EXECUTED last")
		o.post("b", "2")
		second := s.send(fmt.Sprintf(notes, 3, first.Tag)).next()
		if !strings.Contains(first.String(), `"notes":[{"text":"1"}]`) || !strings.Contains(second.String(), `"notes":[{"text":"2"}]`) {
			t.Errorf("the log has the pages %v and %v", first, second)
		}

		s.send(`{"type":"watch","id":4,"method":"board.v1.Board/Count","key":"c"}`).want("4 {}")
		o.post("c", "fail")
		s.want("4 failed_precondition")
		o.post("c", "x")
		s.want(`4 {"count":2,"last":"x"}`)
	})
}

func TestSocketReauthorizes(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var isRevoked atomic.Bool
		o, server := socketOffice(t, gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
			user := r.Header.Get("Authorization")
			if user == "ann" && isRevoked.Load() {
				return "", errors.New("no member")
			}
			return user, nil
		}))
		s := server.open(t).send(`{"type":"headers","headers":{"authorization":"ann"}}`)
		s.desk("stream", 1, "Watch", "a", "").want(`1 {"desk":"a"}`)
		s.send(`{"type":"watch","id":2,"method":"board.v1.Board/Count","key":"a","request":{"who":true}}`).want(`2 {"who":"ann/"}`)

		isRevoked.Store(true)
		time.Sleep(gateway.DefaultReauthorize)
		s.desk("call", 3, "Add", "a", addOne).want("3 permission_denied NOT_EXECUTED last")
		s.send(`{"type":"headers","headers":{"Authorization":"bob"}}`)
		s.desk("call", 0, "Add", "a", addOne).want("1 permission_denied MAYBE_EXECUTED last")
		o.post("a", "secret")
		s.want("2 permission_denied last")
	})
}

func TestSocketChecksOrigin(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		const app, cookie = "https://app.example.com", "session=ann"
		for _, c := range []struct {
			option  gateway.Option
			headers []string
			// want is the principal, which is the cookie, or "refused".
			want string
		}{
			{nil, []string{"Cookie", cookie}, cookie},
			{nil, []string{"Origin", "http://api.example.com", "Cookie", cookie}, cookie},
			{nil, []string{"Origin", "https://api.example.com", "Cookie", cookie, "X-Forwarded-Proto", "https"}, cookie},
			{nil, []string{"Origin", "http://api.example.com", "X-Forwarded-Proto", "https"}, "refused"},
			{nil, []string{"Origin", "http://api.example.com:81"}, "refused"},
			{nil, []string{"Origin", app, "Cookie", cookie}, "refused"},
			{nil, []string{"Origin", "null"}, "refused"},
			{gateway.WithHosts("other.example.com"), []string{"Origin", "http://api.example.com"}, "refused"},
			{gateway.WithCORS(app), []string{"Origin", app, "Authorization", "Basic ann"}, ""},
			{gateway.WithCORS(app), []string{"Origin", app, "Cookie", cookie}, "refused"},
			{gateway.WithCORS("https://*.example.com"), []string{"Origin", app, "Cookie", cookie}, "refused"},
			{gateway.WithCORS("*"), []string{"Origin", app, "Authorization", "Basic ann"}, "refused"},
			{gateway.WithCORS(app), []string{"Origin", "https://other.example.com"}, "refused"},
			{gateway.WithCORS("*"), []string{"Origin", app}, ""},
			{gateway.WithCORS("*"), []string{"Origin", app, "Cookie", cookie}, "refused"},
		} {
			got := "refused"
			server := servePipes(t, socketHandler(o.Node(0), c.option, gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
				got = r.Header.Get("Cookie") + r.Header.Get("Authorization")
				return got, nil
			})))
			conn, response := server.handshake(t, c.headers...)
			if conn != nil {
				newSocket(t, conn).greet().desk("call", 1, "Look", "a", "").want(`1 {"desk":"a"} last`)
			}
			if got != c.want || (conn == nil && response.StatusCode != http.StatusForbidden) {
				t.Errorf("%q: got %q and %s, want %q", c.headers, got, response.Status, c.want)
			}
		}
	})
}

func TestSocketIgnoresCertificateOfOtherOrigin(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		h := socketHandler(o.Node(0), gateway.WithCORS("https://app.example.com"),
			gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
				if r.PeerCertificate() == nil {
					return "", errors.New("no certificate")
				}
				return "", nil
			}))
		server := servePipes(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			chain := []*x509.Certificate{{}}
			r.TLS = &tls.ConnectionState{PeerCertificates: chain, VerifiedChains: [][]*x509.Certificate{chain}}
			h.ServeHTTP(w, r)
		}))
		server.open(t, "Origin", "https://api.example.com").greet().desk("call", 1, "Tell", "a", "").want("1 {} last")
		server.open(t, "Origin", "https://app.example.com").greet().desk("call", 1, "Tell", "a", "").want("1 permission_denied NOT_EXECUTED last")
	})
}

type order = mistakesv1cajun.UnimplementedOrder

// quotes has the workflows of an order.
type quotes struct{}

func (quotes) Fulfil(*cajun.Process[order], *mistakesv1.Value) error { return nil }

func (quotes) Quote(_ *cajun.Process[order], v *mistakesv1.Value) (*mistakesv1.Value, error) {
	return v, nil
}

func TestSocketRefusesWorkflowWithReply(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		host := mistakesv1cajun.HostOrder(func(*cajun.Self, *mistakesv1.Value) (order, error) { return order{}, nil }, quotes{})
		s := servePipes(t, socketHandler(cajuntest.Start(t, 1, host).Node(0))).open(t).greet()
		f := s.send(`{"type":"call","id":1,"method":"mistakes.v1.Order/Quote","key":"a"}`).want("1 unimplemented NOT_EXECUTED last")
		if !strings.Contains(f.Error.Message, "over HTTP") {
			t.Errorf("got %q", f.Error.Message)
		}
	})
}

func TestSocketHeaders(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		_, server := socketOffice(t, gateway.WithForwardHeaders("X-User", "X-Language"),
			gateway.WithCORSHeaders("x-language", "Cookie", "X-Forwarded-For", "Cajun-Principal"))
		s := server.open(t, "X-User", "ann", "Idempotency-Key", "k").send(`{"type":"headers","headers":{"x-language":"de"}}`)
		s.desk("call", 1, "Try", "a", `,"timeoutMs":5`).want(`1 {"desk":"a","headers":{"x-language":"de","x-user":"ann"},"left":"5"} last`)

		for _, name := range []string{"X-User", "X-Other", "Cookie", "X-Forwarded-For", "Cajun-Principal", "Origin", "Authorization", "a b"} {
			s := server.open(t, "Authorization", "from the proxy")
			s.send(fmt.Sprintf(`{"type":"headers","headers":{%q:"bob"}}`, name)).wantClose(1008, name)
		}
	})
}

func TestSlowActorDelaysOnlyItsOwnFrames(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		release := o.block()
		s := server.open(t).greet().desk("call", 1, "Try", "slow", blocking)
		s.desk("call", 2, "Add", "slow", `,"timeoutMs":100`+addOne).want("2 deadline_exceeded NOT_EXECUTED last")
		synctest.Wait()
		for range 255 {
			s.desk("call", 0, "Add", "slow", addOne)
		}
		// The alias names the same actor.
		f := s.send(`{"type":"call","id":3,"method":"desk.v0.Desk/Add","key":"slow"}`).want("3 resource_exhausted NOT_EXECUTED last")
		if f.Error.RetryAfter != 1 {
			t.Errorf("the refusal has retryAfter %d", f.Error.RetryAfter)
		}
		s.desk("call", 4, "Add", "other", addOne).want(`4 {"desk":"other","sum":"1"} last`)
		s.send(`{"type":"call","id":5,"method":"board.v1.Board/Count","key":"slow"}`).want("5 {} last")

		release()
		s.next()
		synctest.Wait()
		s.desk("call", 6, "Look", "slow", "").want(`6 {"desk":"slow","sum":"255"} last`)
	})
}

func TestSocketSharesTheGatewaysLimits(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t, gateway.WithMaxRequests(1), gateway.WithMaxStreams(3))
		other := server.open(t).greet()
		synctest.Wait()
		s := server.open(t).greet()
		s.desk("stream", 1, "Watch", "a", "").want(`1 {"desk":"a"}`)
		s.desk("watch", 2, "Look", "a", "").want("2 resource_exhausted NOT_EXECUTED last")
		if _, response := server.handshake(t); response.StatusCode != http.StatusTooManyRequests {
			t.Errorf("a socket beyond the limit got %s", response.Status)
		}

		o.block()
		s.desk("call", 3, "Try", "a", blocking)
		synctest.Wait()
		s.desk("call", 4, "Look", "b", `,"timeoutMs":50`).want("4 deadline_exceeded NOT_EXECUTED last")
		other.desk("call", 1, "Look", "b", "").want("1 resource_exhausted NOT_EXECUTED last")
		other.desk("call", 2, "Look", "b", "").want("2 resource_exhausted NOT_EXECUTED last")
	})
}

func TestSocketDrains(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		release := o.block()
		s := server.open(t).greet()
		s.desk("stream", 1, "Watch", "b", "").want(`1 {"desk":"b"}`)
		s.desk("watch", 2, "Look", "b", "").want(`2 {"desk":"b"}`)
		s.desk("call", 3, "Try", "a", blocking).desk("call", 4, "Add", "a", addOne)

		if err := server.Shutdown(t.Context()); err != nil {
			t.Fatal(err)
		}
		got := []string{s.next().String(), s.next().String(), s.next().String()}
		slices.Sort(got)
		if want := []string{"0 closing", "1 unavailable MAYBE_EXECUTED last", "2 unavailable NOT_EXECUTED last"}; !slices.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
		s.desk("call", 5, "Add", "a", addOne) // it was on its way
		time.Sleep(time.Second)
		s.desk("call", 6, "Add", "a", addOne).want("6 unavailable NOT_EXECUTED last")

		release()
		s.next()
		s.want(`4 {"desk":"a","sum":"1"} last`)
		s.want(`5 {"desk":"a","sum":"2"} last`)
		s.wantClose(1001, "the gateway is closing")
	})
}

// TestClosingNodeFinishesSocketCalls uses the gateway's own server, which does not know the connections of sockets.
func TestClosingNodeFinishesSocketCalls(t *testing.T) {
	o := open(t, gateway.WithSocket())
	release := o.block()
	s := dialSocket(t, o.elsewhere).greet().desk("call", 1, "Try", "a", blocking).desk("call", 2, "Add", "a", addOne)
	s.desk("call", 3, "Look", "b", "").want(`3 {"desk":"b"} last`)

	closed := make(chan error)
	go func() { closed <- o.Node(2).Close() }()
	s.want("0 closing")
	release()
	s.next()
	s.want(`2 {"desk":"a","sum":"1"} last`)
	s.wantClose(1001, "the gateway is closing")
	if err := <-closed; err != nil {
		t.Error(err)
	}
}

func TestSocketEndsWithItsNode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		n := cajuntest.Start(t, 1).Node(0)
		server := servePipes(t, socketHandler(n))
		s := server.open(t).greet()
		n.Close()
		s.wantClose(1001, "the gateway is closing")
		if _, response := server.handshake(t); response.StatusCode != http.StatusServiceUnavailable {
			t.Errorf("a new socket got %s", response.Status)
		}
	})
}

func TestOnlyNormalCloseRunsWaitingCalls(t *testing.T) {
	for isNormal, want := range map[bool]int{true: 2, false: 1} {
		bubble.Test(t, func(t *testing.T) {
			o, server := socketOffice(t)
			release := o.block()
			s := server.open(t).greet().desk("call", 0, "Try", "a", blocking).desk("call", 0, "Add", "a", addOne)
			synctest.Wait()
			if isNormal {
				s.conn.Close(1000, "")
			}
			s.conn.CloseNow()
			synctest.Wait()

			release()
			time.Sleep(time.Second)
			if got := o.runsOf("a"); got != want {
				t.Errorf("normal close %v: %d calls have run, want %d", isNormal, got, want)
			}
		})
	}
}
