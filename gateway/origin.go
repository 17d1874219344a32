package gateway

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/hosts"
)

// This file decides whether a page comes from the origin to which it sends a request. Behind a proxy, only headers tell that origin.

// target is the origin to which a client has sent its request.
type target struct {
	// hosts has the request's Host first, and then those that proxies report. Each can have a port.
	hosts  []string
	hasTLS bool
}

// targetOf returns the target of a request. Any sign of TLS counts, because that only refuses more pages.
func targetOf(r *http.Request) target {
	t := target{hosts: []string{r.Host}, hasTLS: r.TLS != nil}
	for _, reported := range [][]string{listOf(r, "X-Forwarded-Host"), forwarded(r, "host")} {
		if len(reported) > 0 {
			t.hosts = append(t.hosts, reported[0]) // that of the proxy next to the client
		}
	}

	ports := listOf(r, "X-Forwarded-Port")
	for _, host := range slices.Clone(t.hosts) {
		if _, port := splitHost(host); port == "" && len(ports) > 0 {
			t.hosts = append(t.hosts, host+":"+ports[0])
		}
	}

	signs := slices.Concat(ports, forwarded(r, "proto"), listOf(r, "X-Forwarded-Proto"), listOf(r, "X-Forwarded-Protocol"),
		listOf(r, "X-Forwarded-Scheme"), listOf(r, "X-Forwarded-Ssl"), listOf(r, "Front-End-Https"), listOf(r, "Cloudfront-Forwarded-Proto"))
	for _, sign := range signs {
		switch strings.ToLower(sign) {
		case "https", "wss", "ssl", "on", "443":
			t.hasTLS = true
		}
	}
	return t
}

// listOf returns the elements of a header, to which each proxy may have added an element or a line.
func listOf(r *http.Request, name string) []string {
	isSeparator := func(c rune) bool { return c == ',' || c == ';' || c == ' ' || c == '\t' }
	return strings.FieldsFunc(strings.Join(r.Header.Values(name), ","), isSeparator)
}

// forwarded returns the values of a parameter of the header Forwarded (RFC 7239).
func forwarded(r *http.Request, parameter string) (values []string) {
	for _, pair := range listOf(r, "Forwarded") {
		name, value, _ := strings.Cut(pair, "=")
		if strings.EqualFold(name, parameter) {
			values = append(values, strings.Trim(value, `"`))
		}
	}
	return values
}

func splitHost(host string) (name, port string) {
	u := url.URL{Host: host}
	return u.Hostname(), u.Port()
}

// isSameHost reports whether a request for a host goes to the host and port of a page. Browsers omit the default port, and some proxies
// add it. A proxy behind the one that ends TLS adds port 80.
func isSameHost(scheme, pageHost, host string) bool {
	pageName, pagePort := splitHost(pageHost)
	name, port := splitHost(host)
	isDefault := port == "80" || (port == "443" && scheme == "https")
	isSamePort := port == pagePort || (pagePort == "" && isDefault)
	return strings.EqualFold(name, pageName) && isSamePort
}

// An originFault is the reason why the gateway refuses a page, with the advice.
type originFault string

const (
	otherHost originFault = "if a proxy has replaced the Host, let it pass the client's value on, in Host or X-Forwarded-Host; " +
		"otherwise allow the origin with gateway.WithCORS"
	otherPort originFault = "the ports differ: if a proxy has dropped or changed the port, let it pass the client's whole Host on " +
		"($http_host in nginx); otherwise allow the origin with gateway.WithCORS"
	unknownHost    originFault = "the gateway does not know the page's host name: add it with gateway.WithHosts"
	pageWithoutTLS originFault = "the request has arrived with TLS, and anyone on the network could forge a page without it: " +
		"load the page over https"
	foreignCookie originFault = "if no proxy or middleware takes them for an identity, name them in gateway.WithIgnoredCookies; " +
		"otherwise serve the page from the gateway's origin, and let proxies pass the client's Host on"
	foreignCredentials originFault = `the browser has attached credentials, which "*" does not allow: name the origin in gateway.WithCORS`
)

// check returns why a page is not from the target, or "". The host must be a known one, because DNS rebinding gives a page the same host
// as its requests.
func (t target) check(origin string, known hostNames) originFault {
	scheme, pageHost, _ := strings.Cut(origin, "://")
	pageName, _ := splitHost(pageHost)
	isSame := func(host string) bool { return isSameHost(scheme, pageHost, host) }
	hasSameName := func(host string) bool {
		name, _ := splitHost(host)
		return name != "" && strings.EqualFold(name, pageName)
	}

	switch {
	case !slices.ContainsFunc(t.hosts, hasSameName):
		return otherHost
	case t.hasTLS && scheme != "https":
		return pageWithoutTLS
	case !slices.ContainsFunc(t.hosts, isSame):
		return otherPort
	case known.check(pageHost) != nil:
		return unknownHost
	}
	return ""
}

// checkOrigin refuses a request of a web page, unless WithCORS allows its origin, or the page is from the gateway's own origin.
func checkOrigin(c *config, r *http.Request) error {
	origin := r.Header.Get("Origin")
	if origin == "" || allowsOrigin(c.cors.origins, r) {
		return nil
	}

	t := targetOf(r)
	if _, pageHost, _ := strings.Cut(origin, "://"); hosts.Allows(pageHost) {
		// Such a host needs no WithHosts, and a middleware for CORS may let its page set the headers of proxies.
		t.hosts = t.hosts[:1]
	}
	fault := t.check(origin, hostNames{names: c.hosts.names})
	if fault == "" {
		return nil
	}
	return refusePage(c, r, fault, "")
}

// refusePage returns the error for a page, and logs it, because browsers hide the response to a handshake. detail may be empty.
func refusePage(c *config, r *http.Request, fault originFault, detail string) error {
	text := fmt.Sprintf("the gateway refuses a page from the origin %.100q, whose request has the Host %.100q%s: %s",
		r.Header.Get("Origin"), r.Host, detail, fault)
	level := slog.LevelDebug
	if c.refusedPages.Allow(fault) {
		level = slog.LevelWarn
	}
	c.logger.Log(r.Context(), level, "a web page was refused; this warning appears once a minute for each reason", "error", text)
	return refuse(connect.CodePermissionDenied, "%s", text)
}
