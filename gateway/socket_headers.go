package gateway

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	"github.com/rs/cors"
	"golang.org/x/net/http/httpguts"

	"github.com/cajun-go/cajun"
)

// This file decides which credentials and headers the calls of a socket have. Browsers apply no CORS to WebSockets and attach the
// user's cookies, and no proxy inspects frames.

// trustedHandshake checks the origin of a handshake, and returns the request on which the calls of its socket are based.
func trustedHandshake(c *config, r *http.Request) (*http.Request, error) {
	trusted := r.Clone(r.Context())
	trusted.Method = http.MethodPost
	for _, name := range []string{KeyHeader, cajun.IdempotencyKeyHeader, "Content-Type"} { // each frame has its own
		trusted.Header.Del(name)
	}

	origin := r.Header.Get("Origin")
	if origin == "" || isOwnOrigin(origin, r) {
		return trusted, nil
	}

	named := slices.DeleteFunc(slices.Clone(c.cors.origins), func(allowed string) bool { return allowed == "*" })
	isNamed := len(named) > 0 && cors.New(cors.Options{AllowedOrigins: named}).OriginAllowed(r)
	allowsAll := len(named) < len(c.cors.origins)
	hasCertificate := r.TLS != nil && len(r.TLS.PeerCertificates) > 0
	hasCookies := len(r.Header.Values("Cookie")) > 0
	hasCredentials := hasCertificate || r.Header.Get("Authorization") != ""
	switch {
	case !isNamed && !allowsAll:
		return nil, foreignOrigin(origin)
	case hasCookies: // a middleware may have turned them into an identity already
		return nil, refuse(connect.CodePermissionDenied,
			"a WebSocket from the origin %.100q must not have cookies: serve the page from the gateway's origin, or call over HTTP", origin)
	case !isNamed && hasCredentials: // a proxy may have turned them into other headers
		return nil, refuse(connect.CodePermissionDenied,
			`the browser has attached credentials to a WebSocket from %.100q, which "*" does not allow: name the origin in gateway.WithCORS`, origin)
	}

	// As with CORS, what the browser attaches by itself does not count for another origin.
	trusted.Header.Del("Authorization")
	if hasCertificate {
		anonymous := *r.TLS
		anonymous.PeerCertificates = nil
		anonymous.VerifiedChains = nil
		trusted.TLS = &anonymous
	}
	return trusted, nil
}

// isOwnOrigin reports whether a page comes from the host of the request, which the gateway has accepted. A page without TLS is foreign
// to a gateway with TLS, because anyone on the network can forge it.
func isOwnOrigin(origin string, r *http.Request) bool {
	scheme, host, _ := strings.Cut(origin, "://")
	hasTLS := r.TLS != nil || strings.EqualFold(r.Header.Get("X-Forwarded-Proto"), "https")
	return host != "" && strings.EqualFold(host, r.Host) && (scheme == "https" || !hasTLS)
}

// withFrameHeaders returns a copy of a handshake with the headers of a frame. A frame can only add headers that are meant for scripts.
// WithForwardHeaders does not make a header one of these, because a proxy may set or remove it.
func withFrameHeaders(c *config, handshake *http.Request, headers map[string]string) (*http.Request, error) {
	request := handshake.Clone(handshake.Context())
	for given, value := range headers {
		if !httpguts.ValidHeaderFieldName(given) || !httpguts.ValidHeaderFieldValue(value) {
			return nil, fmt.Errorf("the header %.30q has a character that HTTP does not allow", given)
		}

		name := http.CanonicalHeaderKey(given)
		isTrace := name == traceHeader || name == "Tracestate" || name == "Baggage"
		isListed := slices.ContainsFunc(c.cors.headers, func(listed string) bool { return strings.EqualFold(listed, name) })
		isSet := len(request.Header[name]) > 0
		switch {
		case isReservedHeader(name):
			return nil, fmt.Errorf("a frame cannot set the header %.40s: remove it", name)
		case !isTrace && !isListed && name != "Authorization":
			return nil, fmt.Errorf("a frame cannot set the header %.40s: allow it with gateway.WithCORSHeaders", name)
		case isSet && !isTrace:
			return nil, fmt.Errorf("the header %.40s is already set, by the handshake or the frame: send it once", name)
		case !isSet: // otherwise a proxy has begun the trace
			request.Header.Set(name, value)
		}
	}
	return request, nil
}

// isReservedHeader reports whether browsers, proxies or the protocol control a header, whose name is in canonical form.
func isReservedHeader(name string) bool {
	switch name {
	case "Cookie", "Origin", "Host", "Referer", "Connection", "Upgrade", "Content-Type", cajun.IdempotencyKeyHeader:
		return true
	}
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(name, prefix) }
	return slices.Contains(proxyHeaders[:], name) || slices.ContainsFunc([]string{"Sec-", "Proxy-", "X-Forwarded-", "Cajun-"}, hasPrefix)
}
