package gateway

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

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
	if origin == "" {
		return trusted, nil
	}
	// A page cannot add headers to a handshake, so those of proxies are genuine.
	fault := targetOf(r).check(origin, c.hosts)
	if fault == "" {
		return trusted, nil
	}

	named := slices.DeleteFunc(slices.Clone(c.cors.origins), func(allowed string) bool { return allowed == "*" })
	isNamed := allowsOrigin(named, r)
	allowsAll := len(named) < len(c.cors.origins)
	cookies := cookiesBesides(r, c.cors.cookies)
	hasCertificate := r.TLS != nil && len(r.TLS.PeerCertificates) > 0
	hasCredentials := hasCertificate || r.Header.Get("Authorization") != ""
	switch {
	case !isNamed && !allowsAll:
		return nil, refusePage(c, r, fault, "")
	case len(cookies) > 0: // a middleware may have turned them into an identity already
		return nil, refusePage(c, r, foreignCookie, fmt.Sprintf(" and the cookies %.40q", cookies[:min(len(cookies), maxNamedCookies)]))
	case !isNamed && hasCredentials: // a proxy may have turned them into other headers
		return nil, refusePage(c, r, foreignCredentials, "")
	}

	// As with CORS, what the browser attaches by itself does not count for another origin.
	trusted.Header.Del("Cookie")
	trusted.Header.Del("Authorization")
	if hasCertificate {
		anonymous := *r.TLS
		anonymous.PeerCertificates = nil
		anonymous.VerifiedChains = nil
		trusted.TLS = &anonymous
	}
	return trusted, nil
}

// maxNamedCookies is how many cookies a refusal names.
const maxNamedCookies = 10

// cookiesBesides returns the names of a request's cookies, except for the ignored ones. Request.Cookies would skip invalid cookies, which
// a proxy may still read.
func cookiesBesides(r *http.Request, ignored []string) (names []string) {
	for cookie := range strings.SplitSeq(strings.Join(r.Header.Values("Cookie"), ";"), ";") {
		name, _, hasName := strings.Cut(strings.TrimSpace(cookie), "=")
		switch {
		case hasName && !slices.Contains(ignored, name):
			names = append(names, name)
		case !hasName && name != "":
			names = append(names, "") // the text is the value
		}
	}
	return names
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
