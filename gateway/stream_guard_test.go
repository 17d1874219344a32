package gateway_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/coder/websocket"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// tokens is an authorizer for tokens of the form user/number, in the header Authorization or Cookie. It denies the user eve.
type tokens struct{ expired, tenants sync.Map }

func (k *tokens) authorize(_ context.Context, r gateway.Request) (string, error) {
	token := r.Header.Get("Authorization") + r.Header.Get("Cookie")
	user, _, _ := strings.Cut(token, "/")
	k.tenants.Store(token, r.Header.Get("X-Tenant"))
	if _, isExpired := k.expired.Load(token); isExpired {
		return "", connect.NewError(connect.CodeUnauthenticated, "the token has expired")
	}
	if user == "eve" {
		return "", errors.New("no member")
	}
	return user, nil
}

func (s *socket) token(token string) *socket {
	return s.send(fmt.Sprintf(`{"type":"headers","headers":{"Authorization":%q}}`, token))
}

// openRenewing returns a socket whose client answers when the gateway asks for new headers.
func (p *pipeServer) openRenewing(t testing.TB, header http.Header) *socket {
	t.Helper()
	conn, _, err := websocket.Dial(t.Context(), "ws://api.example.com/cajun/socket?renew", &websocket.DialOptions{HTTPClient: p.client(), HTTPHeader: header})
	if err != nil {
		t.Fatal(err)
	}
	return newSocket(t, conn)
}

// These are frames of the stream with the ID 1, and the request for new headers, which has no field of a socketFrame.
const (
	firstEvent  = `1 {"desk":"a"}`
	secondEvent = `1 {"desk":"a","sum":"1"}`
	expiredEnd  = "1 unauthenticated MAYBE_EXECUTED last"
	renewAsked  = "0"
)

func TestStreamOutlastsItsToken(t *testing.T) {
	for name, c := range map[string]struct {
		renews, expires bool
		// before is sent before the event, and answer after the gateway has asked.
		before, answer string
		want           []string
	}{
		"renewed before":         {renews: true, expires: true, before: "ann/2", want: []string{secondEvent}},
		"renewed when asked":     {renews: true, expires: true, answer: "ann/2", want: []string{renewAsked, secondEvent}},
		"the same token again":   {renews: true, expires: true, answer: "ann/1", want: []string{renewAsked, expiredEnd}},
		"no answer":              {renews: true, expires: true, want: []string{renewAsked, expiredEnd}},
		"a denied user answers":  {renews: true, expires: true, answer: "eve/1", want: []string{renewAsked, "1 permission_denied MAYBE_EXECUTED last"}},
		"another user":           {renews: true, before: "bob/1", want: []string{"1 unavailable MAYBE_EXECUTED last"}},
		"plain, renewed before":  {expires: true, before: "ann/2", want: []string{secondEvent}},
		"plain, never asked":     {expires: true, want: []string{expiredEnd}},
		"plain, several users":   {before: "eve/1", want: []string{secondEvent}},
		"plain, another user's ": {expires: true, before: "bob/1", want: []string{"1 unavailable MAYBE_EXECUTED last"}},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				k := new(tokens)
				o, server := socketOffice(t, gateway.WithAuthorize(k.authorize))
				var s *socket
				if c.renews {
					s = server.openRenewing(t, nil)
				} else {
					s = server.open(t)
				}
				s.token("ann/1").desk("stream", 1, "Watch", "a", "").want(firstEvent)

				if c.expires {
					k.expired.Store("ann/1", true)
				}
				if c.before != "" {
					s.token(c.before)
				}
				time.Sleep(gateway.DefaultReauthorize)
				o.add(t, "a", 1)
				for _, want := range c.want {
					s.want(want)
					if want == renewAsked && c.answer != "" {
						time.Sleep(5 * time.Second)
						s.token(c.answer)
					}
				}
			})
		})
	}
}

func TestStreamIsAuthorizedForItsForwardedHeaders(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		k := new(tokens)
		o, server := socketOffice(t, gateway.WithAuthorize(k.authorize), gateway.WithReauthorize(0), gateway.WithCORS("https://app.example.com"),
			gateway.WithCORSHeaders("X-Tenant"), gateway.WithForwardHeaders("X-Tenant"))
		s := server.openRenewing(t, nil).send(`{"type":"headers","headers":{"Authorization":"ann/1","X-Tenant":"first"}}`)
		s.desk("stream", 1, "Watch", "a", "").want(firstEvent)

		s.send(`{"type":"headers","headers":{"Authorization":"ann/2","X-Tenant":"second"}}`)
		time.Sleep(time.Second)
		o.add(t, "a", 1)
		s.want(secondEvent)
		if tenant, _ := k.tenants.Load("ann/2"); tenant != "first" {
			t.Errorf("the authorizer decided on the tenant %v, but the handler serves the first one", tenant)
		}
	})
}

// TestQuietStreamEndsAtExpiry has credentials that only a new connection can replace.
func TestQuietStreamEndsAtExpiry(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		k := new(tokens)
		_, server := socketOffice(t, gateway.WithAuthorize(k.authorize))
		s := server.openRenewing(t, http.Header{"Cookie": {"ann/1"}}).greet()
		s.desk("stream", 1, "Watch", "a", "").want(firstEvent)

		request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://api.example.com/keys/a/desk.v1.Desk/Watch?renew",
			strings.NewReader("\x00\x00\x00\x00\x02{}"))
		request.Header = http.Header{"Content-Type": {"application/connect+json"}, "Authorization": {"ann/1"}}
		client := server.client()
		client.Timeout = 2 * time.Minute
		response, err := client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()

		began := time.Now()
		time.AfterFunc(55*time.Second, func() { k.expired.Store("ann/1", true) })
		body, _ := io.ReadAll(response.Body)
		if !bytes.Contains(body, []byte("unauthenticated")) || time.Since(began) != time.Minute {
			t.Errorf("the stream over HTTP ended after %v with %q", time.Since(began), body)
		}
		s.want(renewAsked)
		s.greet().want(expiredEnd)
	})
}
