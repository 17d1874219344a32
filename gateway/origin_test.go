package gateway_test

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// refusalOf returns the body of the 403 for a handshake, or "" if the socket opens.
func refusalOf(t *testing.T, server *pipeServer, headers ...string) string {
	t.Helper()
	conn, response := server.handshake(t, headers...)
	if conn != nil {
		conn.CloseNow()
		return ""
	}
	body, _ := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusForbidden {
		t.Errorf("%q: got %s: %s", headers, response.Status, body)
	}
	return string(body)
}

func TestOriginBehindProxies(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		_, server := socketOffice(t, gateway.WithHosts("app.test"))
		const secure, plain, inner = "https://app.test", "http://app.test", "127.0.0.1:8080"
		const accepted, needsTLS, needsPort, needsHost = "", "over https", "dropped or changed the port", "replaced the Host"
		for _, c := range []struct {
			origin, host string
			headers      []string
			advice       string
		}{
			{secure, "app.test:443", nil, accepted},
			{secure, "APP.test:80", nil, accepted},
			{plain, "app.test:80", nil, accepted},
			{"https://[::1]", "[::1]:443", nil, accepted},
			{plain, "app.test:443", nil, needsPort},
			{secure, "app.test:8443", nil, needsPort},
			{secure + ":8443", "app.test", nil, needsPort},
			{secure + ":8443", "app.test", []string{"X-Forwarded-Port", "8443, 80"}, accepted},
			{secure + ":8443", "app.test:9443", []string{"X-Forwarded-Port", "8443"}, needsPort},
			{secure, "app.test", []string{"X-Forwarded-Port", "8080"}, accepted},

			{secure, inner, nil, needsHost},
			{secure, inner, []string{"X-Forwarded-Host", "app.test, inner.test"}, accepted},
			{secure + ":8443", inner, []string{"X-Forwarded-Host", "app.test", "X-Forwarded-Port", "8443"}, accepted},
			{secure + ":8443", inner, []string{"Forwarded", `for="[::1]";Host="app.test:8443";proto=https, host=inner.test`}, accepted},
			{"https://other.test", inner, []string{"X-Forwarded-Host", "app.test"}, needsHost},
			{"https://other.test", inner, []string{"X-Forwarded-Host", "other.test"}, "WithHosts"},
			{"null", inner, []string{"Forwarded", `host=""`}, needsHost},

			{secure, "app.test", []string{"X-Forwarded-Proto", "wss"}, accepted},
			{plain, "app.test", []string{"X-Forwarded-Proto", "ws, http", "X-Forwarded-Ssl", "off"}, accepted},
			{plain, "app.test", []string{"X-Forwarded-Proto", "WSS"}, needsTLS},
			{plain, "app.test", []string{"X-Forwarded-Proto", "https,http"}, needsTLS},
			{plain, "app.test", []string{"X-Forwarded-Proto", "http", "X-Forwarded-Proto", "https"}, needsTLS},
			{plain, "app.test", []string{"Forwarded", `for=a;proto=http, for=b;proto="https"`}, needsTLS},
			{plain, "app.test", []string{"X-Forwarded-Ssl", "on"}, needsTLS},
			{plain, "app.test", []string{"X-Forwarded-Port", "443"}, needsTLS},
		} {
			got := refusalOf(t, server, append(c.headers, "Origin", c.origin, "Host", c.host, "Cookie", "session=ann")...)
			isExplained := strings.Contains(got, c.advice) && strings.Contains(got, `Host \"`+c.host)
			if (got == "") != (c.advice == accepted) || (got != "" && !isExplained) {
				t.Errorf("%+v: got %q", c, got)
			}
		}
	})
}

func TestRefusedPagesAreLogged(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		log := new(lockedLog)
		_, server := socketOffice(t, gateway.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		for _, origin := range []string{"https://a.test", "https://b.test", "https://api.example.com:81"} {
			refusalOf(t, server, "Origin", origin)
		}
		time.Sleep(time.Minute)
		refusalOf(t, server, "Origin", "https://c.test")

		for origin, want := range map[string]int{"a.test": 1, "b.test": 0, "api.example.com:81": 1, "c.test": 1} {
			if got := strings.Count(log.String(), origin); got != want {
				t.Errorf("%s has %d warnings, want %d:\n%s", origin, got, want, log)
			}
		}
	})
}

func TestIgnoredCookies(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const app = "https://app.test"
		seen := make(chan string, 1)
		_, server := socketOffice(t, gateway.WithCORS(app), gateway.WithIgnoredCookies("_ga", "lb"),
			gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
				seen <- r.Header.Get("Cookie")
				return "", nil
			}))
		for origin, want := range map[string]string{app: "", "http://api.example.com": "_ga=1; lb=2;"} {
			server.open(t, "Origin", origin, "Cookie", "_ga=1; lb=2;").greet().desk("call", 1, "Tell", "a", "").want("1 {} last")
			if got := <-seen; got != want {
				t.Errorf("the authorizer got the cookies %q from %s, want %q", got, origin, want)
			}
		}

		for cookie, name := range map[string]string{"session=secret": "session", "_GA=secret": "_GA", `a[b]="secret\`: "a[b]", "secret": "", "lb": ""} {
			got := refusalOf(t, server, "Origin", app, "Cookie", "_ga=1", "Cookie", "lb=2; "+cookie)
			if !strings.Contains(got, `[\"`+name+`\"]`) || !strings.Contains(got, "WithIgnoredCookies") || strings.Contains(got, "secret") {
				t.Errorf("%s: got %q", cookie, got)
			}
		}
		if refusalOf(t, server, "Origin", "https://other.test", "Cookie", "_ga=1") == "" {
			t.Error("an origin without WithCORS was accepted")
		}
	})
}
