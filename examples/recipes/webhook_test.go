package recipes

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

const secret = "a secret of twenty-four bytes"

// TestSignature compares with the result of: openssl dgst -sha256 -hmac SECRET -binary | base64
func TestSignature(t *testing.T) {
	wantEqual(t, "signature", sign([]byte(secret), "msg_1", "1700000000", []byte(`{"units":1}`)), "v1,Mgzij1vZPChi21vhzPha9QwhGnzl+vnezXyth3wXPc8=")
}

func usageBody(c *cajuntest.Cluster, customer string, units int) string {
	return fmt.Sprintf(`{"customer": %q, "at": %q, "units": %d}`, customer, c.Now().Format(time.RFC3339), units)
}

func signedRequest(secret, id string, age time.Duration, body string) *http.Request {
	r, timestamp := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body)), fmt.Sprint(time.Now().Add(-age).Unix())
	r.Header.Set("Webhook-Id", id)
	r.Header.Set("Webhook-Timestamp", timestamp)
	r.Header.Set("Webhook-Signature", sign([]byte(secret), id, timestamp, []byte(body)))
	return r
}

func serve(h http.Handler, r *http.Request) *httptest.ResponseRecorder {
	answer := httptest.NewRecorder()
	h.ServeHTTP(answer, r)
	return answer
}

func TestReceiveWebhook(t *testing.T) {
	inCluster(t, recipesv1cajun.HostMeter(newMeter), func(t *testing.T, c *cajuntest.Cluster) {
		handler, body := receive(c.Client(), "shop", []byte(secret)), usageBody(c, "acme", 3)
		changed := func(header string, change func(old string) string) *http.Request {
			r := signedRequest(secret, "1", 0, body)
			r.Header.Set(header, change(r.Header.Get(header)))
			return r
		}
		otherBody := signedRequest(secret, "2", 0, body)
		otherBody.Body = io.NopCloser(strings.NewReader(usageBody(c, "acme", 4)))
		for _, r := range []struct {
			what    string
			request *http.Request
			status  int
		}{
			{"first", signedRequest(secret, "1", 0, body), 204},
			{"repeat", signedRequest(secret, "1", time.Minute, body), 204},
			{"two signatures", changed("Webhook-Signature", func(old string) string { return "v1,b2xk " + old }), 204},
			{"no signature", changed("Webhook-Signature", func(string) string { return "" }), 401},
			{"changed ID", changed("Webhook-Id", func(string) string { return "2" }), 401},
			{"changed time", changed("Webhook-Timestamp", func(string) string { return fmt.Sprint(time.Now().Unix() + 1) }), 401},
			{"changed body", otherBody, 401},
			{"other secret", signedRequest("guess", "2", 0, body), 401},
			{"old", signedRequest(secret, "2", 6*time.Minute, body), 401},
			{"future", signedRequest(secret, "2", -6*time.Minute, body), 401},
			{"large", signedRequest(secret, "2", 0, body+strings.Repeat(" ", 64<<10)), 400},
			{"negative", signedRequest(secret, "2", 0, usageBody(c, "acme", -1)), 400},
			{"no customer", signedRequest(secret, "2", 0, usageBody(c, "", 1)), 422},
			{"no time", signedRequest(secret, "2", 0, `{"customer": "acme", "units": 1}`), 422},
			{"repeat with another body", signedRequest(secret, "1", 0, usageBody(c, "acme", 4)), 422},
		} {
			wantEqual(t, r.what, serve(handler, r.request).Code, r.status)
		}
		wantEqual(t, "secret that is not set", serve(receive(c.Client(), "shop", nil), signedRequest("", "2", 0, body)).Code, 401)
		for node := range 3 {
			c.Kill(node)
		}
		wantEqual(t, "without nodes", serve(handler, signedRequest(secret, "2", 0, body)).Code, 503)
		c.Restart(0)
		wantEqual(t, "with a node", serve(handler, signedRequest(secret, "2", 0, body)).Code, 204)
		wantEqual(t, "units", usage(t, c, "acme"), 6)
	})
}

// endpoint is the server of a customer, without a network. It has only the path /new, and loses its first answer to each webhook.
type endpoint struct {
	mu      sync.Mutex
	handler http.Handler
	ids     []string
	bodies  []string
}

func (e *endpoint) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Path != "/new" {
		return serve(http.NotFoundHandler(), r).Result(), nil
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	got := httptest.NewRequest(r.Method, r.URL.String(), bytes.NewReader(body))
	got.Header = r.Header
	answers := make(chan *httptest.ResponseRecorder)
	go func() { answers <- serve(e.handler, got) }() // a server is no part of the step that sends
	answer := <-answers
	e.mu.Lock()
	defer e.mu.Unlock()
	if id := r.Header.Get("Webhook-Id"); !slices.Contains(e.ids, id) {
		e.ids, e.bodies = append(e.ids, id), append(e.bodies, string(body))
		return nil, errors.New("the answer is lost")
	}
	return answer.Result(), nil
}

// TestSendWebhook sends webhooks to the handler of this recipe, through a wrong URL, crashes and lost answers.
func TestSendWebhook(t *testing.T) {
	e := new(endpoint)
	hosts := cajun.Options(recipesv1cajun.HostMeter(newMeter), recipesv1cajun.HostSubscriber(newSubscriber, courier{&http.Client{Transport: e}}))
	inCluster(t, hosts, func(t *testing.T, c *cajuntest.Cluster) {
		e.handler = receive(c.Client(), "shop", []byte(secret))
		ctx, s := t.Context(), recipesv1cajun.NewSubscriberPid(c.Client(), "acme")
		setTarget := func(url, secret string) error {
			return errorOf(s.SetTarget(ctx, &recipesv1.Target{Url: url, Secret: []byte(secret)}))
		}
		wantCode(t, "no https", setTarget("http://customer.test/new", secret), connect.CodeInvalidArgument)
		wantCode(t, "a short secret", setTarget("https://customer.test/new", "short"), connect.CodeInvalidArgument)
		check(t, s.Deliver(ctx, &recipesv1.Webhook{Body: []byte(usageBody(c, "acme", 100))})) // has no target
		c.Advance(time.Second)
		check(t, setTarget("https://customer.test/old", secret))
		var bodies []string
		for units := 1; units <= 4; units++ {
			bodies = append(bodies, usageBody(c, "acme", units))
			check(t, s.Deliver(ctx, &recipesv1.Webhook{Body: []byte(bodies[units-1])}))
		}
		c.Advance(time.Hour)
		wantEqual(t, "webhooks that wait", must(cajun.QueueOf(s.Deliver).Status(ctx))(t).Length, 4)
		check(t, setTarget("https://customer.test/new", secret))
		for range 3 {
			crash(c, s)
			c.Advance(3 * time.Minute)
		}
		c.Advance(time.Hour)
		wantEqual(t, "units", usage(t, c, "acme"), 10)
		wantEqual(t, "webhooks that are left", must(cajun.QueueOf(s.Deliver).Status(ctx))(t).Length, 0)
		e.mu.Lock()
		defer e.mu.Unlock()
		wantEqual(t, "order", fmt.Sprint(e.bodies), fmt.Sprint(bodies))
	})
}

// TestPublicClient connects only to its own server.
func TestPublicClient(t *testing.T) {
	server := httptest.NewServer(http.RedirectHandler("/other", http.StatusTemporaryRedirect))
	defer server.Close()
	client := publicClient()
	if _, err := client.Get(server.URL); err == nil || !strings.Contains(err.Error(), "not public") {
		t.Errorf("a request to the own machine has the error %v", err)
	}
	client.Transport = server.Client().Transport
	answer := must(client.Get(server.URL))(t)
	defer answer.Body.Close()
	wantEqual(t, "status of a redirect", answer.StatusCode, http.StatusTemporaryRedirect)
}

func TestIsPublic(t *testing.T) {
	for _, inner := range strings.Fields("0.0.0.0 127.0.0.1 10.1.2.3 169.254.1.1 100.64.0.1 :: ::1 fe80::1 fc00::1 ::ffff:100.64.0.1 64:ff9b::a01:203%x") {
		wantEqual(t, inner, isPublic(netip.MustParseAddr(inner)), false)
	}
	for _, public := range []string{"203.0.113.1", "2001:db8::1"} {
		wantEqual(t, public, isPublic(netip.MustParseAddr(public)), true)
	}
}
